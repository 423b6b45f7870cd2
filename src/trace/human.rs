//! A volume from the pod to the disks, a line for each link; and who suffers when something goes.

use textwrap::core::display_width;

use super::{Effect, Hit, Link, Loss, Part, State, Volume};
use crate::check::Severity;
use crate::clean::{SENTENCE, clean};
use crate::lang::{Lang, Text, clauses, listed};
use crate::page::{Ink, Page};
use crate::report::human::format::severity;
use crate::report::human::head::signs;
use crate::report::human::{Look, ending, route};
use crate::report::title::Title;
use crate::report::{Finding, Report, brief, headline};
use crate::{plural, say};

/// Volumes shown per effect without `-v`; the rest are counted.
const HITS: usize = 8;

/// The whole screen: the worst volume first, with the root cause of its first broken link.
pub fn volumes(report: &Report, volumes: &[Volume], look: Look) -> String {
    let mut page = Page::new(look.width);
    let Some(first) = volumes.first() else { return page.finish() };
    let answer = first.answer(report);
    // Where Ceph says nothing, what is wrong with the cluster is the next thing to know.
    let is_only_unmounted =
        |link: &Link| link.state == State::Unknown && [Part::Image, Part::Subvolume].contains(&link.part);
    let is_open = first.links.iter().any(|link| link.state == State::Unknown && !is_only_unmounted(link));
    let of_cluster = || headline::first_root(report).filter(|_| is_open);
    let own = answer.and_then(|answer| answer.way.first().copied());
    let root = own.or_else(of_cluster);
    head(&mut page, report, first, own);
    if look.quiet {
        return page.finish();
    }
    signs(&mut page, report);
    page.heading(&say!("FROM THE POD TO THE DISKS").told(report.lang));
    chain(&mut page, report, first, look);
    for other in &volumes[1..] {
        if other.state() == State::Well && !look.verbose {
            let healthy = say!("{} is healthy from the pod to the disks", other.name);
            page.hang(&[(Ink::Good, "✔ ")], Ink::Plain, &healthy.told(report.lang));
        } else {
            page.heading(&other.name);
            chain(&mut page, report, other, look);
        }
    }
    match (root, first.broken()) {
        (Some(root), _) => {
            page.blank();
            if own.is_none() {
                ending::cluster_cause(&mut page, report, root, &Title::of(report, root).sentence);
            }
            ending::draw(&mut page, report, root, true);
        }
        (None, Some(link)) => unexplained(&mut page, report, link),
        (None, None) => {
            if let Some(root) = headline::first_root(report) {
                let summary = brief::gist(&root.summary, page.room(1));
                page.blank();
                ending::cluster_cause(&mut page, report, root, &summary);
                ending::next(&mut page, report, root);
            }
        }
    }
    page.finish()
}

fn head(page: &mut Page, report: &Report, volume: &Volume, root: Option<&Finding>) {
    let text = match (volume.broken(), root) {
        (None, _) => say!("healthy from the pod to the disks").told(report.lang),
        (Some(link), Some(root)) if link.state > State::Unknown => {
            let cause = headline::near(report, &root.summary);
            let text = if volume.works() { say!("works, but {}", cause).told(report.lang) } else { cause };
            format!("{} ({})", brief::brief(&text, page.room(3)), root.code)
        }
        (Some(link), _) => told(link, &volume.name, report.lang),
    };
    page.marked(mark(volume.state()), Ink::Bold, &format!("{}: {text}", volume.name));
}

/// `provisioner csi-rbdplugin-provisioner-…: Pending`, omitting a name that was just shown.
fn told(link: &Link, just_shown: &str, lang: Lang) -> String {
    let name = if link.name.is_empty() || link.name == just_shown { String::new() } else { format!(" {}", link.name) };
    format!("{}{name}: {}", title(link.part).told(lang), link.told(lang))
}

fn mark(state: State) -> (Ink, &'static str) {
    match state {
        State::Well => (Ink::Good, "✔"),
        State::Unknown => (Ink::Unknown, "?"),
        State::NotWell(how) => severity(how),
    }
}

