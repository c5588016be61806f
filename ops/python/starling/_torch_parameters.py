"""A PyTorch module as a member's parameters."""
from __future__ import annotations

from collections import defaultdict
from typing import Any, Iterator, Sequence

import torch
from torch import Tensor

from ._log import LOG, listed
from ._parameters import STOPPED_AFTER_STEPS, overlapping
from ._sample import Sample
from ._torch_copied import CopiedTensor
from ._torch_pending import PendingMoves
from ._torch_sample import TorchSample
from ._torch_selection import Selection, describe, digest
from ._torch_tensors import Entry
from ._torch_state_copies import StateCopies
from ._torch_vector import TorchVector


class TorchParameters:
    """θ as the mixed tensors followed by the copied ones.

    With several optimizers, a backward pass through one optimizer's tensors may be pending while another steps, as
    in a GAN. So a step changes only the tensors of its own optimizer. The moves of the others wait, and reads
    include them, so that the node cannot tell the difference. No move waits for an optimizer that has stopped.
    """

    def __init__(self, selection: Selection, optimizers: Sequence[Any]) -> None:
        """`optimizers` are searched for copies of the weights, and include the wrappers of optimizers."""
        self._selection = selection
        self.state_copies = StateCopies(selection.trained, optimizers)
        self.state_copies.review(steps=0)
        self._mixed = [*selection.trained, *selection.statistics]
        self._copied = [CopiedTensor(entry) for entry in selection.copied]
        self._has_joined = False
        self._replaced: list[Entry] = []
        self._reports_buffers = selection.reports_buffers
        self._stepping: int | None = None
        self._steps = 0
        self._last_steps: dict[int, int] = {}
        self._pending: dict[frozenset[int], PendingMoves] = defaultdict(PendingMoves)

    def layout(self) -> dict[str, Any]:
        return {
            "tensors": [describe(entry) for entry in self._mixed],
            "copied": [tensor.describe() for tensor in self._copied],
            "frozen": [{**describe(entry), "hash": digest(entry.tensor)} for entry in self._selection.frozen]}

    def place(self, offsets: Sequence[int], length: int) -> None:
        bounds = [*offsets, length]
        self._bounds, self._copied_bounds = bounds[:len(self._mixed) + 1], bounds[len(self._mixed):]
        self._vector = TorchVector(self._mixed, self._bounds)
        self._owners: list[frozenset[int]] = [frozenset()]
        self._owner_bounds = [0, self._bounds[-1]]

    def set_owners(self, owners: Sequence[frozenset[int]]) -> None:
        """Takes, for each mixed tensor, the optimizers in whose steps it may change. An empty set stands for all."""
        changes = [index for index in range(len(owners)) if index == 0 or owners[index] != owners[index - 1]]
        self._owners = [owners[index] for index in changes]
        self._owner_bounds = [*(self._bounds[index] for index in changes), self._bounds[-1]]

    def set_tracked(self, is_tracked: bool) -> None:
        """Sets whether autograd refuses a backward pass through a tensor that has changed since the forward pass."""
        self._vector.set_tracked(is_tracked)

    def note_step(self, optimizer: int) -> None:
        self._last_steps[optimizer] = self._steps = self._steps + 1

    def open_for(self, optimizer: int | None) -> None:
        self._stepping = optimizer
        self.state_copies.refresh(self._vector)
        for owners in list(filter(self._may_change, self._pending)) if self._pending else ():
            for offset, move in self._pending.pop(owners).take():
                self._add(offset, move)

    def has_due_moves(self, optimizer: int | None) -> bool:
        return bool(self._pending) and any(self._is_open(owners, optimizer) for owners in self._pending)

    def synchronize(self) -> None:
        self._vector.synchronize()

    def read(self, offset: int, values: memoryview) -> None:
        floats = torch.frombuffer(values, dtype=torch.float32)
        self._read_mixed(offset, floats)
        if offset + len(values) // 4 > self._bounds[-1]:
            floats[max(self._bounds[-1] - offset, 0):].zero_()
            for index, start, part in _parts(self._copied_bounds, offset, floats):
                self._copied[index].read(start - self._copied_bounds[index], part)

    def add(self, offset: int, values: memoryview) -> None:
        floats = torch.frombuffer(values, dtype=torch.float32)
        if len(self._owners) == 1 and (not self._owners[0] or self._may_change(self._owners[0])):
            self._add(offset, floats)
            return
        for index, start, part in _parts(self._owner_bounds, offset, floats):
            if self._may_change(self._owners[index]):
                self._add(start, part)
            else:
                self._pending[self._owners[index]].add(start, part)

    def assign(self, offset: int, values: memoryview) -> None:
        floats = torch.frombuffer(values, dtype=torch.float32)
        for index, start, part in _parts(self._owner_bounds, offset, floats):
            if self._may_change(self._owners[index]):
                self.state_copies.assign(start, part, self._vector)
                self._vector.assign(start, part)
            else:
                self._assign_later(self._pending[self._owners[index]], start, part)
        changed = [self._copied[index].entry for index, start, part in _parts(self._copied_bounds, offset, floats)
                   if self._copied[index].receive(start - self._copied_bounds[index], part, self._has_joined)]
        if self._has_joined:
            self._report_buffers(changed)
        else:
            self._replaced += changed

    def complete_join(self) -> None:
        self._has_joined = True
        self.state_copies.note_start()
        replaced = list(dict.fromkeys(self._replaced))
        self._report_buffers(replaced)
        if frozen := [entry.name for entry in replaced if entry.parameter is not None]:
            LOG.info("starling: the frozen parameters %s differed from the group's, and were replaced", listed(frozen))

    def sample(self) -> Sample:
        tensors = [entry.memory for entry in self._selection.trained or self._mixed]
        return TorchSample([tensor for tensor in tensors if tensor.numel()] or tensors)

    def _assign_later(self, pending: PendingMoves, offset: int, values: Tensor) -> None:
        """Lets an assignment wait as a move. Diverged weights are overwritten at once, because no move repairs NaN."""
        current = torch.empty_like(values)
        self._read_mixed(offset, current)
        move = values - current
        if move.abs().max() <= 2 * values.abs().max():
            pending.add(offset, move)
            return
        pending.add_to(offset, waiting := torch.zeros_like(values))
        self.state_copies.assign(offset, values - waiting, self._vector)
        self._vector.assign_untracked(offset, values - waiting)

    def _report_buffers(self, replaced: Sequence[Entry]) -> None:
        """Warns once. BatchNorm's count of batches differs between all members, and belongs to its statistics."""
        names = [entry.name for entry in replaced if entry.parameter is None and entry.key != "num_batches_tracked"]
        if names and self._reports_buffers:
            self._reports_buffers = False
            LOG.warning("starling: the buffers %s differed from the group's, and were replaced. To keep this member's "
                        'own, name them in exclude, or pass buffers="statistics" as in Starling 0.3; buffers="all" '
                        "copies them without this warning", listed(names))

    def _add(self, offset: int, floats: Tensor) -> None:
        self._vector.add(offset, floats)
        self.state_copies.add(offset, floats)

    def _read_mixed(self, offset: int, floats: Tensor) -> None:
        self._vector.read(offset, floats)
        for moves in self._pending.values():
            moves.add_to(offset, floats)

    def _may_change(self, owners: frozenset[int]) -> bool:
        return self._is_open(owners, self._stepping)

    def _is_open(self, owners: frozenset[int], stepping: int | None) -> bool:
        return stepping is None or not owners or stepping in owners or all(
            self._steps - self._last_steps.get(owner, 0) > STOPPED_AFTER_STEPS for owner in owners)


def _parts(bounds: Sequence[int], offset: int, values: Tensor) -> Iterator[tuple[int, int, Tensor]]:
    """Cuts a fragment at `bounds`, and yields the index of each interval, and the offset and values of its part."""
    length = values.numel()
    for index in overlapping(bounds, offset, offset + length):
        start, end = max(offset, bounds[index]), min(offset + length, bounds[index + 1])
        yield index, start, values if end - start == length else values[start - offset:end - offset]
