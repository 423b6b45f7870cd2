# Prints the RBD images and CephFS subvolumes with their usage. Its argument is SECONDS, or SECONDS:POOL.
# No image is scanned. Objects are listed in hash order, so the first ones are a fair sample of their pool.
# It runs in a mon pod, on Python 3.6, between single quotes.
import calendar
import json
import os
import random
import sys
import threading
import time
from typing import TYPE_CHECKING

import rados  # type: ignore[import-not-found]
import rbd  # type: ignore[import-not-found]

if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"], "rados_osd_op_timeout": "3"})
ceph.connect()


def read(prefix: str, **arguments: object) -> "Any":
    code, out, error = ceph.mgr_command(json.dumps(dict(arguments, prefix=prefix, format="json")), b"")
    if code:
        raise rados.Error(prefix + ": " + error)
    return json.loads(out.decode())


def attempt(what: str, work: "Callable[..., None]", *arguments: object) -> None:
    try:
        work(*arguments)
    except (rados.Error, rbd.Error, KeyError, ValueError) as error:
        errors.append(what + ": " + str(error))


def context(pool: str, namespace: str) -> "Any":
    io = ceph.open_ioctx(pool)
    io.set_namespace(namespace)
    return io


def list_images(pool: str) -> None:
    for namespace in [""] + rbd.RBD().namespace_list(context(pool, "")):
        io = context(pool, namespace)
        for kind, found in ("image", rbd.RBD().list2(io)), ("trash", rbd.RBD().trash_list(io)):
            images.update({it["id"]: {"kind": kind, "container": pool, "pool": pool, "namespace": namespace, "name": it["name"]} for it in found})


def count_objects(pool: str, end: float) -> None:
    io = context(pool, rados.LIBRADOS_ALL_NSPACES)
    counts: dict[str, int] = {}
    listed, is_whole, stats = 0, False, io.get_stats()
    try:
        for listed, it in enumerate(io.list_objects(), 1):
            if it.key.startswith("rbd_data."):
                image, number = it.key.split(".")[-2:]
                counts[image] = counts.get(image, 0) + 1
                if counts[image] <= STATS:
                    samples.setdefault(image, []).append(int(number, 16))
            if listed >= LISTED or time.time() > end:
                break
        else:
            is_whole = True
    except rados.Error as error:
        errors.append(pool + ": " + str(error))
    scale = 1 if is_whole else max((stats["num_objects"] - stats["num_object_clones"]) / max(listed, 1), 1.001)
    for image, volume in images.items():
        if image in counts or (volume["pool"] == pool and scale == 1):
            objects[image] = counts.get(image, 0) * scale
            volume.update(pool=pool, bytes=objects[image] * OBJECT_SIZE, is_estimate=image in counts)


def stat(io: "Any", prefix: str, number: int) -> "tuple[int, object]":
    try:
        size, modified = io.stat(prefix + "." + format(number, "016x"))
    except rados.ObjectNotFound:
        return 0, None
    return size, modified


