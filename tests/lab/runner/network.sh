# shellcheck shell=bash disable=SC2317
# Helpers for the faults and cuts of a lab with Multus, whereabouts and volumes.yaml, and for some with Kube-OVN.
# `inject` starts with `begin`, and `heal` undoes everything, also the request, and ends with `settle`.
requires=(lab multus)
needs_volumes
needs_kube_ovn() { is_possible() { kubectl get deployment writer && system get deployment ovn-central; }; }
begin() {
    rm -f "$SCRATCH/undone"
    save_nads
    # Within the limits of its manifest, Multus thrashes when several pods start at once, and stalls the whole machine.
    system set resources daemonset kube-multus-ds --containers kube-multus --limits memory=512Mi,cpu=1
    system rollout status daemonset kube-multus-ds --timeout 120s
}
clean_up() { has undone || heal; }

# all_of PATTERN...: a pattern for a text that has each of them, in any order
all_of() { printf '(?=.*(%s))' "$@"; }
LEAKED='leak|stale|gone|exist|delet|dead|orphan'

CEPHFS=rook-ceph.cephfs.csi.ceph.com
RBD=rook-ceph.rbd.csi.ceph.com
POOLS=ippools.whereabouts.cni.cncf.io # Kube-OVN has ippools too
RESERVATIONS=overlappingrangeipreservations.whereabouts.cni.cncf.io
NADS=network-attachment-definitions.k8s.cni.cncf.io
SUBNETS=subnets.kubeovn.io
PUBLIC=192.168.20 CLUSTER=192.168.30

# Words for jq, about a pod
JQ='def ready: any(.status.conditions[]?; .type == "Ready" and .status == "True");
    def leaving: .metadata.deletionTimestamp != null;
    def finished: .status.phase == "Succeeded" or .status.phase == "Failed";
    def ref: "\(.metadata.namespace)/\(.metadata.name)";
    def addresses: select(finished | not) | ref as $ref | .metadata.annotations["k8s.v1.cni.cncf.io/network-status"] // "[]"
        | fromjson[] | select(.default | not) | {ref: $ref, ifname: .interface, ip: .ips[]?};'
holds() { jq -e "${@:1:$#-1}" "$JQ ${!#}" >/dev/null; } # [JQ OPTIONS] FILTER, on the standard input

has() { grep -qs . "$SCRATCH/$1"; }

# Objects

# save NAME PATH KUBECTL-ARGUMENTS: keeps a part of an object, such as /spec; restore, with the same words, puts it back
save() { kubectl get "${@:3}" -o json | jq -ce "${2//\//.}" >"$SCRATCH/$1"; }
restore() { ! has "$1" || kubectl patch "${@:3}" --type json -p "[{\"op\": \"add\", \"path\": \"$2\", \"value\": $(recall "$1")}]"; }

save_nads() { local nad; for nad in public-net cluster-net; do save "$nad" /spec -n rook-ceph "$NADS" "$nad"; done; }
restore_nads() {
    local nad
    for nad in public-net cluster-net; do
        has "$nad" || continue
        restore "$nad" /spec -n rook-ceph "$NADS" "$nad" || k create -f - <<<"{\"apiVersion\": \"k8s.cni.cncf.io/v1\",
            \"kind\": \"NetworkAttachmentDefinition\", \"metadata\": {\"name\": \"$nad\"}, \"spec\": $(recall "$nad")}"
    done
}

nad_config() { k get "$NADS" "$1" -o 'jsonpath={.spec.config}'; }
set_nad() { k patch "$NADS" "$1" --type merge -p "$(jq -nc --arg config "$2" '{spec: {config: $config}}')"; } # NAME TEXT
edit_nad() { local config; config=$(nad_config "$1" | jq -ce "$2") && set_nad "$1" "$config"; } # NAME JQ

# Nodes and pods

