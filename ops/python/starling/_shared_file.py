"""The trainer's side of the file that it shares with its node, which dev.starling.ops.member specifies."""
from __future__ import annotations

import mmap
import os
import struct
import sys
import tempfile
import threading
from typing import IO, Any, Iterator, Mapping

from ._errors import StarlingError

VERSION = 2
HEADER_BYTES = 4096
RECORD_BYTES = 64
# The kind of an inbox record that is added to the model. Any other kind replaces its fragment.
MOVE = 0
# The kind of an outbox record that asks for the weights themselves, also under an outer gain.
WEIGHTS = 1

# Indices of the header's 64-bit words.
STEPS_BEFORE = 5
LOADED = 8
STEPS = 9
LOSS = 10
PAUSES = 11
FINISH = 12
WITHDRAWN = 14
LEARNING_RATE = 15
INBOX_DONE = 18
OUTBOX_DONE = 19
SERVING_NS = 20
RESUMED_PROGRESS = 21
RESUMED_AGE = 22
LOADS = 23
HEARTBEAT = 24
STEP_LIMIT = 25
FINISHED = 26
RANK_SIZE = 27
PROGRESS = 28
CONSENSUS_SIZE = 29
INBOX_POSTED = 30
OUTBOX_POSTED = 31
STALENESS_STEPS = 39
SNAPSHOT_WANTED = 45
RESTARTED = 46
FINGERPRINT = 47
ENDED = 48
SAVER = 49
CONSENSUS_SAVER = 50
RESETS = 51
TWINS = 52
LOAD_SCORE = 56
LOADING_SINCE_MS = 57
OWN_METRICS = 64
PEER_METRICS = 128
METRIC_ROWS = 32
AWAITED_BYTES = slice(2048, 3072)
INTEGER_STATS = {
    "pushes_sent": 32, "pushes_received": 33, "pushes_applied": 34, "pushes_rejected": 35,
    "bytes_sent": 36, "bytes_received": 37, "bits": 38, "node_starts": 42, "resets": RESETS}
FLOAT_STATS = {"staleness_steps": STALENESS_STEPS, "pushes_per_step": 40}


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
    or see OUTBOX_DONE before the values that it announces.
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


class Queue:
    """The records and the values of the inbox or the outbox."""

    _REQUEST = struct.Struct("<4q")
    _ANSWER = struct.Struct("<2q")

    def __init__(self, memory: memoryview, region: Mapping[str, int]) -> None:
        self._records = memory[region["records"]:]
        self._slots = region["slots"]
        self._values = memory[region["values"]:region["values"] + 4 * region["capacity"]]

    def fragments(self, number: int, end: int) -> Iterator[tuple[int, int, memoryview, int]]:
        """Joins the records from `number` to `end` − 1 wherever one continues the last, in θ and in the values.

        Yields the number of the next record, the fragment's offset in θ, the bytes of its float32 values, and its kind.
        """
        while number < end:
            offset, count, position, kind = self._request(number)
            while (number := number + 1) < end:
                next_offset, next_count, next_position, next_kind = self._request(number)
                if (next_offset, next_position, next_kind) != (offset + count, position + count, kind):
                    break
                count += next_count
            yield number, offset, self._values[4 * position:4 * (position + count)], kind

    def answer(self, number: int, steps: int, inbox_done: int) -> None:
        """Notes in a record of the outbox which steps and moves its values contain."""
        self._ANSWER.pack_into(self._records, self._start(number) + 3 * 8, steps, inbox_done)

    def _request(self, number: int) -> tuple[int, ...]:
        return self._REQUEST.unpack_from(self._records, self._start(number))

    def _start(self, number: int) -> int:
        return RECORD_BYTES * (number % self._slots)


class Header:
    """The header's words as integers and as floating-point numbers."""

    def __init__(self, memory: memoryview) -> None:
        self._memory = memory[:HEADER_BYTES]
        self.unordered: Any = self._memory.cast("q")
        self.words = OrderedWords(self.unordered)
        self.doubles: Any = self._memory.cast("d")

    def awaited(self) -> str:
        """Returns the text that names the members for which a consensus waits."""
        return bytes(self._memory[AWAITED_BYTES]).partition(b"\0")[0].decode("ascii", "replace")

    def copy(self) -> Header:
        """Returns a header in private memory, which the node does not see."""
        return Header(memoryview(bytearray(self._memory)))


class SharedFile:
    """A mapping of the file, which the node has sized and described in its `mapped` event.

    The file is unmapped when the last reference to this object or one of its parts is dropped.
    """

    def __init__(self, file: IO[bytes], mapped: Mapping[str, Any]) -> None:
        if mapped["version"] != VERSION:
            raise StarlingError(
                f"the node's shared file has version {mapped['version']}, but this package reads version {VERSION}: "
                "install the package that came with the node")
        memory = memoryview(mmap.mmap(file.fileno(), mapped["bytes"]))
        self.header = Header(memory)
        self.inbox = Queue(memory, mapped["inbox"])
        self.outbox = Queue(memory, mapped["outbox"])
