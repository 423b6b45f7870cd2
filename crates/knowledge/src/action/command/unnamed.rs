//! Steps that stop, delete or restart something that a person would have to guess.

use super::{Body, Command, Effect, Withdrawn};
use crate::action::Mutation;
use crate::operation::Edit;
use crate::quoting::placeholder;

/// Stands for a `<place holder>`, as one word.
const BLANK: &str = "\0";

/// Withdraws such steps. One that begins a branch takes the rest of it along; in any other branch a later step may end a pause.
pub(in crate::action) fn withdraw_unnamed(steps: &mut [Command]) {
    for branch in steps.chunk_by_mut(|_, next| next.follows()) {
        let is_headless = branch[0].has_unnamed_target();
        for step in branch.iter_mut().filter(|it| is_headless || it.has_unnamed_target()) {
            *step = Command {
                withdrawn: Some(Withdrawn::UnnamedTarget),
                note: None,
                ..step.clone().with_text(String::new())
            };
        }
    }
}

impl Command {
    /// Whether it stops, deletes or restarts something whose name is a placeholder. What destroys data is only explained,
    /// and so is no step to take.
    fn has_unnamed_target(&self) -> bool {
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
    /// These only change a setting.
    const SETTINGS: [&str; 4] = [" config rm ", " feature disable ", " required_client_features ", " blocklist "];
    let mut words = command.split_whitespace();
    words.any(|it| VERBS.contains(&it))
        && words.any(|it| it.contains(BLANK))
        && !SETTINGS.iter().any(|it| command.contains(it))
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
            (Command::changes("ceph config rm <section> ms_type"), false),
            (Command::reads("kubectl auth can-i delete pod <pod>"), false),
        ] {
            assert_eq!(step.has_unnamed_target(), is_unnamed, "{}", step.text);
        }
    }

    #[test]
    fn step_that_ends_a_pause_stays() {
        let (named, unnamed) = (|| Command::changes("a"), || Command::disrupts("kill <pid>"));
        let mut steps = [
            unnamed().when("if so"),
            named().after_that(),
            named().when("or"),
            unnamed().after_that(),
            named().after_that(),
        ];
        withdraw_unnamed(&mut steps);
        assert_eq!(steps.map(|it| it.is_withdrawn()), [true, true, false, true, false]);
    }
}
