//! Kube-OVN.

use rookdoctor::facts::live::{Options, connect};
use rookdoctor::fix::Condition;
use rookdoctor::fix::apply::refusals;
use serde_json::json;

use super::core::english;
use super::{Case, Fixture, Ran, heal};
use crate::double::Double;
use crate::double::state::Changed;

pub const CASES: &[Case] = &[Case {
    name: "OVN007",
    on: "story5-kubeovn-after-reboot",
    fix: "OVN007",
    heals: the_node_comes_back,
    changes: &[],
}];

/// With a new ovs-ovn pod, everything on the node starts automatically.
fn the_node_comes_back(double: &Double) {
    double.on("DELETE /api/v1/namespaces/kube-system/pods/ovs-ovn-*", |cluster| heal::node(cluster, "ash-w2"));
}

const STALE: &str = "story5-kubeovn-after-reboot";

/// The fix's output when a guard fails; nothing is written.
fn refusal(change: impl Fn(&mut Changed<'_>) + Send + 'static) -> Ran {
    let fixture = Fixture::changed(STALE, change);
    let ran = fixture.run("fix OVN007 --yes");
    assert_eq!(ran.code, Some(5), "{ran:?}");
    assert_eq!(fixture.double.writes(), [] as [&str; 0], "{ran:?}");
    ran
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_pod_of_ovs_is_taken_while_ovn_central_has_no_leader() {
    let ran = refusal(|cluster| {
        for name in heal::names(cluster, "kube-system", "ovn-central-") {
            cluster.edit("kube-system", "pods", &name, |pod| {
                pod["metadata"]["labels"]["ovn-sb-leader"] = "false".into();
            });
        }
    });
    assert!(ran.says("ovn-central has its leaders, but"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_mon_that_rook_fails_over_is_no_maintenance() {
    for (manager, code) in [("rook", 0), ("kubectl", 5)] {
        let fixture = Fixture::changed(STALE, move |cluster| {
            cluster.edit("rook-ceph", "deployments", "rook-ceph-mon-b", |mon| {
                mon["spec"]["replicas"] = 0.into();
                let fields = serde_json::json!({"f:spec": {"f:replicas": {}}});
                mon["metadata"]["managedFields"] = serde_json::json!([{"manager": manager, "fieldsV1": fields}]);
            });
        });
        let ran = fixture.run("fix OVN007 --dry-run");
        assert_eq!((ran.code, ran.says("deliberately scaled")), (Some(code), code != 0), "{ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn nothing_is_done_while_somebody_works_on_a_daemon() {
    let ran = refusal(|cluster| {
        cluster.edit("rook-ceph", "deployments", "rook-ceph-osd-0", |osd| osd["spec"]["replicas"] = 0.into());
    });
    assert!(ran.says("someone deliberately scaled Deployment rook-ceph-osd-0 to 0"), "{ran:?}");
    let ran = refusal(|cluster| {
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |object| {
            object["metadata"]["deletionTimestamp"] = "2025-06-30T10:40:00Z".into();
        });
    });
    assert!(ran.says("is being deleted"), "{ran:?}");
    let ran = refusal(|cluster| {
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |object| {
            object["spec"]["cleanupPolicy"]["confirmation"] = "yes-really-destroy-data".into();
        });
    });
    assert!(ran.says("cleanup policy"), "{ran:?}");
}

/// The node's Event is in the namespace `default`, where an application may write.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn ovs_ovn_alone_shows_the_boot() {
    let fixture = Fixture::changed(STALE, |cluster| {
        for ns in ["kube-system", "rook-ceph"] {
            for name in heal::names(cluster, ns, "").into_iter().filter(|name| !name.starts_with("ovs-ovn-")) {
                cluster.edit(ns, "pods", &name, |pod| pod["spec"]["hostNetwork"] = false.into());
            }
        }
    });
    let ran = fixture.run("fix OVN007 --dry-run -v");
    assert!(ran.code == Some(0) && ran.says("restart the ovs-ovn pod on ash-w2"), "{ran:?}");
}

/// Deleting a pod whose DaemonSet waits for that would also change its image.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_pod_that_would_come_back_changed_is_left() {
    let ran = refusal(|cluster| {
        cluster.edit("kube-system", "daemonsets", "ovs-ovn", |set| {
            set["spec"]["updateStrategy"] = json!({"type": "OnDelete"});
            set["status"]["updatedNumberScheduled"] = 0.into();
        });
    });
    assert!(ran.says("OnDelete"), "{ran:?}");
    let ran = refusal(|cluster| {
        let names = heal::names(cluster, "kube-system", "ovs-ovn-");
        for (at, name) in names.iter().enumerate() {
            cluster.edit("kube-system", "pods", name, |pod| {
                let old = pod["spec"]["nodeName"] == "ash-w2";
                pod["metadata"]["labels"]["controller-revision-hash"] = if old { "a" } else { "b" }.into();
                pod["metadata"]["creationTimestamp"] =
                    format!("2025-06-2{}T00:00:00Z", if old { 0 } else { at + 1 }).into();
            });
        }
    });
    assert!(ran.says("the pod is on an old revision of DaemonSet ovs-ovn"), "{ran:?}");
}

/// kube-ovn-cni exits a few seconds after a new ovs-ovn takes ovn0 down; until then it is Ready.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_node_has_its_network_back_when_that_lasts() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let refused = |seconds: i64| {
        let fixture = Fixture::of(STALE);
        fixture.double.change(move |cluster| {
            heal::node(cluster, "ash-w2");
            let since = cluster.ago(seconds);
            for name in heal::names(cluster, "kube-system", "ovs-ovn-") {
                cluster.edit("kube-system", "pods", &name, |pod| {
                    for condition in pod["status"]["conditions"].as_array_mut().unwrap() {
                        condition["lastTransitionTime"] = since.clone().into();
                    }
                });
            }
        });
        let options = Options { kubeconfig: Some(fixture.double.kubeconfig()), ..Options::default() };
        let lasts = Condition::OvnLasts { ns: "kube-system".into(), node: "ash-w2".into() };
        let cluster = super::rook_ceph();
        runtime.block_on(async { english(&refusals(&connect(&options).await.unwrap(), &cluster, &[&lasts]).await) })
    };
    assert!(refused(5).contains("ovs-ovn has been Ready for"), "{}", refused(5));
    assert_eq!(refused(20), "");
}

/// With a second monitor out, the one of the node is needed, were it still in.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_quorum_is_kept() {
    let ran = refusal(|cluster| {
        cluster.edit_ceph("rook-ceph", "quorum_status", |quorum| quorum["quorum_names"] = json!(["a", "b"]));
    });
    assert!(ran.says("only a of 3 would be in quorum, and 2 are needed"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_the_user_may_not_do_is_told_before() {
    let fixture = Fixture::of(STALE);
    fixture.double.deny("delete", "pods");
    let ran = fixture.run("fix OVN007 --yes");
    assert_eq!(ran.code, Some(5), "{ran:?}");
    assert!(ran.says("you are not allowed to delete pods in kube-system"), "{ran:?}");
    assert_eq!(fixture.double.writes(), [] as [&str; 0]);
}

/// The new pod is no better: the fix says so, and what to do next.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_does_not_help_is_not_called_well() {
    let fixture = Fixture::of(STALE);
    let mut command = fixture.command("fix OVN007 --yes");
    let child = command.stderr(std::process::Stdio::piped()).stdout(std::process::Stdio::piped()).spawn().unwrap();
    // It waits for kube-ovn-cni, which does not come.
    fixture.until(|| fixture.changes_made().iter().any(|write| write.contains("pods/ovs-ovn-")));
    std::thread::sleep(std::time::Duration::from_millis(500));
    fixture.interrupt(&child);
    let ran = Ran::new(&child.wait_with_output().unwrap());
    assert_eq!(ran.code, Some(130), "{ran:?}");
    assert!(ran.says("not finished") && ran.says("fix finish") && ran.says("network not ready after"), "{ran:?}");
    assert!(fixture.changes_made().last().unwrap().contains("unset-group noout"), "{ran:?}");
    // Nothing is paused, so the next run only mentions it.
    let id = fixture.unfinished().unwrap();
    let next = fixture.run("fix OVN007 --yes");
    assert!(!next.says("nothing was changed") && next.says("another root cause"), "{next:?}");
    assert!(next.says("an earlier fix is unfinished") && next.says(&format!("fix undo {id}")), "{next:?}");
}
