//! What 100 MB of journals cost. Most lines repeat with other numbers; one in ten has words of its own.

use std::fmt::Write;

use super::sizes::measure;

const FILES: usize = 4;
const BYTES: usize = 25_000_000;

pub fn compare() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    for node in 0..FILES {
        let mut text = String::new();
        for at in 0.. {
            let (hour, minute, second) = (at / 36_000 % 24, at / 600 % 60, at / 10 % 60);
            let word: String = at.to_string().bytes().map(|it| char::from(it + b'a' - b'0')).collect();
            let message = match at % 10 {
                0 => format!("kubelet[901]: I0301 reconciler.go:245] volume started for pod shop/web-{word}"),
                1 if at % 1000 == 1 => {
                    format!("kubelet[901]: E0301 pod_workers.go:1301] Error syncing pod {at}: timed out")
                }
                _ => format!(
                    "agent[812]: level=debug msg=\"probe {at} of target {} finished in {} ms\"",
                    at % 97,
                    at % 13
                ),
            };
            writeln!(text, "Mar 01 {hour:02}:{minute:02}:{second:02} node-{node} {message}").expect("written");
            if text.len() >= BYTES {
                break;
            }
        }
        std::fs::write(directory.path().join(format!("node-{node}.log")), text).expect("written");
    }
    measure("100 MB of journals", "diagnose", &["--bundle", &directory.path().display().to_string(), "-q"]);
}
