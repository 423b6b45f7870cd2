//! The scripts that run in pods, in an image that has only a shell and coreutils.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::os::unix::net::UnixListener;
use std::path::PathBuf;
use std::process::Command;

use rookdoctor::facts::{Inspection, query};
use serde::Deserialize;
use serde_json::{Value, json};
use tempfile::TempDir;

const COREUTILS: &str = "cat date head ls paste sleep sort stat tac tail timeout tr uniq";
const HANG: &str = "exec sleep 100";
/// Makes `timeout`, which leads the process group, expire now.
const EXPIRE: &str = "read _ _ _ _ group _ </proc/$$/stat; sleep .3; kill -ALRM $group; exec sleep 100";

struct Image(TempDir);

#[derive(Debug, Deserialize)]
struct Ran {
    rc: i32,
    stdout: String,
    orphans: usize,
}

impl Image {
    /// One for each shell, with three mounts.
    fn all() -> [Self; 2] {
        ["/bin/sh", "/bin/bash"].map(|shell| {
            let image = Self(tempfile::tempdir().unwrap());
            symlink(shell, image.path("bin/sh")).unwrap();
            image.install(COREUTILS);
            let mounts = ["a", "b", "c"].map(|it| format!("mon:/ {} ceph rw 0 0\n", image.mount(it)));
            image.write("proc/mounts", &mounts.concat());
            image
        })
    }

    fn path(&self, name: &str) -> PathBuf {
        let path = self.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        path
    }

    fn mount(&self, volume: &str) -> String {
        let path = self.path(&format!("pods/p/volumes/kubernetes.io~csi/{volume}/mount"));
        fs::create_dir_all(&path).unwrap();
        path.display().to_string()
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).unwrap();
    }

    fn install(&self, programs: &str) {
        for name in programs.split(' ') {
            let paths = ["/usr/bin", "/bin", "/usr/local/bin"].map(|it| PathBuf::from(it).join(name));
            symlink(paths.iter().find(|it| it.exists()).unwrap(), self.path("bin").join(name)).unwrap();
        }
    }

    fn stub(&self, name: &str, script: &str) {
        self.write("stub", &format!("#!/bin/sh\n{script}\n"));
        fs::set_permissions(self.path("stub"), fs::Permissions::from_mode(0o755)).unwrap();
        fs::rename(self.path("stub"), self.path("bin").join(name)).unwrap();
    }

    fn add_gateway(&self) {
        self.install("grep python3");
        self.write("proc/1/comm", "notif-worker0\n");
        self.write("proc/1/cmdline", "radosgw\0--rgw-zone=a\0");
    }

    /// Runs a command on this image's `/proc` and `/sys`. It must leave no process.
    fn run(&self, command: &[String]) -> Ran {
        let root = self.0.path().display();
        let words = command
            .iter()
            .map(|it| it.replace("/proc", &format!("{root}/proc")).replace("/sys/", &format!("{root}/sys/")))
            .map(|it| it.replace("/run/ceph", &format!("{root}/run/ceph")));
        let init = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/inspections/init.py");
        let output =
            Command::new("python3").current_dir(&self.0).arg(init).arg(self.path("bin")).args(words).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let ran: Ran = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(ran.orphans, 0, "{:?}: {ran:?}", command.last());
        ran
    }

    /// The volumes whose statfs answered.
    fn answers(&self) -> Vec<String> {
        let Ran { stdout, .. } = self.run(&query("mounts"));
        assert!(
            stdout.ends_with("end\n") && stdout.matches("mount p ").count() == 3 && !stdout.contains("unread"),
            "{stdout}"
        );
        ["a", "b", "c"].into_iter().filter(|it| stdout.contains(&format!("stat p {it} "))).map(str::to_owned).collect()
    }
}

fn query(name: &str) -> Vec<String> {
    query::command(name, "x").unwrap().0
}

#[test]
fn healthy_mounts_leave_no_process() {
    needs!("python3");
    for image in Image::all() {
        (0..5).for_each(|_| assert_eq!(image.answers(), ["a", "b", "c"]));
    }
}

