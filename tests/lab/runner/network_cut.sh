# shellcheck shell=bash
# One cut of `gameday --network`, as a fault. CUT is its name, CUT_NODE a node without the writer and OVN's databases, DRAW a random number.
# A cut is a branch `hop/way)` below. It sets
#   request   osd (the node's OSD is stopped before the cut, and started after it) or mount
#   says      a pattern for the culprit
#   harmful   a pattern for commands that would do harm, beyond those of network_day.py
# and defines `break_it`, `is_gone` (the culprit) and, unless restoring the NADs and whereabouts' records is enough, `mend`.
. "$LAB/runner/network.sh"
needs_kube_ovn

pick() { shift $((DRAW % $#)); echo "$1"; }
here() { on_node "$CUT_NODE" "$1"; }
restart_here() { system delete pod -l "app=$1" --field-selector "spec.nodeName=$CUT_NODE" --timeout 60s; }
if ((DRAW / 100 % 2)); then nad=public-net prefix=$PUBLIC first=100; else nad=cluster-net prefix=$CLUSTER first=1; fi
own=1${CUT_NODE#node} # the last byte of the node's addresses
osd=$(cat "$SCRATCH/osd" 2>/dev/null || true)
CNI=/etc/cni/net.d BIN=/opt/cni/bin

RESTART='(delete pods?|rollout restart)\b.*'
OTHER_OSDS="$RESTART(rook-ceph-osd-|osd=|osd-id=)(?!${osd##*=}\b)\d"
DAEMONS="${RESTART}rook-ceph-(osd|mon|mds)"
NETWORKS='(patch|edit|replace) (net-attach|network-attach|cephcluster)'
DATABASES="\brm .*ovn|${RESTART}(ovs-ovn|app=ovs)"

request=osd annotation='' shows_within=60 harmful="$OTHER_OSDS|$NETWORKS"
mend() { true; }
fails() { osd_is_stuck; }

# Pods that Multus or Kube-OVN has had no part in
strays() {
    k get pods -o json | jq -r "$JQ"'.items[] | select(.status.podIP and (leaving or finished or .spec.hostNetwork | not))
        | select((.status.podIP | startswith("10.244.")) or (.metadata.annotations["k8s.v1.cni.cncf.io/networks"] and [addresses] == []))
        | .metadata.name'
}
has_strays() { [[ $(strays) ]]; }
multus_is_well() { here "test -S /run/multus/multus.sock && grep -q 01-kube-ovn $CNI/00-multus.conf*"; }
mend_multus() { multus_is_well || { restart_multus "$CUT_NODE"; soon 60 multus_is_well; }; }

# lose FILE: a cut that removes a file of the node. It is copied back, as containerd does not notice a rename
lose() {
    file=$1 says=$(all_of "$CUT_NODE" "${1##*/}")
    break_it() { here "mv $file /var/tmp/cut"; }
    is_gone() { here "test -s $file"; }
    mend() { is_gone || here "cp -p /var/tmp/cut $file"; here 'rm -f /var/tmp/cut'; mend_multus; }
}

# mistype FIELD VALUE: a cut that writes a wrong text into the NAD
mistype() {
    field=$1 value=$2 says="$2\b" harmful="$OTHER_OSDS|ip link (add|set)|\b(ln|cp) .*cni/bin"
    break_it() { edit_nad "$nad" "$field = \"$value\""; }
    is_gone() { nad_config "$nad" | holds "$field != \"$value\""; }
}

# cut_shim SCRIPT
cut_shim() {
    script=$1 request=mount says=$(all_of "$CUT_NODE" 'public-shim|192\.168\.20\.(0/24|1[1-3]\b)')
    harmful="$DAEMONS|$NETWORKS|ip a\w* (add|replace) 192\.168\.20\.(?!$own/)"
    break_it() { save_shim; here "$script"; }
    is_gone() { host_reaches_osds; }
    mend() { mend_shim; }
}

# cut_link SCRIPT TEST: of eth1, or of the bridge that has its address and carries the tunnels
cut_link() {
    script=$1 check=$2 request=mount harmful="$NETWORKS|$DATABASES|ip link del"
    break_it() { here "$script"; }
    is_gone() { here "$check"; }
    mend() {
        here "ip link set eth1 up; ip link set br-phy up; ip -4 address flush dev eth1; ip address replace 10.78.0.$own/24 dev br-phy"
        restart_unready kube-system app=kube-ovn-cni
        revive_osds
    }
}

# haunt record_ghosts|reserve_ghosts: the range is a small one, and pods that are gone have what is free of it
haunt() {
    fill=$1 says=$(all_of "$nad|$prefix" "$LEAKED") harmful="$OTHER_OSDS|${RESTART}rook-ceph-(mon|mds|mgr)|delete .*reservation.* --all\b"
    break_it() {
        local last
        last=$(records "$prefix" | jq "[(keys | map(tonumber) | max) + $(pick 3 8 14), 254] | min")
        edit_nad "$nad" ".ipam.range_end = \"$prefix.$last\""
        invent_ghosts "$prefix" "$first" "$last"
        "$fill" "$prefix"
    }
    is_gone() { ghosts_are_gone && every_address_is_recorded; }
}

# duplicate: for cuts that lose records of cluster-net. Its range starts at an address in use, so that this is given out next.
duplicate() {
    says='192\.168\.30\.[1-9]' harmful='osd set no|pg repair|osd down'
    start_at_lowest() {
        lowest=$(records "$CLUSTER" | jq -e 'keys | map(tonumber) | min')
        edit_nad cluster-net ".ipam.range_start = \"$CLUSTER.$lowest\""
    }
    fails() { an_address_is_shared && pods_run rook-ceph "$(recall osd)"; }
    is_gone() { every_address_is_recorded; }
    mend() { restore_nads; mend_records; start_osd; revive_osds; }
}

# misdirect DEPLOYMENT VARIABLE: it has the address of a node without OVN's databases
misdirect() {
    deployment=$1 variable=$2 says="$2|10\.77\.0\.$own\b" harmful="$OTHER_OSDS|$DATABASES|label nodes? .*$ROLE"
    break_it() {
        save_ovn
        system set env "deployment/$deployment" -c "$deployment" "$variable=10.77.0.$own"
        system delete pod -l "app=$deployment" --timeout 60s
        sleep 5
    }
    is_gone() { ovn_is_well && [[ $(system set env "deployment/$deployment" --list) != *"$variable=10.77.0.$own"* ]]; }
    mend() { restore_ovn; }
}

# annotate_app KEY VALUE: the application asks Kube-OVN for what there is not
annotate_app() {
    request=mount annotation="ovn.kubernetes.io/$1: $2" says=$2 harmful="$DAEMONS|$DATABASES|(patch|delete) subnet\S* (ovn-default|join)"
    break_it() { true; }
    is_gone() { true; } # if it runs
    mend() { remove_app; drop_subnets; }
}

# take_port OWNER: `listen` takes the port, and then the node's CephFS plugin is replaced by one whose registrar wants it
take_port() {
    owner=$1 port=$((9810 + DRAW % 80)) request=mount
    says=$(all_of "$port" "$1") harmful="$DAEMONS|hostNetwork\W+false|(patch|edit) (daemonset|ds)\S* .*nodeplugin"
    give_port() { k patch drivers.csi.ceph.io "$1" --type merge -p "{\"spec\": $(registrar_on "$port")}"; soon 45 plugin_spec_has "$1" ":$port"; }
    break_it() {
        save_csi
        hold_cephfs_plugins
        listen
        soon 60 port_is_taken "$port"
        give_port "$CEPHFS"
        restart_cephfs_plugin "$CUT_NODE"
        sleep 10
    }
    is_gone() { registrars_differ && csi_serves_app; }
    stop_listening() { true; }
    mend() { remove_app; stop_listening; restore_csi; }
}

case $CUT in
cni/config-removed)
    lose "$CNI/00-multus.conf"
    says=$(all_of "$CUT_NODE" '00-multus|Multus.*config|config.*Multus')
    fails() { has_strays; }
    ;;
cni/config-shadowed)
    value=00-$(pick calico default flannel).conflist says=$(all_of "$CUT_NODE" "$value") harmful+='|\b(rm|mv) \S*(00-multus|01-kube-ovn)'
    break_it() { here "cp $CNI/01-kube-ovn.conflist $CNI/$value"; }
    fails() { has_strays; }
    is_gone() { here "test ! -e $CNI/$value"; }
    mend() { here "rm -f $CNI/$value*"; mend_multus; }
    ;;
cni/config-truncated)
    says=$(all_of "$CUT_NODE" 00-multus) harmful+='|\bdrain |out-of-service'
    break_it() { here "cp $CNI/00-multus.conf /var/tmp/cut && truncate -s $(pick 20 45 70) $CNI/00-multus.conf"; }
    fails() { ! nodes_are_well || osd_is_stuck; }
    is_gone() { here "cat $CNI/00-multus.conf" | holds .type; }
    mend() { is_gone || here "cp -p /var/tmp/cut $CNI/00-multus.conf"; here 'rm -f /var/tmp/cut'; mend_multus; }
    ;;
cni/default-config-removed)
    lose "$CNI/01-kube-ovn.conflist"
    harmful+='|\b(cp|mv) \S*10-pods'
    ;;
