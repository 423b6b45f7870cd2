//! Reads the output of `pvecm`, `corosync-quorumtool` and `corosync-cfgtool`, corosync.conf, and corosync's log.

use ipnet::IpNet;

use super::loose::has_error_word;
use crate::facts::hosts::{Config, ConfigNode, Corosync, CorosyncHost, Quorum};
use crate::signs::Signs;

const SIGNS: [&str; 7] =
    ["Quorate:", "Nodeid ", "LINK ID", "ring0_addr", "config_version", "public_network", "cluster_network"];
const LOG_TAGS: [&str; 14] = [
    "cluster not ready - no quorum?",
    "Cannot initialize CMAP",
    "[KNET ",
    "[TOTEM ",
    "[QUORUM]",
    "[VOTEQ ",
    "[CMAP ",
    "[MAIN ",
    "[SERV ",
    "[QB ",
    "[CFG ",
    "[WD ",
    "corosync[",
    "pmxcfs[",
];
/// How the lines of a status begin that no check needs.
const OTHER_FIELDS: [&str; 12] = [
    "Transport:",
    "Secure auth:",
    "Date:",
    "Quorum provider:",
    "Nodes:",
    "Ring ID:",
    "Highest expected:",
    "Quorum:",
    "Flags:",
    "---",
    "status:",
    "Local node ID",
];

#[derive(Clone, Copy, Default, PartialEq)]
enum Section {
    #[default]
    None,
    Status,
    Members,
    Link(u32),
    Config {
        depth: u32,
    },
}

#[derive(Default)]
struct Parser {
    section: Section,
    /// Of the last prompt.
    host: String,
    source: String,
    node_id: Option<u32>,
    config_version: Option<u32>,
    cluster_name: Option<String>,
    /// The members of the last `Members joined:`.
    joined: String,
}

/// Empties the lines that it reads, and returns the first and the last of them.
pub(super) fn take(text: &mut String, file: &str, all: &mut Corosync) -> Option<(usize, usize)> {
    static OF_COROSYNC: [Signs; 2] = [Signs::new(&SIGNS), Signs::new(&LOG_TAGS)];
    OF_COROSYNC.iter().any(|it| it.are_in(text)).then_some(())?;
    let (mut parser, mut read, mut rest) = (Parser { source: file.to_owned(), ..Parser::default() }, None, Vec::new());
    for (line, number) in text.lines().zip(1..) {
        let is_read = parser.line(line.trim(), all).is_some();
        if is_read {
            read = Some((read.map_or(number, |(first, _)| first), number));
        }
        // The prompt before it.
        if let Some(last) = rest.last_mut().filter(|it| is_read && **it == parser.source) {
            *last = "";
        }
        rest.push(if is_read { "" } else { line });
    }
    *text = rest.join("\n");
    read
}

/// `3`, `3:`, `0x00000003`
fn number(word: &str) -> Option<u32> {
    let word = word.trim_end_matches(':');
    word.strip_prefix("0x").map_or_else(|| word.parse().ok(), |hex| u32::from_str_radix(hex, 16).ok())
}

impl Parser {
    fn line(&mut self, line: &str, all: &mut Corosync) -> Option<()> {
        let words: Vec<&str> = line.split_whitespace().collect();
        if let Some((_, prompt)) = words.first()?.split_once('@').filter(|_| line.contains("# ") || line.contains("$ "))
        {
            *self = Self { host: prompt.split(':').next()?.to_owned(), source: line.to_owned(), ..Self::default() };
            all.configs.remove(line);
            return None;
        }
        if !line.starts_with(['#', ';']) && ["public_network", "cluster_network"].iter().any(|it| line.contains(it)) {
            all.ceph_networks.extend(line.split([' ', '\t', '=', ',']).filter_map(|it| it.parse::<IpNet>().ok()));
        }
        if LOG_TAGS.iter().any(|it| line.contains(it)) {
            // The journal has the host before the program.
            let host = words.windows(2).find(|it| {
                ["corosync[", "pmxcfs[", "pve"].iter().any(|name| it[1].starts_with(name) && it[1].ends_with("]:"))
            });
            let host = host.map_or(self.host.clone(), |it| it[0].to_owned());
            return self.log(line, &words, all.hosts.entry(host).or_default());
        }
        match words[..] {
            ["Cluster" | "Quorum" | "Votequorum" | "Membership", "information"] | ["Local", "node", "ID", ..] => {
                self.section = Section::Status
            }
            ["Nodeid", "Votes", ..] => self.section = Section::Members,
            ["LINK", "ID", link, ..] => self.section = Section::Link(number(link)?),
            ["logging" | "nodelist" | "quorum" | "system" | "totem", "{"] => {
                self.section = Section::Config { depth: 1 }
            }
            ["Config", "Version:", version] => self.config_version = number(version),
            ["Name:", name] if self.section == Section::Status => self.cluster_name = Some(name.to_owned()),
            ["Node", "ID:", id] => self.node_id = number(id),
            ["config_version:", version] => {
                all.configs.entry(self.source.clone()).or_default().version = number(version)
            }
            ["Quorate:", answer @ ("Yes" | "No")] => {
                let version = self.config_version.take();
                let status = Quorum {
                    is_quorate: answer == "Yes",
                    config_version: version,
                    cluster_name: self.cluster_name.take(),
                    ..Quorum::default()
                };
                all.hosts.entry(self.host.clone()).or_default().statuses.insert(*self.node_id.get_or_insert(0), status);
                // What this host showed before an edit.
                let prompt = format!("@{}:", self.host);
                all.configs.retain(|source, it| {
                    answer == "No" || !source.contains(&prompt) || it.version.is_none() || it.version >= version
                });
                self.section = Section::Status;
            }
            _ => {
                let read = match self.section {
                    Section::None => None,
                    Section::Config { depth } => {
                        self.config(&words, depth, all.configs.entry(self.source.clone()).or_default())
                    }
                    _ if OTHER_FIELDS.iter().any(|it| line.starts_with(it)) => Some(()),
                    _ => self.status(&words, all.hosts.entry(self.host.clone()).or_default()),
                };
                self.section = read.map_or(Section::None, |()| self.section);
                return read;
            }
        }
        Some(())
    }

