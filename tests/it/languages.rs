//! The second language: all text except facts is translated, only the wording changes, and wide characters stay aligned.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use regex::Regex;
use rookdoctor::check::{Area, Finding};
use rookdoctor::checks;
use rookdoctor::facts::Row;
use rookdoctor::facts::layout::Format;
use rookdoctor_engine::overview;
use rookdoctor_knowledge::knowledge;
use rookdoctor_knowledge::lang::catalogue::{all, translation};
use rookdoctor_knowledge::lang::page::blocks;
use rookdoctor_knowledge::lang::{Arg, Lang, Text};
use rookdoctor_knowledge::state::State;
use textwrap::core::display_width;

use crate::cli::program;
use crate::scenarios::DIAGNOSES;
use crate::support;

/// Every Rust file of the program, without its tests.
fn sources() -> Vec<String> {
    let mut files = Vec::new();
    let mut open = Vec::from(["src", "crates"].map(|it| Path::new(env!("CARGO_MANIFEST_DIR")).join(it)));
    while let Some(directory) = open.pop() {
        for entry in fs::read_dir(directory).unwrap() {
            let path = entry.unwrap().path();
            match path.extension() {
                _ if path.is_dir() => open.push(path),
                _ if path.ends_with("tests.rs") => {}
                Some(extension) if extension == "rs" => files.push(fs::read_to_string(&path).unwrap()),
                _ => {}
            }
        }
    }
    let comment = Regex::new(r"(?m)^\s*//.*$").unwrap();
    let code =
        |text: String| comment.replace_all(text.split("#[cfg(test)]\nmod tests").next().unwrap(), "").into_owned();
    files.into_iter().map(code).collect()
}

/// A string literal as the compiler reads it.
fn unescaped(literal: &str) -> String {
    let joined = Regex::new(r"\\\n\s*").unwrap().replace_all(literal, "").into_owned();
    joined.replace("\\\"", "\"").replace("\\n", "\n").replace("\\\\", "\\")
}

/// The sentences of the facts. They may lack a translation, and are then shown in English.
fn facts() -> BTreeSet<&'static str> {
    knowledge::all().sentences().map(|sentence| sentence.template()).collect()
}

