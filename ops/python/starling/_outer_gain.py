"""The size of the outer gain, and what it asks of the optimizers. `_torch_outer_gain` has the rule."""
from __future__ import annotations

from typing import Any, Sequence

from ._step_scaling import RAMP_STEPS, Factors, is_adam

MAX_GAIN = 4
DEFAULT_STALENESS_TARGET = 16


def gain(size: int, progress: float) -> float:
    """Returns G = min(size, 4)^min(1, progress / 300)."""
    return float(min(max(size, 1), MAX_GAIN) ** min(1.0, max(progress, 0) / RAMP_STEPS))


def factors(optimizer: Any, group: dict[str, Any], size: int, progress: float) -> Factors:
    """Divides SGD's step and the weight decay by G, because gossip multiplies all lasting change by G.

    A normalized step is kept: a member's noisy gradient has already made it shorter than under DDP.
    """
    is_normalized = is_adam(optimizer, group) or "eps" in group
    return Factors(1, gain(size, progress)) if is_normalized else Factors(1 / gain(size, progress), 1)


def require_supported(optimizers: Sequence[Any], adam_correction: bool) -> None:
    if adam_correction:
        raise ValueError("outer_gain already keeps a learning rate that was tuned for DDP: leave adam_correction out")
    if not optimizers:
        raise ValueError("outer_gain scales the learning rate and the weight decay, and so needs a PyTorch module and "
                         "its optimizer, but join was given no optimizer")
