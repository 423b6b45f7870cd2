#!/bin/bash
# fault.sh FILE describe|is_possible|inject|has_symptom|is_fixed|heal|clean_up: runs one function of a fault, with the helpers below.
# `gameday` sets KUBECONFIG, NODES, NODE_COMMAND, SCRATCH (a directory that lasts as long as the fault) and LAB.
set -eo pipefail
read -r NODE1 NODE2 NODE3 _ <<<"$NODES"

k() { kubectl -n rook-ceph "$@"; }
system() { kubectl -n kube-system "$@"; }
toolbox() { k exec deploy/rook-ceph-tools -- "$@"; }
ceph() { toolbox ceph --connect-timeout 20 "$@"; }

# soon SECONDS COMMAND: repeats the command until it succeeds
soon() { local end=$((SECONDS + $1)); until "${@:2}"; do ((SECONDS < end)) || return 1; sleep 3; done; }

# on_node NODE SCRIPT: runs a shell script on a node, as root
on_node() { bash -c "${NODE_COMMAND//\{node\}/$1} sh" <<<"$2"; }

# daemon_on mon|osd NODE: the Deployment of the daemon that is bound to a node
daemon_on() {
    k get deployments -l "app=rook-ceph-$1" --no-headers \
        -o 'custom-columns=:.metadata.name,:.spec.template.spec.nodeSelector.kubernetes\.io/hostname' |
        awk -v node="$2" '$2 == node && !found { print $1; found = 1 } END { exit !found }'
}

# delete_pods NODE SELECTOR: without waiting for them to go
delete_pods() { k delete pod --field-selector "spec.nodeName=$1" -l "$2" --wait=false; }
restart_multus() { system delete pod -l app=multus --field-selector "spec.nodeName=$1"; }

# recreate_on_multus NODE SELECTOR: a pod that starts while Multus restarts runs without its networks
recreate_on_multus() {
    system rollout status daemonset kube-multus-ds --timeout 3m
    until on_node "$1" 'ls /etc/cni/net.d/00-multus.conf*'; do sleep 3; done
    sleep 5
    delete_pods "$@"
}

# needs_volumes: the fault needs CSI and manifests/volumes.yaml
needs_volumes() { is_possible() { kubectl get deployment writer; }; }
writer_node() { kubectl get pod -l app=writer -o 'jsonpath={.items[0].spec.nodeName}'; }
writes() { timeout 8 kubectl exec deploy/writer -- dd if=/dev/zero of=/data/t bs=64k count=1 conv=fsync status=none; }
restart_writer() { kubectl delete pod -l app=writer --wait=false; }

# run_reader PVC NODE: creates the pod `reader`, which mounts the PVC
run_reader() {
    kubectl apply -f - <<<"{apiVersion: v1, kind: Pod, metadata: {name: reader}, spec: {terminationGracePeriodSeconds: 1,
        nodeSelector: {kubernetes.io/hostname: $2}, volumes: [{name: data, persistentVolumeClaim: {claimName: $1}}],
        containers: [{name: reader, image: rooklab/shell, imagePullPolicy: Never, command: [sleep, '900'],
            volumeMounts: [{name: data, mountPath: /data}]}]}}"
}
reader_runs() { [[ $(kubectl get pod reader -o 'jsonpath={.status.phase}') == Running ]]; }
other_node() { if [[ $(writer_node) == "$NODE1" ]]; then echo "$NODE2"; else echo "$NODE1"; fi; }
restart_cephfs_plugin() {
    k get pods -o name --field-selector "spec.nodeName=$1" | grep -E 'cephfs.*-nodeplugin-|csi-cephfsplugin-.....$' |
        xargs kubectl -n rook-ceph delete
}

# pod_of SELECTOR FIELD: a field of the first such pod
pod_of() { k get pod -l "$1" -o "jsonpath={.items[0].$2}"; }

# in_pod_network SELECTOR COMMAND: runs a command of the node in the network namespace of the first such pod
in_pod_network() {
    on_node "$(pod_of "$1" spec.nodeName)" "for ns in /run/netns/*; do
        ! nsenter --net=\$ns ip -o address | grep -qF ' $(pod_of "$1" status.podIP)/' || exec nsenter --net=\$ns sh -c '$2'
    done; false"
}