/// All user-facing text in the program.
fn told() -> BTreeSet<String> {
    let say = Regex::new(
        r#"(?s)(?:say!|NotApplicable|NotOffered|\.when|\.next_when|\.or_when|\.note)\(\s*"((?:[^"\\]|\\.)*)""#,
    )
    .unwrap();
    let plural = Regex::new(r#"(?s)plural!\(\s*[^";]*?,\s*"((?:[^"\\]|\\.)*)",\s*"((?:[^"\\]|\\.)*)""#).unwrap();
    let mut texts = BTreeSet::from(["after that".to_owned()]);
    for code in sources() {
        for found in say.captures_iter(&code).chain(plural.captures_iter(&code)) {
            texts.extend(found.iter().skip(1).flatten().map(|literal| unescaped(literal.as_str())));
        }
    }
    let pages = checks::ALL.iter().flat_map(|check| blocks(check.docs, Lang::English));
    texts.extend(pages.filter_map(|mut block| block.template().map(str::to_owned)));
    let tables = overview::of(checks::ALL).into_iter();
    let tables = tables.flat_map(|table| table.columns.iter().chain([&table.title]).copied());
    texts.extend(facts().into_iter().map(str::to_owned));
    let fixed = Area::ALL.iter().map(|area| area.title()).chain(Row::ALL.iter().map(|row| row.describe()));
    let lacks = Format::ALL.iter().map(|format| format.lacks());
    texts.extend(tables.chain(fixed).chain(lacks).map(str::to_owned));
    for (_, diagnosis) in DIAGNOSES.iter() {
        let reasons = diagnosis.outcomes.iter().filter_map(|outcome| outcome.reason.as_ref());
        reasons.for_each(|reason| collect(reason, &mut texts));
        for placed in &diagnosis.findings {
            collect(&placed.finding.summary.sentence(), &mut texts);
            collect(&placed.finding.remedy.summary, &mut texts);
        }
    }
    texts.extend(rookdoctor::examples::ALL.iter().map(|it| it.about.to_owned()));
    texts.extend(help(&<rookdoctor::cli::Cli as clap::CommandFactory>::command()));
    texts.extend(State::ALL.iter().flat_map(|state| [state.words(), state.reach().words()]).map(str::to_owned));
    texts
}

/// The templates of a text, its phrases, and those of its arguments.
fn help(command: &clap::Command) -> Vec<String> {
    let own = [command.get_about(), command.get_after_help()]
        .into_iter()
        .chain(command.get_arguments().map(clap::Arg::get_help));
    own.flatten().map(ToString::to_string).chain(command.get_subcommands().flat_map(help)).collect()
}

fn collect(text: &Text, texts: &mut BTreeSet<String>) {
    fn within(arg: &Arg, texts: &mut BTreeSet<String>) {
        match arg {
            Arg::Plain(_) | Arg::Cites(_) => {}
            Arg::Phrase(words) => drop(texts.insert(words.clone())),
            Arg::Text(text) => collect(text, texts),
            Arg::List(items, _) => items.iter().for_each(|item| within(item, texts)),
        }
    }
    texts.insert(text.template.to_owned());
    text.args.iter().for_each(|arg| within(arg, texts));
}

/// With `UPDATE_CATALOGUE=1` it first merges: it removes the texts that are gone, and adds the new ones untranslated.
#[test]
#[ignore = "required for a release only"]
fn the_catalogue_is_complete() {
    let (texts, facts) = (told(), facts());
    // Placeholder-only text needs none.
    let needs = |text: &&String| text.chars().any(|c| c.is_ascii_alphabetic()) && !facts.contains(text.as_str());
    let missing: Vec<&str> =
        texts.iter().filter(needs).map(String::as_str).filter(|it| translation(Lang::Chinese, it).is_none()).collect();
    let obsolete: Vec<&str> =
        all(Lang::Chinese).into_iter().map(|(text, _)| text).filter(|it| !texts.contains(*it)).collect();
    if std::env::var_os("UPDATE_CATALOGUE").is_some() {
        for entry in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/knowledge/src/lang/zh")).unwrap() {
            let path = entry.unwrap().path();
            let added = if path.ends_with("report.po") { &missing[..] } else { &[] };
            fs::write(&path, merged(&fs::read_to_string(&path).unwrap(), &obsolete, added)).unwrap();
        }
    }
    assert!(missing.is_empty() && obsolete.is_empty(), "missing: {missing:#?}\nobsolete: {obsolete:#?}");
}

fn merged(file: &str, obsolete: &[&str], added: &[&str]) -> String {
    const UNTRANSLATED: &str = "msgstr \"\"";
    let id = |text: &&str| format!("msgid {}\n", serde_json::Value::from(*text));
    let is_kept = |entry: &&str| !entry.ends_with(UNTRANSLATED) && !obsolete.iter().any(|it| entry.contains(&id(it)));
    let kept = file.trim_end().split("\n\n").filter(is_kept).map(str::to_owned);
    kept.chain(added.iter().map(|it| id(it) + UNTRANSLATED)).collect::<Vec<_>>().join("\n\n") + "\n"
}

#[test]
fn merging_keeps_translations_and_adds_a_text_once() {
    let once = merged("msgid \"a\"\nmsgstr \"甲\"\n\nmsgid \"b\"\nmsgstr \"乙\"\n", &["b"], &["c"]);
    assert_eq!(once, "msgid \"a\"\nmsgstr \"甲\"\n\nmsgid \"c\"\nmsgstr \"\"\n");
    assert_eq!(merged(&once, &[], &["c"]), once);
}

