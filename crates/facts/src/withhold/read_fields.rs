//! The fields that the diagnosis reads in objects that are not storage's, by their keys.

/// All below these is names, selectors, amounts or a status.
const WHOLE: &str = "metadata status involvedObject \
    affinity nodeAffinity nodeSelector selector podSelector namespaceSelector objectSelector tolerations taints \
    topologySpreadConstraints allowedTopologies resources capacity hard limits securityContext ports strategy updateStrategy \
    volumeMounts volumeDevices envFrom hostPath persistentVolumeClaim ephemeral secret configMap local claimRef dataSource \
    dataSourceRef source subjects roleRef rules ingress egress service names endpoints drivers ipam";
const SINGLE: &str = "apiVersion kind name namespace uid type image group version driver provisioner attacher volumeHandle \
    fsType holderIdentity clusterIP clusterIPs accessModes policyTypes addressType sideEffects serviceAccount maxUnavailable \
    minAvailable";

pub(super) fn is_read_whole(key: &str) -> bool {
    WHOLE.split(' ').any(|it| it == key)
}

pub(super) fn is_read(key: &str) -> bool {
    SINGLE.split(' ').any(|it| it == key) || ["Name", "Policy", "Mode"].iter().any(|end| key.ends_with(end))
}
