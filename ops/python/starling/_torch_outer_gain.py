"""The outer gain: a momentum across exchanges, like that of DiLoCo's outer optimizer, but without rounds.

The script trains, evaluates and saves the weights x. The member also keeps their slow average z, and gossips the
extrapolation y = z + G·(x − z). A move m of y, δ steps after the last one of these values and at the progress t, gives

    x ← x + m/G;    d = s·(x − z);    z ← z + G·d;    x ← x + (G − 1)·d

with s = min(1/G, δ / min(256, 1 + t/2)). The terms in d leave y as it is. So a step reaches x at once, and G times over
in the long run, by when gossip has averaged its noise. The bound 1/G keeps z from passing x when moves are rare.

The momentum is x − z. The final mean shifts z with x, which keeps the momentum and the members' mean of y. Any other
change that is no step, such as a load, an edit or the copy of a peer's model, begins z anew at x. The model always
holds x, which is also what a newcomer copies and what `finish` averages.
"""
from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from typing import Sequence

import torch
from torch import Tensor

from ._log import LOG, listed
from ._outer_gain import gain
from ._parameters import Parameters, overlapping
from ._torch_tensors import Entry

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
        self._may_round = self._is_finishing = False
        self._edits = Edits(trained)

    def place(self, offsets: Sequence[int], length: int) -> None:
        self._bounds = [*offsets, length][:len(self._trained) + 1]
        self._average = _floats(self._bounds[-1])
        self._moved = MoveTimes(len(self._average), 0)

    def before_load(self, may_round: bool) -> None:
        """Runs before the script may change the weights. An evaluation that puts them back keeps z.

        In a pause it may do so by arithmetic, which rounds, as a schedule-free optimizer's `eval` and `train` do.
        """
        if self._sums_before_load is None:
            self._edits.compare()
            self._sums_before_load, self._may_round = _sums(self._trained).tolist(), True
        self._may_round &= may_round

    def follow(self, size: int, progress: float) -> None:
        """Sets G. z begins at x when G exceeds 1 and after a load or an edit, so that none is extrapolated."""
        new_gain, self._progress = gain(size, progress), max(progress, 0)
        edited = self._edits.take(progress)
        if new_gain > 1 and (self._gain == 1 or self._was_loaded()):
            self._restart(0, len(self._average))
        elif new_gain > 1:
            for index in edited:
                self._restart(self._bounds[index], self._bounds[index + 1])
        self._gain, self._sums_before_load = new_gain, None

    def end_step(self, is_step: bool = True) -> None:
        """Notes the weights, whose changes from now until the next `follow` are edits."""
        if self._gain > 1 and self._sums_before_load is None:
            self._edits.watch(is_step)

    def begin_finish(self) -> None:
        self._is_finishing = True

    def end_finish(self, was_reset: bool) -> None:
        """The momentum of a model that had diverged is no use."""
        self._is_finishing = False
        if was_reset and self._gain > 1:
            self._restart(0, len(self._average))
        self.end_step(is_step=False)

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
        """Takes a fragment of a peer's weights, or of the final mean, before that fragment replaces x."""
        if not self._covers(offset):
            return
        weights, average = self._parts(offset, values)
        if self._is_finishing:
            average.sub_(self._weights(offset, len(weights))).nan_to_num_(0, 0, 0).add_(weights)
        else:
            average.copy_(weights)
            self._moved.renew(offset, offset + len(weights), self._progress)

    def _restart(self, start: int, end: int) -> None:
        for offset in range(start, end, CHUNK_VALUES):
            part = self._average[offset:min(end, offset + CHUNK_VALUES)]
            part.copy_(self._weights(offset, len(part)))
        if start < end:
            self._moved.renew(start, end, self._progress)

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


class Edits:
    """Finds the tensors that the script changes between two steps, by their sums.

    An edit cannot be told from the momentum afterwards, so its tensor loses the momentum. A tensor that is edited after
    every step, as by a constraint, would never have any. Such edits count as a part of the steps instead.
    """

    def __init__(self, trained: Sequence[Entry]) -> None:
        self._trained = trained
        self._sums: Tensor | None = None
        self._found: set[int] | None = None
        self._previous: set[int] = set()
        self._edited_at: dict[int, float] = {}
        self._has_warned = self._follows_step = False

    def watch(self, follows_step: bool) -> None:
        self._sums, self._follows_step = _sums(self._trained), follows_step

    def compare(self) -> None:
        """Ends the watch, with one wait for the device. Diverged weights have no sum to compare."""
        if self._sums is not None:
            pairs = enumerate(torch.stack([self._sums, _sums(self._trained)], dim=1).tolist())
            self._found = {index for index, (before, now) in pairs if now != before and math.isfinite(before)
                           and not _has_sum(self._trained[index].memory, before, may_round=True)}
            self._sums = None

    def take(self, progress: float) -> list[int]:
        """Returns the indices of the tensors whose momentum must begin anew."""
        self.compare()
        if self._found is None:
            return []
        found, previous = sorted(self._found), self._previous
        # No constraint runs after `finish`, which does not mean that the constraint has ended.
        self._previous, self._found = self._found if self._follows_step else previous, None
        repeated = [self._trained[index].name for index in found
                    if progress - self._edited_at.get(index, -math.inf) < HORIZON_STEPS]
        self._edited_at.update(dict.fromkeys(found, progress))
        if repeated and not self._has_warned:
            self._has_warned = True
            LOG.warning("starling: the script keeps changing %s outside the steps of the optimizers that join was "
                        "given. outer_gain amplifies such a change if it follows every step, and otherwise discards "
                        "the tensor's momentum, which slows its training. Unless the change is a constraint such as "
                        "clipping, pass join all optimizers, or leave outer_gain out", listed(repeated))
        return [index for index in found if index not in previous]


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


def _sums(entries: Sequence[Entry]) -> Tensor:
    """Returns the sum of each tensor on the first one's device, and so does not wait for a GPU."""
    with torch.no_grad():
        sums = [entry.memory.sum(dtype=torch.float32) for entry in entries]
        return torch.stack([total.to(sums[0].device) for total in sums]) if sums else _floats(0)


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