#[test]
fn translations_keep_what_is_not_prose() {
    let quoted = Regex::new("`[^`]*`").unwrap();
    let code = Regex::new(r"\b(?:ACC|NODE|NET|OVN|OPR|MON|OSD|CEPH|CSI|IMG|EXT)\d{3}\b|--[a-z][a-z-]+").unwrap();
    let place = Regex::new(r"\{(\d*)\}").unwrap();
    let mut wrong = Vec::new();
    for (text, told) in all(Lang::Chinese) {
        for kept in [&quoted, &code] {
            // Another language may want its placeholders in another order, and numbers them.
            let [mut before, mut after] = [text, told].map(|it| {
                kept.find_iter(it).map(|it| place.replace_all(it.as_str(), "{}").into_owned()).collect::<Vec<_>>()
            });
            before.sort_unstable();
            after.sort_unstable();
            if before != after {
                wrong.push(format!("{before:?} is {after:?}\n  {text}\n  {told}"));
            }
        }
        let count = text.matches("{}").count();
        let mut places: Vec<&str> = place.captures_iter(told).map(|it| it.get(1).unwrap().as_str()).collect();
        places.sort_unstable_by_key(|number| number.parse::<usize>().unwrap_or_default());
        let numbers: Vec<String> = (0..count).map(|number| number.to_string()).collect();
        if places != numbers && places != vec![""; count] {
            wrong.push(format!("placeholders\n  {text}\n  {told}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// English prose passed into a text as a string argument would stay English in every language.
#[test]
fn arguments_carry_no_prose() {
    let prose = Regex::new(
        r"(?i)(?:^|[\s(])(?:a|an|and|are|as|at|by|do|each|every|for|from|has|have|in|is|it|its|lack|more|no|none|not|of|on|or|other|than|that|the|their|they|this|to|which|with)(?:[\s),;]|$)",
    )
    .unwrap();
    // `role in (storage)` is Kubernetes' own way to write a rule for labels.
    let rule = Regex::new(r"[\w./-]+ (?:in|notin) \([^)]*\)").unwrap();
    let mut wrong: BTreeMap<String, String> = BTreeMap::new();
    for (name, diagnosis) in DIAGNOSES.iter() {
        for placed in &diagnosis.findings {
            for text in [&placed.finding.summary.sentence(), &placed.finding.remedy.summary] {
                let suspects = plain(text).into_iter().filter(|(_, arg)| prose.is_match(&rule.replace_all(arg, "")));
                for (template, arg) in suspects.filter(|(_, arg)| !is_quoted(arg, &placed.finding)) {
                    wrong.insert(format!("{} {template:?}", placed.check.code), format!("{arg:?} in {name}"));
                }
            }
        }
    }
    let lines: Vec<String> = wrong.iter().map(|(template, arg)| format!("{template}: {arg}")).collect();
    assert!(wrong.is_empty(), "{}\n{}", wrong.len(), lines.join("\n"));
}

/// Every string that fills a placeholder, with its template.
fn plain(text: &Text) -> Vec<(&'static str, &str)> {
    fn within<'t>(template: &'static str, arg: &'t Arg, found: &mut Vec<(&'static str, &'t str)>) {
        match arg {
            Arg::Plain(words) => found.push((template, words)),
            Arg::Phrase(_) | Arg::Cites(_) => {}
            Arg::Text(text) => found.extend(plain(text)),
            Arg::List(items, _) => items.iter().for_each(|item| within(template, item, found)),
        }
    }
    let mut found = Vec::new();
    text.args.iter().for_each(|arg| within(text.template, arg, &mut found));
    found
}

/// Without the marks of a string in a string.
fn bare(text: &str) -> String {
    text.replace("\\\"", "\"")
}

/// Text from the cluster: it is also in the evidence.
fn is_quoted(arg: &str, finding: &Finding) -> bool {
    let commands = finding.remedy.commands();
    let evidence = finding.evidence.iter().flat_map(|evidence| [evidence.excerpt.as_str(), evidence.field.as_str()]);
    let quoted: Vec<&str> = commands.iter().map(String::as_str).chain(evidence).collect();
    // Errors omit the pod name, so similar ones are reported once.
    let stands = |piece: &str| quoted.iter().any(|text| bare(text).contains(bare(piece).trim_matches(['…', ' '])));
    arg.split("<pod>").all(stands)
}

const EXAMPLES: [&str; 4] =
    ["healthy-multus-kubeovn", "story4c-quorum-lost", "story5-kubeovn-after-reboot", "story7-mon-down-one"];

fn printed(arguments: &[&str], width: usize) -> String {
    let output = program().env("COLUMNS", width.to_string()).args(arguments).output().unwrap();
    String::from_utf8(output.stdout).unwrap()
}

/// The terminal column at which each word in a line ends.
fn ends(line: &str) -> Vec<usize> {
    let words = Regex::new(r"\S+").unwrap();
    words.find_iter(line).map(|word| display_width(&line[..word.end()])).collect()
}

#[test]
fn columns_of_wide_letters_are_in_line() {
    for example in EXAMPLES {
        let page = printed(&["--example", example, "--lang", "zh", "-v"], 100);
        let lines: Vec<&str> = page.lines().skip_while(|line| !line.starts_with("排查树")).skip(1).collect();
        let heads = ends(lines[0]);
        assert_eq!(heads.len(), 5, "{}", lines[0]);
        for line in lines[1..].iter().take_while(|line| !line.is_empty()) {
            // Mark, prefix and title go before.
            let cells = ends(line).into_iter().filter(|end| *end > heads[0] - display_width("严重"));
            let cells: Vec<usize> = cells.collect();
            assert!(!cells.is_empty() && cells.iter().all(|end| heads.contains(end)), "{example}: {heads:?}\n{line}");
        }
    }
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn lines_of_wide_letters_keep_to_the_width() {
    for example in EXAMPLES {
        for width in [60, 80, 100] {
            let page = printed(&["--example", example, "--lang", "zh", "--timeline"], width);
            for line in page.lines().filter(|line| display_width(line) > width) {
                // Commands must be pasteable, and quotes may contain words longer than a line.
                let longest = line.split_whitespace().map(display_width).max().unwrap_or_default();
                assert!(
                    line.contains("kubectl ") || line.contains("  # 在 ") || longest > width / 2,
                    "{example} at {width}: {line}"
                );
            }
        }
    }
}

#[test]
fn the_locale_is_followed_unless_a_language_is_named() {
    let of = |locale: &str, arguments: &[&str]| {
        let output = program().env("LANG", locale).args(["--example", EXAMPLES[3], "-q"]).args(arguments).output();
        String::from_utf8(output.unwrap().stdout).unwrap()
    };
    assert!(of("zh_CN.UTF-8", &[]).contains("警告"));
    assert!(of("zh_CN.UTF-8", &["--lang", "en"]).contains("warning"));
    // A terminal that cannot show it.
    assert!(of("zh_CN", &[]).contains("warning"));
    assert!(of("C.UTF-8", &["--lang", "zh"]).contains("警告"));
}

/// Formats for programs are the same to the letter, and in the others evidence and commands are.
#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn only_words_for_people_change() {
    // Creation time and duration.
    let made =
        Regex::new(r#"(?m)"(?:generatedAt|durationMs)".*$|timestamp="[^"]*"|^.*_seconds.*$|time="[^"]*""#).unwrap();
    // The heading of a diff ends in prose.
    let comments = Regex::new(r"(?m)^# .*?: |  # .*$|(?:, with the fix|，及其修复) @@$").unwrap();
    for example in support::one_in(2, 1, EXAMPLES) {
        for format in ["json", "junit", "prometheus", "sarif"] {
            let of = |lang| {
                let text = printed(&["--example", example, "-o", format, "--lang", lang], 100);
                made.replace_all(&text, "").into_owned()
            };
            assert_eq!(of("en"), of("zh"), "{example} as {format}");
        }
        let markdown = |lang| printed(&["--example", example, "-o", "markdown", "--lang", lang], 100);
        let bare = |block: &str| comments.replace_all(block, "").into_owned();
        let fenced = |text: &str| text.split("```").skip(1).step_by(2).map(bare).collect::<Vec<_>>();
        let (english, chinese) = (markdown("en"), markdown("zh"));
        assert_eq!(fenced(&english), fenced(&chinese), "{example}");
        assert!(chinese.contains('：') && chinese != english);
    }
}

#[test]
fn every_page_is_told_in_chinese() {
    for check in checks::ALL {
        let page = blocks(check.docs, Lang::Chinese);
        let english = blocks(check.docs, Lang::English);
        assert_eq!(page.len(), english.len());
        assert_ne!(page, english, "{}", check.code);
    }
    assert!(printed(&["explain", "NET007", "--lang", "zh"], 80).contains("为何重要"));
}
