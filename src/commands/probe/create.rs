//! `probe --create`: pods that live for minutes stand in for the daemons; `--clean` removes leftovers.

use std::io::{self, IsTerminal};
use std::time::Duration;

use serde_json::{Value, json};

use super::super::fix::answer;
use super::super::opening::{Opened, complete, open, or_interrupt, or_terminate, scope, target};
use super::super::progress::Progress;
use super::{one, print, prove};
use crate::clean::{SENTENCE, clean};
use crate::cli::{Cli, DryRun, Format, Probe};
use crate::diagnosis::ask_each;
use crate::exit::{Exit, Failed};
use crate::facts::Cluster;
use crate::facts::live::{Live, Permission};
use crate::facts::overlay::Overlay;
use crate::lang::{Lang, Text, listed};
use crate::page::{Ink, Page};
use crate::preflight::files::{Files, read};
use crate::probe::{Answer, LIVES, Wanted, pods, wanted};
use crate::say;
use crate::screen::Screen;

/// An image may have to be fetched first.
const STARTING: Duration = Duration::from_secs(180);

pub(super) fn run(cli: &Cli, flags: &Probe, screen: &Screen) -> Result<Exit, Failed> {
    let namespace = cli.source.namespace.clone().unwrap_or_else(|| "rook-ceph".to_owned());
    let files = if flags.filename.is_empty() {
        Files::default()
    } else {
        read(&flags.filename, &namespace).map_err(Failed::usage)?
    };
    complete(async {
        let opened = or_interrupt(open(target(cli)?, cli.source.timeout)).await?;
        opened.require_connection()?;
        let live = opened.live().ok_or_else(|| Failed::unseen(anyhow::anyhow!("a bundle has no network")))?;
        let session = Session { cli, flags, screen, live, lang: cli.output.language(screen) };
        if let Some(class) = &flags.storage {
            return session.storage(&opened, class.as_deref()).await;
        }
        let found = or_interrupt(session.find(&opened, &files)).await;
        if flags.clean {
            // Objects created before a CephCluster existed are in the namespace selected at the time.
            return session.clean(&found.map_or(namespace, |(cluster, _)| cluster.ns)).await;
        }
        let (cluster, wanted) = found?;
        session.create(&cluster, &wanted).await
    })
}

pub(super) struct Session<'s> {
    pub cli: &'s Cli,
    pub flags: &'s Probe,
    pub screen: &'s Screen,
    pub live: &'s Live,
    pub lang: Lang,
}