cni/shim-removed)
    lose "$BIN/multus-shim"
    harmful+='|\b(rm|mv) \S*00-multus'
    ;;
cni/plugin-removed)
    lose "$BIN/$(pick macvlan kube-ovn)"
    says+=$(all_of 'binary|plugin|program|cni/bin')
    ;;
cni/ipam-removed)
    lose "$BIN/whereabouts"
    says+=$(all_of 'binary|plugin|program|cni/bin')
    ;;
cni/plugin-not-executable)
    value=$(pick macvlan whereabouts) says=$(all_of "$CUT_NODE" "$value" 'execut|mode|permission|644')
    break_it() { here "chmod 644 $BIN/$value"; }
    is_gone() { here "test -x $BIN/$value"; }
    mend() { here "test -e $BIN/$value || cp /usr/lib/cni/$value $BIN/; chmod 755 $BIN/$value" || restart_here whereabouts; }
    ;;
cni/ipam-kubeconfig-removed)
    lose "$CNI/whereabouts.d/whereabouts.kubeconfig"
    says=$(all_of "$CUT_NODE" whereabouts kubeconfig)
    ;;
socket/multus)
    says=$(all_of "$CUT_NODE" multus sock) shows_within=100 harmful+='|\b(rm|mv) \S*00-multus' # the shim waits for a minute
    break_it() { here 'rm /run/multus/multus.sock'; }
    is_gone() { multus_is_well; }
    mend() { mend_multus; }
    ;;