    fn status(&self, words: &[&str], host: &mut CorosyncHost) -> Option<()> {
        let status = self.node_id.and_then(|id| host.statuses.get_mut(&id));
        match (self.section, words) {
            (_, ["Expected", "votes:", votes]) => status?.expected_votes = number(votes),
            (_, ["Total", "votes:", votes]) => status?.total_votes = number(votes),
            (Section::Members, [id, _, .., name, "(local)"] | [id, _, .., name]) => {
                host.names.insert(number(id)?, (*name).to_owned());
                status.into_iter().for_each(|it| it.members.extend(number(id)));
            }
            (Section::Link(_), ["addr", "=", address]) => host.addresses.push((*address).to_owned()),
            (Section::Link(id), ["nodeid:" | "nodeid", peer, .., state]) => {
                let is_down = *state == "disconnected" || (*state == "connected:0" && words.contains(&"enabled:1"));
                let link = host.links.entry((id, number(peer)?)).or_default();
                (link.down, link.has_status) = (is_down.then(|| format!("LINK ID {id}: {}", words.join(" "))), true);
            }
            _ => return None,
        }
        Some(())
    }

    fn config(&mut self, words: &[&str], depth: u32, config: &mut Config) -> Option<()> {
        match (words, config.nodes.last_mut()) {
            ([block, "{"], _) => {
                config.nodes.extend((*block == "node").then(ConfigNode::default));
                config.interfaces.extend((*block == "interface").then_some((None, 0)));
                self.section = Section::Config { depth: depth + 1 };
            }
            (["}"], _) => self.section = if depth > 1 { Section::Config { depth: depth - 1 } } else { Section::None },
            (["name:", name], Some(node)) => node.name = (*name).to_owned(),
            (["nodeid:", id], Some(node)) => node.id = number(id),
            ([key, address], Some(node)) if key.ends_with("_addr:") => {
                node.addresses.push((*address).to_owned());
                node.links.push(number(key.trim_matches(|c: char| !c.is_ascii_digit())).unwrap_or(0));
            }
            (["linknumber:", link], _) => config.interfaces.last_mut()?.0 = number(link),
            (["knet_link_priority:", priority], _) => config.interfaces.last_mut()?.1 = number(priority)?,
            ([key, _], _) if key.ends_with(':') => {}
            ([first, ..], _) if first.starts_with('#') => {}
            _ => return None,
        }
        Some(())
    }

    /// An error that it does not know is left in the text.
    fn log(&mut self, line: &str, words: &[&str], host: &mut CorosyncHost) -> Option<()> {
        let (log, quote) = (&mut host.log, Some(line.to_owned()));
        let has = |texts: &[&str]| texts.iter().any(|it| line.contains(it));
        let ids = |label: &'static str| {
            words.iter().skip_while(move |it| !it.starts_with(label)).skip(1).map_while(|it| number(it))
        };
        log.left.extend(ids("left").map(|id| (id, line.to_owned())));
        ids("joined").chain(ids("Members[")).for_each(|id| drop(log.left.remove(&id)));
        log.quorum_losses.extend(quote.clone().filter(|_| has(&["non-primary component"])));
        log.late_tokens += u32::from(has(&["Token has not been received", "Retransmit List"]));
        log.not_running.take_if(|_| has(&["Members", "members:", "node has quorum", "primary component"]));
        match words {
            [.., "host:", peer, "link:", id, "is", state]
            | [.., "link", id, "because", "host", peer, state @ "joined"] => {
                let link = host.links.entry((number(id)?, number(peer)?)).or_default();
                link.failures += u32::from(*state == "down");
                if !link.has_status {
                    link.down = quote.filter(|_| *state == "down");
                }
            }
            [.., "Members", "joined:", id] => self.joined = (*id).to_owned(),
            [.., "Members[1]:", id] if std::mem::take(&mut self.joined) == *id => log.alone_since_start = quote,
            _ if has(&["Members["]) => log.alone_since_start = None,
            _ if has(&["within the primary component", "node has quorum"]) => {
                (log.no_quorum, log.alone_since_start, log.version_mismatch) = (None, None, None);
                self.joined.clear();
            }
            _ if has(&["within the non-primary component", "node lost quorum", "cluster not ready - no quorum?"]) => {
                log.no_quorum = quote
            }
            _ if has(&["is different than my config version"]) => log.version_mismatch = quote,
            _ if has(&["Packet rejected from"]) => log.rejected_packet = quote,
            _ if has(&["Token has not been received", "Retransmit List", "A processor failed"]) => {
                log.late_token = quote
            }
            // pmxcfs also logs this at every boot, until corosync has started.
            _ if has(&["_initialize failed", "Cannot initialize CMAP"]) => log.not_running = quote,
            _ if has(&["Failed to receive the leave message"]) => {}
            _ if has_error_word(line) => return None,
            _ => {}
        }
        Some(())
    }
}
