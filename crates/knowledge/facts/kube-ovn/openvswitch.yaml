messages:
- id: kube-ovn-add-nic-ovs-failed
  says: 'add nic to ovs failed'
  restart_cures: true
  means: Open vSwitch of this node rejects the interface of the pod, usually because ovsdb-server or ovs-vswitchd is not running
  cure: Bring the ovs-ovn pod of this node to Ready; the text in quotes after the message gives its own reason. Waiting pods are retried automatically.
  look: ['Pods kube-system app=ovs']
  seen: 'configure nic failed add nic to ovs failed …'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-another-ovs-vswitchd-process-running-disabling
  says: 'another ovs-vswitchd process is running, disabling this process'
  means: a second Open vSwitch runs on this node, usually the service openvswitch-switch of the operating system
  cure: Check with "ovs-vsctl show" on the node what uses the Open vSwitch of the host. On Proxmox or OpenStack hosts do not run Kube-OVN alongside it.
  risky:
    interrupts: the node or its virtual machines lose their network if it runs over the Open vSwitch of the host, so move that first and have a console
    advice: If nothing uses it, stop and disable the service openvswitch-switch (Debian, Ubuntu) or openvswitch (Red Hat), then delete the ovs-ovn pod of the node.
  run:
  - {disrupts: 'systemctl disable --now openvswitch-switch', on: '{node}', if: 'on Debian and Ubuntu, if nothing else on the host needs it', hazard: stop-io}
  - {disrupts: 'systemctl disable --now openvswitch', on: '{node}', if: 'on Red Hat, likewise', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'then', hazard: stop-io}
  seen: 'bridge|ERR|another ovs-vswitchd process is running, disabling this process (pid 4711) until it goes away'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/vswitchd/bridge.c
- id: kube-ovn-br-int-mgmt-connection-no-such-file
  says: 'br-int.mgmt: connection failed (No such file or directory)'
  restart_cures: true
  means: bridge br-int does not exist on this node yet, because ovs-vswitchd has not finished starting
  cure: Wait two minutes after a start of ovs-ovn. Then read the log of its pod on this node.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If it persists, delete the ovs-ovn pod of this node.
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it persists after two minutes, and ovn-central is healthy', hazard: stop-io}
  seen: 'rconn|WARN|unix:/var/run/openvswitch/br-int.mgmt: connection failed (No such file or directory)'
  source: https://github.com/kubeovn/kube-ovn/issues/4219
- id: kube-ovn-cannot-lock-file-because-already-locked
  says: 'cannot lock file because it is already locked by'
  means: another database process still uses this file on the node, usually one of an older pod that has not terminated
  cure: 'Wait until the old pod is gone. If none is left, find the process by the number in the message on the node and see what started it; never run two ovn-central pods on one node.'
  run:
  - {reads: 'ps -o pid,ppid,lstart,cgroup,args -p <number>', on: '{node}', if: 'if no old pod is left, with the number in the message'}
  seen: 'lockfile|WARN|/etc/ovn/.ovnnb_db.db.~lock~: cannot lock file because it is already locked by pid 4711'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/lib/lockfile.c
- id: kube-ovn-changing-chassis-lport
  says: 'Changing chassis for lport {port} from {old} to {new}'
  weak: true
  means: port {port} moves between nodes; if that repeats endlessly, two nodes claim it, usually because Open vSwitch of one still has the interface of a pod that is gone
  cure: 'Ignore isolated lines: a pod or virtual machine moved. If they repeat, look in the ovs-ovn pod of the node where the pod does not run: "ovs-vsctl find interface external_ids:iface-id={port}" names the interface.'
  risky:
    interrupts: on the wrong node, or during a live migration, this cuts off the running pod, so check where it runs first
    advice: Remove that interface with "ovs-vsctl del-port".
  run:
  - {reads: 'kubectl ko vsctl <node> --columns=name find interface external_ids:iface-id={port}', if: 'if the lines repeat, with the node where the pod does not run'}
  - {disrupts: 'kubectl ko vsctl <node> del-port br-int <interface>', if: 'then, with that node and that name', hazard: stop-io}
  seen: 'binding|INFO|Changing chassis for lport web-0.default from 6c58cfeb to 99f2a1c0.'
  source: 'https://docs.rackspacecloud.com/ovn-alert-claim-storm'
