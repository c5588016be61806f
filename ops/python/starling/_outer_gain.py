"""The size of the outer gain, and what it asks of the optimizers. `_torch_outer_gain` has the rule."""
from __future__ import annotations

from typing import Any, Sequence

from ._step_scaling import RAMP_STEPS, Factors, is_adam, is_adamw, is_named, is_sgd

MAX_GAIN = 4
DEFAULT_STALENESS_TARGET = 16
# Beside AdamW: the settings by which other libraries decouple the weight decay, and the optimizers that always do.
DECOUPLING_KEYS = ("weight_decouple", "decouple", "decoupled_decay", "decouple_decay")
DECOUPLED_NAMES = ("Adafactor", "Lion", "AdEMAMix", "Adan", "Sophia", "SOAP")


def gain(size: int, progress: float) -> float:
    """Returns G = min(size, 4)^min(1, progress / 300)."""
    return float(min(max(size, 1), MAX_GAIN) ** min(1.0, max(progress, 0) / RAMP_STEPS))


def factors(optimizer: Any, group: dict[str, Any], size: int, progress: float) -> Factors:
    """Divides SGD's step and the weight decay by G, because gossip multiplies all lasting change by G.

    A normalized step is kept: a member's noisy gradient has already made it shorter than under DDP. A decay that is
    added to the gradient is a part of the loss, and is kept too.
    """
    optimizer = getattr(optimizer, "optim", optimizer)  # ZeroRedundancyOptimizer steps this one.
    if is_adam(optimizer, group) or ("eps" in group and not is_sgd(optimizer)):
        return Factors(1, gain(size, progress) if _is_decoupled(optimizer, group) else 1)
    return Factors(1 / gain(size, progress), 1)


def _is_decoupled(optimizer: Any, group: dict[str, Any]) -> bool:
    if settings := [group[key] for key in DECOUPLING_KEYS if key in group]:
        return any(settings)
    return is_adamw(optimizer, group) or is_named(optimizer, *DECOUPLED_NAMES)


def require_supported(optimizers: Sequence[Any], adam_correction: bool) -> None:
    if adam_correction:
        raise ValueError("outer_gain already keeps a learning rate that was tuned for DDP: leave adam_correction out")
    if not optimizers:
        raise ValueError("outer_gain scales the learning rate and the weight decay, and so needs a PyTorch module and "
                         "its optimizer, but join was given no optimizer")
