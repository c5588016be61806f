"""A few of the weights, which are cheap to compare."""
from __future__ import annotations

from typing import Any, Sequence

VALUES_PER_TENSOR = 16


class Sample:
    """The first values of the first and the last of some arrays or tensors, which may have any strides."""

    def __init__(self, arrays: Sequence[Any]) -> None:
        self._views = [each[(0,) * (each.ndim - 1)][:VALUES_PER_TENSOR] if each.ndim else each[None]
                       for each in (arrays[0], arrays[-1]) if 0 not in each.shape]

    def values(self) -> list[float]:
        return [value for view in self._views for value in view.tolist()]

    def fingerprint(self) -> object:
        """Returns a value that changes with the weights. It makes no call to a GPU, so any thread may ask."""
        return repr(self.values())  # Unlike NaN, its text equals itself.
