"""Finds copies of the weights in optimizers, such as float32 master weights, and keeps them in step with gossip."""
from __future__ import annotations

import dataclasses
import itertools
from collections import defaultdict
from typing import Any, Iterator, Mapping, Sequence

import torch
from torch import Tensor

from ._divergence import MOMENTS
from ._torch_selection import Entry
from ._torch_vector import TorchVector
from ._torch_wrappers import plain

# The statistics of torch.optim. They are never copies, although a gradient can equal the weights.
STATISTICS = frozenset({*MOMENTS, "prev", "step_size", "step", "eta", "mu", "mu_product"})
ROUNDING = 2 ** -7
# A copy may lag behind the weights by this share of their deviation. With fewer values, chance could be as close.
MAX_LAG = 0.25
MIN_VALUES = 8

# An optimizer's index, its attribute, and the key within a parameter's state.
Kind = tuple[int, str, Any]


class StateCopies:
    """The tensors from which an optimizer computes the next weights. Without the moves, they would undo the mixing.

    A kind of state is a copy if its values are close to the weights, over all parameters together. It remains one
    when it drifts away later, as the initial weights of MADGRAD and Prodigy do.
    """

    def __init__(self, entries: Sequence[Entry], optimizers: Sequence[Any]) -> None:
        self._entries = entries
        self._indices = {id(entry.tensor): index for index, entry in enumerate(entries)}
        self._optimizers = optimizers
        self._kinds: set[Kind] = set()
        self._confirmed: set[Kind] = set()
        self._identities: list[int] = []
        # Each vector covers consecutive tensors. The flag marks copies that are more precise than the weights.
        self._vectors: list[tuple[TorchVector, bool]] = []

    def review(self, is_first_step: bool = False) -> None:
        """Looks for further copies. One step from zero, a velocity equals the weights too, so that needs a recheck."""
        self._kinds = {kind for kind, copies in self._candidates().items()
                       if kind in self._confirmed or self._are_close(copies)}
        if not is_first_step:
            self._confirmed |= self._kinds

    def refresh(self, weights: TorchVector) -> None:
        """Looks the copies up again, because an optimizer may replace or drop its state at any step."""
        if not self._kinds and not self._vectors:
            return
        kinds = [copies for kind, copies in self._candidates().items() if kind in self._kinds]
        identities = [copy.data_ptr() for copies in kinds for copy in copies.values()]
        if identities == self._identities:
            return
        self._identities, self._vectors = identities, []
        for copies in kinds:
            for _, run in itertools.groupby(enumerate(sorted(copies)), lambda pair: pair[1] - pair[0]):
                indices = [index for _, index in run]
                entries = [dataclasses.replace(self._entries[index], parameter=copies[index]) for index in indices]
                is_wider = any(copies[index].element_size() > self._entries[index].tensor.element_size()
                               for index in indices)
                self._vectors.append((weights.parallel(indices[0], entries), is_wider))

    def add(self, offset: int, values: Tensor) -> None:
        for vector, _ in self._vectors:
            vector.add(offset, values)

    def assign(self, offset: int, values: Tensor, weights: TorchVector) -> None:
        """Precedes the assignment to `weights`. Master weights take the values, and other copies keep their lag."""
        for vector, is_wider in self._vectors:
            if is_wider:
                vector.assign(offset, values)
            else:
                weights.read(offset, current := torch.zeros_like(values))
                vector.read(offset, lag := current.clone())
                lag -= current
                # A lag beyond the size of the weights is left from a divergence, which it would repeat.
                vector.assign(offset, values + lag if lag.norm() <= values.norm() else values)

    def _candidates(self) -> dict[Kind, dict[int, Tensor]]:
        """Returns each tensor of a parameter's size once, by its kind and the parameter's index."""
        found: dict[Kind, dict[int, Tensor]] = defaultdict(dict)
        seen = set()
        for number, optimizer in enumerate(self._optimizers):
            for attribute, key, parameter, value in _values_by_parameter(optimizer):
                index = self._indices.get(id(parameter))
                if index is None or value is parameter or not _is_dense_float(value):
                    continue
                copy, weights = plain(value).detach(), self._entries[index].memory
                fits = copy.shape == weights.shape or copy.shape == (weights.numel(),) and copy.is_contiguous()
                if fits and copy.data_ptr() != weights.data_ptr() and copy.data_ptr() not in seen:
                    seen.add(copy.data_ptr())
                    found[number, attribute, key][index] = copy.view(weights.shape)
        return found

    def _are_close(self, copies: Mapping[int, Tensor]) -> bool:
        squared_distance = squared_tolerance = 0.0
        for index, copy in copies.items():
            weights = self._entries[index].memory.detach().float()
            squared_distance += float((copy.to(weights) - weights).square().sum())
            squared_tolerance += ROUNDING ** 2 * float(weights.square().sum())
            if weights.numel() >= MIN_VALUES:
                squared_tolerance += MAX_LAG ** 2 * float((weights - weights.mean()).square().sum())
        return squared_distance < squared_tolerance


def _is_dense_float(value: Any) -> bool:
    return isinstance(value, Tensor) and value.is_floating_point() and value.layout == torch.strided


def _values_by_parameter(optimizer: Any) -> Iterator[tuple[str, Any, Any, Any]]:
    """Yields the attribute, key, parameter and value of what an optimizer keeps for a parameter, except statistics.

    It may be in a dict by parameter, such as `state`, or in lists in the parameters' order, as in Apex.
    """
    parameters = [each for group in optimizer.param_groups for each in group["params"]]
    for attribute, held in vars(optimizer).items():
        if isinstance(held, (dict, Mapping)):  # The check for the abstract class is slow.
            for parameter, state in held.items():
                for key, value in state.items() if isinstance(state, (dict, Mapping)) else [(None, state)]:
                    if key not in STATISTICS:
                        yield attribute, key, parameter, value
        elif isinstance(held, (list, tuple)) and held is not optimizer.param_groups:
            if len(values := list(_leaves(held))) == len(parameters):
                for parameter, value in zip(parameters, values):
                    yield attribute, None, parameter, value


def _leaves(held: Any) -> Iterator[Any]:
    if isinstance(held, Mapping):
        yield from _leaves(held.get("params", []))
    elif isinstance(held, (list, tuple)):
        for each in held:
            yield from _leaves(each)
    else:
        yield held
