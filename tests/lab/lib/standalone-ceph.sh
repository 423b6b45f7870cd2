# Runs in the Ceph root file system: one mon, one mgr, one OSD in a file, and the pool `rbd`. $1 is the machine's address.
set -euxo pipefail
cat >/etc/ceph/ceph.conf <<EOF
[global]
fsid = $(</proc/sys/kernel/random/uuid)
mon_host = $1
public_network = $1/24
osd_pool_default_size = 1
mon_warn_on_pool_no_redundancy = false
auth_allow_insecure_global_id_reclaim = false
osd_class_dir = /usr/lib/x86_64-linux-gnu/rados-classes
osd_mclock_skip_benchmark = true
bluestore_block_size = 4294967296
EOF
keyring=/etc/ceph/ceph.client.admin.keyring
ceph-authtool --create-keyring "$keyring" --gen-key -n client.admin --cap mon 'allow *' --cap osd 'allow *' --cap mgr 'allow *' --cap mds 'allow *'
ceph-authtool --create-keyring /tmp/keyring --gen-key -n mon. --cap mon 'allow *' --import-keyring "$keyring"
mkdir -p /var/lib/ceph/{mon/ceph-pve1,mgr/ceph-pve1,osd/ceph-0}
ceph-mon --mkfs -i pve1 --keyring /tmp/keyring --public-addr "$1"
ceph-mon -i pve1 </dev/null
ceph mon enable-msgr2
ceph auth get-or-create mgr.pve1 mon 'allow profile mgr' osd 'allow *' mds 'allow *' >/var/lib/ceph/mgr/ceph-pve1/keyring
ceph-mgr -i pve1 </dev/null
uuid=$(</proc/sys/kernel/random/uuid)
ceph osd new "$uuid" </dev/null
ceph auth get-or-create osd.0 mon 'allow profile osd' osd 'allow *' mgr 'allow profile osd' >/var/lib/ceph/osd/ceph-0/keyring
ceph-osd --mkfs -i 0 --osd-uuid "$uuid" </dev/null
ceph-osd -i 0 </dev/null
ceph osd pool create rbd 8
rbd pool init rbd
