"""NumPy arrays as a member's parameters."""
from __future__ import annotations

from typing import Any, Mapping

import numpy as np

from ._shared_file import SharedFile


class NumpyParameters:
    """Mirrors the arrays in the shared file, because an array's memory cannot be replaced."""

    def __init__(self, arrays: Mapping[str, Any]) -> None:
        for name, array in arrays.items():
            if not isinstance(array, np.ndarray) or array.dtype.kind != "f" or not array.flags.writeable:
                raise TypeError(f"'{name}' must be a writable NumPy array of floating-point numbers")
        self._arrays = {name: array for name, array in arrays.items() if array.size}
        self._mirrors: list[Any] = []
        self._theta: Any = None
        self._inboxes: list[tuple[Any, Any]] = []

    def layout(self) -> dict[str, Any]:
        tensors = [{"name": str(name), "shape": a.shape, "type": a.dtype.name} for name, a in self._arrays.items()]
        return {"tensors": tensors, "frozen": []}

    def attach(self, file: SharedFile) -> None:
        def view(offset: int, *shape: int) -> Any:
            return np.ndarray(shape, np.float32, file.memory, offset)

        regions = file.regions
        blocks, length = regions["blocks"], regions["blockLength"]
        self._theta = view(regions["parameters"], blocks, length)
        self._inboxes = [(view(mean, blocks, length), view(weights, blocks, 1))
                         for mean, weights in zip(regions["inboxes"], regions["weights"])]
        self._mirrors = [view(offset, *a.shape) for offset, a in zip(regions["tensors"], self._arrays.values())]
        self.publish()

    def publish(self) -> None:
        for array, mirror in zip(self._arrays.values(), self._mirrors):
            mirror[...] = array

    def mix(self, inbox: int) -> None:
        self.publish()
        mean, weights = self._inboxes[inbox]
        if weights.max() == 1:
            np.copyto(self._theta, mean, where=weights == 1)  # The sum would keep a NaN, because 0 * NaN is NaN.
        # One assignment, because the node may be reading θ and must not see it scaled but not yet summed.
        self._theta[...] = (1 - weights) * self._theta + weights * mean
        for array, mirror in zip(self._arrays.values(), self._mirrors):
            array[...] = mirror

    def detach(self) -> None:
        self._theta, self._inboxes, self._mirrors = None, [], []