fn title(part: Part) -> Text {
    match part {
        Part::Pod => say!("pod"),
        Part::Claim => say!("PVC"),
        Part::Class => say!("class"),
        Part::Provisioner => say!("provisioner"),
        Part::Volume => say!("volume"),
        Part::Attachment => say!("attachment"),
        Part::Node => say!("node"),
        Part::NodePlugin => say!("node plugin"),
        Part::Image => say!("image"),
        Part::Subvolume => say!("subvolume"),
        Part::Pool => say!("pool"),
        Part::Filesystem => say!("filesystem"),
        Part::PlacementGroups => say!("PGs"),
        Part::Osds => say!("OSDs"),
        Part::OsdNodes => say!("OSD nodes"),
        Part::Bucket => say!("bucket"),
        Part::Gateway => say!("gateway"),
    }
}

/// Each link on a line of its own.
fn chain(page: &mut Page, report: &Report, volume: &Volume, look: Look) {
    let titles: Vec<String> = volume.links.iter().map(|link| title(link.part).told(report.lang)).collect();
    let widest = titles.iter().map(|title| display_width(title)).max().unwrap_or_default();
    for (link, title) in volume.links.iter().zip(&titles) {
        let (ink, mark) = mark(link.state);
        let label = format!(" {title}{}  ", " ".repeat(widest - display_width(title)));
        let room = page.width().saturating_sub(3 + widest + 3);
        let said = link.told(report.lang);
        let text = if look.verbose { joined(&link.name, &said) } else { fitted(&link.name, &said, room) };
        page.hang_unwrapped(&[(Ink::Plain, "  "), (ink, mark), (Ink::Dim, &label)], Ink::Plain, &text);
    }
    if let Some(hops) = &volume.route {
        route::draw(page, hops, report.lang);
    }
}

fn joined(name: &str, said: &str) -> String {
    [name, said].into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}

/// In one line: what was seen of it whole, and of its name as much as there is room for.
fn fitted(name: &str, said: &str, room: usize) -> String {
    let whole = joined(name, said);
    if display_width(&whole) <= room {
        return whole;
    }
    let left = room.saturating_sub(display_width(said) + 3);
    if left < 12 || name.is_empty() {
        return cut(&whole, room);
    }
    joined(&cut(name, left), said)
}

fn cut(text: &str, room: usize) -> String {
    if display_width(text) <= room {
        return text.to_owned();
    }
    let mut kept = String::new();
    for c in text.chars() {
        if display_width(&kept) + display_width(c.encode_utf8(&mut [0; 4])) >= room {
            break;
        }
        kept.push(c);
    }
    kept + "…"
}

/// No check says why: what Kubernetes says of the object is the next thing to read.
fn unexplained(page: &mut Page, report: &Report, link: &Link) {
    let Some(command) = link.describe() else { return };
    let (ink, mark) = mark(link.state);
    page.blank();
    let text = say!("No check found the cause. Next: ").told(report.lang);
    page.hang_unwrapped(&[(ink, mark), (Ink::Plain, " "), (Ink::Plain, &text)], Ink::Command, &command);
}

/// The impact of losing it.
pub fn loss(report: &Report, loss: &Loss, look: Look) -> String {
    let mut page = Page::new(look.width);
    let verdict = format!("{}: {}", loss.what, verdict(loss).told(report.lang));
    page.marked(mark(loss.state()), Ink::Bold, &verdict);
    if look.quiet {
        return page.finish();
    }
    signs(&mut page, report);
    if !loss.blind.is_empty() {
        let text = say!("not everything could be seen: {}", clauses(&loss.blind));
        page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &clean(&text.told(report.lang), SENTENCE));
    }
    let stopping = (!loss.pools.is_empty()).then(|| stopping_pools(loss));
    let hanging = (!loss.hanging.is_empty()).then(|| hanging_io(loss));
    let broken = stopping.into_iter().chain(hanging).map(|it| (Severity::Critical, it));
    for (how, text) in broken.chain(loss.objections.iter().take(HITS).cloned()) {
        page.marked(severity(how), Ink::Plain, &clean(&text.told(report.lang), SENTENCE));
    }
    for effect in [Effect::LastCopy, Effect::Stops, Effect::Redundancy] {
        let hits: Vec<&Hit> = loss.volumes.iter().filter(|hit| hit.effect == effect).collect();
        if !hits.is_empty() {
            let title = match effect {
                Effect::LastCopy => say!("LOSE THEIR LAST COPY"),
                Effect::Stops if loss.is_certain => say!("STOP: NOTHING IS READ OR WRITTEN"),
                Effect::Stops => say!("MAY STOP: NOTHING IS READ OR WRITTEN"),
                Effect::Redundancy if !loss.hanging.is_empty() => say!("LOSE REDUNDANCY"),
                Effect::Redundancy => say!("LOSE REDUNDANCY, KEEP WORKING"),
            };
            page.heading(&title.told(report.lang));
            table(&mut page, report, &hits, look);
        }
    }
    if !loss.pods_there.is_empty() {
        page.heading(&say!("PODS THAT MUST START ELSEWHERE").told(report.lang));
        let shown = if look.verbose { loss.pods_there.len() } else { HITS };
        loss.pods_there.iter().take(shown).for_each(|pod| page.line("  ", Ink::Plain, pod));
        more(&mut page, report, loss.pods_there.len().saturating_sub(shown));
    }
    page.finish()
}

