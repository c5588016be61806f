"""Adds float32 moves to 16-bit tensors without bias."""
from __future__ import annotations

import functools
import math
from typing import Sequence

import torch
from torch import Tensor

# The low bits of a float32 that each type lacks.
DROPPED_BITS = {torch.bfloat16: 16, torch.float16: 13}
# 2¹⁶ times the golden ratio. The number is odd, so its multiples take all values modulo 2¹⁶.
STRIDE = 40503
TURNS = 1 << 16
# The thresholds repeat after so many values, and so stay in the processor's cache.
ROW_VALUES = 4096


class StochasticAdder:
    """Rounds each sum up or down in proportion to its nearness.

    Rounding to the nearest value would lose every move below half a unit in the last place. The thresholds are a Weyl
    sequence that shifts with each call, so replicas round alike, and no random generator is touched.

    The float32 scratch memory of the last call and its views are kept, because the next fragment is often the same.
    """

    _thresholds: Tensor
    _mask: Tensor

    def __init__(self, turn: int = 0) -> None:
        self.turn = turn
        self._layout: object = None

    def add(self, pieces: list[Tensor], sizes: list[int], move: Tensor) -> None:
        """Adds consecutive parts of `move` to tensors of one type and device. Only a single one may have any shape."""
        first = pieces[0]
        if (layout := (sizes, move.shape, first.dtype, first.device)) != self._layout:
            self._allocate(sizes, move.shape, first)
            self._layout = layout
        self.turn = (self.turn + 1) % TURNS
        _copy_all(self._parts, pieces)
        self._sums.add_(move.to(first.device))
        # The NaN of CUDA has all low bits set, and adding to them would carry into the sign and leave a zero.
        self._sums.nan_to_num_(math.nan, math.inf, -math.inf)
        self._rows.add_(self._thresholds[self.turn:self.turn + ROW_VALUES]).bitwise_and_(self._mask)
        _copy_all(pieces, self._parts)

    def _allocate(self, sizes: list[int], shape: torch.Size, like: Tensor) -> None:
        with torch.inference_mode(False):
            rows = torch.empty(-(-shape.numel() // ROW_VALUES), ROW_VALUES, dtype=torch.float32, device=like.device)
            self._rows = rows.view(torch.int32)
            self._sums = rows.view(-1)[:shape.numel()].view(shape)
            self._parts = self._sums.unsafe_split_with_sizes(sizes) if len(sizes) > 1 else [self._sums]
            self._thresholds, self._mask = _thresholds_and_mask(DROPPED_BITS[like.dtype], like.device)


def _copy_all(targets: Sequence[Tensor], sources: Sequence[Tensor]) -> None:
    if len(targets) > 1 and hasattr(torch, "_foreach_copy_"):
        torch._foreach_copy_(targets, sources)
    else:
        for target, source in zip(targets, sources):
            target.copy_(source)


@functools.lru_cache(maxsize=None)
def _thresholds_and_mask(bits: int, device: torch.device) -> tuple[Tensor, Tensor]:
    thresholds = torch.arange(TURNS + ROW_VALUES, device=device) * STRIDE % TURNS >> 16 - bits
    return thresholds.int(), torch.tensor(-1 << bits, dtype=torch.int32, device=device)
