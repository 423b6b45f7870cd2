# Prints the names of the RBD images by pool, and of the CephFS subvolumes by filesystem. It opens only deleted images that the mgr fails to remove.
# With an argument, it adds the UUIDs of the CephFS snapshots.
# It runs in a mon pod, on Python 3.6, between single quotes.
import errno
import json
import os
import re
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
# For the paths of subvolumes, at some milliseconds each.
RETAINED_SECONDS = 0.5
# To test so many paths is quicker than to ask an MDS which have snapshots.
FEW = 32
deadline = time.time() + SECONDS
ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"], "client_mount_timeout": str(SECONDS)})
ceph.connect()
# They live until the exit, which is quicker than their shutdown.
clients: "list[object]" = []


def read(send: "Any", prefix: str, **arguments: object) -> "Any":
    code, out, error = send(json.dumps(dict(arguments, prefix=prefix, format="json")), b"")
    if code:
        raise rados.Error(prefix + ": " + error)
    return json.loads(out.decode())


def held(io: "Any", pool: str) -> "list[object] | None":
    """None if the time is over before any is found. A removal also fails while a VolumeSnapshot or clone needs the image."""
    found: list[object] = []
    tasks = [it for it in read(ceph.mgr_command, "rbd task list") if it["refs"]["action"] == "trash remove" and it["refs"]["pool_name"] == pool and it.get("retry_message")]
    end = time.time() + RETAINED_SECONDS
    for task in tasks:
        if time.time() > end:
            return found or None
        refs = task["refs"]
        io.set_namespace(refs["pool_namespace"])
        try:
            with rbd.Image(io, image_id=refs["image_id"], read_only=True) as image:
                count = sum(it["namespace"] == rbd.RBD_SNAP_NAMESPACE_TYPE_USER and not it["name"].startswith("csi-") for it in image.list_snaps())
        except rbd.ImageNotFound:
            continue
        if count:
            found.append({"namespace": refs["pool_namespace"], "id": refs["image_id"], "snapshots": count, "error": task["retry_message"]})
    return found


def images(pool: str) -> "dict[str, object]":
    io = ceph.open_ioctx(pool)
    names: list[str] = []
    trash: list[str] = []
    for namespace in [""] + rbd.RBD().namespace_list(io):
        io.set_namespace(namespace)
        names += rbd.RBD().list(io)
        trash += [it["name"] for it in rbd.RBD().trash_list(io)]
    # The names count even if the mgr never answers.
    listed: dict[str, object] = {"names": names, "trash": trash}
    pools[pool] = listed
    if not trash or not status["mgrmap"]["available"]:
        return listed
    try:
        return dict(listed, held=held(io, pool))
    except (rados.Error, rbd.Error):
        return listed


def snapshots(filesystem: str) -> "list[Any]":
    """Rank 0 has their table."""
    import cephfs  # type: ignore[import-not-found]
    try:
        client = cephfs.LibCephFS(rados_inst=ceph)
        clients.append(client)
        client.init()
        return list(read(lambda *it: client.mds_command(filesystem + ":0", *it), "dump snaps", server="--server")["snaps"])
    except cephfs.Error as error:
        raise rados.Error(str(error)) from error


def source(io: "Any", snapshot: str) -> str:
    """The subvolume of a snapshot, if the journal of ceph-csi has it."""
    with rados.ReadOpCtx() as op:
        values, _ = io.get_omap_vals_by_keys(op, ("csi.source",))
        try:
            io.operate_read_op(op, "csi.snap." + snapshot[-36:])
        except rados.ObjectNotFound:
            return ""
        return str(dict(values).get("csi.source", b"").decode())


def with_snapshots(filesystem: str, names: "set[str]", table: "list[Any]") -> "set[str]":
    """All of the names, unless each snapshot is known to be of one of them."""
    io = ceph.open_ioctx(metadata_pools[filesystem])
    io.set_namespace("csi")
    end = time.time() + RETAINED_SECONDS
    sources = {source(io, it) if time.time() < end else "" for it in {it["ino"]: it["name"] for it in table}.values()}
    return sources if sources.issubset(names) else names


def subvolumes(filesystem: str) -> object:
    """One that was removed with --retain-snapshots is still listed, but has no path."""
    names = [it["name"] for it in read(ceph.mgr_command, "fs subvolumegroup ls", vol_name=filesystem)]
    groups = {it["name"]: group for group in names for it in read(ceph.mgr_command, "fs subvolume ls", vol_name=filesystem, group_name=group)}
    # The names count even if the MDS never answers.
    filesystems[filesystem] = {"names": list(groups), "is_partial": True}
    untested, uuids = set(groups), None
    if sys.argv[1] or len(groups) > FEW:
        try:
            table = snapshots(filesystem)
            # Other names belong to applications, and stay in the pod.
            uuids = [it["name"][-36:] for it in table if re.search("[0-9a-f-]{36}$", it["name"])]
            if len(groups) > FEW:
                untested = with_snapshots(filesystem, untested, table)
        except (rados.Error, ImportError):
            pass
    end = time.time() + RETAINED_SECONDS
    for name in list(untested):
        if time.time() < end:
            code = ceph.mgr_command(json.dumps({"prefix": "fs subvolume getpath", "vol_name": filesystem, "group_name": groups[name], "sub_name": name}), b"")[0]
            if code == -errno.ENOENT:
                del groups[name]
            # EAGAIN is a clone that is still being copied.
            if code in (0, -errno.ENOENT, -errno.EAGAIN):
                untested.remove(name)
    return {"names": list(groups), "groups": {name: it for name, it in groups.items() if it != "csi"}, "snapshots": uuids, "is_partial": bool(untested)}


def attempt(work: "Callable[[str], object]", lists: "dict[str, object]", name: str) -> None:
    try:
        lists[name] = work(name)
    except (rados.Error, rbd.Error) as error:
        lists[name] = {"error": str(error)}


status = read(ceph.mon_command, "status")
# A request that waits for an MDS would hold up the mgr module through which ceph-csi provisions.
has_files = status["mgrmap"]["available"] and not {"MDS_ALL_DOWN", "FS_DEGRADED", "MDS_DAMAGE", "MDS_SLOW_METADATA_IO", "MDS_SLOW_REQUEST"} & set(status["health"]["checks"])
pools: "dict[str, object]" = {it["pool_name"]: None for it in read(ceph.mon_command, "osd pool ls", detail="detail") if "rbd" in it["application_metadata"] and not it["erasure_code_profile"]}
metadata_pools = {it["name"]: it["metadata_pool"] for it in read(ceph.mon_command, "fs ls")}
filesystems: "dict[str, object]" = dict.fromkeys(metadata_pools)
jobs = [(images, pools, it) for it in pools] + [(subvolumes, filesystems, it) for it in filesystems if has_files]
threads = [threading.Thread(target=attempt, args=it, daemon=True) for it in jobs]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join(max(deadline - time.time(), 0))
json.dump({"pools": dict(pools), "filesystems": dict(filesystems)}, sys.stdout)
sys.stdout.flush()
os._exit(0)