pub(crate) fn stopping_pools(loss: &Loss) -> Text {
    let names = listed(loss.pools.iter().take(HITS));
    match (loss.is_certain, loss.pools.len()) {
        (true, count) => {
            say!("{} would be below min_size, where I/O stops: {}", plural!(count, "1 pool", "{} pools"), names)
        }
        (false, count) => {
            say!("{} may be below min_size, where I/O stops: {}", plural!(count, "1 pool", "{} pools"), names)
        }
    }
}

pub(crate) fn hanging_io(loss: &Loss) -> Text {
    say!("I/O hangs already, so unmounts can hang a drain: {}", clauses(&loss.hanging))
}

fn verdict(loss: &Loss) -> Text {
    let count = |effects: &[Effect]| loss.volumes.iter().filter(|hit| effects.contains(&hit.effect)).count();
    let (last, weaker) = (count(&[Effect::LastCopy]), count(&[Effect::Redundancy]));
    let stops = count(&[Effect::LastCopy, Effect::Stops]);
    let weaker = (weaker > 0).then(|| plural!(weaker, "1 volume loses redundancy", "{} volumes lose redundancy"));
    let worst = match stops {
        _ if loss.ends_quorum => return with_time(loss, say!("all volumes stop, as too few monitors remain")),
        0 if !loss.hanging.is_empty() => return say!("I/O hangs already: do not take it down now"),
        0 if !loss.pools.is_empty() && loss.is_certain => plural!(loss.pools.len(), "1 pool stops", "{} pools stop"),
        0 if !loss.pools.is_empty() => plural!(loss.pools.len(), "1 pool may stop", "{} pools may stop"),
        0 if !loss.objections.is_empty() && !loss.is_down => return say!("the cluster is not ready for it to go down"),
        0 if !loss.blind.is_empty() && weaker.is_none() => return say!("the impact if it goes down is unknown"),
        0 if !loss.blind.is_empty() => say!("no volume is known to stop"),
        0 if weaker.is_none() => say!("no volume is affected"),
        0 => say!("no volume stops"),
        _ if !loss.is_certain => plural!(stops, "1 volume may stop", "{} volumes may stop"),
        _ if last == stops => plural!(last, "1 volume loses its last replica", "{} volumes lose their last replica"),
        _ => plural!(stops, "1 volume stops", "{} volumes stop"),
    };
    with_time(loss, say!("{}", clauses([worst].into_iter().chain(weaker))))
}

fn with_time(loss: &Loss, what: Text) -> Text {
    if loss.is_down { say!("it is already down: {}", what) } else { say!("if it goes down, {}", what) }
}

/// Claim, pool, and the pods that have it mounted.
fn table(page: &mut Page, report: &Report, hits: &[&Hit], look: Look) {
    let shown = if look.verbose { hits.len() } else { HITS };
    let widest = hits.iter().take(shown).map(|hit| display_width(&hit.claim)).max().unwrap_or_default();
    for hit in hits.iter().take(shown) {
        let pvc = format!("  {}{}  ", hit.claim, " ".repeat(widest - display_width(&hit.claim)));
        let pods = match hit.pods.as_slice() {
            [] => say!("no pod uses it"),
            pods => say!("used by {}", listed(pods)),
        };
        let room = page.width().saturating_sub(display_width(&pvc));
        let text = pods.told(report.lang);
        let text = if look.verbose { text } else { cut(&text, room) };
        page.hang_unwrapped(&[(Ink::Plain, &pvc)], Ink::Dim, &text);
    }
    more(page, report, hits.len().saturating_sub(shown));
}

fn more(page: &mut Page, report: &Report, count: usize) {
    if count > 0 {
        page.line("  ", Ink::Dim, &say!("and {} more (-v)", count).told(report.lang));
    }
}