# restart_rbd_controller: without its Lease, the new pod leads at once
restart_rbd_controller() {
    k delete pod -l app=rook-ceph.rbd.csi.ceph.com-ctrlplugin --grace-period 1
    k delete lease rook-ceph-rbd-csi-ceph-com --ignore-not-found
}

# new_pvc CLASS: creates the PVC `new`
new_pvc() {
    kubectl apply -f - <<<"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: new},
        spec: {storageClassName: $1, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}}"
}
is_bound() { [[ $(kubectl get pvc new -o 'jsonpath={.status.phase}') == Bound ]]; }

image_of() { kubectl get pv "$(kubectl get pvc "$1" -o 'jsonpath={.spec.volumeName}')" -o 'jsonpath={.spec.csi.volumeAttributes.imageName}'; }

subvolume_of() { kubectl get pv "$(kubectl get pvc "$1" -o 'jsonpath={.spec.volumeName}')" -o 'jsonpath={.spec.csi.volumeAttributes.subvolumeName}'; }

create_pvc() { # NAME [CLASS [SIZE]]
    kubectl apply -f - <<<"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
        spec: {storageClassName: ${2-block}, accessModes: [ReadWriteOnce], resources: {requests: {storage: ${3-32Mi}}}}}"
    kubectl wait "pvc/$1" '--for=jsonpath={.status.phase}=Bound' --timeout 90s
}

# needs_bucket: the fault needs manifests/object.yaml
needs_bucket() { is_possible() { kubectl get deployment uploader; }; }
uploads() { [[ $(kubectl logs deploy/uploader --tail 1) == uploaded ]]; }

# put_class FROM NAME JQ: creates a StorageClass as a changed copy of another
put_class() {
    local json
    json=$(kubectl get storageclass "$1" -o json | jq --arg name "$2" ".metadata = {name: \$name} | $3")
    kubectl delete storageclass "$2" --ignore-not-found
    kubectl create -f - <<<"$json"
}

# health_has JQ: whether that holds for `ceph health detail`
health_has() { ceph health detail -f json | jq -e "$1" >/dev/null; }

# wrong_class SED: the fault is a PVC of the StorageClass `new`, which is `block` with a mistake
wrong_class() {
    mistake=$1
    needs_volumes
    class() { kubectl get storageclass block -o yaml | sed -e 's/^  name: block/  name: new/' -e "$1" | kubectl replace --force -f -; }
    inject() { class "$mistake"; new_pvc new; }
    is_fixed() { is_bound; }
    heal() { class ''; kubectl delete pvc new; new_pvc new; }
    clean_up() { kubectl delete pvc/new storageclass/new --ignore-not-found; }
}