#[test]
fn hung_mount_lacks_only_its_own_answer() {
    needs!("python3");
    for image in Image::all() {
        image.stub("stat", &format!("case $4 in */a/mount) {HANG};; */b/mount) echo 'stat: x: Permission denied' >&2;; *) echo 1 1 1 0 0;; esac"));
        assert_eq!(image.answers(), ["b", "c"]);
    }
}

#[test]
fn ceph_fuse_is_stuck_on_the_osd_of_its_oldest_request() {
    needs!("python3");
    for (image, (age, expected)) in Image::all().iter().zip([(600, Some("stuck b osd7")), (5, None)]) {
        image.install("python3");
        let mounts = [("0:9", "/staged".to_owned()), ("0:8", image.mount("a")), ("0:9", image.mount("b"))];
        image.write("proc/self/mountinfo", &mounts.map(|(device, at)| format!("1 1 {device} / {at} rw\n")).concat());
        let socket = UnixListener::bind(image.path("run/ceph/ceph-client.a.asok")).unwrap();
        let answers = [
            json!({"ops": [{"osd": 1, "age": 4}, {"osd": 7, "age": age}]}),
            json!({"metadata": {"mount_point": "/staged"}}),
        ];
        std::thread::spawn(move || {
            for (stream, answer) in socket.incoming().zip(answers.map(|it| it.to_string())) {
                let mut stream = stream.unwrap();
                BufReader::new(&stream).skip_until(0).unwrap();
                stream
                    .write_all(&[&u32::try_from(answer.len()).unwrap().to_be_bytes(), answer.as_bytes()].concat())
                    .unwrap();
            }
        });
        assert_eq!(image.run(&query("mounts")).stdout.lines().find(|it| it.starts_with("stuck")), expected);
    }
}

#[test]
fn stat_of_an_earlier_run_is_not_repeated() {
    needs!("python3");
    for image in Image::all() {
        let pid = std::process::id();
        image.write(&format!("proc/{pid}/comm"), "stat\n");
        image.write(&format!("proc/{pid}/cmdline"), &format!("stat\0-f\0{}\0", image.mount("b")));
        assert_eq!(image.answers(), ["a", "c"]);
    }
}

#[test]
fn stat_that_cannot_run_is_no_hung_mount() {
    needs!("python3");
    for image in Image::all() {
        image.stub("stat", "exit 126");
        assert!(image.run(&query("mounts")).stdout.contains("unread\n"));
        fs::remove_file(image.path("bin/stat")).unwrap();
        for command in
            [query("mounts"), query("csi-users"), query("bucket"), query("endpoint"), Inspection::Kernel.command()]
        {
            assert_eq!(image.run(&command).rc, 127, "{:?}", command.last());
        }
    }
}

#[test]
fn kernel_state_is_read_without_grep() {
    needs!("python3");
    for image in Image::all() {
        let debug = "sys/kernel/debug/ceph";
        image.write(
            &format!("{debug}/f.client1/osdc"),
            "REQUESTS 1 homeless 0\n7\tosd3\t2.1f\t[3,1]/3\trbd_data.1\twrite\n",
        );
        image.write(&format!("{debug}/f.client1/status"), "blocklisted: true\n");
        image.write(&format!("{debug}/f.client2/osdc"), "LINGER REQUESTS\n18\tosd1\t2.a\trbd_header.1\tWC/0\n");
        let mounts = image.run(&query("mounts")).stdout;
        assert_eq!(Vec::from_iter(mounts.lines().filter(|it| it.starts_with("stuck"))), ["stuck client1 osd3"]);
        assert_eq!(image.run(&Inspection::Clients.command()).stdout, "client client1 1 1\nclient client2 0 1\nend\n");

        image.write("proc/net/fib_trie", "+-- 0.0.0.0/0 3 0 5\n |-- 10.0.0.1\n  /32 host LOCAL\n |-- 10.0.0.255\n  /32 link BROADCAST\n |-- 127.0.0.0\n  /8 host LOCAL\n");
        assert_eq!(serde_json::from_str::<Value>(&image.run(&query("addresses")).stdout).unwrap(), json!(["10.0.0.1"]));

        image.stub("dmesg", "echo '[ 1.0] rbd: *'; echo '[ 2.0] usb'; echo '[ 3.0] rbd: *'");
        assert_eq!(image.run(&Inspection::Kernel.command()).stdout, "uptime\ndmesg\n[ 3.0] rbd: *\nend\n");

        ["vdzz/size", "rbd0/size", "dm-99/slaves/rbd0"]
            .iter()
            .for_each(|it| image.write(&format!("sys/class/block/{it}"), "8"));
        assert_eq!(image.run(&Inspection::Disks.command()).stdout, "disk vdzz 8 unread\nend\n");
    }
}

