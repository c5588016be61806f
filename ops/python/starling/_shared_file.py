"""The trainer's side of the file that it shares with its node. docs/formats.md specifies the file."""
from __future__ import annotations

import mmap
import os
import sys
import tempfile
import threading
from typing import IO, Any, Callable

from ._errors import StarlingError

if sys.platform != "win32":
    import fcntl

VERSION = 1
HEADER_BYTES = 4096

# Indices of the header's 64-bit words.
LOADED = 8
STEPS = 9
LOSS = 10
PAUSES = 11
FINISH = 12
ACTIVE = 13
WITHDRAWN = 14
FILLED = 16
HEARTBEAT = 24
STEP_LIMIT = 25
FINISHED = 26
RANK_SIZE = 27
PROGRESS = 28
CONSENSUS_SIZE = 29
INTEGER_STATS = {
    "pushes_sent": 32, "pushes_received": 33, "pushes_applied": 34, "pushes_rejected": 35,
    "bytes_sent": 36, "bytes_received": 37, "bits": 38, "node_starts": 42}
FLOAT_STATS = {"staleness_steps": 39, "pushes_per_step": 40}


def create_file(directory: str | os.PathLike[str] | None) -> IO[bytes]:
    """Returns an empty file for its owner alone. It has no name, so no crash can leave it behind."""
    if sys.platform != "linux":
        raise StarlingError(f"a member of a group needs Linux and does not run on {sys.platform}: "
                            "use a container or a virtual machine")
    file: IO[bytes]
    try:
        if directory is None and hasattr(os, "memfd_create"):
            file = open(os.memfd_create("starling"), "r+b", buffering=0)
        else:
            file = tempfile.TemporaryFile(dir=directory or "/dev/shm", buffering=0)
    except OSError as error:
        raise StarlingError(f"cannot create the shared file in {directory or 'memory'}: {error.strerror}") from error
    os.fchmod(file.fileno(), 0o600)
    return file


def fence() -> None:
    """Orders all earlier memory accesses of this thread before all later ones.

    Python has no atomic operations, but its locks are made of them. ARM64 keeps a release before a later acquire,
    so the two in the middle form a full barrier.
    """
    lock = threading.Lock()
    lock.acquire()
    lock.release()
    lock.acquire()


class OrderedWords:
    """The header's integers, which are loaded and stored in program order, as Java's volatile fields are.

    ARM reorders plain accesses. The node could then see FINISH before the last STEPS, which cancels the request,
    or see STEPS, PAUSES, LOADED and FILLED out of order with the writes to θ that they announce.
    """

    def __init__(self, words: Any) -> None:
        self._words = words

    def __getitem__(self, index: int) -> int:
        value: int = self._words[index]
        fence()
        return value

    def __setitem__(self, index: int, value: int) -> None:
        fence()
        self._words[index] = value
        fence()


class SharedFile:
    """A mapping of the file, which the node has sized and described in its `mapped` event."""

    def __init__(self, file: IO[bytes], regions: dict[str, Any]) -> None:
        if regions["version"] != VERSION:
            raise StarlingError(
                f"the node's shared file has version {regions['version']}, but this package reads version {VERSION}: "
                "install the package that came with the node")
        self._file = file
        self.regions = regions
        self.memory = mmap.mmap(file.fileno(), regions["bytes"])
        header = memoryview(self.memory)[:HEADER_BYTES]
        self.words: Any = OrderedWords(header.cast("q"))
        self.doubles: Any = header.cast("d")

    def drain_inbox(self, mix: Callable[[int], None]) -> None:
        """Calls `mix` with the index of an inbox that holds pushes, if there is one. Never waits.

        The node fills the active inbox while the trainer reads the other. Byte i of the file is the lock of
        inbox i; the lock is also the memory fence, and the kernel releases it if its holder dies.
        """
        words = self.words
        if words[FILLED + words[ACTIVE]] and not words[FILLED + 1 - words[ACTIVE]]:
            words[ACTIVE] ^= 1
        inbox = 1 - words[ACTIVE]
        if not words[FILLED + inbox]:
            return
        try:
            fcntl.lockf(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, inbox)
        except (BlockingIOError, PermissionError):
            return
        try:
            mix(inbox)
            words[FILLED + inbox] = 0
        finally:
            fcntl.lockf(self._file, fcntl.LOCK_UN, 1, inbox)

    def has_pushes(self) -> bool:
        return bool(self.words[FILLED] or self.words[FILLED + 1])
