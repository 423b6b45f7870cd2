# Runs in a Ceph pod, and says what the network is like from there. It needs no privileges, writes nothing, ends by itself.
import array, concurrent.futures, fcntl, json, os, signal, socket, struct, sys, time

asked = json.loads(sys.argv[1])
signal.alarm(asked["seconds"] + 5)
end = time.monotonic() + asked["seconds"]
# A lost SYN is sent again after 1 and after 3 seconds.
quick = asked.get("quick")
WAIT, ACKNOWLEDGED = (1.5, 0.8) if quick else (3.5, 1.5)
# After this a daemon waits for 65535 bytes. It never gets all of them, and forgets the connection when it is closed.
BANNER = b"ceph v2\n\xff\xff"

def opened(host, port, size=0):
    six = ":" in host
    s = socket.socket(socket.AF_INET6 if six else socket.AF_INET, socket.SOCK_STREAM)
    s.settimeout(max(0.1, min(WAIT, end - time.monotonic())))
    # Packets are never cut to pieces on their way.
    s.setsockopt(*((socket.IPPROTO_IPV6, 23, 2) if six else (socket.IPPROTO_IP, 10, 2)))
    if size:
        s.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, size - (60 if six else 40))
    try:
        s.connect((host, port))
    except BaseException:
        s.close()
        raise
    return s

# The address that the way there begins with: nothing is sent for it.
def source(host, port):
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, socket.SOCK_DGRAM) as s:
        s.connect((host, port))
        return s.getsockname()[0]

# Fields of the kernel's struct tcp_info.
def told(s, at):
    info = s.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 256)
    return struct.unpack_from("I", info, at)[0] if len(info) >= at + 4 else 0
SEGMENT, MTU, ROUND_TRIP, REPEATED, SENT = 16, 60, 68, 100, 156

# Whether all of it was acknowledged: the other kernel does that, whatever listens there.
def arrives(s, size, wait):
    until = time.monotonic() + wait
    s.settimeout(wait)
    try:
        s.sendall(BANNER + bytes(size))
        while struct.unpack("i", fcntl.ioctl(s, 0x5411, b"1234"))[0]:
            if time.monotonic() > until:
                return False
            time.sleep(0.001)
        return True
    except socket.timeout:
        return False

# The size of the packets if they arrive, else 0.
def fits(host, port, size):
    with opened(host, port, size) as s:
        # Headers, and the timestamp that most packets carry.
        room = told(s, SEGMENT) + (60 if ":" in host else 40) + (12 if told(s, 4) >> 8 & 1 else 0)
        # One segment: several would be offloaded as one large packet, which virtual switches pass whatever their MTU.
        return min(room, told(s, MTU)) if arrives(s, told(s, SEGMENT) - len(BANNER), ACKNOWLEDGED) else 0

def whole(host, port, way):
    # At first as large as the interface and the other end allow.
    largest = fits(host, port, 0)
    smaller = [size for size in (1500, 1450, 1400, 1280, 1200, 1000, 576) if size < way["mtu"] and not largest]
    way["fits"] = max([largest, *pool.map(lambda size: fits(host, port, size), smaller)])
    way["whole"] = largest > 0

# Loss needs many packets, and so small ones.
def measure(way):
    host, port = way["to"].rsplit(" ", 1)
    try:
        whole(host, int(port), way)
        for _ in range(0 if quick else 3):
            with opened(host, int(port), 576) as s:
                arrives(s, 65000, ACKNOWLEDGED)
                way["sent"] += told(s, SENT)
                way["lost"] += told(s, REPEATED)
    except OSError:
        # It answered a moment ago: what was measured until now counts.
        pass

def ask(to):
    host, port = to.rsplit(" ", 1)
    way = {"to": to, "error": "", "ms": 0, "from": "", "mtu": 0, "whole": None, "fits": 0, "sent": 0, "lost": 0}
    try:
        times = []
        while len(times) < (1 if quick else 5):
            if time.monotonic() > end:
                raise OSError("not tried")
            way["from"] = source(host, int(port))
            with opened(host, int(port)) as s:
                times.append(told(s, ROUND_TRIP) / 1000)
                way["mtu"] = told(s, MTU)
        way["ms"] = min(times)
    except socket.timeout:
        way["error"] = "timeout"
    except OSError as error:
        way["is_unrouted"] = error.errno == 101
        way["error"] = {111: "refused", 110: "timeout", 113: "no route", 101: "no route"}.get(error.errno, str(error))
    return way

def resolve():
    # A host's own resolver does not know the cluster's names.
    with open("/etc/resolv.conf") as file:
        if ".svc" not in file.read() and "svc." not in asked["name"]:
            return None
    begun = time.monotonic()
    try:
        socket.getaddrinfo(asked["name"], 443)
        return {"error": "", "ms": (time.monotonic() - begun) * 1000}
    except OSError as error:
        return {"error": str(error), "ms": 0}

def lines(path):
    try:
        with open(path) as file:
            return [line.split() for line in file]
    except OSError:
        return []

def interfaces():
    found = {}
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as s:
        def link(name):
            if name not in found:
                asked = struct.pack("40s", name.encode())
                mtu, mac, flags = (fcntl.ioctl(s, request, asked) for request in (0x8921, 0x8927, 0x8913))
                flags = struct.unpack_from("H", flags, 16)[0]
                mac = ":".join("%02x" % byte for byte in mac[18:24])
                # Every node has the addresses of Services on an interface that nobody can ask.
                found[name] = {"name": name, "mtu": struct.unpack_from("i", mtu, 16)[0], "mac": mac, "addresses": [],
                    "is_asked": not flags & 0x80, "is_down": not flags & 0x40}
            return found[name]["addresses"]
        room = array.array("B", bytes(40 * 1024))
        size = struct.unpack("iL", fcntl.ioctl(s, 0x8912, struct.pack("iL", len(room), room.buffer_info()[0])))[0]
        for at in range(0, size, 40):
            name = bytes(room[at:at + 16]).split(b"\0")[0].decode().split(":")[0]
            link(name).append(socket.inet_ntoa(bytes(room[at + 20:at + 24])))
        for line in lines("/proc/net/if_inet6"):
            # Only addresses that others can reach.
            if line[3] == "00":
                link(line[5]).append(socket.inet_ntop(socket.AF_INET6, bytes.fromhex(line[0])))
    return [link for link in found.values() if link["name"] != "lo"]

pool = concurrent.futures.ThreadPoolExecutor(64)
name = pool.submit(resolve) if asked["name"] else None
service = os.environ.get("KUBERNETES_SERVICE_HOST", "")
api = service and pool.submit(ask, service + " " + os.environ.get("KUBERNETES_SERVICE_PORT", "443"))
ways = list(pool.map(ask, asked["connect"] + asked["measure"]))
# Few at once, and when all is quiet: the probe must not make the loss that it finds.
list(concurrent.futures.ThreadPoolExecutor(8).map(measure, [
    way for way in ways if way["to"] in asked["measure"] and not way["error"] and time.monotonic() < end]))
neighbours = {line[0]: line[3] for line in lines("/proc/net/arp")[1:] if line[2] != "0x0"}
default = [line[0] for line in lines("/proc/net/route")[1:] if line[7] in ("00000000", "00000080")]
done, _ = concurrent.futures.wait([name] if name else [], 0.5 if quick else max(1, end - time.monotonic()))
print(json.dumps({
    "interfaces": interfaces(), "ways": ways, "neighbours": neighbours, "default": default, "api": api.result() if api else None,
    "dns": name.result() if done else {"error": "timeout", "ms": 0} if name else None,
}), flush=True)
os._exit(0)