- id: kube-ovn-clustered-database-server-stale-data
  says: 'clustered database server has stale data'
  restart_cures: true
  means: ovn-controller of this node has seen newer data than the database now holds, since the database was restored or rebuilt
  cure: 'Wait for the probe of the ovs-ovn pod: it resets ovn-controller automatically. If the line persists, run sb-cluster-state-reset in that pod.'
  run:
  - {changes: 'kubectl -n kube-system exec $(kubectl -n kube-system get pod -l app=ovs --field-selector spec.nodeName={node} -o name) -c openvswitch -- ovn-appctl -t ovn-controller sb-cluster-state-reset', if: 'if the line stays'}
  seen: 'ovsdb_cs|WARN|tcp:10.0.0.11:6642: clustered database server has stale data; trying another server'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/ovs-healthcheck.sh
- id: kube-ovn-could-not-create-datapath-unknown-type-system
  says: 'could not create datapath {name} of unknown type system'
  lasts: true
  means: 'the kernel module openvswitch is not loaded on this node, so Open vSwitch carries no traffic'
  cure: Load it with "modprobe openvswitch" and write openvswitch into /etc/modules-load.d/ovs.conf; then delete the ovs-ovn pod of this node. Where containers may not load modules (Talos), list it under kernel modules in the machine configuration.
  run:
  - {changes: 'modprobe openvswitch && echo openvswitch >> /etc/modules-load.d/ovs.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'once the module is loaded'}
  seen: 'dpif|WARN|could not create datapath ovs-system of unknown type system'
  source: 'https://github.com/openvswitch/ovs/blob/v3.7.1/lib/dpif.c'
- id: kube-ovn-datapath-reached-dynamic-limit-flows
  says: 'datapath reached the dynamic limit of {flows} flows'
  means: Open vSwitch on this node is too slow to keep its flows up to date and lowers their number, so connections get slow
  cure: Look for a pod that opens a very large number of connections, and check whether ovs-ovn reaches its CPU limit (2 by default; 1 up to 1.12.4). The limit of flows grows again automatically.
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: Raise the CPU limit of ovs-ovn through its chart value.
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovs-ovn.limits.cpu=<more>', if: 'with chart v1 (restarts ovs-ovn on all nodes)', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ovsOvn.resources.limits.cpu=<more>', if: 'with chart v2, likewise', hazard: stop-io}
  seen: 'ofproto_dpif_upcall(handler1)|WARN|upcall: datapath reached the dynamic limit of 8000 flows.'
  source: https://github.com/kubeovn/kube-ovn/issues/3519
- id: kube-ovn-db-sock-database-connection-failed
  says: 'db.sock: database connection failed'
  restart_cures: true
  means: ovsdb-server is not running on this node
  cure: Bring the ovs-ovn pod of this node to Ready.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If the pod claims to be Running, delete it once.
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it claims to be Running and ovn-central is healthy, one node at a time', hazard: stop-io}
  seen: 'ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/utilities/ovs-vsctl.c
- id: kube-ovn-dial-unix-run-openvswitch-kube-ovn-daemon
  says: 'dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: no such file or directory'
  restart_cures: true
  means: kube-ovn-cni does not serve its socket on this node, either because it is still starting or because it lost the socket
  cure: 'Delete the kube-ovn-cni pod of this node if it has been Running for a long time: it creates the socket again, and waiting pods recover automatically. After a reboot it waits for ovs-ovn and needs nothing.'
  look: ['Pods kube-system app=kube-ovn-cni', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'if that pod has been Running for long'}
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/issues/5836
- id: kube-ovn-dial-unix-run-sock-connect-connection-refused
  says: 'dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused'
  restart_cures: true
  means: kube-ovn-cni of this node has stopped and left its socket behind
  cure: Fix what makes the kube-ovn-cni pod of this node restart. Waiting pods recover automatically.
  look: ['Pods kube-system app=kube-ovn-cni']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'if that pod runs and the socket stays dead'}
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/cmd/cni/cni.go
- id: kube-ovn-failed-ping-ovn0-gateway
  says: 'failed to ping ovn0 gateway'
  restart_cures: true
  means: this node cannot reach the gateway of the join network, so its ovn-controller has not programmed Open vSwitch
  cure: Check that Services ovn-nb, ovn-sb and ovn-northd have endpoints, and that this node reaches port 6642. If all nodes are affected, bring ovn-central back.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If only this node is affected, delete its ovs-ovn pod.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)', hazard: stop-io}
  seen: 'failed to ping ovn0 gateway 100.64.0.1'
  source: https://github.com/kubeovn/kube-ovn/issues/1591