#[test]
fn timeout_leaves_no_process() {
    needs!("python3");
    let cases = [
        ("ceph", query("csi-users")),
        ("ceph", query("osd-latencies")),
        ("rbd", query("image")),
        ("radosgw-admin", query("bucket")),
        ("radosgw-admin", query("object-user")),
        ("curl", query("endpoint")),
        ("python3", query("history")),
        ("python3", query("process")),
        ("cat", query("addresses")),
        ("tail", query("mounts")),
        ("cat", Inspection::Links.command()),
        ("blkid", Inspection::Disks.command()),
        ("stat", Inspection::Space("/".into()).command()),
        ("cat", Inspection::Cni { configuration: "bin".into(), binaries: ".".into() }.command()),
        ("python3", Inspection::Links.command()),
        ("ls", Inspection::Listeners.command()),
        ("cat", Inspection::Clients.command()),
        ("date", Inspection::Clock.command()),
        ("dmesg", Inspection::Kernel.command()),
    ];
    for (program, command) in cases {
        for image in Image::all() {
            image.add_gateway();
            image.write("sys/kernel/debug/ceph/f.client1/osdc", "");
            let ignore = if program == "radosgw-admin" { "trap '' TERM; " } else { "" };
            image.stub(program, &[ignore, EXPIRE].concat());
            assert_eq!(image.run(&command).rc, 124, "{:?}", command.last());
        }
    }
}

#[test]
fn user_with_many_buckets_is_read_as_a_total() {
    needs!("python3");
    for image in Image::all() {
        image.add_gateway();
        image.stub("radosgw-admin", r#"exec cat "$1-$2""#);
        image.write("user-info", r#"{"keys": ["Canary"], "suspended": 0, "user_quota": {}, "bucket_quota": {}}"#);
        image.write("user-stats", r#"{"stats": {"num_objects": 7}}"#);
        image.write("bucket-stats", r#"[{"bucket": "b", "usage": {}, "bucket_quota": {}}]"#);
        for (count, name, usage) in [(20, "b", json!({})), (21, "*", json!({"rgw.main": {"num_objects": 7}}))] {
            image.write("bucket-list", &format!("{:#}", json!(vec!["b"; count])));
            let user: Value = serde_json::from_str(&image.run(&query("object-user")).stdout).unwrap();
            let bucket = json!({"bucket": name, "usage": usage, "bucket_quota": {}});
            assert_eq!(user, json!({"suspended": 0, "user_quota": {}, "bucket_quota": {}, "buckets": [bucket]}));
        }
    }
}

#[test]
fn throttling_is_that_of_the_own_cgroup() {
    needs!("python3");
    for (own, file, expected) in [
        ("0::/kubepods/osd", "kubepods/osd/cpu.stat", Some("[10, 9]")),
        ("0::/", "cpu.stat", Some("[10, 9]")),
        ("4:cpu,cpuacct:/kubepods/osd\n0::/", "cpu/cpu.stat", Some("[10, 9]")),
        ("0::/elsewhere", "cpu.stat", None),
    ] {
        for image in Image::all() {
            let file = format!("sys/fs/cgroup/{file}");
            image.write("proc/self/cgroup", &format!("{own}\n"));
            for name in ["sys/fs/cgroup/cpu.stat", &file] {
                image.write(name, "nr_periods 0\nnr_throttled 0\n");
            }
            image
                .stub("sleep", &format!("printf 'nr_periods 10\\nnr_throttled 9\\n' >{}", image.path(&file).display()));
            let ran = image.run(&query("throttling"));
            assert_eq!(Some(ran.stdout.trim()).filter(|_| ran.rc == 0), expected, "{own}");
        }
    }
}
