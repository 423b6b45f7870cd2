//! The troubleshooting tree: the states of a healthy cluster, from the ground up, and their dependencies.
//!
//! It is defined only here. A check declares which state its findings violate, and the engine's `causes` module works out which
//! findings explain which: a state fails when a dependency fails.

/// The blast radius of a failed state: dependents within it are affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// On the same node.
    Node,
    /// About the same thing: a daemon, a pod, a pool, a PVC, any object but the CephCluster.
    Thing,
    /// On the same node or about the same thing.
    Near,
    /// In the whole cluster.
    Cluster,
}

impl Reach {
    /// Where a cause and its effect must meet.
    pub fn words(self) -> &'static str {
        match self {
            Self::Node => "the same node",
            Self::Thing => "the same object",
            Self::Near => "the same node or object",
            Self::Cluster => "the same cluster",
        }
    }
}

/// Declares the states: their reach, the end of "it needs …", what they rest on within its reach, and what they rest on
/// wherever in the cluster it is.
macro_rules! states {
    ($(
        $state:ident: $reach:ident, $words:literal,
        [$($near:ident),* $(,)?] $(, anywhere [$($far:ident),* $(,)?])?;
    )+) => {
        /// A state of a healthy cluster. It depends only on earlier ones.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Deserialize)]
        pub enum State { $($state),+ }

        impl State {
            pub const ALL: &'static [Self] = &[$(Self::$state),+];

            /// How far it is felt when it fails.
            pub const fn reach(self) -> Reach {
                match self { $(Self::$state => Reach::$reach),+ }
            }

            /// The end of "it needs …".
            pub fn words(self) -> &'static str {
                match self { $(Self::$state => $words),+ }
            }

            /// Its dependencies and their reach.
            pub fn rests_on(self) -> &'static [(Self, Reach)] {
                match self {
                    $(Self::$state => const {
                        &[$((State::$near, State::$near.reach()),)* $($((State::$far, Reach::Cluster),)*)?]
                    }),+
                }
            }
        }
    };
}

