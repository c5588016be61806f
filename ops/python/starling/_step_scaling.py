"""Substitutes an optimizer's learning rate and weight decay for the duration of a step."""
from __future__ import annotations

from typing import Any, Callable, NamedTuple

RAMP_STEPS = 300
# The weight decay follows the ramp in stairs, because a compiled optimizer compiles anew for each value of it.
DECAY_STAIRS = 4


class Factors(NamedTuple):
    on_rate: float
    decay_divisor: float


# Takes an optimizer, one of its parameter groups, the number of members, and the progress.
Rule = Callable[[Any, dict[str, Any], int, float], Factors]


def is_sgd(optimizer: Any) -> bool:
    """Goes by the name, because the SGD of bitsandbytes has Adam's settings too."""
    return type(optimizer).__name__.startswith("SGD")


def is_adam(optimizer: Any, group: dict[str, Any]) -> bool:
    """Includes the relatives of Adam, and Muon."""
    return has_adam_settings(optimizer, group) and not is_sgd(optimizer)


def has_adam_settings(optimizer: Any, group: dict[str, Any]) -> bool:
    return group.get("lr") is not None and ("betas" in group or is_named(optimizer, "Muon"))


def is_adamw(optimizer: Any, group: dict[str, Any]) -> bool:
    """Includes Muon, and the relatives of Adam that are set to decouple their weight decay."""
    return bool(is_named(optimizer, "AdamW", "Muon") or getattr(optimizer, "adam_w_mode", False)
                or group.get("decoupled_weight_decay"))


def is_named(optimizer: Any, *names: str) -> bool:
    return any(name in kind.__name__ for kind in type(optimizer).__mro__ for name in names)


class StepScaling:
    """Applies a rule to one optimizer."""

    def __init__(self, optimizer: Any, rule: Rule) -> None:
        self._optimizer, self._rule = optimizer, rule
        self._substituted: list[tuple[dict[str, Any], str, Any, Any]] = []

    def apply(self, size: int, progress: float) -> None:
        self.restore()
        stair = round(progress / RAMP_STEPS * DECAY_STAIRS) * RAMP_STEPS / DECAY_STAIRS
        for group in self._optimizer.param_groups:
            on_rate = self._rule(self._optimizer, group, size, progress).on_rate
            divisor = self._rule(self._optimizer, group, size, stair).decay_divisor
            if on_rate != 1 and group.get("lr") is not None:
                self._substitute(group, "lr", group["lr"] * on_rate)
            if divisor != 1 and "weight_decay" in group:
                self._substitute(group, "weight_decay", group["weight_decay"] / divisor)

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
