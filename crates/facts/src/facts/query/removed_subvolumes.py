# Prints those of the subvolumes in its argument that have no path: FILESYSTEM/GROUP/NAME, separated by commas.
# It runs in a mon pod, on Python 3.6, between single quotes.
import errno
import json
import os
import sys

import rados  # type: ignore[import-not-found]

ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"], "client_mount_timeout": "4"})
ceph.connect()


def is_removed(spec: str) -> bool:
    filesystem, group, name = spec.split("/")
    code, _, error = ceph.mgr_command(json.dumps({"prefix": "fs subvolume getpath", "vol_name": filesystem, "group_name": group, "sub_name": name}), b"")
    if code not in (0, -errno.ENOENT):
        sys.exit(error)
    return bool(code)


json.dump([it for it in sys.argv[1].split(",") if is_removed(it)], sys.stdout)
sys.stdout.flush()
os._exit(0)
