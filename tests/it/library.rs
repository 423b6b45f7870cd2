//! The names of the library that the documentation shows. This file is compiled, and never run.

#![allow(dead_code, unused_imports)]

use futures::future::BoxFuture;
use rookdoctor::diagnosis::{Scope, diagnose};
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::bundle::Bundle;
use rookdoctor::facts::{Cost, Fact, Reading, Source, Why};
use rookdoctor::objects::ceph::{MonStatus, Osd};
use rookdoctor::objects::kube::{Container, EnvVar};
use rookdoctor::objects::object_bucket::BucketClaimSpec;
use rookdoctor::objects::rook::{KeyStatus, StoreStatus};
use rookdoctor::shell::Command;
use rookdoctor::{capture, check, checks, cli, examples, fix, preflight, report, say, trace};

type Shown = (report::Finding, report::Remedy, capture::Plan, trace::Part, preflight::files::Files);
type OfFix = (fix::Condition, fix::Plan, fix::preview::Shown);
type OfCli = (cli::Command, cli::Fix, cli::Probe, cli::Choice);

struct OwnSource;

impl Source for OwnSource {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        let _ = matches!(fact, Fact::Inspect { .. });
        Box::pin(async { Err(Why::NotCaptured) })
    }
    fn now(&self) -> jiff::Timestamp {
        jiff::Timestamp::UNIX_EPOCH
    }
    fn cost(&self) -> Cost {
        Cost::default()
    }
    fn server_version(&self) -> Option<String> {
        None
    }
}

async fn first_root_cause(name: &str) -> Option<&'static str> {
    let example = examples::find(name)?;
    let bundle = Bundle::from_tree(Tree::from_archive(example.name, example.archive).ok()?).ok()?;
    let cluster = diagnose(&bundle, checks::ALL, &Scope::default(), &|_, _| {}).await.pop()?;
    Some(cluster.findings[*cluster.roots.first()?].check.code)
}

fn builders() {
    let _ = Command::changes("systemctl start kubelet").when("if it is stopped").after_that();
    let _ = Command::disrupts("systemctl restart kubelet");
    let _ = check::Finding::warning(
        check::ObjectRef::node("w1"),
        say!("x"),
        check::Remedy::guided(say!("start the kubelet")),
    );
}
