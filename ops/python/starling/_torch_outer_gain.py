"""The outer gain: a momentum across exchanges, like that of DiLoCo's outer optimizer, but without rounds.

The script trains, evaluates and saves the weights x. The member also keeps their slow average z, and gossips the
extrapolation y = z + G·(x − z). A move m of y, δ steps after the last one of these values and at the progress t, gives

    x ← x + m/G;    d = s·(x − z);    z ← z + G·d;    x ← x + (G − 1)·d

with s = min(1/G, δ / min(256, 1 + t/2)). The terms in d leave y as it is. So a step reaches x at once, and G times over
in the long run, by when gossip has averaged its noise. The bound 1/G keeps z from passing x when moves are rare.
"""
from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from typing import Sequence

import torch
from torch import Tensor

from ._outer_gain import gain
from ._parameters import Parameters, overlapping
from ._torch_selection import Entry

HORIZON_STEPS = 256
CHUNK_VALUES = 1 << 20
# A bound on the relative error of a long sum in float32.
SUMMATION_ERROR = 1e-5


class OuterGain:
    """Translates between x and y. z is in host memory, and of several ranks only the leader has it.

    Running statistics and copied tensors follow the trained tensors in θ, and pass unchanged.
    """

    def __init__(self, parameters: Parameters, trained: Sequence[Entry]) -> None:
        self._parameters, self._trained = parameters, trained
        self._gain, self._progress = 1.0, 0.0
        self._sums_before_load: list[float] | None = None
        self._may_round = False

    def place(self, offsets: Sequence[int], length: int) -> None:
        self._average = _floats([*offsets, length][len(self._trained)])
        self._moved = MoveTimes(len(self._average), 0)

    def before_load(self, may_round: bool) -> None:
        """Runs before the script may change the weights. An evaluation that puts them back keeps z.

        In a pause it may do so by arithmetic, which rounds, as a schedule-free optimizer's `eval` and `train` do.
        """
        if self._sums_before_load is None:
            self._sums_before_load, self._may_round = [_sum(entry.memory) for entry in self._trained], True
        self._may_round &= may_round

    def follow(self, size: int, progress: float) -> None:
        """Sets G. z begins at x when G exceeds 1 and after a load, so that neither is extrapolated."""
        new_gain = gain(size, progress)
        if new_gain > 1 and (self._gain == 1 or self._was_loaded()):
            for offset in range(0, len(self._average), CHUNK_VALUES):
                part = self._average[offset:offset + CHUNK_VALUES]
                part.copy_(self._weights(offset, len(part)))
            self._moved = MoveTimes(len(self._average), progress)
        self._gain, self._progress, self._sums_before_load = new_gain, max(progress, 0), None

    def extrapolate(self, offset: int, values: memoryview) -> None:
        """Turns a fragment of x into one of y, unless z may belong to the weights before a load."""
        if self._covers(offset) and self._sums_before_load is None:
            weights, average = self._parts(offset, values)
            weights.lerp_(average, 1 - self._gain)

    def translate_move(self, offset: int, values: memoryview) -> memoryview:
        """Takes a move of y, advances z, and returns the move of x. The node still needs `values`."""
        if not self._covers(offset):
            return values
        result = memoryview(bytearray(values))
        move, average = self._parts(offset, result)
        advance = self._weights(offset, len(move)).add_(move.div_(self._gain)).sub_(average)
        horizon_steps = min(HORIZON_STEPS, 1 + self._progress / 2)
        for start, end, steps in self._moved.renew(offset, offset + len(move), self._progress):
            advance[start - offset:end - offset].mul_(min(1 / self._gain, max(steps, 0) / horizon_steps))
        average.add_(advance, alpha=self._gain)
        move.add_(advance, alpha=self._gain - 1)
        return result

    def assign(self, offset: int, values: memoryview) -> None:
        """Begins anew from a fragment of a peer's weights, or of the final mean."""
        if self._covers(offset):
            weights, average = self._parts(offset, values)
            average.copy_(weights)
            self._moved.renew(offset, offset + len(weights), self._progress)

    def _covers(self, offset: int) -> bool:
        return self._gain > 1 and offset < len(self._average)

    def _parts(self, offset: int, values: memoryview) -> tuple[Tensor, Tensor]:
        """Returns the trained values of a fragment, and their part of z."""
        average = self._average[offset:offset + len(values) // 4]
        return torch.frombuffer(values, dtype=torch.float32, count=len(average)), average

    def _weights(self, offset: int, count: int) -> Tensor:
        values = memoryview(bytearray(4 * count))
        self._parameters.read(offset, values)
        return torch.frombuffer(values, dtype=torch.float32)

    def _was_loaded(self) -> bool:
        return not all(_has_sum(entry.memory, total, self._may_round)
                       for entry, total in zip(self._trained, self._sums_before_load or ()))


class MoveTimes:
    """The progress at the last move of each value, as intervals of θ."""

    def __init__(self, length: int, progress: float) -> None:
        self._bounds, self._times = [0, length], [progress, progress]

    def renew(self, start: int, end: int, progress: float) -> list[tuple[int, int, float]]:
        """Notes a move, and returns the start, the end and the steps since the last move of each of its parts."""
        bounds, times = self._bounds, self._times
        parts = [(max(start, bounds[index]), min(end, bounds[index + 1]), progress - times[index])
                 for index in overlapping(bounds, start, end)]
        first, last = bisect_left(bounds, start), bisect_right(bounds, end)
        bounds[first:last], times[first:last] = [start, end], [progress, times[last - 1]]
        return parts


def _sum(weights: Tensor) -> float:
    return float(weights.detach().sum(dtype=torch.float32))


def _has_sum(weights: Tensor, expected: float, may_round: bool) -> bool:
    """Independent rounding errors add up in proportion to the norm, and equal ones in proportion to the sum."""
    error = abs(_sum(weights) - expected)
    if not may_round or not 0 < error < math.inf:
        return error == 0
    rounding = max(2 * torch.finfo(weights.dtype).eps, SUMMATION_ERROR)
    return error <= rounding * (float(weights.detach().float().norm()) + abs(expected))


def _floats(count: int) -> Tensor:
    with torch.inference_mode(False):
        return torch.empty(count, dtype=torch.float32, device="cpu")
