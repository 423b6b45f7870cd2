# Prints the volumes whose ceph-fuse has waited for an OSD for long. It asks their admin sockets, the arguments.
# It runs in a CSI node plugin, on Python 3.6, between single quotes.
import json
import socket
import sys
import time

# It writes back its whole cache at once, so a few seconds are usual under load.
SECONDS = 15
deadline = time.monotonic() + 2


def ask(path: str, prefix: str) -> bytes:
    with socket.socket(socket.AF_UNIX) as it:
        it.settimeout(1)
        it.connect(path)
        it.sendall(json.dumps({"prefix": prefix, "format": "json"}).encode() + b"\0")
        answer = it.makefile("rb")
        return answer.read(int.from_bytes(answer.read(4), "big"))


def volumes(staging_path: str) -> "set[str]":
    """The mounts of pods are on the same device."""
    with open("/proc/self/mountinfo") as file:
        mounts = [line.split() for line in file]
    devices = {it[2] for it in mounts if it[4] == staging_path}
    return {it[4].split("/")[-2] for it in mounts if it[2] in devices and it[4].endswith("/mount")}


for path in sys.argv[1:]:
    if time.monotonic() > deadline:
        break
    try:
        requests = json.loads(ask(path, "objecter_requests"))["ops"]
        age, osd = max([(it.get("age", 0), it["osd"]) for it in requests if it["osd"] >= 0], default=(0, 0))
        if age > SECONDS:
            for volume in volumes(json.loads(ask(path, "status"))["metadata"]["mount_point"]):
                print("stuck", volume, "osd" + str(osd))
    # The socket of a client that has ended stays. One that is frozen does not answer statfs either.
    except (OSError, ValueError, KeyError):
        pass
