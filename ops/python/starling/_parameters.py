"""The interface between a member and the library that holds its parameters."""
from __future__ import annotations

from bisect import bisect_left, bisect_right
from typing import Any, Iterator, Protocol, Sequence

from ._sample import Sample

# An optimizer has stopped once the others have made so many steps. A Wasserstein GAN's critic makes up to 100 in a row.
STOPPED_AFTER_STEPS = 128


class Parameters(Protocol):
    """A model's tensors as the float32 vector θ. The tensors stay in their own memory.

    `values` holds the bytes of the float32 values of the fragment that begins at `offset`. The cost of a call must
    follow the length of the fragment.
    """

    def layout(self) -> dict[str, Any]:
        """Describes the mixed, the copied and the frozen tensors, which must be the same on all members."""

    def place(self, offsets: Sequence[int], length: int) -> None:
        """Notes where the mixed and the copied tensors begin in θ."""

    def open_for(self, optimizer: int | None) -> None:
        """Lets writes change only the tensors of the optimizer with this index, or all for None.

        Writes to other tensors wait, and are applied by the next call that opens those tensors.
        """

    def has_due_moves(self, optimizer: int | None) -> bool:
        """Returns whether `open_for` would apply a write that waits."""

    def synchronize(self) -> None:
        """Waits for the work that is queued on the tensors' devices."""

    def read(self, offset: int, values: memoryview) -> None:
        """Copies a fragment to `values`."""

    def add(self, offset: int, values: memoryview) -> None:
        """Adds `values` to a fragment."""

    def assign(self, offset: int, values: memoryview) -> None:
        """Replaces a fragment with `values`."""

    def complete_join(self) -> None:
        """Notes that the member has joined, so that later assignments are not reported."""

    def sample(self) -> Sample:
        """Returns a few of this process's weights. It makes no call to a GPU, so any thread may ask."""


def overlapping(bounds: Sequence[int], start: int, end: int) -> range:
    """Returns the indices i of the intervals [bounds[i], bounds[i + 1]) that overlap [start, end)."""
    return range(max(0, bisect_right(bounds, start) - 1), min(len(bounds) - 1, bisect_left(bounds, end)))


def boxes(array: Any, start: int, end: int) -> Iterator[Any]:
    """Yields views of an array or tensor with any strides that together hold its elements `start` to `end` − 1.

    The elements are counted in row-major order. There are at most two views per dimension.
    """
    if array.ndim == 1:
        yield array[start:end]
        return
    row_length = 1
    for size in array.shape[1:]:
        row_length *= size
    while start < end:
        row, column = divmod(start, row_length)
        rows = 0 if column else (end - start) // row_length
        count = rows * row_length or min(end - start, row_length - column)
        yield from [array[row:row + rows]] if rows else boxes(array[row], column, column + count)
        start += count
