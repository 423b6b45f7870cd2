# shellcheck shell=bash
# One cut of `cuts`, as a fault. CUT is "FROM TO WAY", and NAME names its request.
read -r from to way <<<"$CUT"
case $from in
rbd | cephfs) pod=app=rook-ceph.$from.csi.ceph.com-ctrlplugin ;;
mon) pod=app=rook-ceph-mon,mon=b ;;
osd) pod=app=rook-ceph-osd,osd=1 ;;
*) pod=app=rook-ceph-operator ;;
esac

# The node of the request. The writer's mount would not survive a cut.
node() {
    if [[ $from == mount ]]; then other_node; else pod_of "$pod" spec.nodeName; fi
}

addresses() {
    case $to in
    msgr2 | mon | rgw) k get service,pod -l "app=rook-ceph-${to/msgr2/mon}" -o 'jsonpath={.items[*].spec.clusterIP} {.items[*].status.podIP}' ;;
    *) k get pod -l "app=rook-ceph-$to" -o 'jsonpath={.items[*].status.podIP}' ;;
    esac
}

# network -I|-D: cuts, or heals
network() {
    local ports=6800:7568 verdict=DROP route=add address script=''
    [[ $to != msgr2 ]] || ports=3300
    [[ $to != mon ]] || ports=3300,6789
    [[ $to != rgw ]] || ports=80,8080
    [[ $way != reject ]] || verdict=REJECT
    [[ $1 == -I ]] || route=del
    for address in $(recall addresses); do
        local match="-d $address -p tcp -m multiport --dports $ports -j $verdict"
        case $way in
        route) script+="ip route $route unreachable $address; " ;;
        forward) script+="iptables -t raw $1 PREROUTING -s $(pod_of "$pod" status.podIP) $match; " ;;
        *) script+="iptables $1 OUTPUT $match; " ;;
        esac
    done
    if [[ $from == mount || $way == forward ]]; then on_node "$(recall node)" "$script"; else in_pod_network "$pod" "$script"; fi
}

pvc() {
    kubectl apply -f - <<<"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $NAME},
        spec: {storageClassName: $1, accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}}"
}

class() { if [[ $from == rbd ]]; then echo block; else echo files; fi; }

request() {
    case $from in
    mount) run_reader files "$(recall node)" ;;
    operator) k apply -f - <<<"{apiVersion: ceph.rook.io/v1, kind: CephClient, metadata: {name: $NAME}, spec: {caps: {mon: profile rbd}}}" ;;
    bucket) kubectl apply -f - <<<"{apiVersion: objectbucket.io/v1alpha1, kind: ObjectBucketClaim, metadata: {name: $NAME},
        spec: {generateBucketName: cut, storageClassName: bucket}}" ;;
    mon) ;;
    # It has to reach a mon to be marked up again.
    osd) ceph osd down 1 ;;
    *) pvc "$(class)" ;;
    esac
}

inject() {
    remember node "$(node)"
    case $to/$way in
    secret/*) put_class "$(class)" "$NAME" '.parameters["csi.storage.k8s.io/provisioner-secret-name"] = "tenant"' && pvc "$NAME" ;;
    image/rm) create_pvc "$NAME" && toolbox rbd rm "replicapool/$(image_of "$NAME")" ;;
    image/trash) create_pvc "$NAME" && toolbox rbd trash mv "replicapool/$(image_of "$NAME")" ;;
    subvolume/*) create_pvc "$NAME" files && ceph fs subvolume rm shared "$(subvolume_of "$NAME")" csi ;;
    release/*) ! helm_upgrade rook-ceph-cluster --set cephClusterSpec.mgr.count=99 ;;
    *) remember addresses "$(addresses)" && network -I && request ;;
    esac
}

has_symptom() {
    case $from/$to in
    */image | */subvolume | */release) ;;
    mount/*) ! reader_runs ;;
    mon/*) ! ceph quorum_status | jq -e '.quorum_names | index("b")' ;;
    osd/*) ceph osd tree down | grep -F osd.1 ;;
    bucket/*) [[ $(kubectl get obc "$NAME" -o 'jsonpath={.status.phase}') != Bound ]] ;;
    operator/*) [[ $(k get cephclient "$NAME" -o 'jsonpath={.status.phase}') != Ready ]] ;;
    *) [[ $(kubectl get pvc "$NAME" -o 'jsonpath={.status.phase}') == Pending ]] ;;
    esac
}

heal() {
    case $to in
    release) helm_restore rook-ceph-cluster ;;
    secret | image | subvolume) ;;
    *) network -D ;;
    esac
    kubectl delete "pvc/$NAME" "storageclass/$NAME" pod/reader --ignore-not-found --timeout 40s
    k delete cephclient "$NAME" --ignore-not-found --wait=false
    kubectl delete obc "$NAME" --ignore-not-found --wait=false
    [[ $from != mon && $from != osd ]] || for _ in {1..60}; do
        has_symptom || break
        sleep 2
    done
}
