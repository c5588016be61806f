"""Finds the address for `bind="auto"`."""
from __future__ import annotations

import contextlib
import ipaddress
import re
import socket
import struct
from pathlib import Path
from typing import Iterator, Sequence

from ._errors import StarlingError

NETWORK_TABLES = Path("/proc/net")
SIOCGIFADDR = 0x8915


def own_address(nodes: Sequence[str]) -> str:
    """Returns the address by which this machine reaches the others, else that of its name, else an interface's.

    The interfaces decide on torchrun's master if Debian has mapped the machine's own name to 127.0.1.1.
    """
    hosts = [*map(_host_of, nodes), socket.gethostname()]
    for addresses in (*map(_sources_toward, hosts), _interface_addresses()):
        for address in addresses:
            parsed = ipaddress.ip_address(address.partition("%")[0])
            if not parsed.is_loopback and not (parsed.version == 6 and parsed.is_link_local):
                return address
    raise StarlingError("found no address beyond loopback for other machines: set bind to an address of this machine")


def _host_of(node: str) -> str:
    """Drops the port. An IPv6 address has one only after brackets."""
    match = re.fullmatch(r"\[(.*)\](?::\d+)?|([^:]*):\d+", node)
    return (match[1] or match[2]) if match else node


def _sources_toward(host: str) -> Iterator[str]:
    for family in (socket.AF_INET, socket.AF_INET6):
        with contextlib.suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
            probe.connect((host, 9))  # This only looks up the route, and sends nothing.
            yield probe.getsockname()[0]


def _interface_addresses() -> Iterator[str]:
    """Yields the IPv4 address of the default route's interface, those of other routes, and the IPv6 addresses."""
    import fcntl
    routes = sorted(_table("route")[1:], key=lambda route: (route[1] != "00000000", int(route[6])))
    for interface, *_ in routes:
        with contextlib.suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as handle:
            yield socket.inet_ntoa(fcntl.ioctl(handle, SIOCGIFADDR, struct.pack("256s", interface.encode()))[20:24])
    for digits, *_ in _table("if_inet6"):
        yield str(ipaddress.IPv6Address(int(digits, 16)))


def _table(name: str) -> list[list[str]]:
    try:
        return [line.split() for line in (NETWORK_TABLES / name).read_text().splitlines()]
    except OSError:
        return []
