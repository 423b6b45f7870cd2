# Prints the commit latency of all OSDs twice, and what the slowest and some of their peers did in between.
# It runs in a mon pod, on Python 3.6, between single quotes.
import contextlib
import json
import os
import sys
import threading
import time
from typing import TYPE_CHECKING

import rados  # type: ignore[import-not-found]

if TYPE_CHECKING:
    from typing import Any

ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"], "rados_osd_op_timeout": "3"})
ceph.connect()


def read(prefix: str, **arguments: object) -> "Any":
    code, out, error = ceph.mgr_command(json.dumps(dict(arguments, prefix=prefix, format="json")), b"")
    if code:
        raise rados.Error(prefix + ": " + error)
    return json.loads(out.decode())


def latencies() -> "dict[int, float]":
    return {it["id"]: it["perf_stats"]["commit_latency_ms"] for it in read("osd perf")["osdstats"]["osd_perf_infos"]}


def tell(osd: int, prefix: str, **arguments: object) -> "Any":
    return json.loads(ceph.osd_command(osd, json.dumps(dict(arguments, prefix=prefix, format="json")), b"")[1].decode())


def counters(osd: int) -> "list[float]":
    dump = tell(osd, "perf dump")
    commits = dump["bluestore"]["txc_commit_lat"]
    return [time.time(), dump["osd"]["op"] + dump["osd"]["subop"] + dump["osd"]["recovery_ops"], commits["avgcount"], commits["sum"]]


def watch(osd: int) -> None:
    measured[osd] = {"is_unresponsive": True}
    with contextlib.suppress(rados.Error, KeyError, ValueError):
        before = counters(osd)
        time.sleep(max(end - 1 - time.time(), 0))
        seconds, ops, commits, waited = (new - old for old, new in zip(before, counters(osd)))
        measured[osd] = {"ops": ops / seconds, "measured_ms": 1000 * waited / commits if commits else None}
        for it in tell(osd, "dump_osd_network", value=0)["entries"]:
            if not it["stale"]:
                to = pings.setdefault(it["to osd"], {})
                to[osd] = max(to.get(osd, 0), it["average"]["1min"])


# OSDs report every five seconds.
end = time.time() + 5
measured: "dict[int, dict[str, object]]" = {}
pings: "dict[int, dict[int, float]]" = {}
first = latencies()
up = sorted((it for it in read("osd df")["nodes"] if it["status"] == "up"), key=lambda it: -first.get(it["id"], 0))
classes = [[it for it in up if it.get("device_class") == name] for name in {it.get("device_class") for it in up}]
for chosen in {it["id"] for peers in classes[:8] for it in peers[:4] + peers[len(peers) // 2:][:3]}:
    threading.Thread(target=watch, args=[chosen], daemon=True).start()
time.sleep(max(end - time.time(), 0))
# A slow link is that of an OSD only if all who ask it see it.
ping = {osd: min(by.values()) for osd, by in list(pings.items()) if len(by) > 1}
json.dump([dict(measured.get(osd, {}), id=osd, commit_ms=[first.get(osd, 0), ms], ping_ms=ping.get(osd)) for osd, ms in latencies().items()], sys.stdout)
sys.stdout.flush()
os._exit(0)
