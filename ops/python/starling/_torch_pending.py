"""Moves that wait for a step of the optimizer that owns their tensors."""
from __future__ import annotations

from bisect import bisect_right
from typing import Iterator

from torch import Tensor


class PendingMoves:
    """A sum of moves as disjoint intervals of θ, which never holds more values than the tensors that it concerns."""

    def __init__(self) -> None:
        self._offsets: list[int] = []
        self._moves: list[Tensor] = []

    def add(self, offset: int, values: Tensor) -> None:
        gaps, position = [], offset
        for start, move in self._overlaps(offset, offset + len(values)):
            gaps.append((position, start))
            position = start + len(move)
            move.add_(values[start - offset:position - offset])
        for start, end in [*gaps, (position, offset + len(values))]:
            if start < end:
                index = bisect_right(self._offsets, start)
                self._offsets.insert(index, start)
                self._moves.insert(index, values[start - offset:end - offset].clone())

    def add_to(self, offset: int, values: Tensor) -> None:
        """Adds the moves of a fragment to its values."""
        for start, move in self._overlaps(offset, offset + len(values)):
            values[start - offset:start - offset + len(move)].add_(move)

    def take(self) -> list[tuple[int, Tensor]]:
        """Removes all moves, and returns each with its offset."""
        moves = list(zip(self._offsets, self._moves))
        self._offsets, self._moves = [], []
        return moves

    def _overlaps(self, start: int, end: int) -> Iterator[tuple[int, Tensor]]:
        for index in range(max(0, bisect_right(self._offsets, start) - 1), bisect_right(self._offsets, end - 1)):
            offset, move = self._offsets[index], self._moves[index]
            if offset + len(move) > start:
                yield max(start, offset), move[max(start - offset, 0):end - offset]
