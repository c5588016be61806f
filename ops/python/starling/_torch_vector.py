"""The mixed tensors of a PyTorch module as one vector, of which any fragment can be read or changed in place."""
from __future__ import annotations

from bisect import bisect_right
from typing import Iterator, NamedTuple, Sequence

import torch
from torch import Tensor

from ._parameters import boxes, overlapping
from ._torch_rounding import DROPPED_BITS, StochasticAdder
from ._torch_selection import dense_strides
from ._torch_tensors import Entry

MAX_PLANS = 256


class Run(NamedTuple):
    """Pieces of one type on one device, cut to a fragment, which one call can serve."""

    sources: list[Tensor]
    targets: list[Tensor]
    sizes: list[int]
    # The run's part of the fragment's values, or None for all of them.
    span: slice | None
    # Whether the pieces are float32 on the CPU, like the values.
    is_native: bool

    def part_of(self, values: Tensor) -> Tensor:
        if self.span is None:
            return values
        return values[self.span] if self.sources[0].ndim == 1 else values[self.span].view(self.sources[0].shape)


class Plan(NamedTuple):
    """How to serve one fragment. The node asks for the same fragments again and again, so plans are cached."""

    tensors: slice
    addresses: list[int]
    replaceable: range
    runs: list[Run]
    variances: list[Tensor]


class TorchVector:
    """Serves a fragment with a few calls of PyTorch, however many tensors it spans.

    The vector is a sequence of pieces: a flat view of each tensor in memory order, and the padding after it. The
    views are cached, and rebuilt once a tensor has other memory, as after `model.to(...)`. They share their tensor's
    version counter, so autograd raises an error if a write falls between a forward pass and its backward pass.

    A tensor whose memory has gaps, or no longer has the order that it had at `join`, has no flat view. Each of its
    boxes is a run of its own.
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
        self._adder = StochasticAdder()
        self._build()

    def parallel(self, first: int, entries: Sequence[Entry]) -> TorchVector:
        """Returns a vector of other tensors, with the offsets and the order of this vector's from index `first` on."""
        end = first + len(entries)
        vector = TorchVector(entries, self._bounds[first:end + 1], self._orders[first:end])
        vector._adder = StochasticAdder(self._adder.turn)
        return vector

    def set_tracked(self, is_tracked: bool) -> None:
        """Sets whether writes advance the tensors' version counters, by which autograd notices them."""
        if is_tracked != self._is_tracked:
            self._is_tracked = is_tracked
            self._is_stale = True  # The next fragment rebuilds the views, while no other thread reads them.

    def assign_untracked(self, offset: int, values: Tensor) -> None:
        """Assigns without making a pending backward pass fail."""
        was_tracked = self._is_tracked
        self.set_tracked(False)
        self.assign(offset, values)
        self.set_tracked(was_tracked)

    def _build(self) -> None:
        self._is_stale = True
        self._plans: dict[tuple[int, int], Plan] = {}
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
        self._piece_bounds.append(self._bounds[-1])
        self._run_starts.append(len(self._sources))
        self._is_stale = False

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
        for run in self._plan(offset, values.numel()).runs:
            pieces, part = run.sources, run.part_of(values)
            if len(pieces) == 1:
                part.copy_(pieces[0])
            elif run.is_native:
                torch.cat(pieces, out=part)
            else:
                part.copy_(torch.cat(pieces))

    def add(self, offset: int, values: Tensor) -> None:
        """Adds in float32 or wider, so that a narrower tensor is rounded once, and without bias.

        A move was computed from earlier values, and could exceed a running variance, which so loses at most half.
        """
        plan = self._plan(offset, values.numel())
        halves = [variance / 2 for variance in plan.variances]
        for run in plan.runs:
            pieces, part = run.targets, run.part_of(values)
            if not run.is_native and pieces[0].dtype in DROPPED_BITS:
                self._adder.add(pieces, run.sizes, part)
            elif len(pieces) == 1:
                pieces[0].add_(part if run.is_native else part.to(pieces[0].device))
            else:
                # The unsafe split is faster because autograd does not track its views, which are only read.
                moves = (part if run.is_native else part.to(pieces[0])).unsafe_split_with_sizes(run.sizes)
                torch._foreach_add_(pieces, moves)
        for variance, half in zip(plan.variances, halves):
            variance.copy_(torch.where(variance < half, half, variance))

    def assign(self, offset: int, values: Tensor) -> None:
        plan = self._plan(offset, values.numel())
        for run in plan.runs:
            part = run.part_of(values)
            for piece, new in zip(run.targets, part.split_with_sizes(run.sizes) if len(run.sizes) > 1 else [part]):
                piece.copy_(new)
        for variance in plan.variances:
            variance.clamp_(min=0)

    def _plan(self, offset: int, length: int) -> Plan:
        """Returns a plan whose views are up to date.

        A view keeps its memory alive, so other memory of the tensor cannot have the view's address.
        """
        if self._is_stale:
            self._build()
        plan = self._plans.get((offset, length)) or self._make_plan(offset, length)
        for index in plan.replaceable:
            self._tensors[index] = self._entries[index].memory
        if list(map(Tensor.data_ptr, self._tensors[plan.tensors])) == plan.addresses:
            return plan
        self._build()
        return self._make_plan(offset, length)

    def _make_plan(self, offset: int, length: int) -> Plan:
        if len(self._plans) == MAX_PLANS:
            self._plans.clear()
        indices = overlapping(self._bounds, offset, offset + length)
        tensors = slice(indices.start, indices.stop)
        variances = [self._views[index] for index in range(max(indices.start, self._first_buffer), indices.stop)
                     if self._entries[index].key == "running_var"]
        replaceable = range(max(indices.start, self._first_replaceable), indices.stop)
        runs = list(self._runs(offset, length))
        plan = self._plans[offset, length] = Plan(tensors, self._addresses[tensors], replaceable, runs, variances)
        return plan

    def _runs(self, offset: int, length: int) -> Iterator[Run]:
        bounds = self._piece_bounds
        indices = overlapping(bounds, offset, offset + length)
        first = indices.start
        while first < indices.stop:
            next_run = bisect_right(self._run_starts, first)
            stop = min(indices.stop, self._run_starts[next_run])
            is_flat, is_native = self._run_kinds[next_run - 1]
            start, end = max(offset, bounds[first]), min(offset + length, bounds[stop])
            if is_flat:
                sources, targets = (_cut(pieces[first:stop], start - bounds[first], bounds[stop] - end)
                                    for pieces in (self._sources, self._targets))
                span = None if end - start == length else slice(start - offset, end - offset)
                yield Run(sources, targets, list(map(Tensor.numel, sources)), span, is_native)
            else:
                position = start - offset
                for box in boxes(self._sources[first], start - bounds[first], end - bounds[first]):
                    yield Run([box], [box], [box.numel()], slice(position, position + box.numel()), is_native)
                    position += box.numel()
            first = stop


def _cut(pieces: list[Tensor], head: int, tail: int) -> list[Tensor]:
    """Drops so many values from the first piece and from the last."""
    if tail:
        pieces[-1] = pieces[-1][:-tail]
    if head:
        pieces[0] = pieces[0][head:]
    return pieces


def _memory_order(tensor: Tensor) -> list[int]:
    """Returns the dimensions from the largest stride to the smallest."""
    strides = dense_strides(tensor)
    return sorted(range(tensor.ndim), key=lambda dimension: -strides[dimension])
