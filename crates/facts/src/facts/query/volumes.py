# Prints the names of the RBD images by pool, and of the CephFS subvolumes by filesystem. It opens none of them.
# It runs in a mon pod, on Python 3.6, between single quotes.
import json
import os
import sys
import threading
import time
from typing import TYPE_CHECKING

import rados  # type: ignore[import-not-found]
import rbd  # type: ignore[import-not-found]

if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

SECONDS = 4
deadline = time.time() + SECONDS
ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"], "client_mount_timeout": str(SECONDS)})
ceph.connect()


def read(send: "Any", prefix: str, **arguments: object) -> "Any":
    code, out, error = send(json.dumps(dict(arguments, prefix=prefix, format="json")), b"")
    if code:
        raise rados.Error(prefix + ": " + error)
    return json.loads(out.decode())


def images(pool: str) -> "dict[str, list[str]]":
    io = ceph.open_ioctx(pool)
    names: list[str] = []
    trash: list[str] = []
    for namespace in [""] + rbd.RBD().namespace_list(io):
        io.set_namespace(namespace)
        names += rbd.RBD().list(io)
        trash += [it["name"] for it in rbd.RBD().trash_list(io)]
    return {"names": names, "trash": trash}


def subvolumes(filesystem: str) -> "dict[str, list[str]]":
    groups = [it["name"] for it in read(ceph.mgr_command, "fs subvolumegroup ls", vol_name=filesystem)]
    return {"names": [it["name"] for group in groups for it in read(ceph.mgr_command, "fs subvolume ls", vol_name=filesystem, group_name=group)]}


def attempt(work: "Callable[[str], object]", lists: "dict[str, object]", name: str) -> None:
    try:
        lists[name] = work(name)
    except (rados.Error, rbd.Error) as error:
        lists[name] = {"error": str(error)}


status = read(ceph.mon_command, "status")
# A request that waits for an MDS would hold up the mgr module through which ceph-csi provisions.
has_files = status["mgrmap"]["available"] and not {"MDS_ALL_DOWN", "FS_DEGRADED", "MDS_DAMAGE", "MDS_SLOW_METADATA_IO", "MDS_SLOW_REQUEST"} & set(status["health"]["checks"])
pools: "dict[str, object]" = {it["pool_name"]: None for it in read(ceph.mon_command, "osd pool ls", detail="detail") if "rbd" in it["application_metadata"] and not it["erasure_code_profile"]}
filesystems: "dict[str, object]" = {it["name"]: None for it in read(ceph.mon_command, "fs ls")}
jobs = [(images, pools, it) for it in pools] + [(subvolumes, filesystems, it) for it in filesystems if has_files]
threads = [threading.Thread(target=attempt, args=it, daemon=True) for it in jobs]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join(max(deadline - time.time(), 0))
json.dump({"pools": dict(pools), "filesystems": dict(filesystems)}, sys.stdout)
sys.stdout.flush()
os._exit(0)
