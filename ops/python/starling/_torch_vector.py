"""The mixed tensors of a PyTorch module as one vector, of which any fragment can be read or changed in place."""
from __future__ import annotations

from bisect import bisect_right
from typing import Iterator, Sequence

import torch
from torch import Tensor

from ._parameters import boxes, overlapping
from ._torch_rounding import DROPPED_BITS, round_stochastically
from ._torch_selection import Entry, dense_strides


class TorchVector:
    """Serves a fragment with a few calls of PyTorch, however many tensors it spans.

    The vector is a sequence of pieces: a flat view of each tensor in memory order, and the padding after it. The
    views are cached, and rebuilt once a tensor has other memory, as after `model.to(...)`. They share their tensor's
    version counter, so autograd raises an error if a write falls between a forward pass and its backward pass.

    A run is a sequence of pieces of one type on one device, which one call can serve. A tensor whose memory has gaps,
    or no longer has the order that it had at `join`, has no flat view and is a run of its own.
    """

    def __init__(self, entries: Sequence[Entry], bounds: Sequence[int],
                 orders: Sequence[list[int]] | None = None) -> None:
        """`bounds` has the offset of each tensor, and the end of the last one's padding."""
        self._entries = entries
        self._bounds = bounds
        self._tensors = [entry.memory for entry in entries]
        self._shapes = [tensor.shape for tensor in self._tensors]
        self._orders = orders or [_memory_order(tensor) for tensor in self._tensors]
        self._first_buffer = sum(entry.parameter is not None for entry in entries)
        has_wrappers = any(tensor is not entry.tensor for tensor, entry in zip(self._tensors, entries))
        self._first_replaceable = 0 if has_wrappers else self._first_buffer
        self._is_tracked = True
        self._turn = 0
        self._build()

    def parallel(self, first: int, entries: Sequence[Entry]) -> TorchVector:
        """Returns a vector of other tensors, with the offsets and the order of this vector's from index `first` on."""
        end = first + len(entries)
        vector = TorchVector(entries, self._bounds[first:end + 1], self._orders[first:end])
        vector._turn = self._turn
        return vector

    def set_tracked(self, is_tracked: bool) -> None:
        """Sets whether writes advance the tensors' version counters, by which autograd notices them."""
        if is_tracked != self._is_tracked:
            self._is_tracked = is_tracked
            self._addresses: list[int] = []  # The next fragment rebuilds the views, while no other thread reads them.

    def _build(self) -> None:
        self._tensors = [entry.memory for entry in self._entries]
        self._views: list[Tensor] = []
        # Padding is read from zeros and written to scratch memory, so reads and writes have their own pieces.
        self._sources: list[Tensor] = []
        self._targets: list[Tensor] = []
        self._piece_bounds: list[int] = []
        self._run_starts: list[int] = []
        self._run_kinds: list[tuple[bool, bool]] = []
        with torch.inference_mode(False):
            for index, tensor in enumerate(self._tensors):
                if tensor.shape != self._shapes[index]:
                    raise RuntimeError(
                        f"starling: '{self._entries[index].name}' had the shape {list(self._shapes[index])} at join, "
                        f"and now has {list(tensor.shape)}: leave the group before changing a shape")
                view = (tensor.detach() if self._is_tracked else tensor.data).permute(self._orders[index])
                view = view.view(-1) if view.is_contiguous() else view
                self._views.append(view)
                self._append(self._bounds[index], view, view)
                end = self._bounds[index] + view.numel()
                if padding := self._bounds[index + 1] - end:
                    self._append(end, view.new_zeros(padding), view.new_zeros(padding))
        self._addresses = [tensor.data_ptr() for tensor in self._tensors]
        self._probes = list({view.device: view.new_empty(1) for view in self._views
                             if view.device.type != "cpu"}.values())
        self._sizes = [piece.numel() for piece in self._sources]
        self._piece_bounds.append(self._bounds[-1])
        self._run_starts.append(len(self._sources))

    def _append(self, offset: int, source: Tensor, target: Tensor) -> None:
        last = self._sources[-1] if self._sources else None
        if last is None or (last.dtype, last.device, last.ndim, source.ndim) != (source.dtype, source.device, 1, 1):
            self._run_starts.append(len(self._sources))
            self._run_kinds.append((source.ndim == 1, source.dtype == torch.float32 and source.device.type == "cpu"))
        self._sources.append(source)
        self._targets.append(target)
        self._piece_bounds.append(offset)

    def synchronize(self) -> None:
        """Copies one value from each device. On any kind of device, that waits as a fragment's copy would."""
        for probe in self._probes:
            probe.cpu()

    def read(self, offset: int, values: Tensor) -> None:
        self._revalidate(offset, offset + values.numel())
        for pieces, _, part, is_native in self._runs(self._sources, offset, values):
            if len(pieces) == 1:
                part.copy_(pieces[0])
            elif is_native:
                torch.cat(pieces, out=part)
            else:
                part.copy_(torch.cat(pieces))

    def add(self, offset: int, values: Tensor) -> None:
        """Adds in float32 or wider, so that a narrower tensor is rounded once, and without bias."""
        tensors = self._revalidate(offset, offset + values.numel())
        for pieces, sizes, part, is_native in self._runs(self._targets, offset, values):
            if not is_native and pieces[0].dtype in DROPPED_BITS:
                self._turn += 1
                _add_to_narrow(pieces, sizes, part, self._turn)
            elif len(pieces) == 1:
                pieces[0].add_(part if is_native else part.to(pieces[0].device))
            elif is_native:
                # The unsafe split is faster because autograd does not track its views, which are only read.
                torch._foreach_add_(pieces, part.unsafe_split_with_sizes(sizes))
            else:
                torch._foreach_add_(pieces, part.to(pieces[0]).unsafe_split_with_sizes(sizes))
        self._clamp_variances(tensors)

    def assign(self, offset: int, values: Tensor) -> None:
        tensors = self._revalidate(offset, offset + values.numel())
        for pieces, sizes, part, _ in self._runs(self._targets, offset, values):
            for piece, new in zip(pieces, part.split_with_sizes(sizes) if len(pieces) > 1 else [part]):
                piece.copy_(new)
        self._clamp_variances(tensors)

    def _clamp_variances(self, tensors: range) -> None:
        """The error of a quantized or late move can exceed a small variance."""
        for index in range(max(tensors.start, self._first_buffer), tensors.stop):
            if self._entries[index].key == "running_var":
                self._views[index].clamp_(min=0)

    def _revalidate(self, start: int, end: int) -> range:
        """Returns the indices of a fragment's tensors, whose views are then up to date.

        A view keeps its memory alive, so other memory of the tensor cannot have the view's address.
        """
        tensors = overlapping(self._bounds, start, end)
        for index in range(max(tensors.start, self._first_replaceable), tensors.stop):
            self._tensors[index] = self._entries[index].memory
        span = slice(tensors.start, tensors.stop)
        if list(map(Tensor.data_ptr, self._tensors[span])) != self._addresses[span]:
            self._build()
        return tensors

    def _runs(self, pieces: list[Tensor], offset: int,
              values: Tensor) -> Iterator[tuple[list[Tensor], list[int], Tensor, bool]]:
        """Yields the pieces of each run in a fragment, cut to the fragment, their sizes, and their part of `values`.

        The last item says whether the run is native: float32 on the CPU, like `values`.
        """
        bounds, length = self._piece_bounds, values.numel()
        indices = overlapping(bounds, offset, offset + length)
        first = indices.start
        while first < indices.stop:
            next_run = bisect_right(self._run_starts, first)
            stop = min(indices.stop, self._run_starts[next_run])
            is_flat, is_native = self._run_kinds[next_run - 1]
            start, end = max(offset, bounds[first]), min(offset + length, bounds[stop])
            run, sizes = pieces[first:stop], self._sizes[first:stop]
            if not is_flat:
                position = start - offset
                for box in boxes(run[0], start - bounds[first], end - bounds[first]):
                    yield [box], [box.numel()], values[position:position + box.numel()].view(box.shape), is_native
                    position += box.numel()
            else:
                if cut := bounds[stop] - end:
                    run[-1] = run[-1][:-cut]
                    sizes[-1] -= cut
                if cut := start - bounds[first]:
                    run[0] = run[0][cut:]
                    sizes[0] -= cut
                yield run, sizes, values if end - start == length else values[start - offset:end - offset], is_native
            first = stop


def _add_to_narrow(pieces: list[Tensor], sizes: list[int], move: Tensor, turn: int) -> None:
    """Converts the whole run at once, which is faster than piece by piece."""
    narrow = torch.cat(pieces) if len(pieces) > 1 else pieces[0]
    exact = narrow.float().contiguous().add_(move.to(narrow.device))
    round_stochastically(exact, narrow.dtype, turn)
    if len(pieces) == 1:
        narrow.copy_(exact)
    elif hasattr(torch, "_foreach_copy_"):
        torch._foreach_copy_(pieces, exact.unsafe_split_with_sizes(sizes))
    else:
        torch.split_with_sizes_copy(narrow.copy_(exact), sizes, out=pieces)


def _memory_order(tensor: Tensor) -> list[int]:
    """Returns the dimensions from the largest stride to the smallest."""
    strides = dense_strides(tensor)
    return sorted(range(tensor.ndim), key=lambda dimension: -strides[dimension])
