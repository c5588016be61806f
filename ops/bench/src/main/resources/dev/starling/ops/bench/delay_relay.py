"""Delays Ethernet frames between two new tap devices, for `starling bench transfer-lan` on a kernel without netem.

Arguments: the names of the devices, and the one-way delay in microseconds. Prints "ready", and ends with its standard
input. The devices accept unsegmented TCP packets of up to 64 KB, so a gigabit takes a few thousand reads per second.
"""
from __future__ import annotations

import fcntl
import os
import select
import struct
import sys
import time
from collections import deque

# From linux/if_tun.h.
TUNSETIFF, TUNSETOFFLOAD = 0x400454CA, 0x400454D0
IFF_TAP, IFF_NO_PI, IFF_VNET_HDR = 0x0002, 0x1000, 0x4000
TUN_F_CSUM, TUN_F_TSO4 = 0x01, 0x02

MAX_FRAME_BYTES = 66_000
STANDARD_INPUT = 0


def create_tap(name: str) -> int:
    tap = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP | IFF_NO_PI | IFF_VNET_HDR))
    fcntl.ioctl(tap, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4)
    return tap


def relay(first: int, second: int, delay_seconds: float) -> None:
    other = {first: second, second: first}
    # Due time, destination and frame. The delay is constant, so the oldest frame is due first.
    delayed: deque[tuple[float, int, bytes]] = deque()
    while True:
        timeout = max(0.0, delayed[0][0] - time.monotonic()) if delayed else None
        for source in select.select([first, second, STANDARD_INPUT], [], [], timeout)[0]:
            if source == STANDARD_INPUT:
                return
            delayed.append((time.monotonic() + delay_seconds, other[source], os.read(source, MAX_FRAME_BYTES)))
        now = time.monotonic()
        while delayed and delayed[0][0] <= now:
            _, destination, frame = delayed.popleft()
            try:
                os.write(destination, frame)
            except OSError:
                pass  # A device that is not up yet drops frames.


def main() -> None:
    try:
        first, second = create_tap(sys.argv[1]), create_tap(sys.argv[2])
    except OSError as error:
        sys.exit(f"cannot create a tap device: {error}")
    print("ready", flush=True)
    relay(first, second, int(sys.argv[3]) / 1e6)


if __name__ == "__main__":
    main()
