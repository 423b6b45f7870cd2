"""Runs a command as a container's PID 1 would see it, and prints its result with the number of orphans."""
import ctypes
import json
import os
import subprocess
import sys

PR_SET_CHILD_SUBREAPER = 36


def count_orphans() -> int:
    count = 0
    while True:
        try:
            os.wait()
        except ChildProcessError:
            return count
        count += 1


assert ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) == 0
ran = subprocess.run(sys.argv[2:], env={"PATH": sys.argv[1]}, capture_output=True, text=True, timeout=60, check=False)
print(json.dumps({"rc": ran.returncode, "stdout": ran.stdout, "orphans": count_orphans()}))
