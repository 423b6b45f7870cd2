//! Advice must be safe to follow: rules for the commands of all facts, and for which fact explains a line.

use std::sync::LazyLock;

use regex::Regex;
use rookdoctor_knowledge::knowledge::{self, Versions, Words, commands};

use crate::knowledge::FILES;

/// A value for every placeholder: `pool1` for `{pool}`.
static WORDS: LazyLock<Words> = LazyLock::new(|| {
    let placeholder = Regex::new(r"\{([a-z_]+)[}>]").unwrap();
    let names = FILES.iter().flat_map(|(_, text)| placeholder.captures_iter(text));
    names.map(|found| (found[1].to_owned(), format!("{}1", &found[1]))).collect()
});

/// The commands of each fact, as they are printed.
static RUNS: LazyLock<Vec<Vec<String>>> =
    LazyLock::new(|| knowledge::all().runs().map(|run| commands(run, &WORDS)).collect());

/// Every command that matches `pattern` must be safe. At least one must match, or the rule tests nothing.
fn assert_all(pattern: &str, is_safe: impl Fn(&str) -> bool) {
    let pattern = Regex::new(pattern).unwrap();
    let matching: Vec<&String> = RUNS.iter().flatten().filter(|line| pattern.is_match(line)).collect();
    assert!(!matching.is_empty(), "no command matches {pattern}");
    let wrong: Vec<_> = matching.into_iter().filter(|line| !is_safe(line)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The condition of a commented-out command; empty for one that runs when it is pasted.
fn condition(line: &str) -> &str {
    line.strip_prefix("# ").and_then(|rest| rest.split_once(": ")).map_or("", |(condition, _)| condition)
}

/// People set these flags on purpose, during the very drains and upgrades that the facts are about.
#[test]
fn no_osd_flag_is_unset_without_a_condition() {
    assert_all("ceph osd unset", |line| !["", "if the flag is set"].contains(&condition(line)));
}

/// Rook removes noout from the bucket of a host that is not being drained.
#[test]
fn noout_is_not_set_on_a_host() {
    assert_all("ceph osd .*noout", |line| !line.contains(" set-group ") || line.contains("noout osd."));
}

/// Only CEPH003 advises that, as it knows the type of the pool and the acting set.
#[test]
fn no_fact_lowers_min_size() {
    assert_all(r"pool set \S+ min_size", |line| line.contains("min_size 2"));
}

/// With several active MDS, rank 0 may be the healthy one.
#[test]
fn no_repair_assumes_rank_0() {
    assert_all("mds repaired|mds fail|cephfs-(table|journal)-tool", |line| !line.contains(":0"));
}

/// The table tool does not check whether the rank is active.
#[test]
fn the_filesystem_is_offline_while_a_table_is_reset() {
    for run in RUNS.iter() {
        let at = |command: &str| run.iter().position(|line| line.contains(command));
        if let Some(reset) = at("cephfs-table-tool") {
            assert!(at("ceph fs fail").is_some_and(|fail| fail < reset), "{run:#?}");
            assert!(at("joinable true").is_some_and(|join| join > reset), "{run:#?}");
        }
    }
}

#[test]
fn failing_an_mds_with_a_long_journal_warns_of_the_outage() {
    let run = RUNS.iter().find(|run| run.concat().contains("mds fail") && run.concat().contains("osd perf")).unwrap();
    assert!(run.iter().filter(|line| line.contains("mds fail")).all(|line| condition(line).contains("outage")));
}

/// The memory request of the pod overrides the monitors' database.
#[test]
fn osd_memory_target_is_not_changed_in_the_database() {
    assert_all("osd_memory_target", |line| line.contains("ceph tell "));
}

#[test]
fn helm_keeps_the_values_and_the_driver_names() {
    let own_values = Regex::new(r"-reuse-values|-f <(your )?values>|-f [a-z-]+-values\.yaml").unwrap();
    assert_all(r"helm (-n \S+ )?upgrade ", |line| own_values.is_match(line));
    assert_all("ceph-csi-drivers/values.yaml", |line| line.contains("drivers.rbd.name=operator_ns1.rbd.csi.ceph.com"));
}

/// From Rook 1.18.0 to 1.19.2 the namespaces in this file have no `# namespace:operator` marker.
#[test]
fn the_csi_operator_is_applied_in_the_namespace_of_the_operator() {
    assert_all(r"csi-operator\.yaml \|", |line| line.contains("s/namespace: rook-ceph$/namespace: operator_ns1/"));
}

/// They restart all OSDs, move data, lift a safety limit, delay every failover, or drop fields.
#[test]
fn commands_with_wide_effects_have_a_condition() {
    assert_all(r#"Probe":\{"osd""#, |line| condition(line).contains("restart"));
    let wide =
        r#"pool set \S+ (pg_autoscale_mode on|pg_num)|config set .*(hard_ratio|mds_\w+_grace)|"strategy":"None""#;
    assert_all(wide, |line| !condition(line).is_empty());
}

#[test]
fn the_liveness_probe_of_the_osds_is_enabled_again() {
    for run in RUNS.iter().map(|run| run.concat()) {
        assert_eq!(run.contains(r#"{"osd":{"disabled":true"#), run.contains(r#"{"osd":{"disabled":false"#), "{run}");
    }
}

/// The cause and the fix that are printed for a line, where no condition can be checked.
fn advice(line: &str, said_in: &str) -> String {
    let meanings = knowledge::all().meanings(line, &[said_in], &Versions::new());
    let best = meanings.iter().map(|meaning| meaning.message).find(|message| message.conditions.is_empty());
    best.map(|it| format!("{}. {}", it.means.template(), it.cure.template())).unwrap_or_default()
}

/// At 0.97, `osd_failsafe_full_ratio`, an OSD refuses every write.
#[test]
fn the_full_ratio_stays_below_the_failsafe() {
    assert_all("set-full-ratio", |line| line.contains("ratio 0.95") || line.contains("ratio 0.96"));
}

#[test]
fn a_damaged_pg_is_repaired_after_its_disks_are_checked() {
    let inconsistent = "(inconsistent PG|then inconsistent:|finds errors|recovery_unfound).*pg repair";
    assert_all(inconsistent, |line| condition(line).contains("no failing disk"));
}

/// Without a time the entry expires after an hour, and the node can write again.
#[test]
fn a_blocklist_entry_has_a_duration() {
    assert_all("blocklist add", |line| line.contains("<seconds>"));
}

#[test]
fn a_disk_is_identified_by_its_serial_number_before_it_is_wiped() {
    let line = "device /dev/sdb does not have all BlueStore data needed to be a valid OSD";
    assert!(advice(line, "rook-ceph-osd-prepare").contains("serial number"));
}

/// Without `interactive_comments`, zsh takes `#` for a command that fails. What follows `&&` is skipped, but what follows
/// `;`, `||` or `|` runs.
#[test]
fn a_comment_runs_no_second_command_in_zsh() {
    let quoted = Regex::new(r#"[ =]'[^']*'|"[^"]*""#).unwrap();
    let runs = Regex::new(r";|\|\||\| (sudo|tee|sh|bash)\b").unwrap();
    assert_all("^#", |line| !runs.is_match(&quoted.replace_all(line, "")));
}

/// No value picks up its sentence's punctuation, and no `namespace/name` appears where kubectl expects a name.
#[test]
fn commands_filled_from_their_own_example_are_well_formed() {
    let verbs = "create secret|create|edit|delete|patch|get|describe|label|annotate|scale";
    let wants_name = Regex::new(&format!(r"kubectl (-n \S+ )?(({verbs}) [a-z][a-z0-9.-]*|-n) VALUE")).unwrap();
    let (mut words, mut wrong) = (WORDS.clone(), Vec::new());
    for message in
        knowledge::all().messages().filter(|message| !message.run.is_empty() && message.says.names().next().is_some())
    {
        let (_, found) = message.says.find(&message.seen.replace("\\\"", "\"")).unwrap();
        for (name, value) in found {
            let before = words.insert(name.clone(), "VALUE".to_owned()).unwrap();
            let lines = commands(&message.run, &words);
            words.insert(name, before);
            let is_malformed = |line: &&String| {
                (line.contains("VALUE") && value.ends_with(['.', ',', ':', ';']))
                    || (value.contains('/') && wants_name.is_match(line))
            };
            wrong.extend(lines.iter().filter(is_malformed).map(|line| line.replace("VALUE", &value)));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn wrong_causes_and_fixes_are_not_given() {
    for (line, said_in, wrong) in [
        // The writes of an MDS pass the full flag.
        ("[WRN] MDS_READ_ONLY: 1 MDSs are read only", "", "full"),
        ("mds.0.12 unhandled write error (22) Invalid argument, force readonly...", "rook-ceph-mds", "full"),
        ("Error ENOENT: invalid schedule specified - period should be non-zero", "", "Y for years"),
        // Kubernetes creates no token Secrets since 1.24.
        ("failed to list *v1.Node: Unauthorized", "rook-ceph-operator", "Secrets"),
    ] {
        let advice = advice(line, said_in);
        assert!(!advice.is_empty() && !advice.contains(wrong), "{line}: {advice}");
    }
    assert!(!advice("failed to get pod. Unauthorized", "rook-ceph-operator").contains("Secrets"));
}

#[test]
fn an_invalid_pg_count_is_not_taken_for_the_limit_per_osd() {
    for failed in ["replicated pool a", "EC pool a", "default NFS pool \".nfs\""] {
        let advice = |error: &str| advice(&format!("failed to create {failed}. {error}: exit status 34"), "");
        let pgp_num = "Error ERANGE: 'pgp_num' must be greater than 0 and lower or equal than 'pg_num'";
        let pg_num = "Error ERANGE: 'pg_num' must be greater than 0 and less than or equal to 65536 (you may adjust)";
        assert!(advice(pgp_num).contains("osd_pool_default_pgp_num"), "{failed}");
        assert!(advice(pg_num).contains("Remove pg_num from"), "{failed}");
        assert!(advice("").contains("mon_max_pg_per_osd"), "{failed}");
    }
}

/// What blocks a deletion is often the only thing that protects the data.
#[test]
fn no_fact_completes_a_deletion_without_a_condition() {
    let [is_blocked, deletes, condition] = [
        r"means: .*(being deleted|cannot be deleted|still holds)",
        r"(?i)[^.\n]*\bdelete (what|the (PVCs|volumes|VolumeSnapshots|buckets|images))\b[^.\n]*",
        r"nobody needs|is wanted|no longer needed",
    ]
    .map(|it| Regex::new(it).unwrap());
    let facts = FILES.iter().flat_map(|(_, text)| text.split("\n- id: ")).filter(|it| is_blocked.is_match(it));
    let cures =
        facts.flat_map(str::lines).filter_map(|it| it.strip_prefix("  cure: ").or(it.strip_prefix("    advice: ")));
    let (safe, wrong): (Vec<&str>, Vec<&str>) =
        cures.flat_map(|it| deletes.find_iter(it)).map(|it| it.as_str()).partition(|it| condition.is_match(it));
    assert!(safe.len() > 5 && wrong.is_empty(), "{wrong:#?}");
}