def snapshot_bytes(io: "Any", image: "Any", snapshots: "list[int]") -> float:
    """The versions of objects that the image itself no longer has."""
    prefix, count = image.block_name_prefix(), image.stat()["num_objs"]
    numbers = random.sample(range(count), min(count, STATS))
    head = {(it, stat(io, prefix, it)) for it in numbers}
    versions = set(head)
    for snapshot in snapshots[::len(snapshots) // SNAPSHOTS + 1]:
        io.set_read(snapshot)
        versions.update((it, stat(io, prefix, it)) for it in numbers)
    return float(sum(size for _, (size, _) in versions - head) * count / max(len(numbers), 1))


def inspect(identifier: str, volume: "dict[str, Any]") -> None:
    # Read-only, it takes no watch and no lock.
    with rbd.Image(context(volume["container"], volume["namespace"]), image_id=identifier, read_only=True) as image:
        data = context(volume["pool"], volume["namespace"])
        sizes = [stat(data, image.block_name_prefix(), it)[0] for it in samples.get(identifier, [])]
        if sizes:
            volume.update(bytes=objects[identifier] * sum(sizes) / len(sizes), is_estimate=objects[identifier] != len(sizes))
        snapshots = [it["id"] for it in image.list_snaps()]
        volume["details"] = {
            "age_seconds": time.time() - calendar.timegm(image.create_timestamp().timetuple()),
            "snapshot_bytes": snapshot_bytes(data, image, snapshots) if snapshots else 0,
            "has_dependents": bool(snapshots) and any(True for _ in image.list_children2()),
            "is_mirrored": image.mirror_image_get_info()["state"] != rbd.RBD_MIRROR_IMAGE_DISABLED,
            "clients": [it["addr"] for it in image.watchers_list()],
            "cluster": dict(image.metadata_list()).get("csi.ceph.com/cluster/name"),
        }


def read_images() -> None:
    names = [it["pool_name"] for it in pools if "rbd" in it["application_metadata"]]
    for pool in names:
        attempt(pool, list_images, pool)
    names = [it for it in names if only in ("", it)]
    for pool in names:
        attempt(pool, count_objects, pool, time.time() + int(seconds) / 3 / len(names))
    for identifier, volume in sorted(images.items(), key=lambda it: -it[1].get("bytes", 0)):
        if volume["pool"] in names:
            attempt(volume["name"], inspect, identifier, volume)


def inspect_subvolume(volume: "dict[str, Any]") -> None:
    name = {"vol_name": volume["container"], "group_name": volume["namespace"], "sub_name": volume["name"]}
    info = read("fs subvolume info", **name)
    if info.get("state") == "snapshot-retained":
        volume.update(details={"has_dependents": True})
        return
    age = time.time() - calendar.timegm(time.strptime(info["created_at"][:19], "%Y-%m-%d %H:%M:%S"))
    volume.update(pool=info["data_pool"], bytes=info["bytes_used"], details={"age_seconds": age, "has_dependents": bool(read("fs subvolume snapshot ls", **name))})


def read_subvolumes() -> None:
    data = [(it["application_metadata"].get("cephfs", {}).get("data"), it["pool_name"]) for it in pools if only in ("", it["pool_name"])]
    for filesystem, pool in {name: pool for name, pool in data[::-1] if name}.items():
        for group in (it["name"] for it in read("fs subvolumegroup ls", vol_name=filesystem)):
            found = read("fs subvolume ls", vol_name=filesystem, group_name=group)
            subvolumes.extend({"kind": "subvolume", "container": filesystem, "pool": pool, "namespace": group, "name": it["name"]} for it in found)
    for volume in subvolumes:
        attempt(volume["name"], inspect_subvolume, volume)
        # ceph-csi provisions through the same mgr module.
        time.sleep(0.05)


# Objects that are listed in a pool, objects and snapshots that are measured of an image, and the default size of an object.
LISTED, STATS, SNAPSHOTS, OBJECT_SIZE = 500000, 128, 4, 4 << 20
seconds, _, only = sys.argv[1].partition(":")
deadline = time.time() + int(seconds)
images: "dict[str, dict[str, Any]]" = {}
subvolumes: "list[dict[str, Any]]" = []
samples: "dict[str, list[int]]" = {}
objects: "dict[str, float]" = {}
errors: "list[str]" = []
pools = json.loads(ceph.mon_command(json.dumps({"prefix": "osd pool ls", "detail": "detail", "format": "json"}), b"")[1].decode())
clones = {it["pool_name"]: context(it["pool_name"], "").get_stats()["num_object_clones"] for it in pools}
threads = [threading.Thread(target=attempt, args=it, daemon=True) for it in (("RBD", read_images), ("CephFS", read_subvolumes))]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join(max(deadline - time.time(), 0))
is_complete = not any(it.is_alive() for it in threads)
volumes = [dict(it) for it in list(images.values()) + subvolumes]
json.dump({"volumes": volumes, "object_clones": clones, "errors": errors[:5], "is_complete": is_complete}, sys.stdout)
sys.stdout.flush()
os._exit(0)
