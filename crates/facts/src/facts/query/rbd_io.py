# Prints the I/O of the busiest RBD images. Ceph stops counting by image a minute later.
# It runs in a mon pod, on Python 3.6, between single quotes.
import contextlib
import json
import os
import sys
import time
from typing import TYPE_CHECKING

import rados  # type: ignore[import-not-found]
import rbd  # type: ignore[import-not-found]

if TYPE_CHECKING:
    from typing import Any

ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"], "rados_osd_op_timeout": "3"})
ceph.connect()


def read(prefix: str, **arguments: object) -> "Any":
    code, out, error = ceph.mgr_command(json.dumps(dict(arguments, prefix=prefix, format="json")), b"")
    if code:
        raise rados.Error(prefix + ": " + error)
    return json.loads(out.decode())


def busiest() -> "dict[tuple[str, str], dict[str, float]]":
    found = {}
    for order in "write_ops", "read_ops", "write_bytes", "read_bytes":
        report = read("rbd perf image stats", sort_by=order)
        pools = report["pool_descriptors"]
        for key, values in (pair for it in report["stats"] for pair in it.items()):
            index, name = key.split("/", 1)
            found[pools[index], name] = dict(zip(report["stat_descriptors"], values))
    return {key: it for key, it in found.items() if it["write_ops"] or it["read_ops"]}


def is_busy() -> bool:
    """Whether an RBD pool has more than the odd request."""
    pools = [it["pool_name"] for it in read("osd pool stats") if max([0, *it["client_io_rate"].values()]) > 1 << 15]
    return any("rbd" in ceph.open_ioctx(it).application_list() for it in pools)


def clients(pool: str, namespace: str, name: str) -> "list[str]":
    with contextlib.suppress(rados.Error, rbd.Error):
        io = ceph.open_ioctx(pool)
        io.set_namespace(namespace)
        with rbd.Image(io, name, read_only=True) as image:
            return [it["addr"] for it in image.watchers_list()]
    return []


# A rate needs two reports of the OSDs, unless Ceph is counting already.
period = int(json.loads(ceph.mon_command(json.dumps({"prefix": "config get", "who": "mgr", "key": "mgr_stats_period"}), b"")[1].decode()))
rates = busiest()
if not rates:
    if period > 10:
        sys.exit("mgr_stats_period is above 10 s: run this again within a minute")
    time.sleep(2 * period + 0.3)
    rates, end = busiest(), time.time() + 7
    # Under load the reports come late.
    while not rates and time.time() < end and is_busy():
        time.sleep(0.5)
        rates = busiest()
    if not rates and time.time() >= end:
        sys.exit("an RBD pool is busy, but the mgr has no rates by image yet: run this again within a minute")
images, deadline = [], time.time() + 0.5
for (place, name), it in rates.items():
    pool, _, namespace = place.partition("/")
    io = {way: {"ops": it[way + "_ops"], "bytes": it[way + "_bytes"], "latency_ms": it[way + "_latency"] / 1e6} for way in ("read", "write")}
    images.append({"pool": pool, "namespace": namespace, "name": name, "io": io, "clients": clients(pool, namespace, name) if time.time() < deadline else []})
json.dump(images, sys.stdout)

sys.stdout.flush()
os._exit(0)
