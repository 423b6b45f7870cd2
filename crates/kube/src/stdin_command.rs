//! A long command travels on the exec's stdin, because its arguments are part of the URL, and nginx allows 8 KiB for that.

/// It runs only a complete line, and needs no program but the shell. `$1` is a line break.
const READER: [&str; 5] = ["sh", "-c", r#"IFS= read -r line && eval "exec $line" </dev/null"#, "rookdoctor", "\n"];
/// How a quote and a line break are written inside single quotes.
const ESCAPES: [(&str, &str); 2] = [("'", r"'\''"), ("\n", r#"'"$1"'"#)];
/// For the arguments in a URL. The rest is left to the path and a proxy's prefix.
const IN_URL_AT_MOST: usize = 4096;

/// The arguments of the exec, and what to write to its stdin.
pub(crate) fn encode(command: &[String]) -> (Vec<String>, Option<String>) {
    let in_url = |word: &String| form_urlencoded::byte_serialize(word.as_bytes()).map(str::len).sum::<usize>();
    if command.iter().map(|it| "&command=".len() + in_url(it)).sum::<usize>() <= IN_URL_AT_MOST {
        return (command.to_vec(), None);
    }
    let escaped =
        |word: &String| ESCAPES.iter().fold(word.clone(), |word, (plain, escape)| word.replace(plain, escape));
    let words = Vec::from_iter(command.iter().map(|it| format!("'{}'", escaped(it))));
    (READER.map(str::to_owned).into(), Some(words.join(" ") + "\n"))
}

/// Whether the command follows on stdin.
pub(crate) fn is_reader(arguments: &[String]) -> bool {
    arguments == READER
}

/// The command in a line of [`encode`].
pub(crate) fn decode(line: &str) -> Option<Vec<String>> {
    let (mut words, mut word, mut rest) = (Vec::new(), String::new(), line.strip_prefix('\'')?);
    loop {
        let (text, after) = rest.split_at(rest.find('\'')?);
        word += text;
        if let Some((plain, escape)) = ESCAPES.iter().find(|(_, escape)| after.starts_with(escape)) {
            word += plain;
            rest = &after[escape.len()..];
            continue;
        }
        words.push(std::mem::take(&mut word));
        if after == "'\n" {
            return Some(words);
        }
        rest = after.strip_prefix("' '")?;
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn long(words: &[String]) -> Vec<String> {
        [&["printf".to_owned(), "%s\\0".to_owned()], words, &["x".repeat(IN_URL_AT_MOST)]].concat()
    }

    #[cfg(unix)]
    fn output(stdin: &str) -> Vec<u8> {
        use std::io::Write;
        use std::process::{Command, Stdio};
        let mut shell = Command::new(READER[0]);
        let mut shell = shell.args(&READER[1..]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        shell.stdin.take().unwrap().write_all(stdin.as_bytes()).unwrap();
        shell.wait_with_output().unwrap().stdout
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(32))]
        #[test]
        fn shell_and_server_get_the_same_words(words in prop::collection::vec(r#"[a-c '"$1\\\n`;é*]{0,12}"#, 0..6)) {
            let command = long(&words);
            let (arguments, stdin) = encode(&command);
            let stdin = stdin.unwrap();
            prop_assert!(is_reader(&arguments));
            #[cfg(unix)]
            prop_assert_eq!(output(&stdin), (command[2..].join("\0") + "\0").into_bytes());
            prop_assert_eq!(decode(&stdin), Some(command));
        }
    }

    #[cfg(unix)]
    #[test]
    fn incomplete_line_runs_nothing() {
        assert!(output(encode(&long(&[])).1.unwrap().trim_end()).is_empty());
    }

    #[test]
    fn short_command_stays_in_the_url() {
        let command = ["ceph", "status"].map(str::to_owned);
        assert_eq!(encode(&command), (command.to_vec(), None));
    }
}
