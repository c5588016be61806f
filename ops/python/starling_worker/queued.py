"""Trains on the batches that Java has queued, and keeps a diverging step from spoiling any vector."""
from __future__ import annotations

import itertools
import math
import struct
from typing import Callable

import torch
from torch import Tensor

from . import Refusal
from .replica import Repeat, Replica
from .vectors import Ranges, UserFailure, Vectors

# The learning rate, and the bounds on the loss and on the mean absolute weight. The bounds are NaN if Java checks.
_LIMITS = struct.Struct(">ddd")

Step = Callable[[bytearray], tuple[int, float, list[int]]]


class QueuedTraining:
    """Java learns a loss only at its learner's next step, and meanwhile pushes the model. So a batch that would make
    the model diverge leaves θ as it was, with a gradient of 0. Java then takes the learner out, as on the CPU.
    """

    def __init__(self, replica: Replica, vectors: Vectors, theta: Tensor, step: Step) -> None:
        """
        Args:
            theta: the vector that the replica is bound to.
            step: trains on a batch at `theta`, and returns the learner and the result of `Replica.train`.
        """
        self._replica, self._vectors, self._theta, self._step = replica, vectors, theta, step
        self._gradient, parts = replica.tensors.gradient, replica.tensors.parts
        offsets = itertools.accumulate((part.length for part in parts), initial=0)
        self._ranges = [(offset, part.length) for offset, part in zip(offsets, parts)]
        self._weights = [part.tensor.data for part in parts if part.role == "TRAINED"]
        self._has_failed = False

    def train(self, address: int, request: bytearray) -> tuple[float, list[int]]:
        """The loss is infinite if it is within its bound, but the model or the step is not."""
        start = self._vectors.view(address, len(self._theta))
        rate, loss_bound, weight_bound = _LIMITS.unpack_from(request)
        try:
            if self._has_failed:
                raise Refusal("an earlier batch has failed")
            learner, loss, missing = self._repeated_step(start, request[_LIMITS.size:])
        except BaseException as error:
            self._has_failed = True
            self._discard(start)
            raise UserFailure() from error
        self._set_masks(learner, missing)
        if math.isnan(loss_bound):
            return loss, missing
        if abs(loss) <= loss_bound and not self._is_sane(rate, weight_bound):
            loss = math.inf
        if not abs(loss) <= loss_bound or math.isinf(loss):
            self._discard(start)
        # Java uses the masks, and counts on short replies while it runs ahead.
        return loss, []

    def _repeated_step(self, start: Tensor, batch: bytearray) -> tuple[int, float, list[int]]:
        while True:
            self._theta.copy_(start)
            try:
                result = self._step(batch)
            except Repeat:
                continue
            self._replica.end_batch()
            return result

    def _discard(self, start: Tensor) -> None:
        self._theta.copy_(start)
        self._gradient.zero_()

    def _is_sane(self, rate: float, bound: float) -> bool:
        """Applies Java's `DivergenceGuard` to θ, and its bound to the root mean square of the step."""
        theta, gradient, length = self._theta, self._gradient, len(self._theta)
        squares, slopes = torch.stack([theta.dot(theta), gradient.dot(gradient)]).tolist()
        if not (math.isfinite(slopes) and rate * math.sqrt(slopes / length) <= bound):
            return False
        # The root mean square is at least the mean, and takes one fast pass.
        return math.sqrt(squares / length) <= bound or (
            bool(theta.isfinite().all()) and float(sum(each.abs().sum() for each in self._weights)) <= bound * length)

    def _set_masks(self, learner: int, missing: list[int]) -> None:
        masks, without = self._vectors.masks, [self._ranges[index] for index in missing]
        masks[-learner] = without
        if without:
            masks[learner] = _complement(without, len(self._theta))
        else:
            masks.pop(learner, None)


def _complement(ranges: Ranges, length: int) -> Ranges:
    starts = [0, *(offset + count for offset, count in ranges)]
    ends = [*(offset for offset, _ in ranges), length]
    return [(start, end - start) for start, end in zip(starts, ends) if end > start]
