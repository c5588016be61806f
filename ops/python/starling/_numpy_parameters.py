"""NumPy arrays as a member's parameters."""
from __future__ import annotations

from typing import Any, Iterator, Mapping, Sequence

import numpy as np

from ._exclusion import Exclusion
from ._parameters import boxes, overlapping
from ._sample import Sample


class NumpyParameters:
    """Reads and changes the arrays in place, in row-major order."""

    def __init__(self, arrays: Mapping[Any, Any], exclusion: Exclusion) -> None:
        exclusion.require_matches([str(name) for name in arrays])
        self._named: list[tuple[str, Any]] = []
        for name, array in arrays.items():
            if exclusion.matches(str(name)):
                continue
            if not isinstance(array, np.ndarray) or array.dtype.kind != "f" or not array.flags.writeable:
                raise TypeError(f"'{name}' must be a writable NumPy array of floating-point numbers")
            if array.size:
                self._named.append((str(name), array))
        self._drop_aliases()
        self._views = [np.asarray(a).reshape(-1) if a.flags.c_contiguous else np.asarray(a) for _, a in self._named]
        self._bounds: list[int] = []

    def _drop_aliases(self) -> None:
        """Keeps one of several arrays with the same memory, which would otherwise get each move several times."""
        kept: dict[int, list[tuple[str, Any]]] = {}
        for name, array in sorted(self._named, key=lambda named: -named[1].size):
            others = kept.setdefault(id(array if array.base is None else array.base), [])
            shared = [(other_name, other) for other_name, other in others if np.shares_memory(array, other)]
            if not shared:
                others.append((name, array))
            elif not np.isin(_addresses(array), _addresses(shared[0][1])).all():
                raise TypeError(f"'{name}' and '{shared[0][0]}' overlap in part: pass the array that holds both")
        names = {name for others in kept.values() for name, _ in others}
        self._named = [(name, array) for name, array in self._named if name in names]

    def layout(self) -> dict[str, Any]:
        tensors = [{"name": name, "shape": array.shape, "type": array.dtype.name} for name, array in self._named]
        return {"tensors": tensors, "copied": [], "frozen": []}

    def place(self, offsets: Sequence[int], length: int) -> None:
        self._bounds = [*offsets, length]

    def open_for(self, optimizer: int | None) -> None:
        """Does nothing, because any step may change all arrays."""

    def has_due_moves(self, optimizer: int | None) -> bool:
        return False

    def synchronize(self) -> None:
        """Does nothing, because arrays are on the CPU."""

    def read(self, offset: int, values: memoryview) -> None:
        np.frombuffer(values, np.float32).fill(0)
        for _, box, part in self._parts(offset, values):
            part[...] = box

    def add(self, offset: int, values: memoryview) -> None:
        """A move was computed from earlier values, and could exceed a running variance, which so loses at most half."""
        for name, box, part in self._parts(offset, values):
            box += np.maximum(part, -box / 2) if name.endswith("running_var") else part

    def assign(self, offset: int, values: memoryview) -> None:
        for _, box, part in self._parts(offset, values):
            box[...] = part

    def complete_join(self) -> None:
        """Does nothing, because arrays are never only copied."""

    def sample(self) -> Sample:
        return Sample(self._views)

    def _parts(self, offset: int, values: memoryview) -> Iterator[tuple[str, Any, Any]]:
        """Yields views of the arrays in a fragment, each with its array's name and its part of `values`."""
        floats = np.frombuffer(values, np.float32)
        end = offset + len(floats)
        for index in overlapping(self._bounds, offset, end):
            view, first = self._views[index], self._bounds[index]
            position = max(first - offset, 0)
            for box in boxes(view, max(offset - first, 0), min(end - first, view.size)):
                yield self._named[index][0], box, floats[position:position + box.size].reshape(box.shape)
                position += box.size


def _addresses(array: Any) -> Any:
    steps = [np.arange(size) * stride for size, stride in zip(array.shape, array.strides)]
    return array.ctypes.data + sum(np.ix_(*steps))