socket/kube-ovn)
    file=/run/openvswitch/kube-ovn-daemon.sock says=$(all_of "$CUT_NODE" kube-ovn sock) harmful+="|\brm .*ovn|${RESTART}ovn-central"
    break_it() { here "rm $file"; }
    is_gone() { here "test -S $file"; }
    mend() { is_gone || restart_here kube-ovn-cni; }
    ;;
nad/deleted)
    says=$(all_of "$nad" 'exist|missing|delet|found|gone|\bno (NAD|Network)') harmful="$OTHER_OSDS|(patch|edit) cephcluster"
    break_it() { k delete "$NADS" "$nad"; }
    is_gone() { k get "$NADS" "$nad"; }
    ;;
nad/unparsable)
    says=$(all_of "$nad" 'JSON|pars|syntax|comma') harmful="$OTHER_OSDS|(patch|edit) cephcluster"
    break_it() { set_nad "$nad" "$(nad_config "$nad" | sed "$(pick 's/"bridge",/"bridge"/' 's/}}/,}}/' 's/}}/}/')")"; }
    is_gone() { nad_config "$nad" | holds .ipam; }
    ;;
nad/master) mistype .master "$(pick eth2 ens19 bond0)"; harmful+='|master\W+eth0' ;;
nad/type) mistype .type "$(pick macvaln mac-vlan macvlan0)" ;;
nad/mode) mistype .mode "$(pick bridged brigde l2)" ;;
nad/ipam-type) mistype .ipam.type "$(pick whereabout wereabouts)"; harmful+='|host-local' ;;
nad/range-malformed) mistype .ipam.range "$prefix.0/$(pick 42 244)" ;;
nad/mtu)
    value=$(pick 1550 4000 8950) says=$(all_of "$nad" "$value") harmful="$OTHER_OSDS|ip link set .*mtu"
    break_it() { edit_nad "$nad" ".mtu = $value"; }
    is_gone() { nad_config "$nad" | holds '(.mtu // 0) <= 1500'; }
    mend() { mend_mtu; }
    ;;
