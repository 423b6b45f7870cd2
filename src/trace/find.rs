//! Resolves user input to existing objects.

use super::sight::{Asking, Sight};
use crate::check::Text;
use crate::cluster::osd::osds::crush_name;
use crate::facts::{Facts, Select};
use crate::lookup;
use crate::objects::kube::{Claim, PersistentVolume, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::why::{Kind, Wanted};

pub(super) enum Target<'s> {
    Volumes(Vec<Seed<'s>>),
    Buckets(&'s [BucketClaim]),
    Goes(Goes),
    /// A pod that mounts no PVC.
    Bare(String),
    Nothing {
        near: Vec<String>,
        blind: Option<Text>,
    },
}

/// Used to look up a volume.
pub(super) struct Seed<'s> {
    /// Only this pod is looked at; none for all that mount the volume.
    pub pod: Option<&'s Pod>,
    /// Namespace and name.
    pub claim: Option<(String, String)>,
    /// The PersistentVolume, if it is what was typed.
    pub volume: Option<&'s PersistentVolume>,
}

/// A loss target.
pub(super) enum Goes {
    Osd(i64),
    /// Down together.
    Nodes(Vec<String>),
    Pool(String),
}

pub(super) fn target<'s>(facts: &Facts<'s>, sight: &Sight<'s>, wanted: &Wanted, asking: &mut Asking) -> Target<'s> {
    if let Some(osd) = wanted.name.strip_prefix("osd.").filter(|_| wanted.kind.is_none()) {
        return disk(sight, osd);
    }
    let is_only = |kind: Kind| wanted.kind == Some(kind);
    if !is_only(Kind::Node) && !is_only(Kind::Pool) {
        let (seeds, bare, gaps) = volumes(facts, wanted, asking);
        if !seeds.is_empty() || !asking.is_done() {
            return Target::Volumes(seeds);
        }
        if let Some(bare) = bare {
            return Target::Bare(bare);
        }
        let named = Select::field(format!("metadata.name={}", wanted.name));
        let obcs = if wanted.may_be(Kind::Bucket) {
            asking.ask(facts.list::<BucketClaim>(wanted.ns.as_deref(), named))
        } else {
            Ok(&[][..])
        };
        if let Ok(obcs @ [_, ..]) = obcs {
            return Target::Buckets(obcs);
        }
        if wanted.kind.is_some() || wanted.ns.is_some() {
            return Target::Nothing {
                near: near(facts, wanted, asking),
                blind: gaps.or(obcs.err().filter(|_| is_only(Kind::Bucket))),
            };
        }
    }
    let nodes: Vec<&str> = sight.nodes.iter().flat_map(|rows| rows.iter()).map(|row| row.name.as_str()).collect();
    let hosts = sight.tree.iter().flat_map(|tree| &tree.nodes).filter(|node| node.kind == "host");
    let hosts: Vec<&str> = hosts.map(|host| host.name.as_str()).collect();
    if wanted.may_be(Kind::Node)
        && (nodes.contains(&wanted.name.as_str()) || hosts.contains(&&*crush_name(&wanted.name)))
    {
        return Target::Goes(Goes::Nodes(vec![wanted.name.clone()]));
    }
    let pools = sight.pools.iter().flat_map(|pools| pools.iter()).map(|pool| pool.pool_name.as_str());
    let pools: Vec<&str> = pools.collect();
    if wanted.may_be(Kind::Pool) && pools.contains(&wanted.name.as_str()) {
        return Target::Goes(Goes::Pool(wanted.name.clone()));
    }
    let (near, gaps) = match wanted.kind {
        Some(Kind::Node) => (lookup::near(&wanted.name, nodes), sight.nodes.as_ref().err()),
        Some(Kind::Pool) => (lookup::near(&wanted.name, pools), sight.pools.as_ref().err()),
        _ => (near(facts, wanted, asking), sight.nodes.as_ref().err().or(sight.pools.as_ref().err())),
    };
    Target::Nothing { near, blind: gaps.cloned() }
}

fn disk<'s>(sight: &Sight<'s>, osd: &str) -> Target<'s> {
    let id = osd.parse::<i64>().ok();
    let tree = match &sight.tree {
        Ok(tree) => tree,
        // Whether it is there is not known, and who suffers neither.
        Err(_) if id.is_some() => return Target::Goes(Goes::Osd(id.unwrap_or_default())),
        Err(why) => return Target::Nothing { near: Vec::new(), blind: Some(why.clone()) },
    };
    match id.filter(|id| tree.osds().any(|osd| osd.id == *id)) {
        Some(id) => Target::Goes(Goes::Osd(id)),
        None => {
            let names = tree.osds().map(|osd| osd.name.as_str());
            Target::Nothing { near: lookup::near(&format!("osd.{osd}"), names), blind: None }
        }
    }
}

