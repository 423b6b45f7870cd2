//! The ranges and addresses that the cluster's own network uses, as far as they are recorded.

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;

use crate::check::{Evidence, ObjectRef, Text};
use crate::cluster::mon::PREFIX;
use crate::cluster::net::pod_cidrs;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Settled, Unknown, both, kinds, known};
use crate::objects::kube::{ConfigMap, Node, Pod, Service};
use crate::objects::kube_ovn::Subnet;
use crate::say;

/// A range or an address that the cluster's own network uses, and where that is written.
pub(crate) struct Own {
    pub net: IpNet,
    pub what: Text,
    pub evidence: Evidence,
}

/// So many nodes are opened for their pod range.
const NODES: usize = 3;

/// Recorded pod and Service networks, and the failed reads; the rows are pods on the default network.
pub(crate) fn own_networks(facts: &Facts<'_>, rows: &[&PodRow]) -> Result<(Vec<Own>, Vec<Unknown>), Gap> {
    let named = both(services(facts).settled(), service_ranges(facts));
    let ((services, ranges), (subnets, pods)) = both(named, both(subnets(facts).settled(), pod_ranges(facts, rows)))?;
    let mut gaps: Vec<Unknown> = ranges.1.into_iter().chain(pods.1).collect();
    let [services, subnets] = [services, subnets].map(|read| known(read, &mut gaps).unwrap_or_default());
    let mut own: Vec<Own> = [services, ranges.0, subnets, pods.0].into_iter().flatten().collect();
    own.extend(rows.iter().filter_map(|row| pod_address(row)));
    Ok((own, gaps))
}

/// One source's data, and what it could not read.
type Known = (Vec<Own>, Option<Unknown>);

fn services(facts: &Facts<'_>) -> Result<Vec<Own>, Gap> {
    let services = facts.list::<Service>(Some(&facts.cluster()?.ns), Select::all())?;
    let of_monitors = services.iter().filter(|service| service.metadata.name.starts_with(PREFIX));
    let own = of_monitors.flat_map(|service| {
        let object = ObjectRef::of::<Service>(&service.metadata);
        service.spec.cluster_ips.iter().filter_map(move |ip| {
            let evidence = Evidence::field(&object, "spec.clusterIPs", ip);
            Some(Own { net: single(ip)?, what: say!("the address {} of {}", ip, object), evidence })
        })
    });
    Ok(own.collect())
}

/// From the API server's arguments or, if none of its pods shows them, from the kubeadm config.
fn service_ranges(facts: &Facts<'_>) -> Result<Known, Gap> {
    let servers = facts.list::<Pod>(Some("kube-system"), Select::label("component=kube-apiserver")).settled()?;
    let told = servers.as_ref().ok().and_then(|servers| {
        let pod = servers.first()?;
        let flag = pod.spec.containers.iter().find_map(|it| it.flag("--service-cluster-ip-range"))?;
        Some(ranges(&ObjectRef::pod(pod), "--service-cluster-ip-range", flag))
    });
    if let Some(told) = told {
        return Ok((told, None));
    }
    Ok(match facts.object::<ConfigMap>("kube-system", "kubeadm-config").settled()? {
        Ok(config) => (config.map_or_else(Vec::new, kubeadm_range), servers.err()),
        Err(unknown) => (Vec::new(), Some(unknown)),
    })
}

fn kubeadm_range(config: &ConfigMap) -> Vec<Own> {
    let text = config.data.get("ClusterConfiguration").map_or("", String::as_str);
    let line = text.lines().find_map(|line| line.trim().strip_prefix("serviceSubnet:")).unwrap_or_default();
    ranges(&ObjectRef::of::<ConfigMap>(&config.metadata), "data.ClusterConfiguration serviceSubnet", line)
}

fn ranges(object: &ObjectRef, field: &str, text: &str) -> Vec<Own> {
    let all = text.split(',').filter_map(|text| text.trim().trim_matches('"').parse::<IpNet>().ok());
    all.map(|net| Own { net, what: say!("the Service range {}", net), evidence: Evidence::field(object, field, net) })
        .collect()
}

/// Of the default network: those of other VPCs are apart, and an underlay may be the storage network itself.
fn subnets(facts: &Facts<'_>) -> Result<Vec<Own>, Gap> {
    let all: &[Subnet] = if facts.installed(kinds::SUBNET)? { facts.list(None, Select::all())? } else { &[] };
    let default = all.iter().filter(|subnet| subnet.spec.provider == "ovn" && subnet.spec.vpc == "ovn-cluster");
    let own = default.flat_map(|subnet| {
        let object = ObjectRef::of::<Subnet>(&subnet.metadata);
        subnet.nets().into_iter().map(move |net| pod_range(&object, "spec.cidrBlock", net))
    });
    Ok(own.collect())
}

fn pod_range(object: &ObjectRef, field: &str, net: IpNet) -> Own {
    Own { net, what: say!("the pod range {} of {}", net, object), evidence: Evidence::field(object, field, net) }
}

/// A node's range counts if a pod there lives in it: some networks have a range of their own and ignore it.
fn pod_ranges(facts: &Facts<'_>, rows: &[&PodRow]) -> Result<Known, Gap> {
    // Kube-OVN gives addresses from its Subnets, whatever the nodes say.
    if facts.installed(kinds::SUBNET)? {
        return Ok((Vec::new(), None));
    }
    let nodes: BTreeSet<&str> = rows.iter().map(|row| row.node.as_str()).filter(|node| !node.is_empty()).collect();
    let opened = facts.each(nodes.into_iter().take(NODES), |facts, node| facts.object::<Node>("", node))?;
    let nodes = opened.seen.iter().filter_map(|(_, node)| *node);
    let own = nodes.flat_map(|node| {
        let object = ObjectRef::of::<Node>(&node.metadata);
        let lives = |net: &IpNet| {
            let here = rows.iter().filter(|row| row.node == node.metadata.name);
            here.filter_map(|row| row.ip.parse::<IpAddr>().ok()).any(|ip| net.contains(&ip))
        };
        pod_cidrs(node)
            .into_iter()
            .filter(lives)
            .map(|net| pod_range(&object, "spec.podCIDRs", net))
            .collect::<Vec<_>>()
    });
    Ok((own.collect(), opened.blind.into_iter().next()))
}

fn pod_address(row: &PodRow) -> Option<Own> {
    let evidence = Evidence::pod_row(row, &row.ns);
    Some(Own { net: single(&row.ip)?, what: say!("the address {} of Pod {}/{}", row.ip, row.ns, row.name), evidence })
}

fn single(ip: &str) -> Option<IpNet> {
    ip.parse::<IpAddr>().ok().map(IpNet::from)
}