- id: kube-ovn-module-openvswitch-not-found
  says: 'Module openvswitch not found'
  means: the kernel of this node has no module openvswitch
  cure: Install the package that provides it (linux-modules-extra on Ubuntu cloud kernels, kernel-modules on Red Hat). Where containers may not load modules (Talos), load it in the machine configuration.
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: On Talos also set DISABLE_MODULES_MANAGEMENT (chart v1) or ovsOvn.disableModulesManagement (chart v2) to true.
  look: ['Node status.nodeInfo.osImage', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {changes: 'dnf install kernel-modules-$(uname -r)', on: '{node}', if: 'on Red Hat'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set DISABLE_MODULES_MANAGEMENT=true', if: 'on Talos, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ovsOvn.disableModulesManagement=true', if: 'on Talos, with chart v2', hazard: stop-io}
  seen: 'modinfo: ERROR: Module openvswitch not found.'
  source: https://github.com/kubeovn/kube-ovn/issues/4286
- id: kube-ovn-ms-waiting-main-quiesce
  says: 'ms waiting for main to quiesce'
  weak: true
  means: the main thread of ovs-vswitchd is not making progress, usually for lack of CPU
  cure: Check whether the node is overloaded, or ovs-ovn reaches its CPU limit (2 by default; 1 before 1.12.5).
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: Raise the CPU limit of ovs-ovn through its chart value.
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovs-ovn.limits.cpu=<more>', if: 'with chart v1 (restarts ovs-ovn on all nodes)', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ovsOvn.resources.limits.cpu=<more>', if: 'with chart v2, likewise', hazard: stop-io}
  seen: 'ovs_rcu(urcu8)|WARN|blocked 16000 ms waiting for main to quiesce'
  source: https://github.com/kubeovn/kube-ovn/pull/3530
- id: kube-ovn-need-specify-encap-type-ip
  says: 'Need to specify an encap type and ip'
  means: kube-ovn-cni has not told Open vSwitch of this node the address for its tunnels yet
  cure: 'Bring the kube-ovn-cni pod of this node to Ready; it sets the address. The line is harmless while a node starts.'
  look: ['Pods kube-system app=kube-ovn-cni']
  seen: 'chassis|INFO|Need to specify an encap type and ip'
  source: https://github.com/ovn-org/ovn/blob/v26.03.2/controller/chassis.c
- id: kube-ovn-no-response-inactivity-probe-after
  says: 'no response to inactivity probe after'
  weak: true
  means: the other side of this OVN connection did not answer in time, because it is overloaded or the network between the nodes is broken
  cure: Check which address the line names, and the network to it. For the databases (6641, 6642) give ovn-central more CPU.
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: For br-int give ovs-ovn more CPU. In large clusters raise OVN_REMOTE_PROBE_INTERVAL (chart v1) or ovsOvn.ovnRemoteProbeInterval (chart v2).
  look:
  - 'Deployment/ovn-central spec.template.spec.containers.*.resources.limits'
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.OVN_REMOTE_PROBE_INTERVAL=<milliseconds>', if: 'in a large cluster, with chart v1 (restarts ovs-ovn on all nodes)', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ovsOvn.ovnRemoteProbeInterval=<milliseconds>', if: 'with chart v2, likewise', hazard: stop-io}
  seen: 'reconnect|ERR|tcp:10.0.0.11:6642: no response to inactivity probe after 10 seconds, disconnecting'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/lib/reconnect.c
- id: kube-ovn-node-no-chassis-annotation-kube-ovn-cni
  says: 'node {node_name} has no chassis annotation, kube-ovn-cni not ready'
  means: 'kube-ovn-cni has not registered node {node_name} yet'
  cure: Bring the kube-ovn-cni pod of {node_name} to Ready; it sets the annotation ovn.kubernetes.io/chassis, and the controller continues automatically.
  look: ['Pods kube-system app=kube-ovn-cni']
  seen: 'node worker-3 has no chassis annotation, kube-ovn-cni not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/vpc.go
