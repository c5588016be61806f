"""Starts, restarts and stops the node, a `starling member` process."""
from __future__ import annotations

import contextlib
import json
import os
import re
import select
import subprocess
import sys
import threading
import weakref
from typing import IO, Any, Callable, Mapping

from ._errors import StarlingError
from ._launcher import find_launcher
from ._log import LOG

POLL_SECONDS = 0.05
BUSY_POLL_SECONDS = 0.001
HUNG_SECONDS = 30.0
# A starting node has no heartbeat yet. The limit doubles with each start that exceeds it, for very busy machines.
START_SECONDS = 60.0
READ_MILLISECONDS = 5
STOP_SECONDS = 5.0
MAX_BACKOFF_SECONDS = 30.0
# In its own process group the node does not get Ctrl-C, which the trainer may want to handle. A session is the second
# choice, because Linux gives each session its own share of the CPU, whatever the trainer's priority.
OWN_GROUP: dict[str, Any] = {"process_group": 0} if sys.version_info >= (3, 11) else {"start_new_session": True}


def command_line(file: IO[bytes], options: Mapping[str, Any]) -> list[str]:
    """Returns the node's command. Keywords become options, which the node validates; None keeps the default."""
    command = [find_launcher(), "member", f"--file=/proc/self/fd/{file.fileno()}", f"--parent={os.getpid()}"]
    for name, value in options.items():
        if isinstance(value, (list, tuple)):
            value = ",".join(map(str, value)) or None
        if isinstance(value, bool):
            value = str(value).lower()
        if value is not None:
            command.append(f"--{name.replace('_', '-')}={value}")
    return command


def with_keywords(message: str) -> str:
    """Replaces the options that the node's errors recommend with the keywords of `join` that set them."""
    options = r"(?<!\S)--(aeron-directory|bind|mtu|transport|tls[a-z-]*)\b"
    return re.sub(options, lambda match: match[1].replace("-", "_"), message)


class NodeProcess:
    """One start of the node. The node ends when its standard input closes or the trainer ends."""

    def __init__(self, command: list[str], file: IO[bytes], layout: Mapping[str, Any]) -> None:
        try:
            self.process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, pass_fds=[file.fileno()], **OWN_GROUP)
        except OSError as error:
            raise StarlingError(f"cannot start {command[0]}: {error.strerror}") from error
        assert self.process.stdin and self.process.stdout
        self._input, self._output = self.process.stdin, self.process.stdout
        self._unread = b""
        self._unsent = json.dumps(layout).encode() + b"\n"
        os.set_blocking(self._input.fileno(), False)
        _PROCESSES.add(self)

    def await_event(self, name: str, meanwhile: Callable[[], None] = lambda: None) -> dict[str, Any]:
        """Returns the node's next event of this name, and calls `meanwhile` every few milliseconds until then."""
        while True:
            line = self._read_line(meanwhile)
            event: dict[str, Any] = json.loads(line) if line.startswith(b"{") else {}
            if event.get("event") == "error":
                raise StarlingError(with_keywords(event["message"]))
            if event.get("event") == name:
                return event

    def _read_line(self, meanwhile: Callable[[], None]) -> bytes:
        readable = select.poll()
        readable.register(self._output, select.POLLIN)
        while b"\n" not in self._unread:
            meanwhile()
            self._send_layout()
            if readable.poll(READ_MILLISECONDS):
                chunk = os.read(self._output.fileno(), 1 << 16)
                if not chunk:
                    raise StarlingError(
                        f"the node ended with exit code {self.process.wait()} before it joined; "
                        "its message is on standard error")
                self._unread += chunk
        line, _, self._unread = self._unread.partition(b"\n")
        return line

    def _send_layout(self) -> None:
        """Never blocks: a large layout does not fit in the pipe, and the node may hang, or end without reading."""
        if self._unsent:
            with contextlib.suppress(BlockingIOError, BrokenPipeError):
                self._unsent = self._unsent[os.write(self._input.fileno(), self._unsent):]

    def close_input(self) -> None:
        with contextlib.suppress(BrokenPipeError):
            self._input.close()

    def stop(self) -> None:
        self.close_input()
        try:
            self.process.wait(STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        self._output.close()


class Supervisor:
    """Restarts a node that has ended or hangs, from a daemon thread, so that the trainer never waits for it.

    The thread also calls `meanwhile` at each poll, and polls faster while that returns True.
    """

    def __init__(self, node: NodeProcess, joined: dict[str, Any], start: Callable[[], NodeProcess],
                 heartbeat: Callable[[], int], meanwhile: Callable[[], bool] = lambda: False) -> None:
        self.node = node
        self.joined = joined
        self._start = start
        self._heartbeat = heartbeat
        self._meanwhile = meanwhile
        self._start_seconds = START_SECONDS
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._supervise, name="starling-supervisor", daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stopping.set()
        self._thread.join()

    def _supervise(self) -> None:
        backoff_seconds = 0.0
        while (uptime_seconds := self._watch()) is not None:
            if uptime_seconds > MAX_BACKOFF_SECONDS:
                backoff_seconds = 0.0
            LOG.warning("starling: the node ended with exit code %d; training continues, and the node restarts in %g s",
                        self.node.process.returncode, backoff_seconds)
            if self._stopping.wait(backoff_seconds):
                break
            backoff_seconds = min(max(1.0, 2 * backoff_seconds), MAX_BACKOFF_SECONDS)
            self._restart()
        self.node.stop()

    def _watch(self) -> float | None:
        """Returns the node's uptime once it has ended, or None once the supervisor is stopped."""
        # Waits are summed instead of reading a clock, so that a suspended machine does not look like a hung node.
        uptime_seconds = silent_seconds = 0.0
        beat = self._heartbeat()
        while not self._stopping.wait(seconds := BUSY_POLL_SECONDS if self._meanwhile() else POLL_SECONDS):
            uptime_seconds += seconds
            if self.node.process.poll() is not None:
                return uptime_seconds
            silent_seconds = 0.0 if beat != (beat := self._heartbeat()) else silent_seconds + seconds
            if silent_seconds >= HUNG_SECONDS:
                self.node.process.kill()
        return None

    def _restart(self) -> None:
        silent_polls, beat = 0, self._heartbeat()

        def watch_start() -> None:
            nonlocal silent_polls, beat
            if self._stopping.is_set():
                raise InterruptedError
            self._meanwhile()
            silent_polls = 0 if beat != (beat := self._heartbeat()) else silent_polls + 1
            if silent_polls * READ_MILLISECONDS > 1000 * self._start_seconds:
                self.node.process.kill()
                seconds, self._start_seconds = self._start_seconds, 2 * self._start_seconds
                raise StarlingError(f"it hung for {seconds:g} s while starting, and was killed")

        self.node.stop()
        try:
            self.node = self._start()
            self.joined = self.node.await_event("joined", watch_start)
            LOG.warning("starling: the node has rejoined its group")
        except StarlingError as error:
            LOG.warning("starling: the node could not rejoin its group: %s", error)
        except InterruptedError:
            self.node.process.kill()


def _close_inherited_inputs() -> None:
    """A forked child, such as a DataLoader worker, must not keep a node's standard input open."""
    for node in _PROCESSES:
        node.close_input()


_PROCESSES: weakref.WeakSet[NodeProcess] = weakref.WeakSet()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_close_inherited_inputs)
