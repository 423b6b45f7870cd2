//! Splits a paste into pieces: text after a prompt, in a code fence, or on its own.

use std::collections::BTreeMap;
use std::time::Instant;

use serde_json::Value;

use super::ceph::{self, Answer};
use super::command::{Command, PastedCommand};
use super::describe::{self, Described};
use super::events::EventLine;
use super::skim::Skim;
use super::table::Table;
use super::{bare_rows, health, logs, loose, markup, objects};
use crate::facts::hosts::MonStatus;

/// One output.
#[derive(Debug)]
pub(super) struct Piece {
    pub command: Option<Command>,
    pub found: Recognized,
    /// The first and the last line, counted from 1.
    pub lines: (usize, usize),
}

#[derive(Debug)]
pub(super) enum Recognized {
    Objects(Vec<objects::Object>),
    Table(Table),
    /// `No resources found`, with the namespace if it is named.
    Nothing(Option<String>),
    Answer(Answer),
    Report(super::report::Report),
    MonMap(Value),
    MonStatus(MonStatus),
    /// An error that Ceph printed instead.
    Failure(String),
    Described(Box<Described>),
    /// The Events of a description, without the object.
    Events(Vec<EventLine>),
    Log(String),
    /// Lines that state a fault and belong to no known output.
    Messages(Vec<String>),
}

/// Lines that could not be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Left {
    pub lines: (usize, usize),
    /// Why, where more is known than that they are like nothing.
    pub why: String,
}

/// A paste in its pieces.
#[derive(Debug, Default)]
pub(super) struct Cut {
    pub pieces: Vec<Piece>,
    pub left: Vec<Left>,
    /// The lines that remained at the deadline.
    pub unread: Option<(usize, usize)>,
}

/// A longer line is no command.
const LINE: usize = 2000;

/// In a longer text, lines are only skimmed after this many that belong to no output.
const LONG: usize = 2000;
const UNKNOWN: usize = 20;

/// At the deadline it leaves the rest.
pub(super) fn cut(text: &str, deadline: Option<Instant>) -> Cut {
    let mut lines: Vec<&str> = text.lines().map(str::trim_end).collect();
    let short = lines.iter().enumerate().filter(|(_, line)| line.len() < LINE);
    let commands: BTreeMap<usize, Command> = short.filter_map(|(at, line)| Some((at, Command::of(line)?))).collect();
    let fences = Vec::from_iter((0..lines.len()).filter(|at| is_fence(lines[*at]) || closes(lines[*at])));
    let (mut cut, mut command, mut is_fenced, mut at) = (Cut::default(), None::<Command>, false, 0);
    let (mut skim, mut unknown) = (Skim::default(), 0);
    while at < lines.len() {
        if deadline.is_some_and(|it| Instant::now() > it) {
            cut.unread = Some((at + 1, lines.len()));
            break;
        }
        if lines.len() > LONG && unknown > UNKNOWN && !commands.contains_key(&at) && !may_begin_output(lines[at]) {
            skim.add(lines[at], at, || fault_in(lines[at], false).is_some());
            at += 1;
            cut.leave(at);
            continue;
        }
        unknown = if commands.contains_key(&at) || is_fence(lines[at]) { 0 } else { unknown + 1 };
        if lines[at].starts_with([' ', '\t']) && (commands.contains_key(&at) || begins_block(lines[at].trim_start())) {
            markup::dedent(&mut lines[at..]);
        }
        let line = lines[at];
        if is_fenced && at > 0 && closes(lines[at - 1]) {
            (is_fenced, command) = (false, None);
        }
        if is_fence(line) {
            is_fenced = !is_fenced;
            // The command before a fence is that of what is in it.
            command = command.filter(|_| is_fenced);
            at += 1;
            continue;
        }
        if line.trim().is_empty() || is_markup(line) {
            at += 1;
            continue;
        }
        // Output without a last newline has the fence behind it.
        let fence =
            fences[fences.partition_point(|it| *it < at)..].iter().find(|it| is_fenced || is_fence(lines[**it]));
        let fence = fence.map_or(lines.len(), |&end| end + usize::from(closes(lines[end])));
        // A comment in YAML may hold a command.
        if let Some((found, length)) = objects::read(&lines[at..fence], command.as_ref()) {
            let (all, lines) = (&lines, (at + 1, at + length));
            match found {
                Ok(found) => cut.pieces.push(Piece { command: command.clone(), found, lines }),
                Err(why) => {
                    cut.left.push(Left { lines, why });
                    cut.keep_faults(&all[at..at + length], at);
                }
            }
            at += length;
            continue;
        }
        if let Some(next) = commands.get(&at) {
            command = Some(next.clone());
            at += 1;
            continue;
        }
        if !is_fenced && let Some(named) = Command::named_in(line) {
            command = Some(named);
            cut.keep_fault(line, at + 1, true);
            at += 1;
            continue;
        }
        let prompt = commands.range(at..fence).next().map_or(fence, |(end, _)| *end);
        match output(&lines[at..prompt], command.as_ref()) {
            Some((found, length)) => {
                // Of a description only the status of a pod and the Events are read.
                let is_partly_read = matches!(&found, Recognized::Described(it) if it.pod.is_none());
                cut.pieces.push(Piece { command: command.clone(), found, lines: (at + 1, at + length) });
                if is_partly_read {
                    let events = lines[at..at + length].iter().position(|line| line.starts_with("Events:"));
                    cut.keep_faults(&lines[at..at + events.unwrap_or(length)], at);
                }
                (at, unknown) = (at + length, 0);
            }
            None => {
                let is_prose = !is_fenced && is_prose(line) && logs::time_of(line).is_none();
                if !cut.keep_fault(line, at + 1, is_prose) && !is_prose {
                    cut.leave(at + 1);
                }
                at += 1;
            }
        }
    }
    // A journal without a fault was read too.
    let journal = lines
        .iter()
        .rposition(|it| !it.is_empty())
        .filter(|at| lines.len() > LONG && unknown > UNKNOWN && logs::time_of(lines[*at]).is_some())
        .filter(|_| cut.unread.is_none());
    let faults = skim.faults();
    if let Some((last, first)) = faults.first().zip(faults.last()).or(journal.as_ref().map(|it| (it, it))) {
        let found = Recognized::Messages(faults.iter().filter_map(|at| fault_in(lines[*at], false)).collect());
        cut.pieces.push(Piece { command: None, found, lines: (first + 1, last + 1) });
    }
    // Rather than refuse the text, take what is worded like an error even within a sentence.
    if cut.pieces.is_empty() && cut.unread.is_none() && lines.len() <= LONG {
        let quoted = lines.iter().enumerate().filter(|(_, line)| loose::may_quote_error(line));
        quoted.for_each(|(at, line)| _ = cut.keep_fault(line, at + 1, false));
    }
    cut
}