# corrupt_mon NODE: overwrites the RocksDB manifest of the mon, and restarts it
mon_store() { local mon; mon=$(daemon_on mon "$1"); echo "/var/lib/rook/${mon#rook-ceph-}/data"; }
corrupt_mon() {
    on_node "$1" "for f in $(mon_store "$1")/store.db/MANIFEST-*; do rm \$f; head -c 4096 /dev/urandom >\$f; done"
    delete_pods "$1" app=rook-ceph-mon
}
reset_mon() {
    on_node "$1" "rm -rf $(mon_store "$1")"
    k scale deployment "$(daemon_on mon "$1")" --replicas 1
    delete_pods "$1" app=rook-ceph-mon
}
has_three_mons() { [[ $(ceph quorum_status | tr -d ' \n') =~ \"quorum\":\[0,1,2\] ]]; }

# write_data SECONDS: client I/O in the background. On Multus only the mgr's sidecar reaches the OSDs.
write_data() {
    local client=(deploy/rook-ceph-tools)
    [[ $(k get deployment rook-ceph-mgr-a -o yaml) != *cmd-proxy* ]] || client=(deploy/rook-ceph-mgr-a -c cmd-proxy)
    timeout $(($1 + 60)) kubectl -n rook-ceph exec "${client[@]}" -- \
        timeout $(($1 + 50)) rados -p replicapool bench "$1" write -b 65536 -t 4 --max-objects 200 &>/dev/null &
}

# accepts_ceph_ports NODE: whether the rule that a remedy inserts comes first; forget_ceph_ports NODE deletes it
accepts_ceph_ports() { on_node "$1" 'iptables -S FORWARD 1 | grep "3300.*ACCEPT"'; }
forget_ceph_ports() { on_node "$1" 'iptables -S FORWARD | grep "3300.*ACCEPT" | sed s/^-A/-D/ | xargs -rL1 iptables'; }

# two_hours_ago: for faults that are only faults when they have lasted
two_hours_ago() { date -u -d '2 hours ago' +%FT%TZ; }

# leave_unreconciled DEPLOYMENT: sets the label do-not-reconcile, dated two hours ago
leave_unreconciled() {
    local at
    k label deployment "$1" ceph.rook.io/do-not-reconcile=true
    at=$(k get deployment "$1" -o 'jsonpath={range .metadata.managedFields[*]}{.manager}{"\n"}{end}' | awk '/kubectl-label/ { print NR - 1 }')
    k patch deployment "$1" --type json -p "[{op: replace, path: /metadata/managedFields/$at/time, value: '$(two_hours_ago)'}]"
}

# needs_plain_helm: the fault needs a lab from `helm`, without Flux, with both clients
needs_plain_helm() {
    is_possible() { kubectl get deployment writer uploader && helm -n rook-ceph status rook-ceph && ! k get helmrelease rook-ceph; }
}

# manifest KIND NAME: the object, as it can be created again
manifest() { k get "$@" -o json | jq 'del(.status) | .metadata |= ({name, namespace, labels, annotations, ownerReferences} | del(.[] | nulls))'; }

# For the PVC `new`. The annotation cuts the provisioner's back-off short.
drop_pvc() { kubectl delete pvc new --ignore-not-found --timeout=20s; }
is_pending() { [[ $(kubectl get pvc new -o 'jsonpath={.status.phase}') == Pending ]]; }
is_bound_or_retry() { is_bound || { kubectl annotate pvc new --overwrite "retry=$(($(date +%s) / 15))"; false; }; }

# helm_upgrade RELEASE FLAGS: changes the values of a lab that was installed with `helm`, without Flux; helm_restore RELEASE undoes it
helm_apply() { helm -n rook-ceph upgrade --server-side=false "$1" "$ROOKLAB_CHECKOUT/../charts/$1"-[v0-9]*.tgz "${@:2}"; }
helm_upgrade() {
    [[ -s $SCRATCH/$1.values ]] || helm -n rook-ceph get values "$1" -o yaml >"$SCRATCH/$1.values"
    helm_apply "$@" --reuse-values
}
helm_restore() { helm_apply "$1" --reset-values -f "$SCRATCH/$1.values"; }

# throttle_disk NODE IOPS: limits the writes of running containers to the node's OSD disk; 0 removes the limit
throttle_disk() {
    local device file
    device=$(<"/sys/block/loop${ROOKLAB_ID-1}${1#node}1/dev")
    find "$(<"${ROOKLAB_CHECKOUT%/*}/cgroups/blkio")/$1" -name blkio.throttle.write_iops_device |
        while read -r file; do echo "$device $2" >"$file"; done
}

# remember NAME VALUE in `inject`, recall NAME later
remember() { echo "$2" >"$SCRATCH/$1"; }
recall() { cat "$SCRATCH/$1"; }

# pair FIRST SECOND: two faults at once
pair() {
    local first second
    parts=("$LAB/faults/$1" "$LAB/faults/$2")
    mapfile -t first < <("$0" "${parts[0]}" describe)
    mapfile -t second < <("$0" "${parts[1]}" describe)
    read -ra requires <<<"${first[0]} ${second[0]}"
    read -ra answers <<<"${first[5]} ${second[5]}"
    [[ ${first[8]} == api && ${second[8]} == api ]] || cure=host
    paired="$1 $2" wait=$((first[4] > second[4] ? first[4] : second[4]))
    heals_within=$((first[6] > second[6] ? first[6] : second[6]))
    each() { for part in "${parts[@]}"; do "$0" "$part" "$1"; done; }
    is_possible() { each is_possible; }
    inject() { each inject; }
    is_fixed() { each is_fixed; }
    heal() { "$0" "${parts[1]}" heal || true; "$0" "${parts[0]}" heal; }
    clean_up() { each clean_up; }
}

# What a fault leaves out
requires=() codes=() says='' paired='' never='' cure=api advice='' wait=60 heals_within=150 answers=(maintenance=no)
is_possible() { true; }
has_symptom() { true; }
is_fixed() { true; }
clean_up() { true; }
describe() { printf '%s\n' "${requires[*]}" "${codes[*]}" "$says" "$never" "$wait" "${answers[*]}" "$heals_within" "$paired" "$cure" "$advice"; }

. "$1"
"$2"
