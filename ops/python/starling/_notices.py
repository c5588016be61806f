"""Logs what the header tells about the group."""
from __future__ import annotations

import statistics

from ._log import LOG

DEFAULT_STALENESS_TARGET = 2
# Large groups and large models exceed the target by less than this factor without any shortage.
STALENESS_FACTOR = 4
# Staleness is evaluated over a period of at least this time and this many steps.
PERIOD_SECONDS, PERIOD_STEPS = 10.0, 32
# The default of pushes_per_step, beyond which the rate cannot be raised.
MAX_PUSHES_PER_STEP = 2
# Half of the pushes are replies, whose number varies. So a rate counts as limited from this share of the limit.
LIMITED_SHARE = 0.5
FIRST_WAIT_SECONDS = 10.0


class Notices:
    """Is handed the readings and the time. Each warning about the training is given once."""

    def __init__(self, group: str, size: int, staleness_target: float | None,
                 pushes_per_step: float | None = None) -> None:
        self._group, self._size = group, max(size, 1)
        self._target = float(staleness_target or DEFAULT_STALENESS_TARGET)
        self._push_limit = float(pushes_per_step or MAX_PUSHES_PER_STEP)
        self._period: tuple[float, int, int] | None = None
        self._samples: list[float] = []
        self._steps = 0
        self._has_told_staleness = self._has_told_twins = False

    def on_position(self, rank: int, size: int) -> None:
        if size and size != self._size:
            change = abs(size - self._size)
            LOG.info("starling: %s %s the group '%s'; this member is now rank %d of %d",
                     "a member" if change == 1 else f"{change} members",
                     "joined" if size > self._size else "left", self._group, rank, size)
            self._size = size

    def on_twins(self, twins: int) -> None:
        if twins and not self._has_told_twins:
            self._has_told_twins = True
            LOG.warning("starling: the first gradient of this member equals that of %d other member(s), so they train "
                        "on the same batches. Give each its own data, or its own seed after join, such as "
                        "torch.manual_seed(gossip.seed())", twins)

    def on_staleness(self, staleness: float, steps: int, pushes: int, now: float) -> None:
        """Counts only samples that follow a step, because a member that evaluates is stale without harm.

        Uses the median: until its first exchange, a newcomer seems to lack all of its peers' steps.
        """
        if steps == self._steps or self._has_told_staleness:
            return
        self._period = began, first_steps, first_pushes = self._period or (now, steps, pushes)
        self._steps = steps
        self._samples.append(staleness)
        if now - began >= PERIOD_SECONDS and steps - first_steps >= PERIOD_STEPS:
            typical = statistics.median(self._samples)
            self._period, self._samples = None, []
            if typical > STALENESS_FACTOR * self._target:
                self._has_told_staleness = True
                LOG.warning("starling: this model lacks %.0f steps of a peer on average, although staleness_target is "
                            "%g. %s, or raise staleness_target", typical, self._target,
                            self._cause((pushes - first_pushes) / (steps - first_steps)))

    def _cause(self, pushes_per_step: float) -> str:
        if self._push_limit < MAX_PUSHES_PER_STEP and pushes_per_step >= LIMITED_SHARE * self._push_limit:
            return f"pushes_per_step={self._push_limit:g} limits the gossip. Raise it"
        return ("The link or the processor limits the gossip, or the peers are much faster. Make the steps longer by "
                "gradient accumulation")


class FinishWait:
    """Tells for whom `finish` waits, each time the wait has doubled."""

    def __init__(self, now: float) -> None:
        self._began, self._next_seconds = now, FIRST_WAIT_SECONDS

    def on_poll(self, awaited: str, now: float) -> None:
        if awaited and now - self._began >= self._next_seconds:
            self._next_seconds = 2 * (now - self._began)
            LOG.warning("starling: finish() has waited %.0f s for %s. If a member no longer steps, it may be blocked "
                        "in a collective such as all_reduce or barrier, which this member will never enter: use "
                        "gossip.mean() for metrics", now - self._began, awaited)
