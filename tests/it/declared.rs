//! Every command declares what it does and where it runs. The word lists here only catch a wrong declaration: the program
//! never looks at the text.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::{Regex, RegexSet};
use rookdoctor::shell::{Command, Effect, RunsOn, lines};
use rookdoctor_knowledge::knowledge::{self, Words};

use crate::scenarios::DIAGNOSES;

/// How the calls begin that change nothing. Add one only after reading its manual.
const READS: &[&str] = &[
    r"kubectl (get|describe|logs|top|explain|wait|diff|cluster-info|rollout (status|history))",
    r"kubectl (auth (can-i|whoami)|config (current-context|get-contexts|view)|taint .* --dry-run=server)",
    r"kubectl rookdoctor (diagnose|explain|preflight|trace|fix history|probe$)",
    r"kubectl ko ([ns]b status|([ns]bctl|vsctl \S+) (\S*list\S*|show|find))",
    r"helm (get|history|list|search|show|template)",
    r"ceph (status|df|osd df|features|fsid|log last|auth get(-key)?|config help|crash (info|ls\S*)|device ls|balancer status)",
    r"ceph (mgr module ls|mon dump|nfs \S+ (ls|info)|orch ps|rbd task list|telemetry preview|dump_blocked_ops)",
    r"ceph fs (ls|status|(clone|snap-schedule) status|quiesce \S+ --query|snapshot mirror peer_list)",
    r"ceph fs (subvolume (getpath|ls|metadata get|snapshot ls)|subvolumegroup info)",
    r"ceph osd (blocked-by|perf|ok-to-stop|safe-to-destroy|(blocklist|crush class) ls|erasure-code-profile get)",
    r"ceph osd pool (autoscale-status|get|get-quota|ls)",
    r"ceph pg (\S+ (query|list_unfound)|dump_stuck|map)",
    r"ceph tell \S+ (bluestore allocator score|(client|session|damage) ls|dump_blocked_ops)",
    r"rados (get|list-inconsistent-obj)",
    r"radosgw-admin (\S+ (list|stats|get|info|status)|bucket (limit check|sync status)|global ratelimit get)",
    r"rbd (children|info|ls|status|(config image|device) list|(group|lock|namespace|snap|trash) ls|image-meta get)",
    r"rbd mirror ((image|pool) (status|info)|snapshot schedule (ls|list|status))",
    r"ceph-bluestore-tool show-label|ceph-volume raw list|cephfs-journal-tool journal export",
    r"awk|base64|basename|blkid|cat|curl|cut|df|dmesg|du|echo|file|findmnt|free|getenforce|getent|grep|head|iostat",
    r"nft list|lsmod|timedatectl status",
    r"iptables-save|journalctl($| -[a-z]| --(since|no-pager|list-boots|disk-usage))|jq|ls|lsblk|lspci|lvmconfig|lvs|nc|pgrep|ping|printf|ps|pvs|sha256sum|sort|ss|stat|tail",
    r"test|tr|true|uname|uptime|vgs|wc|xfs_info|for|done|\S+ --version|date( -u)?$|sed( -[nE])* X|find \S+( -\w+ \S+)*$",
    r"blockdev --getro|cryptsetup luksDump|dd .*of=/dev/null|dmsetup (info|ls)|(e2fsck|wipefs|xfs_repair) -n|wipefs [^-]\S*$",
    r"losetup -a|mdadm --examine|multipath -ll|nvme list\S*|sgdisk --print|smartctl -a|fuser -vm?|mount$",
    r"chronyc (tracking|sources)|crictl ps|crio status|sysctl [a-z][\w. -]*$|systemctl (list-\S+|show)",
    r"ip (-\S+ )*(addr|address|link|route)($| show| get)|ethtool -i|devlink dev eswitch show",
    r"ovn-appctl \S*status|ovn-sbctl (--\S+ )*(show|list)|ovs-vsctl list-br|calicoctl ipam (check|show)",
    r"aws .* s3api (list|get)-\S+|openstack \S+ (show|list)|talosctl (-n \S+ )?(get|logs)|vault (read|secrets list)|openssl x509 -noout",
    r"etcdctl (member list|snapshot save)|pvecm status|corosync-cfgtool -s",
];

/// Words of commands that can lose data.
const DESTROYS: &[&str] = &[
    r"osd (purge|destroy|lost)|mark_unfound_lost|force-create-pg|pool (rm|delete) |min_size 1\b",
    r"\bfs (rm|reset) |subvolume(group)? (snapshot )?rm |journal reset|reset session",
    r"\brbd (rm|trash (rm|purge)|snap (rm|purge|rollback)|mirror image resync)|\brados .*\b(rm|purge) |--purge-data",
    r"wipefs (-a|--all)|\bzap\b|blkdiscard|mkfs|\b(lv|vg|pv)remove|\bdd .*of=/dev/[^n]|xfs_repair -L|rm -\w*r\w* /var/lib/rook",
    r"delete (pvc?|persistentvolume(claim)?|namespace|crd|obc|volumesnapshot(content)?)s? ",
    r"delete ceph(cluster|blockpool|filesystem|objectstore)s? |yes-really-destroy|ko [ns]b restore",
];

