"""Keeps one JVM for the `predict` and `evaluate` commands of this process. Java's `CommandServer` is the other side."""
from __future__ import annotations

import atexit
import collections
import contextlib
import io
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from pathlib import Path
from typing import Any, Iterator, Sequence

from ._command import KEPT_LINES, environment, failure
from ._errors import StarlingError
from ._launcher import find_installation

# The shell outlives the JVM to remove the folder, also if Python is killed. The requests are not on standard input,
# which a command may read as its data, and the results not on standard output, where the JVM or a model may print.
SERVE_AND_REMOVE = """folder=$1; shift; trap 'rm -rf -- "$folder"' EXIT; trap exit TERM PIPE
"$@" 3<&0 4>&1 </dev/null >&2"""
END_OF_COMMAND = "\0"


class Server:
    """A JVM that runs one command at a time, and that only this process can reach.

    Attributes:
        folder: for the files of one command; private to the user.
    """

    def __init__(self, command: str, surroundings: Any) -> None:
        launcher = find_installation(command)
        self.surroundings = surroundings
        self.folder = Path(tempfile.mkdtemp(prefix=".starling-")).absolute()
        self._output = tempfile.TemporaryFile(buffering=0)
        # Unbuffered pipes have no locks, which a fork could copy while they are held.
        self._process = subprocess.Popen(
            ["/bin/sh", "-c", SERVE_AND_REMOVE, "starling", str(self.folder), launcher, "serve-script", "/dev/fd/3",
             "/dev/fd/4", str(os.getpid())],
            stdin=subprocess.PIPE, stdout=self._output, stderr=subprocess.PIPE, bufsize=0, env=environment(),
            start_new_session=True)

    def is_usable(self) -> bool:
        return self._process.poll() is None and self.folder.exists()

    def run(self, command: str, arguments: Sequence[str]) -> bytes:
        """Shows the command's messages, and returns its result."""
        lines: collections.deque[str] = collections.deque(maxlen=KEPT_LINES)
        self._output.seek(0)
        self._output.truncate()
        try:
            self._send(json.dumps([command, *arguments]).encode() + b"\n")
            code = self._show_messages(lines)
        except BaseException:  # After Ctrl-C, the next command would get the answer to this one.
            self.stop()
            raise
        if code:
            raise StarlingError(failure(command, code, None, list(lines)))
        self._output.seek(0)
        return self._output.read()

    def _send(self, request: bytes) -> None:
        assert self._process.stdin
        with contextlib.suppress(BrokenPipeError):  # The JVM's messages say why it has ended.
            while request:
                request = request[self._process.stdin.write(request):]

    def _show_messages(self, lines: collections.deque[str]) -> int:
        """Returns the exit code of the command, or of the JVM if that ends first."""
        assert self._process.stderr
        unread = b""
        while block := self._process.stderr.read(io.DEFAULT_BUFFER_SIZE):
            *whole, unread = (unread + block).split(b"\n")
            for line in whole:
                text, end, code = line.decode(errors="replace").rpartition(END_OF_COMMAND)
                if end and code.isdecimal():
                    print(text, end="", file=sys.stderr, flush=True)
                    return int(code)
                lines.append(text + end + code)
                print(lines[-1], file=sys.stderr, flush=True)
        return self._process.wait() or 1

    def remove_files(self) -> None:
        for file in self.folder.glob("*"):
            file.unlink()

    def stop(self) -> None:
        if self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGTERM)
        self.close_descriptors()
        self._process.wait()
        shutil.rmtree(self.folder, ignore_errors=True)

    def close_descriptors(self) -> None:
        for file in self._process.stdin, self._process.stderr, self._output:
            assert file
            file.close()


_lock = threading.RLock()
_server: Server | None = None


@contextlib.contextmanager
def reserved(command: str, version: Any = None) -> Iterator[Server]:
    """Yields the server to one thread at a time.

    A JVM keeps the directory, the environment and the classes that it started with, so a change starts another.

    Args:
        version: of whatever else the JVM cannot load twice.
    """
    global _server
    with _lock:
        surroundings = os.getcwd(), os.stat(".").st_ino, dict(os.environ), list(sys.path), version
        if _server and not (_server.surroundings == surroundings and _server.is_usable()):
            _stop()
        server = _server = _server or Server(command, surroundings)
        try:
            yield server
        finally:
            server.remove_files()


@atexit.register
def _stop() -> None:
    global _server
    server, _server = _server, None
    if server:
        server.stop()


def _leave_to_parent() -> None:
    """A forked child starts a server of its own, and must not keep its parent's pipes open."""
    global _lock, _server
    if _server:
        _server.close_descriptors()
        _server.is_usable()  # Tells Popen that there is no child to wait for.
    _lock, _server = threading.RLock(), None


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_leave_to_parent)
