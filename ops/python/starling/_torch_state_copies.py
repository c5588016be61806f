"""Finds copies of the weights in optimizers, such as float32 master weights, and keeps them in step with gossip."""
from __future__ import annotations

import dataclasses
import itertools
from collections import defaultdict
from typing import Any, Iterator, Mapping, NamedTuple, Sequence

import torch
from torch import Tensor

from ._divergence import MOMENTS
from ._log import LOG
from ._torch_tensors import Entry
from ._torch_vector import TorchVector
from ._torch_wrappers import plain

# The statistics of torch.optim. They are never copies, although a gradient can equal the weights.
STATISTICS = frozenset({*MOMENTS, "prev", "step_size", "step", "eta", "mu", "mu_product"})
ROUNDING = 2 ** -7
# A copy may lag behind the weights by this share of their deviation. With fewer values, chance could be as close.
MAX_LAG = 0.25
MIN_VALUES = 8
# Unrelated state is at least a whole deviation away from the weights, once a velocity has forgotten the start.
RESEMBLANCE = 0.75
SETTLED_STEPS = 256

# An optimizer's index, its attribute, and the key within a parameter's state.
Kind = tuple[int, str, Any]


class Gap(NamedTuple):
    """Squared norms: of the state minus the weights, of the weights minus their means, and of a copy's largest lag."""

    distance: float
    deviation: float
    tolerance: float


class StateCopies:
    """The tensors from which an optimizer computes the next weights. Without the moves, they would undo the mixing.

    A kind of state is a copy if its values are close to the weights, over all parameters together. It remains one
    when it drifts away later, as the initial weights of MADGRAD and Prodigy do.
    """

    def __init__(self, entries: Sequence[Entry], optimizers: Sequence[Any]) -> None:
        self._entries = entries
        self._indices = {id(entry.tensor): index for index, entry in enumerate(entries)}
        self.optimizers = optimizers
        self._kinds: set[Kind] = set()
        self._confirmed: set[Kind] = set()
        self._squared_starts: list[float] = []
        self._warnings: set[str] = set()
        self._identities: list[int] = []
        # Each vector covers consecutive tensors. The flag marks copies that are more precise than the weights.
        self._vectors: list[tuple[TorchVector, bool]] = []

    def note_start(self) -> None:
        """Notes the size of the weights before the first step."""
        self._squared_starts = [_squared_norm(entry.memory) for entry in self._entries] if self.optimizers else []

    def review(self, steps: int) -> None:
        """Looks for further copies after so many steps of an optimizer."""
        self._kinds = set(self._confirmed)
        for kind, copies in self._candidates().items():
            if kind in self._confirmed:
                continue
            gap = self._gap(copies)
            # The iterate z of Defazio et al. (2024) strays far, so after a resume its values do not show what it is.
            if kind[2] == "z" and (hasattr(self.optimizers[kind[0]], "eval")
                                   or any(hasattr(each, "train_mode") for each in self.optimizers)):
                self._confirmed.add(kind)
            elif gap.distance < gap.tolerance:
                # After one step, a velocity differs from the weights by their start, which may be near zero.
                may_be_velocity = steps == 1 and sum(self._squared_starts[index] for index in copies) <= gap.tolerance
                (self._kinds if may_be_velocity else self._confirmed).add(kind)
            elif steps >= SETTLED_STEPS and gap.distance < RESEMBLANCE ** 2 * gap.deviation:
                self._warn(f"'{kind[2] or kind[1]}' in the optimizer's state resembles the weights, but is too far "
                           f"from them to be mixed as a copy. If {type(self.optimizers[kind[0]]).__name__} computes "
                           "weights from it, the members' models drift apart: join with a new optimizer")
        self._kinds |= self._confirmed

    def current(self) -> list[dict[int, Tensor]]:
        """Returns each kind of copy, by the index of the parameter."""
        return [copies for kind, copies in self._candidates().items() if kind in self._kinds]

    def _warn(self, text: str) -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            LOG.warning("starling: %s", text)

    def refresh(self, weights: TorchVector) -> None:
        """Looks the copies up again, because an optimizer may replace or drop its state at any step."""
        if not self._kinds and not self._vectors:
            return
        kinds = self.current()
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
        for number, optimizer in enumerate(self.optimizers):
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

    def _gap(self, copies: Mapping[int, Tensor]) -> Gap:
        distance = size = deviation = 0.0
        for index, copy in copies.items():
            weights = self._entries[index].memory.detach().float()
            distance += _squared_norm(copy.to(weights) - weights)
            size += _squared_norm(weights)
            if weights.numel() >= MIN_VALUES:
                deviation += _squared_norm(weights - weights.mean())
        return Gap(distance, deviation, ROUNDING ** 2 * size + MAX_LAG ** 2 * deviation)


def _squared_norm(tensor: Tensor) -> float:
    return float(tensor.detach().float().square().sum())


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
