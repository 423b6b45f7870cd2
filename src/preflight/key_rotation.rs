//! Changes of the cephx keys that a daemon or a client could not follow.

use serde_json::Value;

use super::Reason;
use super::files::Manifest;
use crate::check::Text;
use crate::checks::ceph::insecure_auth;
use crate::checks::node::kernel_too_old::lacks_aes256k;
use crate::cluster::rook::images::running;
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::rook::CephCluster;
use crate::products::ceph::knows_aes256k;
use crate::products::ceph_csi::KNOWS_AES256K;
use crate::products::rook::knows_key_types;
use crate::products::version::{Version, dotted, image_version, parse_version};
use crate::say;

const CEPHX: &str = "/spec/security/cephx";
const AES256K: &str = "aes256k";

/// A CephCluster as it is written, and as it runs.
pub(super) struct Change<'c> {
    pub manifest: &'c Manifest,
    pub object: &'c CephCluster,
    /// The version of Ceph, if the same change sets another.
    pub target: Option<Version>,
    /// The version of the chart that renders it.
    pub chart: Option<Version>,
}

impl Change<'_> {
    pub fn faults(&self, facts: &Facts<'_>) -> Result<Vec<Reason>, Gap> {
        let all = [
            ("daemon", self.old_daemons()),
            ("csi", self.old_clients(facts)?),
            ("allowedCiphers", self.lockout(facts)?),
        ];
        let reason = |(key, summary): (&str, Option<Text>)| {
            Some(Reason::at(self.manifest, &format!("{CEPHX}/{key}"), summary?).of_check(&insecure_auth::CHECK))
        };
        Ok(all.into_iter().filter_map(reason).collect())
    }

    fn written(&self, key: &str) -> &Value {
        &self.manifest.object["spec"]["security"]["cephx"][key]
    }

    /// Whether these keys would be rotated. `status` is their entry in `status.cephx`.
    fn rotates(&self, key: &str, status: &str) -> bool {
        let (new, current) = (self.written(key), self.object.status.cephx.get(status));
        let is_later = new["keyGeneration"].as_u64() > Some(current.map_or(0, |it| it.key_generation.into()));
        let has_other_type = new["keyType"].as_str().is_some_and(|new| current.is_none_or(|it| it.key_type != new));
        new["keyRotationPolicy"] == "KeyGeneration" && (is_later || has_other_type)
    }

    fn creates_aes256k(&self, key: &str) -> bool {
        let is_known = running(self.object).into_iter().chain(self.target).any(knows_aes256k);
        self.written(key)["keyType"].as_str().map_or(is_known, |it| it == AES256K)
    }

    /// Rook should wait for the last OSD, but has not always done so (Rook issue 18240).
    fn old_daemons(&self) -> Option<Text> {
        let old = running(self.object).into_iter().find(|it| !knows_aes256k(*it))?;
        (self.rotates("daemon", "osd") && self.creates_aes256k("daemon")).then(|| {
            say!(
                "this rotates the daemon keys while daemons still run Ceph {}, which cannot read keys of type aes256k: if the upgrade stalls, OSDs go down. Upgrade Ceph first, and rotate the keys in a later change",
                dotted(old)
            )
        })
    }

    fn old_clients(&self, facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
        let has_default = self.written("csi")["keyType"].is_null() && self.chart.is_some_and(knows_key_types);
        if has_default || !self.rotates("csi", "csi") || !self.creates_aes256k("csi") {
            return Ok(None);
        }
        let (nodes, daemon_sets) = both(facts.nodes(), facts.daemon_sets())?;
        let images = daemon_sets.iter().flat_map(|it| &it.spec.template.spec.containers).map(|it| &it.image);
        let csi = images.filter(|it| it.contains("/cephcsi:")).filter_map(|it| image_version(it)).min();
        let kernel = nodes.iter().find(|it| lacks_aes256k(it));
        let old = kernel.map(|it| say!("kernel {} on {} is older than 7.0", it.kernel, it.name)).or(csi
            .filter(|it| *it < KNOWS_AES256K)
            .map(|it| say!("ceph-csi {} is older than {}", dotted(it), dotted(KNOWS_AES256K))));
        Ok(old.map(|old| {
            say!(
                "this rotates the CSI keys to type aes256k, but {}: volumes would no longer mount. Set keyType to aes",
                old
            )
        }))
    }

    fn lockout(&self, facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
        let allowed = self.written("allowedCiphers");
        let drops_aes = allowed.as_array().is_some_and(|all| !all.is_empty() && all.iter().all(|it| it != "aes"));
        if !drops_aes || *allowed == self.object.spec.all["security"]["cephx"]["allowedCiphers"] {
            return Ok(None);
        }
        let metadata = &self.object.metadata;
        let whole = facts.whole(kinds::CEPH_CLUSTER, &metadata.namespace, &metadata.name)?.unwrap_or(&Value::Null);
        // Rook records a type only if the spec names one. Otherwise it is the best of the Ceph that created the key.
        let is_aes = |status: &Value| match status["keyType"].as_str().filter(|it| !it.is_empty()) {
            Some(key_type) => key_type == "aes",
            None => !status["keyCephVersion"].as_str().and_then(parse_version).is_some_and(knows_aes256k),
        };
        let old = ["csi", "osd", "mon"].into_iter().find(|it| is_aes(&whole["status"]["cephx"][it]));
        Ok(old.map(|it| say!("the keys of {} are still of type aes, and would be rejected: rotate them first", it)))
    }
}

/// A note for files that are checked without a cluster.
pub(super) fn unchecked(manifest: &Manifest) -> Option<Text> {
    let policies = manifest.matching(&format!("{CEPHX}/*/keyRotationPolicy"));
    let pointer = policies.iter().find(|it| manifest.text_at(it) == "KeyGeneration")?;
    Some(say!(
        "{}: only a cluster shows whether this rotates keys. Rotate them only when every daemon runs the new Ceph; CSI keys of type aes256k need Linux 7.0 and ceph-csi 3.17.1",
        manifest.spot(pointer)
    ))
}
