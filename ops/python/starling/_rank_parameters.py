"""The parameters of several ranks as those of one member."""
from __future__ import annotations

import contextlib
import threading
from array import array
from typing import Any, Callable, Iterator, Sequence, TypeVar

from ._errors import StarlingError
from ._log import LOG
from ._parameters import Parameters
from ._ranks import BUFFER_BYTES, SAME_CALLS, Channel, Ranks
from ._sample import Sample

T = TypeVar("T")


class RankParameters:
    """Repeats each call of the leader on the followers, and waits for them. Fragments pass through a shared buffer.

    The followers obey within `together`, on their training threads. So all replicas change between the same two
    steps, by the same operations, and stay bit-equal. A follower with shards also has a thread for reads, because
    the leader gives the model to a newcomer while no rank makes a step.
    """

    def __init__(self, ranks: Ranks, local: Parameters, layout: dict[str, Any], is_sharded: bool) -> None:
        self._ranks = ranks
        self._local = local
        self._layout = layout
        self._is_sharded = is_sharded
        self._call: tuple[int, str] | None = None
        self._lock = threading.RLock()
        self._is_paused = False
        if ranks.index and is_sharded:
            threading.Thread(target=self._serve_reads, name="starling-shards", daemon=True).start()

    @property
    def position(self) -> tuple[int, int]:
        """This rank's index, and the number of ranks."""
        return self._ranks.index, self._ranks.count

    def together(self, call: str, action: Callable[[], T], contribution: float = 0.0) -> T:
        """Runs `action` on the leader, and returns its result on all ranks. If it fails, it fails on all ranks.

        All ranks must call this method in the same order. `call` names the occasion, which is checked.
        """
        try:
            return self._follow(call, contribution) if self._ranks.index else self._lead(call, action)
        except BaseException as error:
            for channel in [] if self._ranks.index else self._ranks.training:
                with contextlib.suppress(StarlingError):
                    channel.send((call, "error", [_for_followers(error)]))
            # The ranks no longer agree on their place in the protocol, so none may wait for another.
            self._ranks.close()
            raise

    def contributions(self) -> list[float]:
        """Returns the followers' contributions, within the leader's action."""
        assert self._call
        for channel in self._ranks.training:
            channel.send((self._call[1], "contribute", []))
        return [channel.receive() for channel in self._ranks.training]

    def _lead(self, call: str, action: Callable[[], T]) -> T:
        if self._call:
            raise StarlingError(f"{call} was called during {self._call[1]}, as by a signal handler: set a flag in the "
                                "handler, and make the call from the training loop of all ranks")
        self._call = threading.get_ident(), call
        try:
            result = action()
        finally:
            self._call = None
        for channel in self._ranks.training:
            channel.send((call, "result", [result]))
        return result

    def _follow(self, call: str, contribution: float) -> Any:
        leader, = self._ranks.training
        while True:
            leaders_call, method, arguments = leader.receive()
            if method == "error":
                raise arguments[0]
            if leaders_call != call:
                raise StarlingError(f"rank {self._ranks.index} of the process group is in {call}, but rank 0 is in "
                                    f"{leaders_call}: {SAME_CALLS}")
            if method == "result":
                return arguments[0]
            if method != "contribute":
                with self._lock:
                    self._execute(method, arguments)
            leader.send(contribution if method == "contribute" else True)

    def _serve_reads(self) -> None:
        leader, = self._ranks.background
        with contextlib.suppress(StarlingError):
            while True:
                _, method, arguments = leader.receive()
                with self._lock:
                    is_done = not self._is_paused
                    try:
                        if is_done:
                            self._execute(method, arguments)
                    except Exception:
                        # The training thread may be converting the model. The leader asks again.
                        LOG.debug("starling: the shards could not be read in the background", exc_info=True)
                        is_done = False
                leader.send(is_done)

    def set_paused(self, is_paused: bool) -> None:
        """Keeps a follower's background thread from the model, and returns only once that thread has let go of it."""
        with self._lock:
            self._is_paused = is_paused

    def close(self) -> None:
        """Ends the connections, and lets go of the model."""
        self.set_paused(True)
        self._ranks.close()
        vars(self).pop("_local", None)

    def disown(self) -> None:
        """Runs in a forked child, where the thread that may hold the lock does not exist."""
        self._lock = threading.RLock()

    def apply_due_moves(self, optimizer: int | None) -> None:
        """Applies a follower's waiting moves. The leader does not know of those that concern only other shards."""
        with self._lock:
            if self._local.has_due_moves(optimizer):
                self._local.open_for(optimizer)

    def layout(self) -> dict[str, Any]:
        return self._layout

    def place(self, offsets: Sequence[int], length: int) -> None:
        """Sends the offsets through the buffer, because a model may have too many tensors for a message."""
        self._ranks.buffer.cast("q")[:len(offsets)] = memoryview(array("q", offsets))
        self._on_all("place", len(offsets), length)

    def open_for(self, optimizer: int | None) -> None:
        self._on_all("open_for", optimizer)

    def has_due_moves(self, optimizer: int | None) -> bool:
        return self._local.has_due_moves(optimizer)

    def synchronize(self) -> None:
        """Also waits for the other ranks to reach their hooks, which is no cost of gossip."""
        self._on_all("synchronize")

    def read(self, offset: int, values: memoryview) -> None:
        if not self._is_sharded:
            self._local.read(offset, values)
            return
        for start, chunk in _chunks(offset, values):
            self._ranks.buffer[:len(chunk)] = bytes(len(chunk))  # No rank writes the padding.
            self._on_all("read", start, len(chunk))
            chunk[:] = self._ranks.buffer[:len(chunk)]

    def add(self, offset: int, values: memoryview) -> None:
        self._write("add", offset, values)

    def assign(self, offset: int, values: memoryview) -> None:
        self._write("assign", offset, values)

    def complete_join(self) -> None:
        self._on_all("complete_join")

    def sample(self) -> Sample:
        return self._local.sample()

    def _write(self, method: str, offset: int, values: memoryview) -> None:
        for start, chunk in _chunks(offset, values):
            self._ranks.buffer[:len(chunk)] = chunk
            self._on_all(method, start, len(chunk))

    def _on_all(self, method: str, *arguments: Any) -> None:
        """Outside `together`, only reads concern the followers. The waiting moves of `leave` are each rank's own."""
        thread, call = self._call or (None, "")
        channels: list[Channel] = (self._ranks.training if thread == threading.get_ident()
                                   else self._ranks.background if method == "read" else [])
        for channel in channels:
            channel.send((call, method, arguments))
        try:
            self._execute(method, arguments)
        finally:
            answers = [channel.receive() for channel in channels]
        if not all(answers):
            raise StarlingError("a rank is paused, and cannot give its shards")

    def _execute(self, method: str, arguments: Sequence[Any]) -> None:
        if method in ("read", "add", "assign"):
            arguments = arguments[0], self._ranks.buffer[:arguments[1]]
        elif method == "place":
            arguments = self._ranks.buffer.cast("q")[:arguments[0]].tolist(), arguments[1]
        getattr(self._local, method)(*arguments)


def _for_followers(error: BaseException) -> BaseException:
    """Returns an exception that fits in a message. A clean exit of the leader is one of all ranks."""
    if isinstance(error, SystemExit) and not error.code:
        return SystemExit(0)
    return StarlingError((str(error) or f"rank 0 of the process group has raised {type(error).__name__}")[:8000])


def _chunks(offset: int, values: memoryview) -> Iterator[tuple[int, memoryview]]:
    for position in range(0, len(values), BUFFER_BYTES):
        yield offset + position // 4, values[position:position + BUFFER_BYTES]
