//! Finds interfaces without a carrier in the output of `ip link`, `ip address` and `ip route`.

use ipnet::IpNet;

use crate::facts::hosts::DeadLink;

/// Bridges and pairs that have no carrier whenever nothing uses them.
const IDLE: [&str; 10] = ["docker", "virbr", "br-", "cni", "veth", "tap", "fwbr", "lxcbr", "wl", "kube-"];

/// Empties the lines that it reads, and returns the first and the last of them.
pub(super) fn take(text: &mut String, all: &mut Vec<DeadLink>) -> Option<(usize, usize)> {
    ["NO-CARRIER", "linkdown"].iter().any(|it| text.contains(it)).then_some(())?;
    let (mut host, mut read, mut open, mut rest, mut routed) = ("", None, None, Vec::new(), Vec::new());
    for (line, number) in text.lines().zip(1..) {
        let words: Vec<&str> = line.split_whitespace().collect();
        if let Some((_, prompt)) = words.first().and_then(|it| it.split_once('@')).filter(|_| line.contains(['#', '$']))
        {
            host = prompt.split([':', ']', '#', '$']).next().unwrap_or_default();
        }
        let networks = || words.iter().filter_map(|it| it.parse::<IpNet>().ok()).filter(|it| it.prefix_len() > 0);
        let found = interface(&words).filter(|name| !IDLE.iter().any(|it| name.starts_with(it)));
        // The details of an interface are indented below it.
        let indent = line.len() - line.trim_start().len();
        open = found.map(|_| indent).or(open.filter(|it| indent > *it && !line.contains(",UP")));
        let is_inside = open.is_some();
        if words.get(1) == Some(&"dev") && !words.contains(&"linkdown") {
            routed.extend(networks().map(|it| (host.to_owned(), it)));
        }
        if let Some(interface) = found {
            let (host, interface, line) = (host.to_owned(), interface.to_owned(), line.trim().to_owned());
            all.push(DeadLink { host, interface, networks: Vec::new(), line });
        }
        if let Some(link) = all.last_mut().filter(|_| is_inside) {
            link.networks.extend(networks().map(|it| it.trunc()));
            read = Some((read.map_or(number, |(first, _)| first), number));
        }
        rest.push(if is_inside { "" } else { line });
    }
    // Another interface serves its network.
    all.retain(|link| !link.networks.iter().any(|it| routed.contains(&(link.host.clone(), *it))));
    *text = rest.join("\n");
    read
}

fn interface<'l>(words: &[&'l str]) -> Option<&'l str> {
    let name = match *words {
        [_, name, flags, ..] if flags.starts_with("<NO-CARRIER") => name,
        [name, _, .., flags] if flags.starts_with("<NO-CARRIER") => name,
        _ if words.contains(&"linkdown") => words.windows(2).find(|it| it[0] == "dev")?[1],
        _ => return None,
    };
    name.split([':', '@']).next()
}
