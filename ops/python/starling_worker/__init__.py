"""The Python side of Java's `PythonProcess`, which describes the protocol.

A role is a module of this package with a class `Session`, a subclass of `BaseSession`. Java calls its methods with one
`bytes` argument, and gets their result: `bytes`, `str` or None.
"""
from __future__ import annotations

import contextlib
import ctypes
import faulthandler
import gc
import importlib
import mmap
import os
import select
import signal
import struct
import sys
import threading
import traceback
from typing import Any

_REQUEST = struct.Struct(">HI")
_REPLY = struct.Struct(">?I")


class Refusal(Exception):
    """An error whose message says everything, and which is reported without a traceback."""


class Channel:
    """The pipes to Java. They arrive as standard input and output, and move out of the reach of the user's code."""

    def __init__(self) -> None:
        self._requests, self._replies = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "wb")
        self._nothing = os.open(os.devnull, os.O_RDWR)
        self._main_thread = threading.get_ident()
        os.dup2(self._nothing, 0)
        os.dup2(2, 1)
        # A forked child that kept the pipes would hide this process's death from Java.
        os.register_at_fork(after_in_child=self._drop)
        threading.Thread(target=self._end_with_parent, daemon=True).start()

    def _drop(self) -> None:
        for pipe in (self._requests, self._replies):
            os.dup2(self._nothing, pipe.fileno())
        faulthandler.unregister(signal.SIGTERM)
        # A worker that is killed cannot end its children. The kernel does, when the thread that forked them ends.
        if threading.get_ident() == self._main_thread:
            ctypes.CDLL(None).prctl(1, signal.SIGKILL)  # PR_SET_PDEATHSIG

    def _end_with_parent(self) -> None:
        """Waits in a thread of its own, because the main thread may be in the user's code for ever."""
        hang_up = select.poll()
        hang_up.register(self._requests, 0)
        hang_up.poll()
        _end()

    def receive(self) -> tuple[str, bytes]:
        """Waits for a request, and returns the method's name and its argument."""
        header = self._requests.read(_REQUEST.size)
        if len(header) < _REQUEST.size:
            _end()
        name, argument = _REQUEST.unpack(header)
        return self._requests.read(name).decode(), self._requests.read(argument)

    def send(self, result: bytes | str | None, failed: bool = False) -> None:
        data = result.encode(errors="replace") if isinstance(result, str) else result or b""
        self.write(_REPLY.pack(failed, len(data)) + data)

    def write(self, data: bytes) -> None:
        self._replies.write(data)
        self._replies.flush()


class BaseSession:
    """The state of one Java `PythonWorker`. `shared` has the results of its `share`, in order."""

    def __init__(self, channel: Channel) -> None:
        self.channel = channel
        self.shared: list[mmap.mmap] = []
        self._files: list[Any] = []

    def _close(self) -> None:
        """Ends the session. Java does not wait for it."""

    def _after_reply(self) -> None:
        """Works while Java does. An exception ends the process."""

    def _share(self, size: bytes) -> str:
        # Not every build of Python has os.memfd_create.
        descriptor = ctypes.CDLL(None, use_errno=True).memfd_create(b"starling", 1)  # MFD_CLOEXEC
        if descriptor < 0:
            raise OSError(ctypes.get_errno(), "memfd_create failed")
        self._files.append(os.fdopen(descriptor, "r+b", 0))
        os.ftruncate(descriptor, max(1, int(size)))
        self.shared.append(mmap.mmap(descriptor, 0))
        return f"/proc/{os.readlink('/proc/self')}/fd/{descriptor}"

    def _code(self, _: bytes) -> str:
        """Returns a digest of the user's files that are loaded."""
        from . import code
        return code.digest()

    def _map(self, path: bytes) -> None:
        """Takes over the memory that `_share` has made in a process that has died."""
        with open(path, "r+b", 0) as file:
            self.shared.append(mmap.mmap(file.fileno(), 0))


def texts(argument: bytes) -> list[str]:
    """Decodes the argument of Java's `call(method, texts...)`."""
    return argument.decode().split("\0")


def describe(error: BaseException) -> str:
    """Returns the traceback of an exception, without this package's frames."""
    if isinstance(error, Refusal):
        return str(error)
    report = traceback.TracebackException.from_exception(error)
    report.stack[:] = [frame for frame in report.stack if os.path.dirname(frame.filename) != os.path.dirname(__file__)]
    return "".join(report.format()).rstrip()


def remove_openmp_file() -> None:
    """Removes the file by which LLVM's or Intel's OpenMP marks a process. Only a regular exit would remove it."""
    with contextlib.suppress(OSError):
        os.unlink(f"/dev/shm/__KMP_REGISTERED_LIB_{os.getpid()}_{os.getuid()}")


def _end() -> None:
    """Ends this process and those that the user's code has started."""
    remove_openmp_file()
    os.killpg(0, signal.SIGKILL)


def main() -> None:
    # Ctrl-C and a hang-up are for Java, which needs the worker to save its results.
    os.setpgid(0, 0)
    channel = Channel()
    faulthandler.enable()
    # Java ends a call that does not return with this signal.
    faulthandler.register(signal.SIGTERM, chain=True)
    # Out of memory, Linux is to kill this process, which can be replaced, and not its node.
    with contextlib.suppress(OSError), open("/proc/self/oom_score_adj", "w") as score:
        score.write("1000")
    os.environ["STARLING_WORKER"] = "1"
    role, session = f"{__name__}.{sys.argv[2]}", None
    try:
        importlib.import_module(role)
    except Exception:
        pass  # Only a head start: opening a session repeats the import, and reports the error.
    while True:
        method, argument = channel.receive()
        if method == "_close":
            # An exception ends the process, which is then unfit for another session.
            session = getattr(session, method)()
            # A session has cycles, which would keep its shared memory.
            gc.collect()
            continue
        try:
            if method == "_open":
                channel.write(b"\0")
                session = importlib.import_module(role).Session(channel)
                channel.send(None)
            else:
                channel.send(getattr(session, method)(argument))
        except BaseException as error:
            channel.send(describe(error), failed=True)
        if session is not None:
            session._after_reply()
