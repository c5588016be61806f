"""Runs the operations of independent learners at the same time, on several CUDA streams."""
from __future__ import annotations

import collections
from typing import Any, Callable, Sequence

import torch
from torch import Tensor

from . import Reply
from .vectors import OFFSET_BITS, Vectors, copy_values

# PyTorch has 32 streams, and hands them out in a circle.
MAX_STREAMS = 16
_MAX_SPARES = 4 * MAX_STREAMS


def has_room(wanted_bytes: int) -> bool:
    """Whether overlapping may take so much more of the GPU's memory. Half of it stays for what a run must have."""
    free, total = torch.cuda.mem_get_info()
    return 2 * (free - wanted_bytes) > total


class OverlappedVectors(Vectors):
    """Gives the results that one stream would give, bit for bit.

    Each batch has a number and a stream. A vector remembers the latest batch that it depends on, and an operation runs
    on the stream of the latest among its operands. The default stream has all the rest. Java reuses a few vectors for
    all learners, which would make each batch wait for the previous one. So a vector that is overwritten gets other
    memory, as a processor renames a register.
    """

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._default = self._current = torch.cuda.current_stream()
        self._batches = 0
        # By the number of a batch, the oldest first. The default stream waits for one that is removed.
        self._running: dict[int, torch.cuda.Stream] = {}
        # By the number of a vector.
        self._latest: collections.Counter[int] = collections.Counter()
        self._fixed: dict[int, Tensor] = {}
        # By length: unused memory, and the last batch that has used it.
        self._spares: dict[int, list[tuple[Tensor, int]]] = collections.defaultdict(list)

    def fix(self, address: int) -> None:
        """Lets `settle` return a vector to its present memory, of which the module's tensors are views."""
        self._fixed[address >> OFFSET_BITS] = self._vectors[address >> OFFSET_BITS]

    def busy_streams(self) -> list[torch.cuda.Stream]:
        """Returns the streams whose batch may still run, the oldest first."""
        while self._running and next(iter(self._running.values())).query():
            self.join_oldest()
        return list(self._running.values())

    def join_oldest(self) -> None:
        """Makes the default stream wait for the oldest batch, whose stream can then take another."""
        self._default.wait_stream(self._running.pop(next(iter(self._running))))

    def settle(self) -> None:
        self._switch(self._default)
        while self._running:
            self.join_oldest()
        for number, memory in self._fixed.items():
            if (present := self._vectors[number]) is not memory:
                self._vectors[number] = memory.copy_(present)
                self._spares[len(memory)].append((present, 0))

    def begin_batch(self, stream: torch.cuda.Stream, source: int, results: Sequence[int]) -> None:
        """Switches to a stream that is not busy, for kernels that read one address and overwrite the others."""
        for address in results:
            self._rename(address >> OFFSET_BITS, self._latest[source >> OFFSET_BITS])
        self._batches += 1
        self._running[self._batches] = stream
        stream.wait_stream(self._default)
        self._enter([each >> OFFSET_BITS for each in (source, *results)], self._batches)

    def later(self, number: Tensor, encode: Callable[[float], bytes]) -> Reply:
        if self._current is self._default:
            return super().later(number, encode)
        value, done = number.to("cpu", non_blocking=True), self._current.record_event()

        def reply() -> bytes:
            done.synchronize()
            return encode(value.item())

        return reply

    def _prepare(self, action: Any, count: int, addresses: Sequence[int]) -> None:
        if action in ("_allocate", "_free", "_write", "_read", "_call"):
            self.settle()
        elif action == "_train":
            self._switch(self._default)
        elif self._running and addresses:
            *sources, target = numbers = [each >> OFFSET_BITS for each in addresses]
            if action in (Tensor.fill_, copy_values) and self._mask is None and count == len(self._vectors[target]):
                self._rename(target, max((self._latest[each] for each in sources), default=0))
            self._enter(numbers, max(self._latest[each] for each in numbers))

    def _rename(self, number: int, needed: int) -> None:
        """Gives a vector unused memory, if its own is in use by a later batch than the `needed` one."""
        memory, latest = self._vectors[number], self._latest[number]
        if latest <= needed or latest not in self._running:
            return
        spares = self._spares[len(memory)]
        index = next((index for index, (_, batch) in enumerate(spares) if batch not in self._running), None)
        if index is not None:
            self._vectors[number] = spares.pop(index)[0]
        elif len(spares) < _MAX_SPARES and has_room(4 * len(memory)):
            self._switch(self._default)
            self._vectors[number] = torch.empty_like(memory)
        else:
            return
        if memory is not self._fixed.get(number):
            spares.append((memory, latest))
        self._latest[number] = 0

    def _enter(self, numbers: Sequence[int], batch: int) -> None:
        stream = self._running.get(batch, self._default)
        for other in {self._running.get(self._latest[each], self._default) for each in numbers} - {stream}:
            stream.wait_stream(other)
        for each in numbers:
            self._latest[each] = batch
        self._switch(stream)

    def _switch(self, stream: torch.cuda.Stream) -> None:
        if stream is not self._current:
            torch.cuda.set_stream(stream)
            self._current = stream
