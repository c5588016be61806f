"""Computes a user's metrics over a whole set, from the batches that Java evaluates."""
from __future__ import annotations

import inspect
import math
from typing import Any, Callable, Mapping

import torch
from torch import Tensor
from torch.utils._pytree import tree_flatten, tree_unflatten

from . import Refusal


class MetricsPass:
    """One evaluation of one model. A metric is a function, or has `reset`, `update` and `compute`."""

    def __init__(self, metrics: Mapping[str, Any], device: torch.device | None) -> None:
        self.rows = 0
        self._metrics = {name: _checked(name, each) for name, each in metrics.items()}
        self._streaming = [each for each in self._metrics.values() if _is_streaming(each)]
        self._need_all = [name for name, each in self._metrics.items()
                          if not _is_streaming(each) and _parameters(each) != ["loss"]]
        self._batches: list[tuple[list[Any], Any]] = []
        self._has_diverged = False
        for each in self._streaming:
            each.reset()
            if isinstance(each, torch.nn.Module):
                each.to(device or "cpu")

    def add(self, rows: int, arguments: Callable[[], tuple[Any, Any]]) -> None:
        """`arguments` returns the output and the target of a batch."""
        self.rows += rows
        if self._has_diverged or not (self._streaming or self._need_all):
            return
        output, target = arguments()
        # Libraries raise an error for NaN, but a diverged learner must not fail the run.
        self._has_diverged = any(each.isnan().any() for each in tree_flatten(output)[0] if isinstance(each, Tensor))
        if self._has_diverged or isinstance(target, Tensor) and not target.numel():
            return
        if self._need_all:
            leaves, structure = tree_flatten((output, target))
            self._batches.append(([each.to("cpu", copy=True) if isinstance(each, Tensor) else each for each in leaves],
                                  structure))
        for each in self._streaming:
            each.update(output, target)

    def values(self, loss: float) -> list[float]:
        """Returns NaN for a model that has diverged."""
        if self._has_diverged or not math.isfinite(loss):
            return [math.nan] * len(self._metrics)
        whole = self._concatenated() if self._need_all else ()
        return [_number(name, each.compute() if _is_streaming(each) else _call(each, whole, loss))
                for name, each in self._metrics.items()]

    def _concatenated(self) -> tuple[Any, ...]:
        try:
            structure, = {repr(structure): structure for _, structure in self._batches}.values()
            return tree_unflatten([torch.cat(parts) for parts in zip(*(leaves for leaves, _ in self._batches))],
                                  structure)
        except (RuntimeError, TypeError, ValueError):
            raise Refusal(f"the metric {self._need_all[0]} is a function, and gets the whole set at once, but the"
                          " batches cannot be concatenated: give them one shape, or use an object with reset, update"
                          " and compute, as in TorchMetrics") from None


def _is_streaming(metric: Any) -> bool:
    return all(hasattr(metric, each) for each in ("reset", "update", "compute"))


def _checked(name: str, metric: Any) -> Any:
    if inspect.isclass(metric) or not (callable(metric) or _is_streaming(metric)):
        raise Refusal(f"the metric {name} must be a function, or an object with reset, update and compute, but is"
                      f" {'a class' if inspect.isclass(metric) else 'of type ' + type(metric).__name__}")
    return metric


def _parameters(function: Any) -> list[str]:
    try:
        return list(inspect.signature(function).parameters)
    except ValueError:  # A built-in function.
        return []


def _call(function: Any, whole: tuple[Any, ...], loss: float) -> Any:
    declared = _parameters(function)
    # scikit-learn takes the targets first, and most of its metrics would accept them second without an error.
    arguments = () if declared == ["loss"] else whole[::-1] if declared[:1] == ["y_true"] else whole
    try:
        return function(*arguments, **({"loss": loss} if "loss" in declared else {}))
    except OverflowError:  # As math.exp raises for the loss of a model that is diverging.
        return math.nan


def _number(name: str, value: Any) -> float:
    try:
        return float(value)
    except (RuntimeError, TypeError, ValueError):
        found = f"the shape {list(value.shape)}" if hasattr(value, "shape") else f"a {type(value).__name__}"
        raise Refusal(f"the metric {name} must return one number, but returned {found}: average it, or make a metric"
                      " of each part") from None
