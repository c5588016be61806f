"""Turns the steps of optimizers into the steps of a member."""
from __future__ import annotations

import contextlib
import sys
from typing import Any, Callable, Sequence

from ._log import LOG
from ._optimizers import hooked, unwrapped_optimizers, wrapped
from ._origin import LoadSigns
from ._step_scaling import Rule, StepScaling


class Observer:
    """Watches the training for mistakes. This base class, for NumPy, knows of none."""

    # Of the weights before `join`.
    load_signs = LoadSigns()

    def watch(self, cleanup: contextlib.ExitStack) -> None:
        """Adds the observer's own hooks, which `cleanup` removes."""

    def review(self) -> None:
        """Looks at the model and the optimizers, once the member has joined."""

    def before_step(self, optimizer: int) -> None:
        """Runs before each step of the optimizer with this index."""

    def after_step(self, optimizer: Any, steps: int) -> None:
        """Runs after each step. `steps` counts those of this optimizer, which is None for `Member.step`."""

    def before_mean(self) -> None:
        """Runs before `finish` averages the weights."""

    def conclude(self, steps: int) -> None:
        """Runs when the member finishes or leaves after so many steps."""


class StepCount:
    """Decides which steps of the optimizers are steps of the member: those of one optimizer, or one per round.

    A new round begins when an optimizer steps for the second time in a round, so any pattern of steps counts.
    """

    def __init__(self, optimizers: Sequence[Any], counted: Any = None) -> None:
        """`counted` is the keyword `counted_optimizer` of `join`."""
        self._counted = _index_of(counted, optimizers)
        self._last = len(optimizers) - 1
        self._round = set(range(len(optimizers)))
        # The rounds minus the last optimizer's steps, or None once there is nothing to warn of.
        self._lead: int | None = 0 if counted is None and len(optimizers) > 1 else None

    def counts(self, index: int) -> bool:
        """Notes a step of the optimizer with this index."""
        if self._counted is not None:
            return index == self._counted
        begins_round = index in self._round
        if begins_round:
            self._round.clear()
        self._round.add(index)
        if self._lead is not None:
            self._lead += begins_round - (index == self._last)
            if self._lead > 1:
                self._lead = None
                LOG.warning("starling: the optimizers step at different rates, and progress() follows the most "
                            "frequent one. To count only the last optimizer's steps, as Starling 0.3 did, pass "
                            'counted_optimizer=-1; counted_optimizer="any" keeps this count without the warning')
        return begins_round


def _index_of(counted: Any, optimizers: Sequence[Any]) -> int | None:
    if counted is None or counted == "any":
        return None
    if type(counted) is int and -len(optimizers) <= counted < len(optimizers):
        return counted % len(optimizers)
    if hasattr(counted, "param_groups") and (inner := unwrapped_optimizers(counted)[0]) in optimizers:
        return optimizers.index(inner)
    given = repr(counted) if isinstance(counted, (int, str)) else f"another {type(counted).__name__}"
    raise ValueError(f"counted_optimizer is {given}, but must be one of the {len(optimizers)} optimizers that join was "
                     'given, its index, or "any"')


class OptimizerSteps:
    """Hooks the optimizers."""

    def __init__(self, optimizers: Sequence[Any], before: Callable[[int], None],
                 after: Callable[[bool, Any, int], None], rule: Rule | None,
                 size_and_progress: Callable[[], tuple[int, float]], count: StepCount) -> None:
        """`before` gets the optimizer's index; `after` whether the step counts, the optimizer, and its steps."""
        self._optimizers = optimizers
        self._count = count
        self._before_step, self._after_step = before, after
        self._size_and_progress = size_and_progress
        self._scalings = [StepScaling(optimizer, rule) for optimizer in optimizers] if rule else []
        self._steps = [0] * len(optimizers)
        self._is_stepping = [False] * len(optimizers)

    def install(self, cleanup: contextlib.ExitStack) -> None:
        """Adds the hooks, which `cleanup` removes."""
        for index, optimizer in enumerate(self._optimizers):
            cleanup.enter_context(hooked(optimizer, _eager(self._before, index), _eager(self._after, index)))
            if self._scalings:
                cleanup.enter_context(wrapped(optimizer, "step", self._scalings[index].restoring))

    def _before(self, index: int) -> None:
        self._is_stepping[index] = True
        self._before_step(index)
        if self._scalings:
            self._scalings[index].apply(*self._size_and_progress())

    def _after(self, index: int) -> None:
        # An optimizer that calls the step of its base class runs the hooks twice.
        if not self._is_stepping[index]:
            return
        self._is_stepping[index] = False
        if self._scalings:
            self._scalings[index].restore()
        self._steps[index] += 1
        self._after_step(self._count.counts(index), self._optimizers[index], self._steps[index])


def _eager(hook: Callable[[int], None], index: int) -> Callable[[], None]:
    """Keeps `torch.compile` from tracing the hook as part of a compiled step."""
    def call() -> None:
        hook(index)

    compiler = getattr(sys.modules.get("torch"), "compiler", None)
    return compiler.disable(call) if compiler else call
