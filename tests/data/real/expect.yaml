# Captures of the lab: Kubernetes 1.34.3, Rook 1.20.6, Ceph 20.2.4, Multus 4.3.0. What was true is model-labelled.
healthy-after-install: {truth: 'Healthy, three minutes after the install.', roots: [], past: [OPR014]}
healthy-on-multus: {truth: 'Healthy, on Multus.', roots: [], past: [OPR014]}
two-mons-down-healed: {truth: Healthy seconds after the quorum came back., roots: []}
power-cycle-healed: {truth: Healthy seconds after a node came back., roots: []}
mon-store-corrupt-healed: {truth: Healthy after a crashing mon has synchronized again., roots: []}
wrong-image-tag-healed: {truth: Healthy after a mistyped image was corrected., roots: []}
noout-left: {truth: noout is set., roots: [OSD011], past: [OPR014]}
mon-store-corrupt: {truth: The store of mon.c is corrupt., roots: [MON004], never: [device class ssd]}
pod-security: {truth: 'The namespace enforces the baseline level, so the pod of osd.0 is not created.', roots: [NODE013], past: [OPR014]}
pool-size-4: {truth: replicapool has size 4 on three hosts. mon.c has been back for nine minutes., roots: [CEPH004], never: [left the quorum]}
osd-scaled-0: {truth: The Deployment of osd.1 is scaled to 0., roots: [OSD007], past: [OPR014]}
network-just-repaired:
  truth: A route has just been restored, and Ceph still warns of slow heartbeats. A label was removed 19 minutes ago.
  roots: [OSD009]
  never: [do-not-reconcile, device class ssd]
range-exhausted: {truth: 'The cluster network has no free address for the new pod of osd.2.', roots: [NET009], never: [the next new pod]}
default-route: {truth: The public NAD has a default route to a gateway that forwards nothing., roots: [NET007], never: [osd metadata]}
shim-busy: {truth: "After a power cycle Multus' init container fails with Text file busy.", roots: [NET002]}
