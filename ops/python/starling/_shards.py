"""One rank's shards of a model, addressed as parts of the whole model."""
from __future__ import annotations

import itertools
from typing import Any, Iterator, NamedTuple, Sequence

from ._parameters import Parameters, overlapping
from ._sample import Sample


class Shard(NamedTuple):
    """A rank's values of one tensor. Of a tensor that all ranks hold, only one reads, because buffers may differ."""

    values: range
    is_read: bool


class Shards:
    """Translates a fragment of θ into a fragment of a shorter vector, which holds only this rank's values.

    θ is that of the unsharded model, so members may differ in their numbers of ranks. A read leaves the values of
    other ranks as they are.
    """

    def __init__(self, local: Parameters, shards: Sequence[Shard], reads_copied: bool) -> None:
        """`shards` has one entry for each mixed tensor. All ranks hold the copied tensors."""
        self._local = local
        self._shards = shards
        self._reads_copied = reads_copied

    def layout(self) -> dict[str, Any]:
        return self._local.layout()

    def place(self, offsets: Sequence[int], length: int) -> None:
        copied = [*offsets[len(self._shards):], length]
        shards = [*self._shards, Shard(range(length - copied[0]), self._reads_copied)]
        self._bounds = [*offsets[:len(self._shards)], copied[0], length]
        self._parts = [Shard(range(offset + each.values.start, offset + each.values.stop), each.is_read)
                       for offset, each in zip(self._bounds, shards)]
        self._local_offsets = [0, *itertools.accumulate(len(each.values) for each in self._shards)]
        *local_copied, local_length = (offset - copied[0] + self._local_offsets[-1] for offset in copied)
        self._local.place([*self._local_offsets[:-1], *local_copied], local_length)

    def open_for(self, optimizer: int | None) -> None:
        self._local.open_for(optimizer)

    def has_due_moves(self, optimizer: int | None) -> bool:
        return self._local.has_due_moves(optimizer)

    def synchronize(self) -> None:
        self._local.synchronize()

    def read(self, offset: int, values: memoryview) -> None:
        if pieces := list(self._pieces(offset, values)):
            local = memoryview(bytearray(sum(len(piece) for _, piece, _ in pieces)))
            self._local.read(pieces[0][0], local)
            for _, piece, is_read in pieces:
                if is_read:
                    piece[:] = local[:len(piece)]
                local = local[len(piece):]

    def add(self, offset: int, values: memoryview) -> None:
        if pieces := list(self._pieces(offset, values)):
            self._local.add(pieces[0][0], memoryview(bytearray().join(piece for _, piece, _ in pieces)))

    def assign(self, offset: int, values: memoryview) -> None:
        if pieces := list(self._pieces(offset, values)):
            self._local.assign(pieces[0][0], memoryview(bytearray().join(piece for _, piece, _ in pieces)))

    def complete_join(self) -> None:
        self._local.complete_join()

    def sample(self) -> Sample:
        return self._local.sample()

    def _pieces(self, offset: int, values: memoryview) -> Iterator[tuple[int, memoryview, bool]]:
        """Yields this rank's pieces of a fragment, each with its local offset. Locally, they follow each other."""
        end = offset + len(values) // 4
        for index in overlapping(self._bounds, offset, end):
            own, is_read = self._parts[index]
            start, stop = max(offset, own.start), min(end, own.stop)
            if start < stop:
                yield (self._local_offsets[index] + start - own.start,
                       values[4 * (start - offset):4 * (stop - offset)], is_read)
