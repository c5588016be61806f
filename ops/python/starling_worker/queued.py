"""Trains on the batches that Java has queued, and keeps a diverging step from spoiling any vector."""
from __future__ import annotations

import functools
import itertools
import math
import struct
from typing import Callable

import torch
from torch import Tensor

from . import Refusal, Reply
from .graphs import CudaGraphs
from .objective import Batch
from .replica import Repeat, Replica
from .vectors import Ranges, UserFailure, Vectors

# The learning rate, and the bounds on the loss and on the mean absolute weight. The bounds are NaN if Java checks.
_LIMITS = struct.Struct(">ddd")
_LOSS = struct.Struct(">d")


def encode_loss(loss: float, missing: list[int]) -> bytes:
    """Returns the reply to a batch: its loss, and the indices of the trained tensors that have no gradient."""
    return _LOSS.pack(loss) + struct.pack(f">{len(missing)}i", *missing) if missing else _LOSS.pack(loss)


class QueuedTraining:
    """Java learns a loss only at its learner's next step, and meanwhile pushes the model. So a batch that would make
    the model diverge leaves θ as it was, with a gradient of 0. Java then takes the learner out, as on the CPU.
    """

    def __init__(self, replica: Replica, vectors: Vectors, theta: Tensor, graphs: CudaGraphs | None,
                 read: Callable[[bytearray], tuple[int, Batch]], on_missing: Callable[[int, list[int]], None]) -> None:
        """
        Args:
            theta: the vector that the replica is bound to.
            read: seeds the generators for a request, and returns its learner and its batch.
            on_missing: gets the learner and the trained tensors to which its batch has given no gradient.
        """
        self._replica, self._vectors, self._theta, self._graphs = replica, vectors, theta, graphs
        self._read, self._on_missing = read, on_missing
        self._gradient, parts = replica.tensors.gradient, replica.tensors.parts
        offsets = itertools.accumulate((part.length for part in parts), initial=0)
        self._ranges = [(offset, part.length) for offset, part in zip(offsets, parts)]
        self._untrained = [each for each, part in zip(self._ranges, parts) if part.role != "TRAINED"]
        self._has_failed = False

    def train(self, address: int, request: bytearray) -> Reply:
        """The loss is infinite if it is within its bound, but the model or the step is not."""
        rate, *bounds = _LIMITS.unpack_from(request)
        try:
            if self._has_failed:
                raise Refusal("an earlier batch has failed")
            learner, loss, missing = self._repeated_step(address, request[_LIMITS.size:], rate, bounds)
        except BaseException as error:
            self._has_failed = True
            self._vectors.settle()
            self._discard(address)
            raise UserFailure() from error
        self._set_masks(learner, missing)
        self._on_missing(learner, missing)
        if math.isnan(bounds[0]):
            self._vectors.settle()
            return encode_loss(loss.item(), missing)
        # Java uses the masks, and counts on short replies while it runs ahead.
        return self._vectors.later(loss, _LOSS.pack)

    def _repeated_step(self, address: int, request: bytearray, rate: float,
                       bounds: list[float]) -> tuple[int, Tensor, list[int]]:
        guard = functools.partial(self._guard, *bounds)
        while True:
            learner, batch = self._read(request)
            if self._graphs is not None and (replayed := self._graphs.train(address, batch, rate, guard)) is not None:
                return learner, *replayed
            self._vectors.settle()
            self._theta.copy_(self._vectors.view(address, len(self._theta)))
            try:
                value, missing = self._replica.train_on(learner, batch)
            except Repeat:
                continue
            self._replica.end_batch()
            loss, counts = guard(torch.tensor(value, dtype=torch.float64), self._theta, self._gradient, rate)
            if not counts:
                self._discard(address)
            return learner, loss, missing

    def _discard(self, address: int) -> None:
        self._theta.copy_(self._vectors.view(address, len(self._theta)))
        self._gradient.zero_()

    def _guard(self, loss_bound: float, bound: float, loss: Tensor, theta: Tensor, gradient: Tensor,
               rate: Tensor | float) -> tuple[Tensor, Tensor]:
        """Applies Java's `DivergenceGuard` to θ, and its bound to the root mean square of the step.

        Returns:
            the loss to report, and whether the batch counts.
        """
        if math.isnan(loss_bound):
            return loss, torch.ones_like(loss, dtype=torch.bool)
        numbers = torch.stack([gradient.dot(gradient), theta.dot(theta)])
        step, size = (numbers.to(loss.device) / len(theta)).sqrt()
        # The root mean square is at least the mean, and takes one fast pass. A graph cannot branch on it.
        if loss.is_cuda or not size <= bound:
            # A value that is not finite gives NaN, also where it is not trained.
            size = (theta.abs().dot(self._is_trained) / len(theta)).to(loss.device)
        is_bounded = loss.abs() <= loss_bound
        counts = is_bounded & loss.isfinite() & step.isfinite() & (rate * step <= bound) & (size <= bound)
        return loss.masked_fill(is_bounded & ~counts, math.inf), counts

    @functools.cached_property
    def _is_trained(self) -> Tensor:
        flags = torch.ones_like(self._theta)
        for offset, length in self._untrained:
            flags[offset:offset + length] = 0
        return flags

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
