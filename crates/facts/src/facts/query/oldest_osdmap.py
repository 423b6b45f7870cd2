# Prints the epoch of the oldest osdmap that the mons keep. It runs in a mon pod, on Python 3.6, between single quotes.
import os
import re

import rados  # type: ignore[import-not-found]

ceph = rados.Rados(name="client.admin", conf={"keyring": "/etc/ceph/keyring-store/keyring", "mon_host": os.environ["ROOK_CEPH_MON_HOST"]})
ceph.connect()
report = ceph.mon_command("{\"prefix\": \"report\"}", b"")[1]
print([int(it) for it in re.findall(rb"osdmap_first_committed\D+(\d+)", report)], flush=True)
os._exit(0)