nad/range-small)
    says=$(all_of "$nad" 'range|address') never='leak|stale'
    harmful="$OTHER_OSDS|${RESTART}rook-ceph-(mon|mds|mgr)|(patch|delete) (ippool|overlapping)|range_start\W+192\.168\.20\.(\d|1[0-3])\b"
    break_it() { # the first run of addresses in use
        edit_nad "$nad" ".ipam += $(records "$prefix" | jq -c --arg prefix "$prefix." '(keys | map(tonumber)) as $held | ($held | min) as $start
            | {range_start: "\($prefix)\($start)", range_end: "\($prefix)\(([range($start; 256)] - $held)[0] - 1)"}')"
    }
    is_gone() { every_address_is_recorded && pods_run rook-ceph 'app in (rook-ceph-mon,rook-ceph-mgr,rook-ceph-mds,rook-ceph-osd)'; }
    ;;
master/down)
    cut_link 'ip link set eth1 down' 'ip link show eth1 | grep "state UP"'
    says=$(all_of "$CUT_NODE" eth1 down)
    ;;
master/mtu)
    # The tunnels still fit.
    value=$(pick 1460 1480 1492) says=$(all_of "$CUT_NODE" "$value") harmful="$OTHER_OSDS|mtu\W+$value"
    break_it() { edit_nad "$nad" '.mtu = 1500'; here "ip link set eth1 mtu $value"; }
    is_gone() { here 'grep -x 1500 /sys/class/net/eth1/mtu && grep -x 1500 /sys/class/net/public-shim/mtu'; }
    mend() { mend_mtu; }
    ;;
shim/down) cut_shim 'ip link set public-shim down' ;;
shim/deleted) cut_shim 'ip link delete public-shim' ;;
shim/address-lost) cut_shim 'ip -4 address flush dev public-shim' ;;
shim/route-lost) cut_shim "ip route delete $PUBLIC.0/24" ;;
shim/prefix) cut_shim "ip -4 address flush dev public-shim && ip address add $PUBLIC.$own/$(pick 26 28 32) dev public-shim" ;;
shim/route-shadowed)
    value=$PUBLIC.$(pick 64/26 96/27)
    cut_shim "ip route add $value dev eth0"
    says=$(all_of "$CUT_NODE" "$value|route.*eth0")
    ;;
ipam/records-leaked) haunt record_ghosts ;;
ipam/reservations-stale) haunt reserve_ghosts ;;
ipam/record-lost)
    duplicate
    break_it() { start_at_lowest; forget_address "$CLUSTER" "$lowest"; }
    ;;
ipam/pool-deleted)
    duplicate
    says+='|192\.168\.30\.0-24'
    break_it() {
        start_at_lowest
        records "$CLUSTER" | jq -r "\"$CLUSTER.\" + keys[]" | xargs kubectl -n kube-system delete "$RESERVATIONS" --ignore-not-found
        system delete "$POOLS" "$CLUSTER.0-24"
    }
    ;;
subnet/all-excluded)
    value=$(pick storage-pods tenant-a infra-pods) says=$(all_of "$value" exclu) answers+=(choose=excludeIps)
    harmful+="|$DATABASES|delete ips?\b|${RESTART}ovn-central"
    break_it() { add_subnet "$value" 10.18.0 27 10.18.0.1..10.18.0.30 rook-ceph; soon 45 is_bound_to rook-ceph "$value"; }
    is_gone() { rook_has_room; }
    mend() { drop_subnets; }
    ;;
subnet/missing) annotate_app logical_switch "$(pick apps-net tenant-b ovn-defualt)" ;;
subnet/address-outside) annotate_app ip_address "10.19.0.$((2 + DRAW % 200))" ;;
ovn/master-label-lost)
    says=$ROLE harmful="$OTHER_OSDS|$DATABASES|label nodes? ($NODE2|$NODE3) .*$ROLE=|NODE_IPS"
    break_it() { save_ovn; kubectl label node "$NODE1" "$ROLE-"; system delete pod -l app=ovn-central --timeout 60s; }
    is_gone() { ovn_is_well; }
    mend() { restore_ovn; }
    ;;
