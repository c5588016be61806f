"""A few of the weights, which are cheap enough to compare at every step."""
from __future__ import annotations

from typing import Any, Sequence

VALUES_PER_TENSOR = 16


class Sample:
    """The first values of the first and the last trained tensor, given as flat views of arrays or tensors."""

    def __init__(self, views: Sequence[Any]) -> None:
        self._first, self._last = views[0][:VALUES_PER_TENSOR], views[-1][:VALUES_PER_TENSOR]
        self._remembered: Any = None

    def values(self) -> list[float]:
        return self._first.tolist() + self._last.tolist()

    def fingerprint(self) -> object:
        """Returns a value that changes with the weights. It makes no call to a GPU, so any thread may ask."""
        return repr(self.values())  # Unlike NaN, its text equals itself.

    def remember(self) -> None:
        self._remembered = self.values()

    def overwritten(self) -> list[float] | None:
        """Returns the values at the last call of `remember` if they have changed since."""
        return None if self.values() == self._remembered else self._remembered
