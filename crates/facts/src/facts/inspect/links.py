# Prints the kinds, addresses and routes of the host's interfaces, which /sys and /proc do not have. It runs on Python 3.6.
import ipaddress
import socket
import struct

LINKS, ADDRESSES, ROUTES = (18, "BxHiII"), (22, "BBBBI"), (26, "BBBBBBBBI")
MODES = {"macvlan": {1: "private", 2: "vepa", 4: "bridge", 8: "passthru"}, "ipvlan": {0: "l2", 1: "l3", 2: "l3s"}}
MAIN, LOCAL = 254, 255
DROPS = {6: "blackhole", 7: "unreachable", 8: "prohibit"}


def attributes(data: bytes) -> "dict[int, bytes]":
    found = {}
    while len(data) >= 4:
        size, kind = struct.unpack_from("HH", data)
        found[kind & 0x3FFF], data = data[4:size], data[max(size + 3, 4) & ~3:]
    return found


def dump(request: int, form: str) -> "list[tuple[tuple[int, ...], dict[int, bytes]]]":
    found: list[tuple[tuple[int, ...], dict[int, bytes]]] = []
    start = 16 + struct.calcsize(form)
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW) as kernel:
        kernel.send(struct.pack("IHHII", start, request, 0x301, 1, 0).ljust(start, b"\0"))
        while True:
            data = kernel.recv(1 << 16)
            while data:
                size, kind = struct.unpack_from("IH", data)
                if kind == 2:
                    raise OSError
                if kind == 3:
                    return found
                found.append((struct.unpack_from(form, data, 16), attributes(data[start:size])))
                data = data[size + 3 & ~3:]


def table_for(to: "ipaddress.IPv4Network | ipaddress.IPv6Network") -> int:
    """The table in which the kernel finds the way to the middle of a network."""
    address = (to.network_address + to.num_addresses // 2).packed
    body = struct.pack(ROUTES[1] + "HH", socket.AF_INET if to.version == 4 else socket.AF_INET6, to.max_prefixlen, 0, 0, 0, 0, 0, 0, 0x1000, 4 + len(address), 1) + address
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW) as kernel:
        kernel.send(struct.pack("IHHII", 16 + len(body), ROUTES[0], 1, 1, 0) + body)
        data = kernel.recv(1 << 16)
    return MAIN if struct.unpack_from("IH", data)[1] == 2 else number(attributes(data[28:])[15])


def text(value: bytes) -> str:
    return value.rstrip(b"\0").decode()


def number(value: bytes) -> int:
    return int(struct.unpack("I" if len(value) == 4 else "H", value)[0])


links = {header[2]: it for header, it in dump(*LINKS) if not text(it[3]).startswith(("veth", "cali", "lxc", "kube-ipvs")) and not text(it[3]).endswith("_h")}
names = {index: text(it[3]) for index, it in links.items()}
for index, link in links.items():
    info = attributes(link.get(18, b""))
    kind = text(info.get(1, b""))
    # The parent of one with attribute 37 is in another namespace.
    if kind in ("macvlan", "ipvlan", "vlan") and 37 not in link and number(link[5]) in names:
        value = number(attributes(info[2])[1])
        print("child", names[index], names[number(link[5])], kind, MODES.get(kind, {}).get(value, value))
for (family, length, _, scope, index), it in dump(*ADDRESSES):
    if scope == 0 and index in names:
        print("address", names[index], socket.inet_ntop(family, it.get(2) or it[1]) + "/" + str(length))
routes = []
for (family, length, _, _, _, protocol, _, kind_of_route, _), it in dump(*ROUTES):
    device = DROPS.get(kind_of_route) or (4 in it and names.get(number(it[4])))
    if length and device and family in (socket.AF_INET, socket.AF_INET6) and number(it[15]) != LOCAL:
        gateway = socket.inet_ntop(family, it[5]) if 5 in it else "kernel" if protocol == 2 else "link"
        routes.append((number(it[15]), ipaddress.ip_network((it[1], length), strict=False), gateway, device))
main = [to for table, to, _, _ in routes if table == MAIN]
for table, to, gateway, device in routes:
    if table == MAIN:
        print("via", to, gateway, device)
# A route of another table counts if the kernel takes it in place of each route of the main one that it covers.
for table, to, gateway, device in [route for route in routes if route[0] != MAIN][:256]:
    covered = [own for own in main if own.prefixlen >= to.prefixlen and own.network_address in to][:16]
    if covered and all(table_for(own) == table for own in covered):
        print("via", to, gateway, device, table)
print("netlink")