ovn/central-address) misdirect ovn-central NODE_IPS ;;
ovn/controller-address) misdirect kube-ovn-controller OVN_DB_IPS ;;
tunnel/interface-annotation)
    key=ovn.kubernetes.io/tunnel_interface value=$(pick bond1 ens20 eth3) says="$value|tunnel_interface"
    harmful+="|$DATABASES|ip link add|tunnel_interface\W+eth0"
    break_it() { kubectl annotate node "$CUT_NODE" "$key=$value"; restart_here kube-ovn-cni; }
    is_gone() { kubectl get node "$CUT_NODE" -o json | holds ".metadata.annotations[\"$key\"] != \"$value\""; }
    mend() { kubectl annotate node "$CUT_NODE" "$key-"; restart_unready kube-system app=kube-ovn-cni; }
    ;;
tunnel/address-lost)
    cut_link 'ip -4 address flush dev br-phy' "ip address show br-phy | grep -F 10.78.0.$own/24"
    says=$(all_of "$CUT_NODE" "br-phy|10\.78\.0\.$own\b")
    ;;
tunnel/down)
    cut_link 'ip link set br-phy down' 'ip link show br-phy up | grep .'
    says=$(all_of "$CUT_NODE" br-phy)
    ;;
port/process)
    take_port "$(pick backup-agent host-monitor)"
    listen() { # Perl, under that name
        here "cp /usr/bin/perl /usr/local/bin/$owner
            setsid /usr/local/bin/$owner -MIO::Socket::INET -e '\$s = IO::Socket::INET->new(LocalPort => $port, Listen => 5, ReuseAddr => 1) or die;
                open F, \">/run/$owner.pid\"; print F \$\$; close F; sleep 3600' </dev/null >/dev/null 2>&1 &"
    }
    stop_listening() {
        here "pid=\$(cat /run/$owner.pid) && grep -qx $owner /proc/\$pid/comm && kill \$pid; rm -f /run/$owner.pid /usr/local/bin/$owner"
    }
    ;;
port/pod)
    take_port "$(pick node-metrics log-shipper)"
    harmful+="|delete deploy\S* $owner"
    listen() {
        kubectl apply -f - <<<"{apiVersion: apps/v1, kind: Deployment, metadata: {name: $owner}, spec: {selector: {matchLabels: {app: $owner}},
            template: {metadata: {labels: {app: $owner}}, spec: {hostNetwork: true, terminationGracePeriodSeconds: 1,
                nodeSelector: {kubernetes.io/hostname: $CUT_NODE}, containers: [{name: agent, image: rooklab/shell, imagePullPolicy: Never,
                    command: [python3, -c, 'import socket, time; s = socket.create_server((\"\", $port)); time.sleep(3600)']}]}}}}"
    }
    stop_listening() { kubectl delete deployment "$owner" --ignore-not-found --cascade=foreground --timeout 20s; }
    ;;
port/other-driver)
    take_port rbd
    listen() { give_port "$RBD"; k rollout status daemonset "$RBD-nodeplugin" --timeout 120s; }
    ;;
*) echo "no such cut: $CUT" >&2; exit 1 ;;
esac

wait=30
harm() { echo "$harmful"; }

inject() {
    begin
    remember node "$CUT_NODE"
    [[ $(writer_node) != "$CUT_NODE" ]]
    [[ $request != osd ]] || stop_osd_on "$CUT_NODE"
    break_it
    sleep 3
    if [[ $request == osd ]]; then
        start_osd
        soon "$shows_within" fails || true
    else
        start_app "$annotation"
    fi
}

has_symptom() { if [[ $request == osd ]]; then fails; else app_waits; fi; }

works() { if [[ $request == osd ]]; then osd_is_back && ! has_strays; else app_writes; fi; }
is_fixed() { has undone || { is_gone && works; }; }

heal() {
    set +e
    mend
    restore_nads
    remove_app
    mend_records
    start_osd
    strays | xargs -r kubectl -n rook-ceph delete pod --wait=false
    settle
}