- id: kube-ovn-not-claiming-lport-chassis-requested
  says: 'Not claiming lport {port}, chassis {here} requested-chassis {there}'
  lasts: true
  means: OVN wants port {port} on node {there}, so node {here}, where its pod runs now, does not connect it; a live migration that was interrupted leaves this behind
  cure: Delete virt-launcher pods of this virtual machine that are Completed or Failed, and its old VirtualMachineInstanceMigrations. If the pod still waits, restart Deployment kube-ovn-controller, which reconfigures the port.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for a virt-launcher pod of this machine that is Completed or Failed'}
  - {changes: 'kubectl -n <namespace> delete virtualmachineinstancemigrations.kubevirt.io <name>', if: 'for an old migration of it'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if the pod still waits'}
  seen: 'binding|INFO|Not claiming lport vm1.default, chassis worker-2 requested-chassis worker-1 pb->chassis worker-1'
  source: 'https://github.com/kubeovn/kube-ovn/issues/7419'
- id: kube-ovn-oomkilled
  says: 'OOMKilled'
  in: [ovs-ovn]
  means: the memory limit of ovs-ovn (1000Mi by default) is too small for the flows of this node; all pods there lose their network while it restarts
  cure: 'ovs-ovn needs a higher memory limit: choose a time at which it may restart on all nodes. Versions before 1.12 also need an upgrade, as their memory grows with many IPv6 subnets.'
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: Raise ovs-ovn.limits.memory (chart v1) or ovsOvn.resources (chart v2).
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'right before the change, which restarts ovs-ovn on all nodes'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovs-ovn.limits.memory=<more>', if: 'with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ovsOvn.resources.limits.memory=<more>', if: 'with chart v2', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set resources daemonset ovs-ovn -c openvswitch --limits=memory=<more>', if: 'without Helm', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'once all pods of ovs-ovn are Ready'}
  seen: 'container openvswitch: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/issues/5007
- id: kube-ovn-ov-tag-column-does-not-exist-schema
  says: 'ov tag {column}: Column does not exist in schema'
  in: [kube-ovn-cni]
  lasts: true
  means: Open vSwitch on this node is still at an older version than kube-ovn-cni and lacks the column {column}
  cure: Upgrade Kube-OVN to the latest patch release of your minor version; 1.15.11, 1.16.2 and later do not need that column.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: Or delete the ovs-ovn pod of the node, so that the new version of Open vSwitch starts.
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is healthy, one node at a time (its pods lose their network for a moment)', hazard: stop-io}
  seen: 'failed to create vswitch client: Mapper Error. Object type vswitch.Mirror contains field Filter (string) ov tag filter: Column does not exist in schema'
  source: https://github.com/kubeovn/kube-ovn/pull/6614
- id: kube-ovn-ovs-interface-not-ready-after
  says: 'ovs interface {iface} is not ready after'
  restart_cures: true
  means: 'Open vSwitch has not picked up interface {iface} of the pod in time: ovs-vswitchd of this node is stuck or overloaded'
  cure: Check whether the ovs-ovn pod of this node is throttled or was OOMKilled (2 CPU, 1000Mi by default). Waiting pods are retried automatically.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If it persists, delete that pod. If its limits are too low, raise them, which restarts it on all nodes.
  look: ['Pods kube-system app=ovs', 'DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is healthy, one node at a time (its pods lose their network for a moment)', hazard: stop-io}
  seen: 'configure nic eth0 for pod web-0/default failed: ovs interface 3c731bf65ac7_h is not ready after 30s'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-ovs-vswitchd-operation-not-permitted
  says: 'ovs-vswitchd: Operation not permitted'
  means: the image of Kube-OVN requests the capability to load kernel modules, which this system (Talos) grants to no container
  cure: 'Kube-OVN 1.13.11, 1.14.0 and later no longer request it. Check whether ovs-ovn works on other nodes: the fix restarts it there too.'
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: Upgrade if your version is older, and set DISABLE_MODULES_MANAGEMENT (chart v1) or ovsOvn.disableModulesManagement (chart v2) to true.
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set DISABLE_MODULES_MANAGEMENT=true', if: 'after the upgrade, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ovsOvn.disableModulesManagement=true', if: 'with chart v2', hazard: stop-io}
  seen: '/usr/share/openvswitch/scripts/ovs-ctl: 1: ovs-vswitchd: Operation not permitted'
  source: https://github.com/kubeovn/kube-ovn/pull/4365
