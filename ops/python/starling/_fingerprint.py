"""Hashes a member's first step. Members begin with one model, so equal hashes mean equal batches."""
from __future__ import annotations

import math
from typing import Any, Iterable

from ._metrics import key_of

MAX_TENSORS = 8
MAX_NUMBERS = 2 * MAX_TENSORS


def of_gradients(optimizer: Any) -> int:
    gradients: list[Any] = [getattr(each, "grad", None) for group in optimizer.param_groups for each in group["params"]]
    # The norm of a subclass may need other processes, so a DTensor counts with this rank's shard.
    gradients = [getattr(each, "_local_tensor", each) for each in gradients]
    dense = [each for each in gradients if type(each).__name__ == "Tensor" and not each.is_sparse and each.numel()]
    sizes = (each.detach().abs() for each in dense[-MAX_TENSORS:])
    return _of_numbers(float(number) for each in sizes for number in (each.mean(), each.max()))


def of_update(before: bytearray, after: bytearray) -> int:
    """Takes the bytes of some float32 weights."""
    old, new = (memoryview(each).cast("f") for each in (before, after))
    return _of_numbers(second - first for first, second in zip(old, new))


def _of_numbers(numbers: Iterable[float]) -> int:
    """Rounds, because a GPU sums in any order. Returns 0 for a step that tells nothing."""
    texts = [f"{number:.4e}" for number in numbers if number and math.isfinite(number)][:MAX_NUMBERS]
    return key_of(" ".join(texts)) if texts else 0
