use serde_json::{Value, from_value, json};

use super::*;
use crate::facts::tables::VolumeRow;
use crate::objects::kube::PersistentVolume;

const NAME: &str = "csi-vol-0f3fbcf0-baae-4a35-9119-e77c29e06a9a";

fn pvs(csi: Value, status: &str, is_whole: bool) -> Pvs {
    let pv: PersistentVolume = from_value(json!({"metadata": {"name": "pv"}, "spec": {"csi": csi}})).unwrap();
    let row = |name: &str| VolumeRow {
        name: name.into(),
        status: status.into(),
        claim: "shop/db".into(),
        storage_class: String::new(),
    };
    Pvs::new([Some(pv)], &[row("pv"), row(if is_whole { "pv" } else { "unread" })])
}

fn volume(fields: Value) -> StoredVolume {
    let mut volume = json!({"kind": "image", "container": "p", "pool": "p", "namespace": "", "name": NAME, "bytes": 1e9, "details": {"age_seconds": 1e6}});
    volume.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    from_value(volume).unwrap()
}

fn owner(fields: Value, pvs: &Pvs) -> (Category, Option<Hint>) {
    of_volume(&volume(fields), pvs, &BTreeMap::new()).pop().map(|it| (it.category, it.hint)).unwrap()
}

#[test]
fn only_a_volume_without_any_sign_of_use_may_be_an_orphan() {
    let old = |key: &str, value: Value| json!({"details": {"age_seconds": 1e6, key: value}});
    for (fields, hint) in [
        (json!({}), Hint::PossiblyOrphaned),
        (old("cluster", json!("west")), Hint::NamedCluster),
        (old("clients", json!(["10.9.0.1:0/1"])), Hint::InUse),
        (old("has_dependents", json!(true)), Hint::HasDependents),
        (old("is_mirrored", json!(true)), Hint::Mirrored),
        (json!({"name": "vm-100-disk-0"}), Hint::Proxmox),
        (json!({"name": "backup"}), Hint::NotCsi),
        (json!({"namespace": "tenant"}), Hint::RadosNamespace),
        (json!({"details": {"age_seconds": 30}}), Hint::New),
        (json!({"kind": "subvolume"}), Hint::MountsNotChecked),
        (json!({"details": null}), Hint::NotInspected),
    ] {
        assert_eq!(owner(fields, &pvs(json!({"volumeHandle": "other"}), "Bound", true)), (Category::NoPv, Some(hint)));
    }
    let in_tree = pvs(json!({}), "Bound", true);
    assert_eq!(owner(json!({}), &in_tree).1, Some(Hint::PossiblyStatic));
    assert_eq!(owner(json!({"kind": "trash", "details": null}), &in_tree).1, Some(Hint::NotInspected));
    assert_eq!(
        owner(json!({"name": format!("{NAME}-temp")}), &pvs(json!({"volumeHandle": "other"}), "Bound", true)).0,
        Category::Snapshots
    );
}

#[test]
fn nothing_is_an_orphan_after_an_incomplete_list() {
    assert_eq!(
        owner(json!({}), &pvs(json!({"volumeHandle": "other"}), "Bound", false)),
        (Category::UnknownOwner, None)
    );
}

#[test]
fn static_and_old_pvs_name_their_volumes() {
    let image = |handle: &str| json!({"volumeHandle": handle, "volumeAttributes": {"pool": "p"}});
    let path = |path: &str| json!({"volumeAttributes": {"fsName": "p", "rootPath": path}});
    let (subvolume, possibly) =
        (json!({"kind": "subvolume", "namespace": "csi"}), (Category::NoPv, Some(Hint::PossiblyStatic)));
    for (csi, fields, expected) in [
        (image("legacy"), json!({"name": "legacy"}), (Category::Pvc, None)),
        (image("legacy"), json!({"name": "legacy", "namespace": "tenant"}), possibly),
        (image(&NAME.replace("csi-vol", "0001-0009-rook-ceph-02")), json!({}), (Category::Pvc, None)),
        (path(&format!("/volumes/csi/{NAME}/data")), subvolume.clone(), (Category::Pvc, None)),
        (path("/"), subvolume, possibly),
    ] {
        assert_eq!(owner(fields, &pvs(csi.clone(), "Bound", true)), expected, "{csi}");
    }
    assert_eq!(owner(json!({}), &pvs(image(NAME), "Released", true)).0, Category::ReleasedPv);
}

#[test]
fn the_owners_add_up_to_the_pool() {
    let pvs = pvs(json!({"volumeHandle": NAME, "volumeAttributes": {"pool": "p"}}), "Bound", true);
    let owners = of_volume(&volume(json!({"details": {"snapshot_bytes": 8e8}})), &pvs, &[("pv", 3e8)].into());
    let balanced = |stored: f64| {
        let pool = from_value(
            json!({"name": "p", "stats": {"stored": stored, "objects": 0, "bytes_used": 0, "max_avail": 0}}),
        );
        Vec::from_iter(balance(owners.clone(), &pool.unwrap(), None).iter().map(|it| (it.category, total([it]))))
    };
    assert_eq!(balanced(1.2e9), [(Category::Untrimmed, 7e8), (Category::Pvc, 3e8), (Category::Snapshots, 2e8)]);
    assert_eq!(balanced(3e9)[0], (Category::Remainder, 1.2e9));
}

#[test]
fn trashed_image_of_a_bound_pvc_is_not_to_be_purged() {
    let csi = json!({"volumeHandle": NAME, "volumeAttributes": {"pool": "p"}});
    let hint = |status| owner(json!({"kind": "trash"}), &pvs(csi.clone(), status, true));
    assert_eq!((hint("Bound"), hint("Released").1), ((Category::Trash, Some(Hint::HasBoundPvc)), None));
}
