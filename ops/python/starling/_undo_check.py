"""Notices training that undoes the mixing."""
from __future__ import annotations

import math
import time
from bisect import bisect_right
from typing import Any, Mapping, Sequence

from ._log import LOG
from ._parameters import STOPPED_AFTER_STEPS, Parameters

# A fault of the setup is there from the start. So the time between probes grows by a tenth each, up to 16 periods.
PERIOD_SECONDS = 0.5
# Each tensor begins at a multiple of this number, so a probe lies within one tensor.
PROBE_VALUES = 16
# With a single weight, the noise of the gradients can look like one undone move, but not like so many in a row.
UNDONE_PROBES = 8
# Smaller moves, relative to the weights, may be lost in the rounding of their type.
RESOLUTIONS = {"bfloat16": 2 ** -7, "float16": 2 ** -10}
FLOAT32_RESOLUTION = 2 ** -20
GOLDEN_RATIO = 0.6180339887


class UndoCheck:
    """Follows a few weights through two steps, beginning with a move, every few seconds.

    Let w₀, w₁ and w₂ be the weights before the moves of three consecutive steps, and m₀ and m₁ the moves between
    them. Moves that stay bend the trajectory: w₂ − 2w₁ + w₀ is m₁ − m₀ plus the change of the optimizer's update.
    Moves that are undone leave it straight. A first difference would not do: on non-IID data, the updates of a correct
    optimizer cancel the moves on average too.
    """

    def __init__(self, parameters: Parameters, tensors: Sequence[Mapping[str, Any]], offsets: Sequence[int]) -> None:
        self._parameters = parameters
        self._tensors, self._offsets = tensors, offsets
        self._due_time = self._phase = 0.0
        self._periods = 1.0
        self._position = self._undone = self._other_steps = 0
        self._optimizer: int | None = None
        self._weights: list[list[float]] = []
        self._moves: list[list[float]] = []
        self.is_probing = False

    def before_step(self, optimizer: int | None) -> None:
        """Runs before the moves of each step while `is_probing`."""
        if optimizer != self._optimizer:
            self._other_steps += 1
            self.is_probing = self._other_steps <= STOPPED_AFTER_STEPS
            return
        self._weights.append(self._read())
        if len(self._weights) < 3:
            self._moves.append([0.0] * PROBE_VALUES)
        else:
            self.is_probing = False
            self._evaluate()

    def before_move(self, optimizer: int | None, offset: int, values: memoryview) -> None:
        if not self.is_probing and not self._begin(optimizer, offset, len(values) // 4):
            return
        start, moves = self._position - offset, self._moves[-1]
        for index, move in enumerate(values.cast("f")[max(start, 0):max(start + PROBE_VALUES, 0)], max(-start, 0)):
            moves[index] += move

    def _begin(self, optimizer: int | None, offset: int, count: int) -> bool:
        """Stays with weights whose last move was undone, and otherwise takes others after each period."""
        now = time.monotonic()
        if not self._undone:
            if now < self._due_time:
                return False
            self._periods = min(1.1 * self._periods, 16)
            self._phase = (self._phase + GOLDEN_RATIO) % 1
            self._position = (offset + int(self._phase * count)) // PROBE_VALUES * PROBE_VALUES
        elif not offset - PROBE_VALUES < self._position < offset + count:
            return False
        self._due_time, self._optimizer, self.is_probing = now + self._periods * PERIOD_SECONDS, optimizer, True
        self._weights, self._moves, self._other_steps = [self._read()], [[0.0] * PROBE_VALUES], 0
        return True

    def _read(self) -> list[float]:
        values = memoryview(bytearray(4 * PROBE_VALUES))
        self._parameters.read(self._position, values)
        return list(values.cast("f"))

    def _evaluate(self) -> None:
        tensor = self._tensors[bisect_right(self._offsets, self._position) - 1]
        resolution = RESOLUTIONS.get(tensor["type"].split()[0], FLOAT32_RESOLUTION)
        expected = math.dist(*self._moves)
        if not expected > max(math.hypot(*self._moves[0]) / 2, resolution * math.hypot(*self._weights[0])):
            return
        bend = math.hypot(*(last - 2 * middle + first for first, middle, last in zip(*self._weights)))
        self._undone = self._undone + 1 if bend < expected / 2 else 0
        if self._undone == UNDONE_PROBES:
            self._undone, self._due_time = 0, math.inf
            LOG.warning("starling: each step undoes the mixing of '%s', so this member trains as if it were alone. The "
                        "optimizer or the loop overwrites the weights from its own copy, such as master weights. Keep "
                        "that copy in the optimizer's state, or pass join the tensors that the optimizer updates",
                        tensor["name"])