/// A line of JSON that ends where it begins is a log entry, unless it is long.
fn may_begin_output(line: &str) -> bool {
    let is_json = line.starts_with('{') && (!line.ends_with('}') || line.len() >= LINE);
    let line = line.trim_start();
    is_json
        || is_fence(line)
        || begins_block(line)
        || ["cluster:", "kind:", "epoch ", "ID "].iter().any(|it| line.starts_with(it))
}

fn fault_in(line: &str, is_prose: bool) -> Option<String> {
    let message = &loose::message_in(line)?;
    let is_fault = || loose::states_fault(message, is_prose) && !logs::is_debug(line);
    loose::blocked_process(message).or_else(|| is_fault().then(|| message.trim().to_owned()))
}

impl Cut {
    /// Keeps a line if it states a fault, together with those just before it.
    fn keep_fault(&mut self, line: &str, number: usize, is_prose: bool) -> bool {
        let Some(line) = fault_in(line, is_prose) else { return false };
        match self.pieces.last_mut() {
            Some(Piece { found: Recognized::Messages(messages), lines, .. }) if lines.1 + 1 == number => {
                messages.push(line);
                lines.1 = number;
            }
            _ => self.pieces.push(Piece {
                command: None,
                found: Recognized::Messages(vec![line]),
                lines: (number, number),
            }),
        }
        true
    }

    /// The same for lines that follow `before` others.
    fn keep_faults(&mut self, lines: &[&str], before: usize) {
        for (at, line) in lines.iter().enumerate() {
            self.keep_fault(line, before + at + 1, false);
        }
    }

    /// Notes a line that is like nothing, with those before it.
    fn leave(&mut self, line: usize) {
        match self.left.last_mut().filter(|left| left.why.is_empty() && left.lines.1 + 1 == line) {
            Some(left) => left.lines.1 = line,
            None => self.left.push(Left { lines: (line, line), why: String::new() }),
        }
    }
}

