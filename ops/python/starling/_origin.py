"""What a member tells its group about its initial weights, so that the group begins with the best ones."""
from __future__ import annotations

import os
import time
from typing import NamedTuple

WRITES_BITS = 32
# The score of weights that were loaded between `join` and the first step, which exceeds any other.
LATE_LOAD_SCORE = 2 ** 62


class LoadSigns(NamedTuple):
    """The evidence that weights were loaded. Members that have prepared their models alike have the same."""

    # The tensors that hold values which no initialization would give them.
    tensors: int = 0
    # The in-place writes to all tensors. A load adds to them, whatever the model and its initialization.
    writes: int = 0


class Origin(NamedTuple):
    """The header's words RESUMED_AGE, LOAD_SCORE and LOADING_SINCE_MS."""

    age: int
    load_score: int
    loading_since_ms: int


def origin_of(age: int, signs: LoadSigns, is_first_rank: bool, is_awaited: bool, is_first_join: bool) -> Origin:
    """Prefers rank 0 between equal signs, as DDP does: a load that replaces the tensors may leave no sign.

    If the other ranks do not wait for rank 0, they may train fresh weights while it loads. Only signs of a load are
    worth their steps.
    """
    evidence = 2 * signs.tensors + (is_first_rank and is_awaited)
    score = evidence << WRITES_BITS | min(signs.writes, 2 ** WRITES_BITS - 1)
    return Origin(age, score, _process_start_ms() if is_first_rank and is_first_join else 0)


def _process_start_ms() -> int:
    """Returns an epoch time, or 0 if it is unknown."""
    try:
        with open("/proc/self/stat", "rb") as stat:
            ticks = int(stat.read().rpartition(b")")[2].split()[19])
    except OSError:
        return 0
    return int(1000 * (time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + ticks / os.sysconf("SC_CLK_TCK")))
