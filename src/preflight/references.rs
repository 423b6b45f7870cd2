//! Names in manifests that neither the files nor the cluster have, by the table that a diagnosis uses.

use std::time::Duration;

use super::fields::is_open;
use super::files::{Files, Manifest};
use super::spelling::is_typo_of;
use super::{Answer, Reason, unread};
use crate::check::Referent;
use crate::diagnosis::ask;
use crate::facts::{Cluster, Source};
use crate::references;
use crate::say;

const BUCKET_TYPES: &str = "osd host chassis rack row pdu pod room datacenter zone region root";

pub(super) async fn check(files: &Files, clusters: &[(&dyn Source, &Cluster)], timeout: Duration, answer: &mut Answer) {
    for (kind, manifest) in files.manifests.iter().filter_map(|it| Some((it.known()?, it))) {
        let ns = references::cluster_of(&manifest.object).unwrap_or(manifest.namespace());
        let planned = files.cluster_in(ns);
        for (path, target, name) in references::of(kind, &manifest.object) {
            let mut names = declared(files, target, ns);
            // A changed CephCluster may bring new hosts and disks.
            let is_of_crush = matches!(target, Referent::Bucket | Referent::DeviceClass);
            if names.iter().any(|it| it == name || is_open(it)) || (is_of_crush && planned.is_some()) {
                continue;
            }
            let live = match clusters.iter().find(|(_, it)| it.ns == ns && !it.external) {
                Some((source, cluster)) => ask(*source, cluster, timeout, |facts| {
                    Ok(Vec::from_iter(target.existing(facts, ns, name)?.into_iter().map(str::to_owned)))
                })
                .await
                .map_err(|gap| answer.blind.push(unread(gap)))
                .ok(),
                None => None,
            };
            let is_complete =
                live.is_some() || target == Referent::BucketType || is_pool_of_filesystem(manifest, target, files, ns);
            names.extend(live.into_iter().flatten());
            let nearest = names.iter().min_by_key(|it| strsim::levenshtein(it, name));
            let (pointer, field) =
                (String::from_iter(path.iter().map(|it| format!("/{}", it.replace('/', "~1")))), path.join("."));
            let missing = say!("{} of {} {} names {} {}", field, manifest.kind(), manifest.name(), target.noun(), name);
            match nearest {
                Some(it) if it == name => {}
                Some(it) if is_complete || (planned.is_some() && is_typo_of(name, it)) => {
                    answer.reasons.push(Reason::at(
                        manifest,
                        &pointer,
                        say!("{}, which does not exist; the nearest name is {}", missing, it),
                    ));
                }
                None if is_complete => {
                    answer.reasons.push(Reason::at(manifest, &pointer, say!("{}, which does not exist", missing)))
                }
                _ if planned.is_some_and(|it| it.object["spec"]["external"]["enable"] != true) => {
                    answer.blind.push(say!("{}: {}, which is not among the files", manifest.spot(&pointer), missing));
                }
                _ => {}
            }
        }
    }
}

/// A CephFilesystem lists all of its pools.
fn is_pool_of_filesystem(class: &Manifest, target: Referent, files: &Files, ns: &str) -> bool {
    let is_its = |it: &&Manifest| it.namespace() == ns && it.name() == class.text_at("/parameters/fsName");
    target == Referent::Pool
        && files.of_kind("CephFilesystem").find(is_its).is_some_and(|it| !data_pools(it).is_empty())
}

fn declared(files: &Files, target: Referent, ns: &str) -> Vec<String> {
    let all = files.manifests.iter().chain(&files.chart_defaults);
    let of = |kind: &'static str| all.clone().filter(move |it| it.kind() == kind && it.namespace() == ns);
    let named = |kind| of(kind).map(|it| it.name().to_owned()).collect();
    match target {
        Referent::Namespace => all
            .clone()
            .map(|it| if it.kind() == "Namespace" { it.name() } else { it.namespace() }.to_owned())
            .filter(|it| !it.is_empty())
            .collect(),
        Referent::CephBlockPool | Referent::CephFilesystem | Referent::CephObjectStore | Referent::CephObjectZone => {
            named(target.noun())
        }
        Referent::Filesystem => named("CephFilesystem"),
        Referent::Pool => {
            let block =
                of("CephBlockPool").map(|it| it.object["spec"]["name"].as_str().unwrap_or(it.name()).to_owned());
            block.chain(of("CephFilesystem").flat_map(data_pools)).collect()
        }
        Referent::BucketType => BUCKET_TYPES.split(' ').map(str::to_owned).collect(),
        _ => Vec::new(),
    }
}

fn data_pools(filesystem: &Manifest) -> Vec<String> {
    let name = |(at, pool): (usize, Manifest)| match pool.text_at("/name") {
        "" => format!("{}-data{at}", filesystem.name()),
        own if filesystem.object["spec"]["preservePoolNames"] == true => own.to_owned(),
        own => format!("{}-{own}", filesystem.name()),
    };
    filesystem.items("/spec/dataPools").into_iter().enumerate().map(name).collect()
}
