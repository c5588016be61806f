"""Turns a progress that skips and repeats values into one event per interval."""
from __future__ import annotations


class Intervals:
    """Remembers, for each length of interval, the last multiple that was reported."""

    def __init__(self, start: float) -> None:
        self._start = start
        # By length: the number of reported intervals, the member's steps at the last call, and that call's answer.
        self._states: dict[float, tuple[float, int, bool]] = {}

    def has_passed(self, length: float, progress: float, steps: int) -> bool:
        if not (isinstance(length, (int, float)) and length > 0):
            raise ValueError(f"the interval is {length!r}, but must be a number of steps above 0")
        reported, asked_at, answer = self._states.get(length, (self._start // length, -1, False))
        if steps != asked_at:
            answer = progress // length > reported
            self._states[length] = max(reported, progress // length), steps, answer
        return answer