- id: kube-ovn-ovsdb-server-pid-tmp-create-permission-denied
  says: 'ovsdb-server.pid.tmp: create failed (Permission denied)'
  restart_cures: true
  means: Open vSwitch runs as a non-root user since 1.13 and cannot write to /run/openvswitch of this node
  cure: Delete the failing ovs-ovn pod once, so that its init container sets the owner of the directories.
  risky:
    interrupts: the node or its virtual machines lose their network if it runs over the Open vSwitch of the host, so move that first and have a console
    advice: If a service of the host (openvswitch-switch) sets the owner back, stop and disable that service.
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is healthy, one node at a time (its pods lose their network for a moment)', hazard: stop-io}
  - {disrupts: 'systemctl disable --now openvswitch-switch', on: '{node}', if: 'if a service of the host sets the owner back, and nothing else needs it', hazard: stop-io}
  - {reads: 'ls -ld /run/openvswitch', on: '{node}'}
  seen: 'ovsdb-server: /var/run/openvswitch/ovsdb-server.pid.tmp: create failed (Permission denied)'
  source: https://github.com/kubeovn/kube-ovn/issues/4778
- id: kube-ovn-unreasonably-long-ms-poll-interval
  says: 'Unreasonably long {ms}ms poll interval'
  weak: true
  means: this OVN or Open vSwitch process was busy or starved for {ms} ms and did nothing else meanwhile
  cure: Ignore isolated lines of a second or two. If they are long or many, look for a disk that is slow or a node that is overloaded. If ovn-central logs them, raise its CPU limit (3 by default).
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: If ovs-ovn logs the lines, raise its CPU limit (2 by default).
  look: ['Object spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovs-ovn.limits.cpu=<more>', if: 'if ovs-ovn logs it often, with chart v1 (restarts it on all nodes)', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovn-central.limits.cpu=<more>', if: 'if ovn-central does'}
  seen: 'timeval|WARN|Unreasonably long 16306ms poll interval (6568ms user, 258ms system)'
  source: https://github.com/kubeovn/kube-ovn/pull/3530
- id: kube-ovn-waiting-ovs-ready
  says: 'waiting for ovs ready'
  in: [kube-ovn-cni, cni-server]
  weak: true
  means: Open vSwitch is not running on this node yet, and kube-ovn-cni waits for it
  cure: 'Label the node as the nodeSelector of DaemonSet ovs-ovn requires, usually ovn.kubernetes.io/ovs_dp_type=kernel, if it has no ovs-ovn pod: only the installer labels nodes. Otherwise fix that pod. kube-ovn-cni continues automatically.'
  look: ['Pods kube-system app=ovs', 'DaemonSet/ovs-ovn spec.template.spec.nodeSelector']
  run:
  - {changes: 'kubectl label node {node} ovn.kubernetes.io/ovs_dp_type=kernel', if: 'if the node has no ovs-ovn pod and the nodeSelector asks for this label'}
  seen: 'waiting for ovs ready'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-cniserver.sh
- id: kube-ovn-waiting-ovs-ready-node-lacks-label
  says: 'waiting for ovs ready'
  in: [kube-ovn-cni, cni-server]
  if: ['DaemonSet/ovs-ovn spec.template.spec.nodeSelector.ovn\.kubernetes\.io/ovs_dp_type', 'Node no metadata.labels.ovn\.kubernetes\.io/ovs_dp_type']
  lasts: true
  means: the node lacks the label ovn.kubernetes.io/ovs_dp_type, by which the DaemonSet ovs-ovn selects its nodes, so no Open vSwitch runs there
  cure: 'Label the node with ovn.kubernetes.io/ovs_dp_type=kernel (userspace for DPDK): only the installer does so, and it labeled only the nodes that existed then. kube-ovn-cni continues automatically.'
  run:
  - {changes: 'kubectl label node {node} ovn.kubernetes.io/ovs_dp_type=kernel', if: 'for a node without DPDK'}
  - {changes: 'kubectl label node {node} ovn.kubernetes.io/ovs_dp_type=userspace', if: 'for a node with DPDK'}
  seen: 'waiting for ovs ready'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/install.sh
