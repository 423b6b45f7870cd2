//! What each kind of answer means for withholding.

use serde_json::Value;

use super::inspect::Inspection;
use super::query::HISTORY;
use super::{Answer, CephCommand, Fact};
use crate::redact;
use crate::withhold::Withheld;

impl Withheld {
    /// An answer without its withheld values, and without what looks like a secret.
    pub fn redacted(fact: &Fact, mut answer: Answer) -> Answer {
        let form = if matches!(fact, Fact::Log { .. } | Fact::FileErrors { .. }) { "a.log" } else { "a.json" };
        Self::default().answer(fact, &mut answer);
        match answer {
            Answer::Text(text) => Answer::Text(redact::file(form, text)),
            Answer::Objects(objects) => Answer::Objects(objects.into_iter().map(redact::value).collect()),
            Answer::Kinds(_) | Answer::Rows(_) => answer,
        }
    }

    pub fn answer(&mut self, fact: &Fact, answer: &mut Answer) {
        match (fact, answer) {
            (Fact::List { kind, .. } | Fact::Object { kind, .. } | Fact::Whole { kind, .. }, Answer::Objects(all)) => {
                all.iter_mut().for_each(|object| self.object(&kind.resource(), object));
            }
            (_, Answer::Text(text)) => *text = self.output(fact, std::mem::take(text)),
            _ => {}
        }
    }

    /// A log, or the output of a command.
    pub fn output(&mut self, fact: &Fact, text: Vec<u8>) -> Vec<u8> {
        match fact {
            _ if text.trim_ascii().is_empty() => {}
            Fact::Ceph { command: CephCommand::ConfigDump, .. } => return self.options(&text, "name", &["value"]),
            Fact::Socket { command: HISTORY, .. } => return self.options(&text, "field", &["old", "new", "default"]),
            Fact::Log { .. } => String::from_utf8_lossy(&text).lines().for_each(|line| self.log_line(line)),
            Fact::Ceph { command: CephCommand::PgDumpBrief | CephCommand::CrashLs, .. } => {}
            // Pools, buckets and disks have names that no object shows.
            Fact::Ceph { .. } | Fact::Socket { .. } => self.publish(&serde_json::from_slice(&text).unwrap_or_default()),
            Fact::Inspect { inspection: Inspection::Disks | Inspection::Links, .. } => {
                self.publish(&Value::from_iter(String::from_utf8_lossy(&text).split_whitespace()));
            }
            _ => {}
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::facts::kinds;
    use crate::withhold::{Owner, owner};

    #[test]
    fn custom_resources_that_checks_read_leave_whole() {
        for kind in kinds::ALL.iter().filter(|it| it.is_custom() && **it != kinds::CILIUM_NODE) {
            assert_eq!(owner(&kind.resource(), &json!({})), Owner::Storage, "{}", kind.kind);
        }
    }

    #[test]
    fn password_is_scrubbed_even_if_it_is_short_or_of_ordinary_words() {
        let mut withheld = Withheld::default();
        ["x7q2", "open the full disk", "timeout"].iter().for_each(|it| withheld.option("rgw_admin_password", it));
        withheld.option("rgw_zone", "z8k1");
        let mut log = "x7q2 open the full disk timeout z8k1 ax7q2".to_owned();
        withheld.scrubber().string(&mut log);
        assert_eq!(log, "<redacted> <redacted> timeout z8k1 ax7q2");
    }

    #[test]
    fn value_of_an_option_is_scrubbed_unless_it_names_a_pool() {
        let ceph = |command| Fact::Ceph { ns: "a".into(), command };
        let mut withheld = Withheld::default();
        let dump = json!([{"name": "a", "value": "pgbackups"}, {"name": "b", "value": "Zq81xxkTw0"}]);
        withheld.output(&ceph(CephCommand::ConfigDump), dump.to_string().into());
        withheld.output(&ceph(CephCommand::OsdPoolLsDetail), br#"[{"pool_name": "pgbackups"}]"#.into());
        let mut log = "pgbackups Zq81xxkTw0".to_owned();
        withheld.scrubber().string(&mut log);
        assert_eq!(log, "pgbackups <redacted>");
    }
}
