"""Scales the step of Adam and Muon so that a learning rate that was tuned for DDP fits a group."""
from __future__ import annotations

from typing import Any, Callable, Sequence

RAMP_STEPS = 300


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
    if not any(_is_corrected(optimizer, group) for optimizer in optimizers for group in optimizer.param_groups):
        given = " and ".join(type(optimizer).__name__ for optimizer in optimizers)
        raise ValueError("adam_correction needs Muon or an optimizer with lr and betas, such as Adam or AdamW, but "
                         f"join was given {given}: leave adam_correction out")


def _is_corrected(optimizer: Any, group: dict[str, Any]) -> bool:
    """SGD beside Adam needs no correction, because its step is proportional to the gradient."""
    return group.get("lr") is not None and ("betas" in group or _is_named(optimizer, "Muon"))


def _is_named(optimizer: Any, name: str) -> bool:
    return any(name in kind.__name__ for kind in type(optimizer).__mro__)


class AdamCorrection:
    """Substitutes lr·γ for one step, and weight_decay/γ where the decay is decoupled and so multiplied by lr."""

    def __init__(self, optimizer: Any) -> None:
        self._optimizer = optimizer
        self._is_decoupled = (_is_named(optimizer, "AdamW") or _is_named(optimizer, "Muon")
                              or bool(getattr(optimizer, "adam_w_mode", False)))
        self._substituted: list[tuple[dict[str, Any], str, Any, Any]] = []

    def apply(self, factor: float) -> None:
        self.restore()
        if factor == 1:
            return
        for group in self._optimizer.param_groups:
            if not _is_corrected(self._optimizer, group):
                continue
            self._substitute(group, "lr", group["lr"] * factor)
            if "weight_decay" in group and (self._is_decoupled or group.get("decoupled_weight_decay")):
                self._substitute(group, "weight_decay", group["weight_decay"] / factor)

    def restore(self) -> None:
        """Puts the original objects back, because schedulers read them, and change a tensor in place."""
        while self._substituted:
            group, key, original, substitute = self._substituted.pop()
            if group[key] is substitute:  # Otherwise the step's closure has set a new value.
                group[key] = original

    def restoring(self, step: Callable[[], Any]) -> Any:
        """Calls `step`, and restores also if that raises, in which case PyTorch calls no hook."""
        try:
            return step()
        finally:
            self.restore()

    def _substitute(self, group: dict[str, Any], key: str, value: Any) -> None:
        self._substituted.append((group, key, group[key], value))
        group[key] = value
