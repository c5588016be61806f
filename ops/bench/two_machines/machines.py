"""Two machines with one core each, made of network namespaces. Needs Linux, root and iproute2."""
from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import threading
from typing import Any, Iterator

ADDRESSES = ("198.18.0.1", "198.18.0.2")  # of the range that is reserved for benchmarks
_PERIOD_SECONDS = 0.1


class Machines(contextlib.ExitStack):
    """Leaving the block ends every process on the machines, and removes them."""

    def __init__(self, megabits: int) -> None:
        """`megabits` is the rate of each direction of the link, per second."""
        super().__init__()
        self._names = [f"starling-bench-{os.getpid()}-{number}" for number in range(2)]
        self._cores = sorted(os.sched_getaffinity(0))[:2]
        try:
            self._build(megabits)
        except BaseException:
            self.close()
            raise

    def _build(self, megabits: int) -> None:
        for number, name in enumerate(self._names):
            _ip(f"netns add {name}")
            self.callback(_ip, f"netns delete {name}")
            self.callback(self.signal, number, signal.SIGKILL)
        _ip(f"-n {self._names[0]} link add eth0 type veth peer name eth0 netns {self._names[1]}")
        for name, address in zip(self._names, ADDRESSES):
            _ip(f"-n {name} address add {address}/24 dev eth0")
            _ip(f"-n {name} link set eth0 up")
            _ip(f"-n {name} link set lo up")
            _ip(f"netns exec {name} tc qdisc add dev eth0 root tbf rate {megabits}mbit burst 128kb latency 50ms")

    def start(self, number: int, command: list[str], **options: Any) -> subprocess.Popen[str]:
        prefix = ["ip", "netns", "exec", self._names[number], "taskset", "-c", str(self._cores[number])]
        return subprocess.Popen([*prefix, *command], stdin=subprocess.DEVNULL, text=True, **options)

    def signal(self, number: int, sent: int) -> None:
        """Sends a signal to every process of a machine."""
        _send(self._pids(number), sent)

    def _pids(self, number: int) -> list[int]:
        return list(map(int, _ip(f"netns pids {self._names[number]}").split()))

    @contextlib.contextmanager
    def slowed(self, number: int, speed: float) -> Iterator[None]:
        """Pauses a machine's present processes for a part of every 100 ms, as a container's CPU quota does."""
        pids, ended = self._pids(number), threading.Event()

        def pause_in_turns() -> None:
            while not ended.wait(speed * _PERIOD_SECONDS):
                _send(pids, signal.SIGSTOP)
                ended.wait((1 - speed) * _PERIOD_SECONDS)
                _send(pids, signal.SIGCONT)

        thread = threading.Thread(target=pause_in_turns)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()


def _send(pids: list[int], sent: int) -> None:
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, sent)


def _ip(arguments: str) -> str:
    return subprocess.run(["ip", *arguments.split()], check=True, capture_output=True, text=True).stdout