# pick_node: remembers a node that has neither the writer nor OVN's databases; of two, the one with fewer of Rook's own tools
pick_node() {
    remember node "$(kubectl get pods -A -o json | jq -er --arg a "$NODE2" --arg b "$NODE3" '
        def count($node; $apps): [.items[] | select(.spec.nodeName == $node and (.metadata.labels.app // "" | test($apps)))] | length;
        . as $pods | [$a, $b] | min_by(. as $node | $pods | 10 * count($node; "^writer$") + count($node; "^rook-ceph-(tools|operator)$"))')"
    has node
}
node() { recall node; }

osd_on() { local name; name=$(daemon_on osd "$1") && echo "app=rook-ceph-osd,osd=${name##*-}"; } # as a selector

# These take a namespace and a selector.
pods_run() { kubectl -n "$1" get pods -l "$2" -o json | holds '.items | length > 0 and all(ready and (leaving | not))'; }
restart_unready() {
    kubectl -n "$1" get pods -l "$2" -o json | jq -r "$JQ"'.items[] | select(ready or leaving or finished | not) | .metadata.name' |
        xargs -r kubectl -n "$1" delete pod --wait=false
}
gets_no_sandbox() { # as opposed to a pod that is just starting
    local uid
    for uid in $(kubectl -n "$1" get pods -l "$2" -o json | jq -r "$JQ"'.items[] | select(ready or leaving | not) | .metadata.uid'); do
        [[ -z $(kubectl -n "$1" get events -o name --field-selector "involvedObject.uid=$uid,reason=FailedCreatePodSandBox") ]] || return 0
    done
    false
}

# start_app [ANNOTATION]: an application with the CephFS volume, on the remembered node
start_app() {
    kubectl apply -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports, namespace: default}
spec:
  selector: {matchLabels: {app: reports}}
  template:
    metadata: {labels: {app: reports}, annotations: {${1-}}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/hostname: $(node)}
      containers:
      - name: reports
        image: rooklab/shell
        imagePullPolicy: Never
        command: [sleep, infinity]
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]
END
}
app_waits() { kubectl get pods -l app=reports -o json | holds '.items | length > 0 and all(.status.phase == "Pending")'; }
app_writes() { timeout 10 kubectl exec deploy/reports -- dd if=/dev/zero of=/data/reports bs=64k count=1 conv=fsync status=none; }
remove_app() { kubectl delete deployment reports --ignore-not-found --cascade=foreground --timeout 15s; }

# Ceph

ceph_warns() { ceph health -f json | holds --arg codes "^($1)\$" '.checks | keys | any(test($codes))'; }
osds_are_up() { ceph status -f json | holds '.osdmap | .num_osds == 3 and .num_up_osds == 3 and .num_in_osds == 3'; }
ceph_is_well() { # but for warnings about the past
    ceph status -f json | holds '(.quorum | length) == 3 and .mgrmap.available
        and (.osdmap | .num_osds == 3 and .num_up_osds == 3 and .num_in_osds == 3)
        and all(.pgmap.pgs_by_state[]; .state_name | startswith("active+clean"))
        and all(.health.checks | to_entries[]; .value.muted or (.key | test("^(RECENT_|OSD_SLOW_PING_TIME_|BLUESTORE_SLOW_OP_ALERT)")))'
}

# For the faults in which one OSD does not come back; `osd` is its remembered selector.
restart_osd_on() { remember osd "$(osd_on "$1")"; has osd; k delete pod -l "$(recall osd)" --wait=false; }
osd_is_gone() { [[ -z $(k get pods -l "$(recall osd)" -o name) ]]; }
stop_osd_on() { remember osd "$(osd_on "$1")"; has osd; k scale deployment -l "$(recall osd)" --replicas 0; soon 60 osd_is_gone; sleep 3; }
start_osd() { ! has osd || k scale deployment -l "$(recall osd)" --replicas 1; }
osd_is_stuck() { gets_no_sandbox rook-ceph "$(recall osd)"; }
osd_is_back() { pods_run rook-ceph "$(recall osd)" && osds_are_up; }

# An OSD that was marked down too often has given up.
revive_osds() {
    local id
    soon 45 osds_are_up || for id in $(ceph osd dump -f json | jq '.osds[] | select(.up == 0) | .osd'); do
        k delete pod -l "app=rook-ceph-osd,osd=$id" --wait=false
    done
}

# The host

host_reaches_osds() {
    local targets
    targets=$(ceph osd dump -f json | jq -r '.osds[] | select(.up == 1) | .public_addrs.addrvec[0].addr | sub(":"; "/")' | xargs)
    [[ $targets ]] && on_node "$(node)" "for target in $targets; do timeout 3 bash -c \"</dev/tcp/\$target\" || exit 1; done"
}

# mend_shim: what somebody may have put in its place goes first. The old MAC spares the peers a wait for ARP.
save_shim() { remember mac "$(on_node "$(node)" 'cat /sys/class/net/public-shim/address')"; }
mend_shim() {
    has mac || return 0
    on_node "$(node)" "ip -4 -o address show to $PUBLIC.0/24 | while read -r _ device _ address _; do ip address delete \$address dev \$device; done
        ip -4 route flush root $PUBLIC.0/24
        if ip link show public-shim; then bash /etc/rc.local; else bash /etc/rc.local; ip link set public-shim address $(recall mac); fi
        ip link set public-shim up"
    soon 20 host_reaches_osds || on_node "$(node)" 'ip link delete public-shim; bash /etc/rc.local'
}

# mend_mtu: macvlans shrink with their master, and do not grow back
mend_mtu() {
    local name
    for name in $NODES; do
        on_node "$name" 'for device in eth1 public-shim; do grep -qx 1500 /sys/class/net/$device/mtu || ip link set $device mtu 1500; done
            for ns in /run/netns/*; do for device in net1 net2; do nsenter --net=$ns ip link set $device mtu 1500 2>/dev/null; done; done; true'
    done
}

# Kube-OVN

ROLE=kube-ovn/role
masters() { kubectl get nodes -l "$ROLE=master" -o 'jsonpath={.items[*].metadata.name}'; }
central_runs() {
    system get pods -l app=ovn-central -o json | holds --arg node "$NODE1" '.items | length > 0 and all(ready and .spec.nodeName == $node)'
}
ovn_is_well() { [[ $(masters) == "$NODE1" ]] && central_runs && pods_run kube-system app=kube-ovn-controller; }
save_ovn() {
    save central /spec -n kube-system deployment ovn-central
    save controller /spec -n kube-system deployment kube-ovn-controller
}
restore_ovn() {
    local app
    kubectl label node "$NODE1" --overwrite "$ROLE=master"
    kubectl label node "$NODE2" "$NODE3" "$ROLE-"
    restore central /spec -n kube-system deployment ovn-central
    restore controller /spec -n kube-system deployment kube-ovn-controller
    for app in ovn-central kube-ovn-monitor; do system delete pod -l "app=$app" --field-selector "spec.nodeName!=$NODE1" --wait=false; done
    soon 60 central_runs
    if has osd && ! pods_run rook-ceph "$(recall osd)"; then
        # Neither its back-off nor the old leader's Lease is waited for.
        system delete pod -l app=kube-ovn-controller --grace-period 1 --timeout 20s
        system delete lease kube-ovn-controller --ignore-not-found
    fi
}

add_subnet() { # NAME PREFIX BITS EXCLUDED NAMESPACES
    kubectl apply -f - <<<"{apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: $1}, spec: {protocol: IPv4, cidrBlock: $2.0/$3,
        gateway: $2.1, excludeIps: ['$4'], gatewayType: distributed, natOutgoing: true, namespaces: [$5]}}"
}
subnets_of() { kubectl get namespace "$1" -o json | jq -r '.metadata.annotations["ovn.kubernetes.io/logical_switch"] // ""'; }
is_bound_to() { [[ $(subnets_of "$1") == "$2" ]]; }
has_room() { kubectl get "$SUBNETS" "$1" -o json | holds '(.status.v4availableIPs // 0 | tonumber) > 0'; }
rook_has_room() { local subnet; for subnet in $(subnets_of rook-ceph | tr , ' '); do ! has_room "$subnet" || return 0; done; false; }

# drop_subnets: all but those of the install, so also one that a remedy has added, with the pods of Rook that have or await an address of them
drop_subnets() {
    local subnet added
    added=$(kubectl get "$SUBNETS" -o json | jq -r '.items[].metadata.name | select(. != "ovn-default" and . != "join")')
    [[ $added ]] || return 0
    for subnet in $added; do kubectl patch "$SUBNETS" "$subnet" --type merge -p '{"spec": {"namespaces": null}}'; done
    soon 30 is_bound_to rook-ceph ovn-default
    k get pods -o json | jq -r "$JQ"'.items[] | select((leaving or .spec.hostNetwork or finished | not)
        and .metadata.annotations["ovn.kubernetes.io/logical_switch"] != "ovn-default") | .metadata.name' |
        xargs -r kubectl -n rook-ceph delete pod --timeout 40s
    xargs kubectl delete "$SUBNETS" --ignore-not-found --timeout 45s <<<"$added"
}

# Whereabouts

live_addresses() { kubectl get pods -A -o json | jq -c "$JQ"'[.items[] | addresses]'; }
records() { system get "$POOLS" "$1.0-24" -o json | jq -c '.spec.allocations'; } # PREFIX; the keys are the last bytes

# invent_ghosts PREFIX FIRST LAST: remembers records of earlier pods of the same Deployments, one for each free address
invent_ghosts() {
    records "$1" | python3 -c 'import json, random, sys
records = json.load(sys.stdin)
real = [r for r in records.values() if r["podref"].startswith("rook-ceph/rook-ceph-")]
def ghost(r):
    return dict(r, id="%064x" % random.getrandbits(256), podref=r["podref"][:-5] + "".join(random.choices("bcdfghjklmnpqrstvwxz2456789", k=5)))
free = [str(n) for n in range(int(sys.argv[1]), int(sys.argv[2]) + 1) if str(n) not in records]
json.dump({key: ghost(random.choice(real)) for key in free}, sys.stdout)' "$2" "$3" >"$SCRATCH/ghosts"
}
record_ghosts() { system patch "$POOLS" "$1.0-24" --type merge -p "{\"spec\": {\"allocations\": $(recall ghosts)}}"; }
reserve_ghosts() {
    jq --arg prefix "$1." '{apiVersion: "v1", kind: "List", items: [to_entries[] | {apiVersion: "whereabouts.cni.cncf.io/v1alpha1",
        kind: "OverlappingRangeIPReservation", metadata: {name: ($prefix + .key)}, spec: (.value | {podref, ifname})}]}' "$SCRATCH/ghosts" |
        system create -f -
}
ghosts_are_gone() {
    system get "$POOLS,$RESERVATIONS" -o json | holds --slurpfile ghosts "$SCRATCH/ghosts" \
        '[.. | .podref? // empty] as $now | ($now - [$ghosts[0][].podref]) == $now'
}
forget_address() { # PREFIX LAST-BYTE
    system patch "$POOLS" "$1.0-24" --type json -p "[{\"op\": \"remove\", \"path\": \"/spec/allocations/$2\"}]"
    system delete "$RESERVATIONS" "$1.$2" --ignore-not-found
}
an_address_is_shared() { live_addresses | holds 'map(.ip) | length > (unique | length)'; }

# every_address_is_recorded: under the name of its pod, and so none is used twice
every_address_is_recorded() {
    local live prefix
    live=$(live_addresses) || return
    for prefix in "$PUBLIC" "$CLUSTER"; do
        records "$prefix" | holds --argjson live "$live" --arg prefix "$prefix." \
            '. as $records | all($live[] | select(.ip | startswith($prefix)); $records[.ip | ltrimstr($prefix)].podref == .ref)' || return
    done
}

# mend_records: forgets the pods that do not exist, records those that do, and restarts a pod whose address belongs to another
mend_records() {
    local prefix plan
    for prefix in "$PUBLIC" "$CLUSTER"; do
        system get "$POOLS" "$prefix.0-24" -o name || system create -f - <<<"{apiVersion: whereabouts.cni.cncf.io/v1alpha1, kind: IPPool,
            metadata: {name: $prefix.0-24}, spec: {range: $prefix.0/24, allocations: {}}}"
        # The pods are read last, so that a record that is made meanwhile does not look stale.
        plan=$({ records "$prefix" && system get "$RESERVATIONS" -o json && kubectl get pods -A -o json; } | plan_records "$prefix") || continue
        system patch "$POOLS" "$prefix.0-24" --type merge -p "$(jq -c '{spec: {allocations: .patch}}' <<<"$plan")"
        jq -r '.release[]' <<<"$plan" | xargs -r kubectl -n kube-system delete "$RESERVATIONS" --wait=false --ignore-not-found
        jq -c '.reserve[]' <<<"$plan" | while read -r object; do system create -f - <<<"$object"; done
        jq -r '.restart[] | sub("/"; " ")' <<<"$plan" | while read -r namespace name; do
            kubectl -n "$namespace" delete pod "$name" --ignore-not-found --timeout 40s
        done
    done
}
plan_records() { # PREFIX; reads the records, the reservations and the pods
    jq -sce --arg prefix "$1." "$JQ"'select(length == 3) | . as [$records, $reservations, $pods]
        | ([$pods.items[] | {(ref): true}] | add) as $exists
        | [$pods.items[] | select(leaving | not) | addresses | select(.ip | startswith($prefix)) | .key = (.ip | ltrimstr($prefix))] as $live
        | ($records | with_entries(select($exists[.value.podref]))) as $kept
        | (reduce $live[] as $a ($kept; .[$a.key] //= {id: "restored", podref: $a.ref, ifname: $a.ifname})) as $wanted
        | [$reservations.items[] | select(.metadata.name | startswith($prefix))] as $reserved
        | ([$reserved[] | select($exists[.spec.podref]) | {(.metadata.name): true}] | add // {}) as $held
        | {patch: (($records | map_values(null)) + $wanted | with_entries(select(.value != $records[.key]))),
           release: [$reserved[].metadata.name | select($held[.] | not)],
           reserve: [$live[] | select($wanted[.key].podref == .ref and ($held[.ip] | not))
               | {apiVersion: "whereabouts.cni.cncf.io/v1alpha1", kind: "OverlappingRangeIPReservation",
                  metadata: {name: .ip}, spec: {podref: .ref, ifname}}],
           restart: [$live[] | select($wanted[.key].podref != .ref) | .ref] | unique}'
}

# CSI

plugin_of() { echo "app=$1-nodeplugin"; }
plugin_spec_has() { k get daemonset "$1-nodeplugin" -o json | holds --arg word "$2" '.spec | tostring | contains($word)'; }
is_registered() { kubectl get csinode "$(node)" -o json | holds --arg name "$CEPHFS" 'any(.spec.drivers[]?; .name == $name)'; }
registrar_on() { jq -nc --arg endpoint "--http-endpoint=:$1" '{nodePlugin: {containerExtraArgs: {"driver-registrar": [$endpoint]}}}'; } # PORT
port_is_taken() { on_node "$(node)" "ss -Hltn sport = :$1 | grep ."; }
plugins_run() { pods_run rook-ceph "$(plugin_of "$CEPHFS")" && pods_run rook-ceph "$(plugin_of "$RBD")"; }

# As is advised for FUSE mounts, which die with their plugin: its pods are replaced only by hand.
hold_cephfs_plugins() {
    k patch drivers.csi.ceph.io "$CEPHFS" --type merge -p '{"spec": {"nodePlugin": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}}}}'
    soon 45 plugin_spec_has "$CEPHFS" OnDelete
}

save_csi() {
    save defaults /spec -n rook-ceph operatorconfigs.csi.ceph.io ceph-csi-operator-config
    save rbd /spec -n rook-ceph drivers.csi.ceph.io "$RBD"
    save cephfs /spec -n rook-ceph drivers.csi.ceph.io "$CEPHFS"
    save template /spec/template -n rook-ceph daemonset "$CEPHFS-nodeplugin"
    jq -c '.nodePlugin.updateStrategy = {type: "OnDelete"}' "$SCRATCH/cephfs" >"$SCRATCH/cephfs-held"
}
has_old_template() { k get daemonset "$CEPHFS-nodeplugin" -o json | holds --argjson old "$(recall template)" '.spec.template == $old'; }

# restore_csi: the old template comes before the old strategy, so that the plugin under the writer is not replaced
restore_csi() {
    has cephfs-held || return 0
    has_old_template || restore cephfs-held /spec -n rook-ceph drivers.csi.ceph.io "$CEPHFS"
    restore defaults /spec -n rook-ceph operatorconfigs.csi.ceph.io ceph-csi-operator-config
    restore rbd /spec -n rook-ceph drivers.csi.ceph.io "$RBD"
    soon 30 has_old_template
    restore cephfs /spec -n rook-ceph drivers.csi.ceph.io "$CEPHFS"
    restart_unready rook-ceph "$(plugin_of "$CEPHFS")"
    restart_unready rook-ceph "$(plugin_of "$RBD")"
    # After failures the kubelet waits up to two minutes before it looks at the driver's socket again.
    soon 30 pods_run rook-ceph "$(plugin_of "$CEPHFS")"
    soon 12 is_registered || { on_node "$(node)" 'service kubelet restart'; soon 40 is_registered; }
}

# csi_serves_app: the annotation only cuts the attacher's back-off short
csi_serves_app() {
    plugins_run && is_registered || return
    app_writes && return
    kubectl get volumeattachments -o json | jq -r '.items[] | select(.status.attached | not) | .metadata.name' |
        xargs -rI{} kubectl annotate volumeattachment {} --overwrite "retry=$(($(date +%s) / 15))"
    false
}

# registrars_differ: in their ports, if both have one
registrars_differ() {
    k get daemonset "$CEPHFS-nodeplugin" "$RBD-nodeplugin" -o json |
        holds '[.items[].spec.template.spec.containers[].args[]? | select(startswith("--http-endpoint")) | sub(".*:"; "")] | sort == unique'
}

# The whole lab

nodes_are_well() {
    kubectl get nodes -o json | holds '.items | length == 3 and all(ready and (.spec.unschedulable | not)
        and all(.status.conditions[]; .type == "Ready" or .status != "True"))'
}
pods_are_well() {
    kubectl get pods,deployments,daemonsets -A -o json | holds 'all(.items[];
        if .kind == "Pod" then .status.phase == "Succeeded" or (ready and (leaving | not))
        elif .kind == "Deployment" then .spec.replicas > 0 and .status.readyReplicas == .spec.replicas
        else .status | .numberReady == .desiredNumberScheduled and .updatedNumberScheduled == .desiredNumberScheduled end)'
}
healthy() {
    local unwell=()
    nodes_are_well || unwell+=(nodes)
    pods_are_well || unwell+=(pods)
    ceph_is_well || unwell+=(Ceph)
    writes || unwell+=(writer)
    remember unwell "${unwell[*]}"
    ((${#unwell[@]} == 0))
}

# settle: waits for a healthy lab until the heal has taken two minutes, and remounts a writer whose mount has died.
settle() {
    local misses=0
    remember undone yes
    until healthy; do
        ((SECONDS < 120)) || return 1
        if [[ $(recall unwell) == *writer* && $(recall unwell) != *Ceph* ]]; then ((++misses != 3)) || restart_writer; fi
        sleep 4
    done
    # Crashes that this fault caused should not be blamed on the next. On Multus only the mgr's sidecar reaches the mgr.
    ! ceph_warns 'RECENT_.*' || timeout 20 kubectl -n rook-ceph exec deploy/rook-ceph-mgr-a -c cmd-proxy -- ceph crash archive-all
    true
}

# tidy: for what a cell has left
tidy() { set +e; mend_records; settle; }
