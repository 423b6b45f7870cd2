# Prints the I/O of each CephFS client, from the admin socket of the MDS of rank 0.
# It runs in the pod of that MDS, on Python 3.6, between single quotes.
import json
import socket
import struct
import sys
import time
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from typing import Any

# A multiple of the periods in which clients report and the MDS adds up.
SECONDS = 8


def ask(prefix: str) -> "Any":
    with socket.socket(socket.AF_UNIX) as client:
        client.connect("/run/ceph/ceph-mds." + sys.argv[1] + ".asok")
        client.sendall(json.dumps({"prefix": prefix, "format": "json"}).encode() + bytes(1))
        stream = client.makefile("rb")
        return json.loads(stream.read(struct.unpack(">I", stream.read(4))[0]).decode())


def counters() -> "dict[str, Any]":
    return {it["labels"]["client"]: it["counters"] for name, group in ask("counter dump").items() if name.startswith("mds_client_metrics-") for it in group}


def rate(old: "Any", new: "Any", way: str) -> "dict[str, float | None]":
    ops, size, latency = "total_" + way + "_ops", "total_" + way + "_size", "avg_" + way + "_latency"
    count = max(new[ops] - old[ops], 0)
    # The average is over the whole session.
    waited = new[latency] * new[ops] - old[latency] * old[ops]
    return {"ops": count / SECONDS, "bytes": max(new[size] - old[size], 0) / SECONDS, "latency_ms": 1000 * waited / count if count and waited > 0 else None}


start, before = time.time(), counters()
sessions = ask("session ls")
time.sleep(max(start + SECONDS - time.time(), 0) if before else 0)
after = counters()
clients = []
for session in sessions:
    name = "client." + str(session["id"])
    rates = {way: rate(before[name], after[name], way) for way in ("read", "write")} if name in before and name in after else None
    clients.append({"root": session["client_metadata"].get("root", "/"), "address": session["entity"]["addr"]["addr"], "io": rates})
json.dump(clients, sys.stdout)