/// Human-readable output and its line count.
fn output(lines: &[&str], command: Option<&Command>) -> Option<(Recognized, usize)> {
    let first = lines.first()?;
    let asked = command.map(|command| &command.asked);
    // A sentence that names the command need not be followed by the log.
    if let Some(PastedCommand::Logs { .. }) = asked.filter(|_| !begins_block(first) || logs::is_stamped(first)) {
        return Some((Recognized::Log(text(lines)), lines.len()));
    }
    if let Some((answer, length)) = health::of_status(lines).or_else(|| ceph::read(lines)) {
        return Some((Recognized::Answer(answer), length));
    }
    if let Some((map, length)) = ceph::mon_map(lines) {
        return Some((Recognized::MonMap(map), length));
    }
    if let Some((table, length)) = Table::read(lines).or_else(|| bare_rows::read(lines)) {
        return Some((Recognized::Table(table), length));
    }
    if let Some((described, length)) = describe::read(lines, command.and_then(Command::kind)) {
        return Some((Recognized::Described(Box::new(described)), length));
    }
    if let Some((events, length)) = describe::events_alone(lines) {
        return Some((Recognized::Events(events), length));
    }
    if let Some(rest) = first.strip_prefix("No resources found").filter(|_| command.is_some()) {
        let ns = rest.strip_prefix(" in ").and_then(|rest| rest.split(' ').next());
        return Some((Recognized::Nothing(ns.map(str::to_owned)), 1));
    }
    if let Some(PastedCommand::Ceph(_)) = asked
        && let Some(at) = lines.iter().position(|line| is_failure(line))
    {
        return Some((Recognized::Failure(text(&lines[..=at])), at + 1));
    }
    // What follows a log without a fence between may be another output.
    if let Some(length) = logs::read(lines, |line| begins_block(line) && !logs::is_stamped(line)) {
        return Some((Recognized::Log(text(&lines[..length])), length));
    }
    let (answer, length) = health::read(lines).or_else(|| ceph::down_osds(lines))?;
    Some((Recognized::Answer(answer), length))
}

/// Whether an output begins with this line.
fn begins_block(line: &str) -> bool {
    const STARTS: [&str; 8] =
        ["NAME ", "NAMESPACE ", "LAST SEEN ", "HEALTH_", "apiVersion:", "Name:  ", "Events:", "ID  CLASS"];
    STARTS.iter().any(|start| line.starts_with(start)) || logs::is_stamped(line)
}

fn text(lines: &[&str]) -> String {
    lines.join("\n") + "\n"
}

/// How Ceph ends without an answer.
fn is_failure(line: &str) -> bool {
    ["timed out", "[errno ", "Error initializing cluster client", "Error E"].iter().any(|words| line.contains(words))
}

fn closes(line: &str) -> bool {
    line.ends_with("```") && !is_fence(line)
}

fn is_fence(line: &str) -> bool {
    let line = line.trim_start();
    line.starts_with("```") || line.starts_with("~~~")
}

/// `<details>`, `<!-- … -->`
fn is_markup(line: &str) -> bool {
    let line = line.trim();
    line.starts_with('<') && line.ends_with('>')
}

/// Whether a line is the reporter's own prose: a sentence, heading or list item.
fn is_prose(line: &str) -> bool {
    let line = line.trim();
    let is_marked = line.starts_with(['#', '*', '-', '>', '<', '_', '!']);
    let is_word = |word: &&str| word.trim_start_matches(['`', '"', '\'', '(']).starts_with(char::is_alphabetic);
    let words = line.split_whitespace().filter(is_word).count();
    is_marked || (words * 2 > line.split_whitespace().count() && !line.contains("  ") && !line.contains('\t'))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ISSUE: &str = "**Deviation from expected behavior:**

One OSD is down since the upgrade. I ran this:

```console
$ kubectl -n rook-ceph get pods | grep osd
NAME                        READY   STATUS    RESTARTS   AGE
rook-ceph-osd-0-7c9-abcde   1/1     Running   0          12d
[root@x ~]# ceph health detail
HEALTH_WARN 1 osds down
[WRN] OSD_DOWN: 1 osds down
    osd.2 (root=default,host=node-c) is down
bash-5.1$ ceph status
[errno 110] RADOS timed out (error connecting to the cluster)
$ lsblk
sda      8:0    0   10G  0 disk
```

My `cluster.yaml`:

apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: rook-ceph
  namespace: rook-ceph
# kubectl create -f cluster.yaml
spec:
  mon:
    count: 3

Thanks!";

    #[test]
    fn an_issue_is_cut_into_its_outputs() {
        let cut = cut(ISSUE, None);
        let lines: Vec<_> = cut.pieces.iter().map(|piece| piece.lines).collect();
        assert_eq!(lines, [(7, 8), (10, 12), (14, 14), (21, 29)], "{cut:?}");
        assert!(matches!(&cut.pieces[0], Piece { found: Recognized::Table(_), command: Some(it), .. } if !it.is_whole));
        assert!(matches!(&cut.pieces[2].found, Recognized::Failure(why) if why.contains("RADOS timed out")));
        assert!(matches!(&cut.pieces[3].found, Recognized::Objects(objects) if objects.len() == 1));
        let left: Vec<_> = cut.left.iter().map(|left| left.lines).collect();
        assert_eq!(left, [(15, 16)]);
    }
}
