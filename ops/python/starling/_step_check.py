"""Notices training whose steps the member does not see."""
from __future__ import annotations

import time

from ._log import LOG
from ._parameters import Parameters

PERIOD_SECONDS = 0.25
# An evaluation that swaps other weights in and out makes two changes, and a sharpness-aware step makes three.
UNSEEN_CHANGES = 6


class StepCheck:
    """Counts how often the weights change while the member makes no step and no move, from a background thread."""

    def __init__(self, parameters: Parameters) -> None:
        self._parameters = parameters
        self._activity: object = None
        self._fingerprint: object = None
        self._changes = 0
        self._due_time = 0.0
        self.steps = 0
        # Whether the member is between two steps.
        self.is_idle = False

    def is_due(self) -> bool:
        return self.is_idle and self._changes < UNSEEN_CHANGES and time.monotonic() >= self._due_time

    def poll(self, activity: object) -> None:
        """`activity` must change with each record and each pause."""
        self._due_time = time.monotonic() + PERIOD_SECONDS
        if (self.steps, activity) != self._activity:
            self._activity, self._fingerprint, self._changes = (self.steps, activity), None, 0
            return
        previous, self._fingerprint = self._fingerprint, self._parameters.sample().fingerprint()
        self._changes += previous not in (None, self._fingerprint)
        if self._changes == UNSEEN_CHANGES:
            LOG.warning("starling: the weights keep changing, but the member sees no step, so it neither gossips nor "
                        "makes progress. Pass join the optimizer whose step() is called, or wrap each update in the "
                        "member's step(). If other weights are swapped in for evaluation, do that inside paused()")
