//! Whether a finding is still happening, and where its evidence is from.

use serde::{Deserialize, Serialize};

use super::Evidence;

/// Whether a fault is still happening. Only a current one counts for the verdict and the exit status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, schemars::JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Activity {
    /// It is happening, or nothing shows that it has stopped.
    #[default]
    Current,
    /// The fault has ended, and a status has not caught up yet.
    Recovering,
    /// It has stopped.
    Over,
}

/// The kind of place that evidence was read from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source<'e> {
    Log { ns: &'e str, pod: &'e str, container: &'e str },
    Event { kind: &'e str, name: &'e str },
    Ceph,
    Object { kind: &'e str },
}

impl Evidence {
    /// The inverse of its constructors.
    pub(crate) fn source(&self) -> Source<'_> {
        let words: Vec<&str> = self.from.split([' ', '/']).collect();
        match words[..] {
            ["log", "of", ns, pod, container, ..] => Source::Log { ns, pod, container },
            ["event", _, "of", kind, name] => Source::Event { kind, name },
            ["ceph", ..] | ["admin", "socket", ..] => Source::Ceph,
            _ => Source::Object { kind: words.first().copied().unwrap_or_default() },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::ObjectRef;
    use crate::facts::LogLine;
    use crate::objects::kube::{Event, Involved};

    #[test]
    fn every_constructor_gives_its_source() {
        let line = LogLine { at: None, text: String::new() };
        let involved_object = Involved { kind: "Pod".into(), name: "p".into(), ..Involved::default() };
        let event = Event { involved_object, reason: "Failed".into(), ..Event::default() };
        for (evidence, source) in [
            (Evidence::log("n", "p", "c", &line), Source::Log { ns: "n", pod: "p", container: "c" }),
            (Evidence::event(&event), Source::Event { kind: "Pod", name: "p" }),
            (Evidence::ceph("osd tree", ""), Source::Ceph),
            (Evidence::socket("mon.a", ""), Source::Ceph),
            (Evidence::field(&ObjectRef::node("w1"), "spec", ""), Source::Object { kind: "Node" }),
        ] {
            assert_eq!(evidence.source(), source);
        }
    }
}
