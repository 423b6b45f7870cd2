//! Steps that stop, delete or restart something that a person would have to guess.

use super::{Body, Command, Effect};
use crate::action::Mutation;
use crate::operation::Edit;
use crate::quoting::placeholder;

/// Stands for a `<place holder>`, as one word.
const BLANK: &str = "\0";

impl Command {
    /// Whether it stops, deletes or restarts something whose name is a placeholder. What destroys data is only explained,
    /// and so is no step to take.
    pub fn has_unnamed_target(&self) -> bool {
        match &self.body {
            _ if matches!(self.effect, Effect::Reads | Effect::Destroys) => false,
            Body::Writes { writes, .. } => writes.iter().any(is_unnamed),
            Body::Text | Body::CephTool { .. } => {
                placeholder::fill(&self.text, |_| Some(BLANK.to_owned())).split(" && ").any(is_unnamed_advice)
            }
        }
    }
}

fn is_unnamed(write: &Mutation) -> bool {
    use Mutation::{Delete, Drain, Restart, RestartPods};
    matches!(write, Restart(_) | RestartPods(_) | Delete(_) | Drain(_) | Mutation::Edit(_, Edit::Scale(0)))
        && write.clone().words().iter().any(|it| !placeholder::names(it).is_empty())
}

fn is_unnamed_advice(command: &str) -> bool {
    const VERBS: [&str; 9] = ["delete", "rm", "kill", "pkill", "stop", "disable", "restart", "drain", "evict"];
    let mut words = command.split_whitespace();
    words.any(|it| VERBS.contains(&it)) && words.any(|it| it.contains(BLANK))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Object;

    #[test]
    fn target_must_have_a_name() {
        let restart = |ns, name| Command::from(Mutation::Restart(Object::pod(ns, name)));
        for (step, is_unnamed) in [
            (restart("apps", "<old pod>"), true),
            (restart("<namespace>", "web-0"), true),
            (restart("apps", "web-0"), false),
            (Command::disrupts("systemctl disable --now <its service>"), true),
            (Command::changes("kubectl delete ips.kubeovn.io <name>"), true),
            (Command::disrupts("kill <pid>"), true),
            (Command::disrupts("cp <ca file> /etc/ssl && systemctl restart containerd"), false),
            (Command::changes("kubectl label node w1 zone=<zone>"), false),
            (Command::reads("kubectl auth can-i delete pod <pod>"), false),
        ] {
            assert_eq!(step.has_unnamed_target(), is_unnamed, "{}", step.text);
        }
    }
}