/// Volumes, a pod without any, and why not all could be looked at.
type Matches<'s> = (Vec<Seed<'s>>, Option<String>, Option<Text>);

/// Of each pod its PVCs, each PVC, and each PersistentVolume of this name.
fn volumes<'s>(facts: &Facts<'s>, wanted: &Wanted, asking: &mut Asking) -> Matches<'s> {
    let named = || Select::field(format!("metadata.name={}", wanted.name));
    let ns = wanted.ns.as_deref();
    let mut seeds = Vec::new();
    let mut gaps = Vec::new();
    let mut bare = None;
    if wanted.may_be(Kind::Pod) {
        let pods = asking.ask(facts.list::<Pod>(ns, named()));
        for pod in pods.map_err(|why| gaps.push(why)).unwrap_or_default() {
            bare = Some(format!("{}/{}", pod.metadata.namespace, pod.metadata.name));
            let pvcs = pod.claims().map(|pvc| Some((pod.metadata.namespace.clone(), pvc)));
            seeds.extend(pvcs.map(|pvc| Seed { pod: Some(pod), claim: pvc, volume: None }));
        }
    }
    if wanted.may_be(Kind::Claim) {
        let pvcs = asking.ask(facts.list::<Claim>(ns, named()));
        for pvc in pvcs.map_err(|why| gaps.push(why)).unwrap_or_default() {
            let pvc = Some((pvc.metadata.namespace.clone(), pvc.metadata.name.clone()));
            seeds.push(Seed { pod: None, claim: pvc, volume: None });
        }
    }
    if wanted.may_be(Kind::Volume) && ns.is_none() || wanted.kind == Some(Kind::Volume) {
        let volumes = asking.ask(facts.list::<PersistentVolume>(None, named()));
        for volume in volumes.map_err(|why| gaps.push(why)).unwrap_or_default() {
            let pvc = &volume.spec.claim_ref;
            let pvc = (!pvc.name.is_empty()).then(|| (pvc.namespace.clone(), pvc.name.clone()));
            seeds.push(Seed { pod: None, claim: pvc, volume: Some(volume) });
        }
    }
    (seeds, bare, gaps.into_iter().next())
}

/// Similar pod, PVC and volume names. They are listed only now, on demand.
fn near(facts: &Facts<'_>, wanted: &Wanted, asking: &mut Asking) -> Vec<String> {
    let mut names: Vec<&str> = Vec::new();
    if wanted.may_be(Kind::Pod) {
        let rows = asking.ask(facts.pods_where(wanted.ns.as_deref().unwrap_or_default(), ""));
        names.extend(rows.unwrap_or_default().iter().map(|row| row.name.as_str()));
    }
    if wanted.may_be(Kind::Claim) {
        names.extend(asking.ask(facts.claims()).unwrap_or_default().iter().map(|row| row.name.as_str()));
    }
    if wanted.may_be(Kind::Volume) {
        names.extend(asking.ask(facts.volumes()).unwrap_or_default().iter().map(|row| row.name.as_str()));
    }
    names.sort_unstable();
    names.dedup();
    lookup::near(&wanted.name, names)
}