impl Session<'_> {
    /// The CephCluster, applied or in a file, and the objects to create for it.
    async fn find(&self, opened: &Opened, files: &Files) -> Result<(Cluster, Wanted), Failed> {
        let scope = opened.scoped(scope(&self.cli.source));
        let objects = files.manifests.iter().filter_map(|it| Some((it.known()?, &it.object)));
        let mark = format!("{:08x}", getrandom::u32()?);
        one(ask_each(&Overlay::new(opened.source(), objects), &scope, |facts| wanted(facts, &mark)).await)
    }

    fn refused(&self, why: &Text) -> Exit {
        self.screen.complain(&clean(&say!("nothing was changed: {}", why).told(self.lang), SENTENCE));
        Exit::FixNotApplied
    }

    fn unconfirmed(&self) -> Exit {
        self.refused(&say!("add --yes, or confirm in a terminal"))
    }

    /// Prompts like `fix`: on a terminal or not at all.
    async fn confirmed(&self) -> Result<bool, Failed> {
        if self.flags.yes {
            return Ok(true);
        }
        if !io::stdin().is_terminal() || self.cli.output.output != Format::Human {
            return Ok(false);
        }
        let answer = answer(&say!("Continue? [y]es / [n]o: ").told(self.lang)).await?;
        Ok(matches!(answer.as_str(), "y" | "yes"))
    }

    /// A refusal for each of these that the user lacks.
    pub(super) async fn denied(&self, permissions: impl IntoIterator<Item = Permission>) -> Result<Vec<Text>, Failed> {
        let mut refusals = Vec::new();
        for permission in permissions {
            if let Ok(Err(_)) = or_interrupt(async { Ok(self.live.may(&permission).await) }).await? {
                refusals.push(say!("you are not allowed to {}", permission));
            }
        }
        Ok(refusals)
    }

    /// How it ends if nothing is to be created: it is refused, a dry run, or not confirmed.
    pub(super) async fn early_exit(&self, refusals: Vec<Text>) -> Result<Option<Exit>, Failed> {
        if !refusals.is_empty() {
            return Ok(Some(self.refused(&say!("{}", listed(refusals)))));
        }
        if self.flags.dry_run.is_some() {
            return Ok(Some(Exit::Healthy));
        }
        Ok((!self.confirmed().await?).then(|| self.unconfirmed()))
    }

    /// Deletes the objects of this run, and ends its progress line.
    pub(super) async fn clean_up(&self, ns: &str, mark: &str, progress: &Progress) {
        let cleaned = pods::clean(self.live, ns, Some(mark)).await;
        progress.clear();
        if let Err(why) = cleaned {
            self.screen.complain(&clean(&format!("{why}; `kubectl rookdoctor probe --clean` tries again"), SENTENCE));
        }
    }

    async fn create(&self, cluster: &Cluster, wanted: &Wanted) -> Result<Exit, Failed> {
        if wanted.nodes.is_empty() || wanted.image.is_empty() {
            return Err(Failed::unseen(anyhow::anyhow!(
                "no node that is Ready takes OSDs by the placement of the CephCluster, or it names no image"
            )));
        }
        let format = self.cli.output.output;
        if self.flags.dry_run.is_some() && format != Format::Human {
            let items: Vec<&Value> = [&wanted.owner].into_iter().chain(&wanted.pods).collect();
            let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
            super::super::print(self.screen, format, &list, ToString::to_string)?;
        } else if format == Format::Human {
            self.screen.show(&plan(wanted, self.lang, self.screen.width))?;
        }
        let mut refusals = self.denied(pods::permissions(&wanted.ns)).await?;
        if refusals.is_empty() && self.flags.dry_run == Some(DryRun::Server) {
            refusals.extend(pods::dry_run(self.live, wanted).await.iter().map(|why| say!("{}", why)));
        }
        if let Some(exit) = self.early_exit(refusals).await? {
            return Ok(exit);
        }
        let progress = Progress::start(self.screen);
        let answer = or_terminate(self.probe(cluster, wanted, &progress)).await;
        progress.say("taking the pods away");
        self.clean_up(&wanted.ns, &wanted.mark, &progress).await;
        print(self.cli, self.screen, &answer?)
    }

    async fn probe(&self, cluster: &Cluster, wanted: &Wanted, progress: &Progress) -> Result<Answer, Failed> {
        progress.say("making the pods");
        let made = pods::make(self.live, wanted).await;
        made.map_err(|(exit, why)| Failed { exit, error: anyhow::anyhow!(why) })?;
        progress.say("waiting for the pods");
        let pods =
            pods::ready(self.live, wanted, STARTING).await.map_err(|why| Failed::unseen(anyhow::anyhow!("{why}")))?;
        let places = wanted.places(&pods);
        progress.say(&format!("asking from {} pods", places.askers.len()));
        let mut answer = prove(self.live, cluster, &places, STARTING).await;
        answer.add(wanted.unattached(&pods));
        answer.blind.extend(wanted.idle(&pods));
        Ok(answer)
    }

    async fn clean(&self, ns: &str) -> Result<Exit, Failed> {
        let left = or_interrupt(async { Ok(pods::left(self.live, ns).await) }).await?;
        let left = left.map_err(|why| Failed::unseen(anyhow::anyhow!("{why}")))?;
        if left.is_empty() {
            self.screen.show(&(say!("no probe left anything behind in {}", ns).told(self.lang) + "\n"))?;
            return Ok(Exit::Healthy);
        }
        self.screen.show(
            &(clean(&say!("left behind by a probe in {}: {}", ns, listed(left)).told(self.lang), SENTENCE) + "\n"),
        )?;
        if !self.confirmed().await? {
            return Ok(self.unconfirmed());
        }
        match pods::clean(self.live, ns, None).await {
            Ok(()) => Ok(Exit::Healthy),
            Err(why) => Err(Failed { exit: Exit::FixFailed, error: anyhow::anyhow!(why) }),
        }
    }
}

/// Objects to create, where, and for how long.
fn plan(wanted: &Wanted, lang: Lang, width: usize) -> String {
    let networks = wanted.networks.iter().map(|(_, name)| name);
    let on = match (&wanted.networks[..], wanted.is_on_host) {
        ([], true) => say!("on the host network"),
        ([], false) => say!("on the pod network"),
        _ => say!("attached to {}, and the same number on the host network", listed(networks)),
    };
    let mut steps = vec![
        say!("create the ConfigMap {}/{}, which owns the pods", wanted.ns, crate::probe::OWNER),
        say!("create a pod running {} on each of {}, {}", wanted.image, listed(&wanted.nodes), on),
        say!("test what each pod can reach"),
        say!("delete all of it; a pod exits on its own after {} minutes", LIVES / 60),
    ];
    if wanted.left_out > 0 {
        steps.push(say!(
            "{} nodes are skipped: not Ready, not selected by the CephCluster, or over the limit",
            wanted.left_out
        ));
    }
    let mut page = Page::new(width);
    page.line("", Ink::Bold, &say!("Plan").told(lang));
    for step in steps {
        page.hang(&[(Ink::Plain, "  - ")], Ink::Plain, &clean(&step.told(lang), SENTENCE));
    }
    page.finish()
}
