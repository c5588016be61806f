"""Rounds float32 values to 16 bits without bias."""
from __future__ import annotations

import functools

import torch
from torch import Tensor

# The low bits of a float32 that each type lacks.
DROPPED_BITS = {torch.bfloat16: 16, torch.float16: 13}
# 2¹⁶ times the golden ratio. The number is odd, so its multiples take all values modulo 2¹⁶.
STRIDE = 40503
TURNS = 1 << 16
CHUNK_VALUES = 1 << 18


def round_stochastically(values: Tensor, dtype: torch.dtype, turn: int) -> None:
    """Rounds contiguous float32 values in place to those of `dtype`, up or down in proportion to their nearness.

    Rounding to the nearest value would lose every move below half a unit in the last place. The thresholds are a Weyl
    sequence that `turn` shifts, so replicas round alike, and no random generator is touched.
    """
    bits, start = values.view(-1).view(torch.int32), turn % TURNS
    dither = _dither(DROPPED_BITS[dtype], values.device)
    for chunk in bits.split(CHUNK_VALUES) if bits.numel() > CHUNK_VALUES else [bits]:
        chunk.add_(dither[start:start + chunk.numel()]).bitwise_and_(-1 << DROPPED_BITS[dtype])


@functools.lru_cache(maxsize=None)
def _dither(bits: int, device: torch.device) -> Tensor:
    return (torch.arange(TURNS + CHUNK_VALUES, device=device) * STRIDE % TURNS >> 16 - bits).int()
