"""Lets `finish` average the model that an optimizer's `eval` computes, as a schedule-free optimizer's does."""
from __future__ import annotations

import contextlib
import functools
from typing import Any, Callable, Sequence

import torch
from torch import Tensor

from ._optimizers import optimizers_and_wrappers, parameters_of, wrapped
from ._torch_tensors import Entry
from ._torch_state_copies import ROUNDING, StateCopies


class EvaluationWeights:
    """Sets the weights, and all copies of them in the optimizer, to the weights of `eval` until the next step.

    Gossip gives the copies the moves of the weights, but does not bring those of two members closer. After a mean of
    the weights alone, `eval` would therefore compute another model on each member, and a worse one. But `eval` and
    `train` take weighted means of the weights and their copies, and so leave a model alone that equals all of them.
    """

    def __init__(self, entries: Sequence[Entry], copies: StateCopies) -> None:
        self._entries, self._copies = entries, copies
        self._optimizers = list(filter(_has_own_eval, copies.optimizers))
        # The ids of the optimizers whose `eval` the script has called. An optimizer may have no flag of its own.
        self._evaluating: set[int] = set()
        # By the parameter's index: the weights and each copy, minus the weights of `eval`.
        self._lags: dict[int, list[Tensor]] = {}
        # Only then does a step have to call `resume`.
        self.is_interrupted = False

    def watch(self, cleanup: contextlib.ExitStack) -> None:
        for optimizer in self._optimizers:
            for name in filter(functools.partial(hasattr, optimizer), ("eval", "train")):
                cleanup.enter_context(wrapped(optimizer, name, functools.partial(self._switch, optimizer, name)))

    def _switch(self, optimizer: Any, name: str, call: Callable[[], Any]) -> Any:
        (self._evaluating.add if name == "eval" else self._evaluating.discard)(id(optimizer))
        self.is_interrupted = True
        return call()

    @torch.no_grad()
    def install(self) -> None:
        """Precedes a final mean."""
        for optimizer in self._optimizers:
            tensors = self._tensors_of(optimizer)
            if id(optimizer) in self._evaluating or all(map(_are_equal, tensors.values())):
                continue
            evaluated = _evaluated(optimizer, [weights for weights, *_ in tensors.values()])
            self._evaluating.discard(id(optimizer))
            for (index, own), new in zip(tensors.items(), evaluated):
                if not torch.equal(own[0], new):
                    self._lags[index], self.is_interrupted = [each - new.to(each) for each in own], True
                    for each in own:
                        each.copy_(new)

    @torch.no_grad()
    def resume(self, stepping: Any) -> None:
        """Precedes a step, and gives its tensors their lags back, unless the script has loaded other values since."""
        self._evaluating -= {id(each) for each in self._optimizers if stepping in optimizers_and_wrappers(each)}
        for index, own in self._tensors_of(stepping).items() if self._lags else ():
            lags, size = self._lags.pop(index, []), _norm(own[0])
            # A lag beyond the size of the weights is left from a divergence, which it would repeat.
            if len(lags) == len(own) and _norm(lags[0]) <= size and all(
                    _norm(each.to(own[0]) - own[0]) <= ROUNDING * size for each in own):
                for each, lag in zip(own, lags):
                    each.add_(lag.to(each))
        self.is_interrupted = bool(self._lags or self._evaluating)

    def _tensors_of(self, optimizer: Any) -> dict[int, list[Tensor]]:
        """Returns the weights and their copies, by the index of each of the optimizer's parameters that has a copy."""
        parameters, kinds = set(map(id, parameters_of(optimizer))), self._copies.current()
        return {index: [entry.memory.detach(), *copies] for index, entry in enumerate(self._entries)
                if id(entry.tensor) in parameters and (copies := [kind[index] for kind in kinds if index in kind])}


def _evaluated(optimizer: Any, weights: Sequence[Tensor]) -> list[Tensor]:
    """Returns the weights after `eval`, and leaves the optimizer and the weights as they were."""
    flags, before = _flags(optimizer), [each.clone() for each in weights]
    optimizer.eval()
    evaluated = [each.clone() for each in weights]
    if hasattr(optimizer, "train") and (flags != _flags(optimizer) or not all(map(torch.equal, before, evaluated))):
        optimizer.train()
    for each, values in zip(weights, before):
        each.copy_(values)
    return evaluated


def _flags(optimizer: Any) -> list[Any]:
    """Returns the settings in which an optimizer may keep its mode."""
    return [value for settings in (vars(optimizer), *optimizer.param_groups) for value in settings.values()
            if isinstance(value, (bool, str))]


def _has_own_eval(optimizer: Any) -> bool:
    """A wrapper, such as Accelerate's, may only pass the call on."""
    return [each for each in optimizers_and_wrappers(optimizer) if callable(getattr(each, "eval", None))] == [optimizer]


def _are_equal(tensors: Sequence[Tensor]) -> bool:
    return all(torch.equal(each.to(tensors[0]), tensors[0]) for each in tensors)


def _norm(tensor: Tensor) -> float:
    return float(tensor.float().norm())
