"""Notices that weights which were loaded after `join` are discarded."""
from __future__ import annotations

import math

from ._log import LOG
from ._parameters import Parameters

WATCHED_STEPS = 64
# Smaller changes, relative to the weights, are rounding errors of weights that were swapped out and in again.
MIN_CHANGE = 1e-2
# The first exchange with a peer that has not loaded takes back half of the change.
MIXED_SHARE = 0.4
OVERWRITTEN_SHARE = 0.95


class LoadCheck:
    """Follows a sample of the weights after a load, and warns once if moves or the next step take the load back.

    Steps that lead back gradually are training, and no reason to warn.
    """

    def __init__(self, parameters: Parameters) -> None:
        self._parameters = parameters
        self._old: list[float] = []
        self._loaded: list[float] = []
        self._steps = 0
        self._kept_share = self._mixed_share = 0.0
        self._has_warned = False
        # Only then do the steps have to call this check.
        self.is_watching = False

    def before_load(self) -> None:
        """Runs before the script may change the weights. All changes between two steps are one load."""
        if not self._has_warned and (self._loaded or not self.is_watching):
            self._old, self._loaded, self.is_watching = self._parameters.sample().values(), [], True

    def before_step(self) -> None:
        if not self._loaded:
            self._loaded, self._steps, self._mixed_share = self._parameters.sample().values(), 0, 0.0
            self.is_watching = (len(self._old) == len(self._loaded)
                                and math.dist(self._old, self._loaded) > MIN_CHANGE * math.hypot(*self._old))
        if self.is_watching:
            self._measure()

    def after_mixing(self) -> None:
        if self._loaded:
            self._mixed_share += self._measure()
            if min(self._mixed_share, 1 - self._kept_share) > MIXED_SHARE:
                self._warn("have been mixed with or replaced by the group's model: load them before join, and pass "
                           "state, or load them on all members after finish()")

    def after_step(self) -> None:
        if self._loaded:
            self._steps += 1
            if self._steps == 1 and self._measure() > 0 and self._kept_share < 1 - OVERWRITTEN_SHARE:
                self._warn("were overwritten by the next step, from the optimizer's own copy of the earlier weights: "
                           "load the optimizer's state too, or load the weights before the optimizer is created")
            if self._steps == WATCHED_STEPS:
                self.is_watching = False

    def _measure(self) -> float:
        """Notes which share of the load is left, and returns by how much it has fallen since the last call."""
        before, values = self._kept_share, self._parameters.sample().values()
        self._kept_share = math.dist(values, self._old) / math.dist(self._loaded, self._old)
        return before - self._kept_share

    def _warn(self, fate: str) -> None:
        self._has_warned, self.is_watching = True, False
        LOG.warning("starling: the weights that were loaded after join %s", fate)