states! {
    // Access to the cluster, and its components.
    Api: Cluster, "a responsive API server", [];
    Rights: Cluster, "read permission", [Api];
    Admission: Thing, "a responsive webhook", [];
    Existence: Thing, "an object that exists", [];
    Booted: Node, "a node that has finished booting", [];
    NodeUp: Node, "a node that is up", [Booted];
    Clock: Near, "an accurate clock", [];
    MonClock: Near, "a clock that keeps the monitors' lease valid", [];
    NodeRoom: Node, "a node with memory, disk and processes to spare", [];
    Schedulable: Node, "a schedulable node", [];
    // The network of pods, layer by layer.
    NetworkRights: Cluster, "the permissions of Multus, whereabouts and Kube-OVN", [];
    OvnCentral: Cluster, "the OVN databases", [NetworkRights, NodeRoom, NodeUp, Booted];
    Ovs: Node, "Open vSwitch on its node", [OvnCentral, NodeUp, Booted];
    Chassis: Node, "its node in the OVN databases", [Ovs, NodeUp, Booted];
    Subnets: Near, "Subnets that do not conflict", [];
    KubeOvnCni: Near, "kube-ovn-cni on its node", [NetworkRights, Subnets, Chassis, NodeUp, Booted];
    PodNetwork: Node, "the pod network on its node", [KubeOvnCni, NodeUp, Booted];
    NodeReady: Node, "a node that is Ready", [PodNetwork, NodeUp];
    KubeOvnController: Cluster, "kube-ovn-controller", [NetworkRights, OvnCentral, NodeUp, Booted];
    ProviderNetwork: Node, "the provider network on its node", [KubeOvnCni];
    Returned: Near, "addresses released by deleted pods", [];
    Addresses: Near, "a free address", [Returned];
    Attachment: Cluster, "the cluster's network attachments", [];
    Image: Thing, "an image that can be pulled", [];
    PodLives: Thing, "a container that keeps running", [];
    Whereabouts: Node, "whereabouts on its node", [NetworkRights, NodeUp, Booted];
    CniPlugins: Near, "CNI plugins and interfaces on its node", [PodNetwork, NodeUp, Booted];
    Made: Thing, "a pod that is allowed to be created", [Admission];
    MultusInstalled: Node, "Multus installed on its node", [Made, NodeUp, Booted, Ovs, Chassis];
    Multus: Near, "Multus on its node", [MultusInstalled, PodNetwork, KubeOvnCni, Clock, MonClock, Image, PodLives];
    Sandbox: Near, "a network for new pods", [
        Subnets, CniPlugins, Multus, Attachment, Addresses, ProviderNetwork, KubeOvnController, PodNetwork, OvnCentral,
        NetworkRights,
    ];
    // Requirements for a running, reachable pod.
    Ports: Thing, "free host ports", [];
    Claims: Thing, "a bound PVC", [];
    Placed: Thing, "a node for its pod", [Schedulable, NodeRoom, NodeReady, Ports, Claims];
    PodStarts: Thing, "a pod that starts", [Made, Placed, Image, Existence, NodeUp, NodeRoom, Booted, Sandbox];
    Attached: Thing, "its interface on the storage network", [Multus];
    Policy: Thing, "network policies that allow its traffic", [];
    ServiceAddresses: Node, "Service addresses on its node", [Booted];
    StorageNetwork: Cluster, "correct routes and addresses on the storage network", [];
    PodReached: Thing, "a reachable pod", [
        PodStarts, Policy, ServiceAddresses, Attached, PodNetwork, KubeOvnCni,
    ];
    Paths: Thing, "a working network path", [PodReached, StorageNetwork];
    Dns: Cluster, "cluster DNS", [PodStarts, PodLives, PodReached];
    // The monitors.
    MonStore: Thing, "an intact monitor store", [NodeRoom];
    MonNetwork: Thing, "the network that the monitor was created for", [];
    MonAddress: Thing, "an address that the monitor can keep", [MonNetwork];
    MonRuns: Thing, "a running monitor", [PodStarts, PodLives, MonStore, MonAddress, Attachment];
    MonList: Thing, "the correct list of monitors", [MonAddress];
    MonHeard: Thing, "a monitor that the others can reach", [StorageNetwork, Clock, MonClock, MonStore, MonList, PodReached, Paths];
    InQuorum: Thing, "a monitor in quorum", [MonRuns, MonHeard];
    Quorum: Cluster, "monitor quorum", [InQuorum, MonRuns], anywhere [MonClock, Paths];
    // The operator, and querying Ceph.
    Definitions: Cluster, "Rook's CRDs", [];
    OperatorMay: Cluster, "an operator that is installed, in charge of the cluster and authorized", [Definitions];
    OperatorLives: Thing, "an operator that keeps running", [NodeUp, Booted, PodLives, OperatorMay];
    OperatorRuns: Cluster, "a running operator", [OperatorLives, PodStarts];
    OperatorReachesMons: Cluster, "an operator that can reach the monitors", [
        Quorum, StorageNetwork, PodReached,
    ], anywhere [MonStore, MonList, Paths];
    VersionKnown: Cluster, "the detected version of the image", [PodStarts, PodLives], anywhere [Made];
    MonsMade: Cluster, "a full set of monitors", [
        OperatorReachesMons, OperatorRuns, OperatorMay, StorageNetwork, Image, VersionKnown,
    ], anywhere [Made, Placed, MonRuns, MonStore, MonAddress];
    ExternalAnswers: Cluster, "a responsive external Ceph cluster", [OperatorRuns, OperatorMay, Dns];
    External: Cluster, "a connected external cluster", [ExternalAnswers];
    CephAnswers: Cluster, "a responsive Ceph cluster", [Rights, Quorum, OperatorReachesMons, ExternalAnswers, External], anywhere [Paths];
    Mgr: Cluster, "an active mgr", [PodStarts, PodLives, Quorum, OperatorRuns, MonsMade, Attachment, StorageNetwork];
    // OSDs, and the data on them.
    Selection: Node, "disks that are selected and suitable", [];
    Disks: Node, "prepared disks", [Selection, PodStarts, PodLives, StorageNetwork, Quorum];
    OsdsMade: Cluster, "at least one OSD", [
        Quorum, MonsMade, OperatorRuns, Attachment, StorageNetwork, Mgr,
    ], anywhere [Selection, Disks, Multus, PodNetwork, MonRuns];
    OsdThere: Near, "an OSD that exists", [Disks, NodeUp], anywhere [Claims];
    Space: Cluster, "free space", [];
    PoolSpace: Thing, "free space in the pool", [Space];
    Key: Thing, "the key of an encrypted device", [Dns, Sandbox];
    OsdMap: Thing, "an OSD that Ceph accepts", [Disks];
    OsdRuns: Thing, "a running OSD", [PodStarts, PodLives, Attached, Quorum, OsdMap, Key];
    OsdHeard: Thing, "an OSD that the others can reach", [
        OsdRuns, Key, OsdThere, OsdMap, StorageNetwork, Quorum, PodReached, Paths,
    ];
    Heartbeats: Near, "quick heartbeats", [OsdHeard, StorageNetwork, NodeUp, Ovs], anywhere [Paths];
    Placeable: Thing, "room for every replica of a pool", [OsdsMade, OsdThere, Disks], anywhere [Claims];
    Data: Cluster, "data that can be read and written", [
        Placeable, OsdsMade, StorageNetwork, Quorum,
    ], anywhere [OsdThere, OsdHeard, Paths];
    Requests: Thing, "requests that are served in time", [Heartbeats, StorageNetwork, Data, Quorum], anywhere [OsdHeard, Paths];
    Replicas: Cluster, "every replica of the data", [Placeable, OsdsMade, Space], anywhere [OsdThere, OsdHeard, OsdMap];
    // Data services, and how the cluster progresses.
    Mds: Thing, "an active MDS", [PodStarts, PodLives, Quorum, Data, Paths];
    Modules: Cluster, "the mgr modules", [Mgr];
    Certificate: Thing, "a valid certificate", [];
    // Multisite components are created in sequence.
    Realm: Thing, "a realm that has been created", [OperatorRuns, OperatorReachesMons, Quorum, MonsMade, OsdsMade, Data, Dns];
    ZoneGroup: Thing, "a zone group that has been created", [Realm];
    Zone: Thing, "a zone that has been created", [ZoneGroup];
    Service: Thing, "a working gateway or mirror", [
        Certificate, PodStarts, PodLives, OperatorRuns, Quorum, MonsMade, OsdsMade, Data, Attachment, Paths,
    ];
    Files: Thing, "files that are not all changed at once", [];
    Bucket: Thing, "a bucket used only by its OBC", [];
    MdsKeepsUp: Thing, "an MDS that keeps up", [
        OsdRuns, OsdHeard, MonRuns, Mgr, Heartbeats,
    ], anywhere [Files];
    Clean: Thing, "a Ceph cluster without warnings", [OsdRuns, OsdHeard, MonRuns, Mgr, Heartbeats];
    UpgradeAllowed: Cluster, "a Ceph cluster that is OK to upgrade", [
        VersionKnown, OperatorRuns, Quorum, Data, Replicas, Space, Modules,
    ], anywhere [Image, OsdHeard, Mds, MonStore, Placeable];
    Ranges: Cluster, "the detected ranges of the storage network", [
        Attachment, Addresses, CniPlugins, Attached,
    ], anywhere [Multus];
    Deletion: Cluster, "a deletion that completes", [OperatorRuns, OperatorMay, Definitions];
    Reconciles: Cluster, "an operator that can reconcile", [
        Deletion, OperatorRuns, OperatorReachesMons, Quorum, StorageNetwork, Attachment, OperatorMay,
        VersionKnown, Dns, Ranges, UpgradeAllowed, Service, Replicas, Bucket, Existence, Paths,
    ], anywhere [Multus, Admission, Key];
    Progresses: Cluster, "an operator that makes progress", [
        Reconciles, OperatorReachesMons, OperatorRuns, Quorum, StorageNetwork, OperatorMay, VersionKnown,
        UpgradeAllowed,
    ];
    Release: Cluster, "the same image for all daemons", [];
    RolledOut: Cluster, "every daemon at the desired version", [
        Release, OperatorRuns, Progresses, Reconciles, UpgradeAllowed, OperatorMay, Quorum,
    ], anywhere [Image];
    // CSI, and the volumes.
    CsiOperator: Cluster, "a running CSI operator", [PodStarts, PodLives];
    CsiVersionKnown: Cluster, "the detected version of the CSI image", [PodStarts, PodLives, Policy], anywhere [Made];
    CsiConfig: Thing, "the CSI driver settings", [OperatorRuns, CsiOperator], anywhere [MonList];
    Driver: Thing, "a deployed CSI driver", [
        OperatorRuns, OperatorMay, CsiOperator, CsiVersionKnown, Made,
    ];
    Controller: Thing, "the CSI driver's controller", [PodStarts, PodLives, Ports];
    NodePlugin: Near, "the CSI plugin on its node", [PodStarts, PodLives, Ports];
    Addons: Thing, "CSI-Addons", [NodePlugin, Controller, NodeUp, ServiceAddresses];
    Registered: Near, "a CSI driver registered on its node", [NodePlugin, NodeUp, Driver];
    Credentials: Thing, "the external cluster's credentials", [];
    Keys: Thing, "keys that exist and that Ceph accepts", [Credentials, OperatorRuns, Quorum, External];
    PoolUse: Thing, "the pool's application", [];
    Backend: Thing, "the pool or filesystem of the StorageClass", [PoolUse, OperatorRuns, Reconciles, MonsMade, OsdsMade];
    Volume: Thing, "the image or subvolume of its PV", [];
    Client: Node, "a node that Ceph accepts and that can reach it", [];
    Bound: Thing, "a provisioned volume", [
        Controller, Driver, CsiConfig, Keys, Backend, PodLives, PodReached, Quorum, Policy, Data, Mgr, Mds, PoolSpace,
        Key, ExternalAnswers, External, Service, OperatorRuns, Reconciles, Paths,
    ];
    Mounted: Near, "a mounted volume", [
        Quorum, Data, Mds, MdsKeepsUp, NodePlugin, Controller, Driver, CsiConfig, Keys, Registered, Client, NodeUp,
        ExternalAnswers, External, Policy, PoolSpace, Key, Files, Volume,
    ], anywhere [Requests];
    // States with no dependents.
    MonSpare: Thing, "a spare monitor", [InQuorum, NodeUp], anywhere [MonRuns];
    Advised: Thing, "the recommended setup", [];
}

impl State {
    /// Whether it depends on so much else that its failure alone points to no cause.
    pub fn is_outcome(self) -> bool {
        use State::*;
        const OUTCOMES: &[State] = &[
            PodLives,
            PodNetwork,
            KubeOvnCni,
            KubeOvnController,
            Sandbox,
            Dns,
            MonRuns,
            MonHeard,
            InQuorum,
            Quorum,
            OperatorLives,
            OperatorReachesMons,
            VersionKnown,
            CsiVersionKnown,
            ExternalAnswers,
            External,
            CephAnswers,
            Mgr,
            Disks,
            OsdsMade,
            OsdThere,
            OsdRuns,
            OsdHeard,
            Heartbeats,
            Data,
            Requests,
            Modules,
            Replicas,
            Mds,
            Service,
            MdsKeepsUp,
            Clean,
            Reconciles,
            Progresses,
            RolledOut,
            Driver,
            Controller,
            NodePlugin,
            Addons,
            Bound,
            Mounted,
        ];
        OUTCOMES.contains(&self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_rests_only_on_earlier_ones() {
        for state in State::ALL {
            assert!(state.rests_on().iter().all(|(below, _)| below < state), "{state:?}");
        }
    }
}
