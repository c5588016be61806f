"""Scales the step of Adam and Muon so that a learning rate that was tuned for DDP fits a group."""
from __future__ import annotations

from typing import Any, Sequence

from ._step_scaling import RAMP_STEPS, Factors, has_adam_settings, is_adam, is_adamw


def gain(size: int, progress: float) -> float:
    """Returns γ = size^(½·min(1, progress / 300)).

    When noise dominates, the second moment of one member's gradient is `size` times that of the mean gradient, so
    Adam's steps are √size times smaller than under DDP. So are Muon's, which also normalizes its update. The ramp
    protects early training, where noise does not dominate.
    """
    return float(max(size, 1) ** (0.5 * min(1.0, progress / RAMP_STEPS)))


def require_adam(optimizers: Sequence[Any]) -> None:
    if not optimizers:
        raise ValueError("adam_correction needs an optimizer such as Adam or AdamW, but join was given none")
    if not any(has_adam_settings(optimizer, group) for optimizer in optimizers for group in optimizer.param_groups):
        given = " and ".join(type(optimizer).__name__ for optimizer in optimizers)
        raise ValueError("adam_correction needs Muon or an optimizer with lr and betas, such as Adam or AdamW, but "
                         f"join was given {given}: leave adam_correction out")


def factors(optimizer: Any, group: dict[str, Any], size: int, progress: float) -> Factors:
    """SGD beside Adam needs no correction, because its step is proportional to the gradient."""
    factor = gain(size, progress) if is_adam(optimizer, group) else 1
    return Factors(factor, factor if is_adamw(optimizer, group) else 1)