/// Programs that reach the cluster or another service from a workstation, and shell builtins.
const CLIENTS: &str = "kubectl helm oc flux argocd velero virtctl calicoctl talosctl skopeo vault aws az doctl govc hcloud \
    openstack curl openssl qemu-img export unset .";

/// The steps of all findings of all test clusters and of all facts, each with where it comes from.
static STEPS: LazyLock<Vec<(&str, Command)>> = LazyLock::new(|| {
    let findings = DIAGNOSES.iter().flat_map(|(_, diagnosis)| &diagnosis.findings);
    let found = findings.flat_map(|it| it.finding.remedy.steps.iter().map(|step| (it.check.code, step.clone())));
    let known = knowledge::all().runs().flat_map(|run| knowledge::steps(run, &Words::new()));
    found.chain(known.map(|step| ("knowledge", step))).collect()
});

#[track_caller]
fn assert_none(is_wrong: impl Fn(&Command) -> bool) {
    let wrong = STEPS.iter().filter(|(_, step)| is_wrong(step));
    let wrong: BTreeSet<String> = wrong.map(|(from, step)| format!("{from}: {}\n", step.line())).collect();
    assert!(wrong.is_empty(), "{}:\n{}", wrong.len(), String::from_iter(wrong));
}

/// The calls of programs in a command, without what wraps them and without the options that only say where to act.
fn calls(command: &str) -> Vec<String> {
    static REWRITES: LazyLock<[(Regex, &str); 5]> = LazyLock::new(|| {
        [
            (r"sh -c '([^']*)'", "$1"),
            (r#"'[^']*'|"[^"$]*"|<[a-zA-Z][^<>]*>"#, "X"),
            (r"&&|\|\|?|;", "\n"),
            (r"(?m)^ *((do|sudo|xargs|timeout \S+|env -u \S+|chroot /host|\w+=\S+|kubectl .*?\b(exec|debug) .*? --) +)*", ""),
            (r"(?m)^((kubectl|helm|ceph|rados|rbd|radosgw-admin|talosctl|ovn-appctl|cephfs-\S+)( ko (vsctl \S+|[ns]bctl))?)( (-[nptm]|--pool|--context|--admin-daemon) \S+| --\S+=\S+)+", "$1"),
        ]
        .map(|(pattern, with)| (Regex::new(pattern).unwrap(), with))
    });
    static SUBSTITUTION: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\$\(([^()]*)\)").unwrap());
    let substituted = SUBSTITUTION.captures_iter(command).map(|found| found.extract::<1>().1[0]);
    let all = substituted.fold(SUBSTITUTION.replace_all(command, "X").into_owned(), |all, call| all + ";" + call);
    let calls = REWRITES.iter().fold(all, |text, (regex, with)| regex.replace_all(&text, *with).into());
    calls.lines().map(|call| call.trim().to_owned()).filter(|call| !call.is_empty()).collect()
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_line_is_rendered_from_a_declared_step() {
    for (name, diagnosis) in DIAGNOSES.iter() {
        for placed in &diagnosis.findings {
            let remedy = &placed.finding.remedy;
            assert_eq!(remedy.commands(), lines(&remedy.steps), "{} in {name}", placed.id);
        }
    }
    assert_none(|step| !step.is_declared());
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_declaration_hides_in_a_comment() {
    assert_none(|step| step.text.starts_with('#') || step.text.contains("  # "));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_is_declared_to_read_is_known_to_read() {
    let reads = RegexSet::new(READS.iter().map(|call| format!("^({call})( |$)"))).unwrap();
    assert_none(|step| step.only_reads() && !calls(&step.text).iter().all(|call| reads.is_match(call)));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_can_lose_data_is_declared_so() {
    let destroys = RegexSet::new(DESTROYS).unwrap();
    assert_none(|step| step.effect != Effect::Destroys && destroys.is_match(&step.text));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_program_of_a_host_says_where_it_runs() {
    let is_client = |word: &str| CLIENTS.split_whitespace().any(|client| client == word);
    let is_for_workstation = |text: &str| text.contains("kubectl ") || text.split(' ').next().is_some_and(is_client);
    assert_none(|step| step.runs_on == RunsOn::Workstation && !step.text.is_empty() && !is_for_workstation(&step.text));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_step_that_reads_as_a_continuation_is_declared_so() {
    let continues = Regex::new(r"^(after that|then|afterwards|finally|and)($|[ ,])").unwrap();
    assert_none(|step| step.precondition.as_ref().is_some_and(|it| continues.is_match(it)) && !step.follows());
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_call_of_a_command_is_checked() {
    assert_eq!(
        calls("kubectl -n a exec $(kubectl -n a get pod -o name) -- ceph osd out 1 | grep 'a|b' && rm <file>"),
        ["ceph osd out 1", "grep X", "rm X", "kubectl get pod -o name"]
    );
}
