"""Finds out what a user's loss takes its labels for, by watching which of PyTorch's losses it calls."""
from __future__ import annotations

import contextlib
import inspect
import pickle
import warnings
from typing import Any, NamedTuple

import torch
from torch.nn import functional

from ._generators import preserved_generators
from ._label_coding import DEFAULT_IGNORED
from ._pickles import dumps

_OF_INDICES = (functional.cross_entropy, functional.nll_loss, functional.multi_margin_loss)
_OF_PROBABILITIES = (functional.binary_cross_entropy, functional.binary_cross_entropy_with_logits)


class LabelUse(NamedTuple):
    """
    Attributes:
        is_binary: whether the loss is one for two classes.
        takes_indices: whether it passes the labels on, unchanged, as indices of outputs.
        takes_probabilities: whether it passes them on, unchanged, as probabilities of class 1.
        ignored: the label for which it computes nothing.
    """

    is_binary: bool = False
    takes_indices: bool = False
    takes_probabilities: bool = False
    ignored: int = DEFAULT_IGNORED


class _Found(BaseException):
    """Ends the call, whose made-up output may not fit the loss."""


class _AnyOutput:
    """Stands for a dict or an object of outputs."""

    def __init__(self, scores: torch.Tensor) -> None:
        self._scores = scores

    def __getitem__(self, key: Any) -> torch.Tensor:
        if not isinstance(key, str):
            raise KeyError(key)
        return self._scores

    def __getattr__(self, name: str) -> torch.Tensor:
        return self._scores


class _AnyModule(torch.nn.Linear):
    """Stands for the module of a loss that reads some of its layers."""

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or name in ("weight", "bias"):
            return super().__getattr__(name)
        return self


def _hides_negative_label(passed: torch.Tensor, labels: torch.Tensor) -> bool:
    """Whether the loss has replaced the lowest label with one of the others, as it does to mask those samples."""
    is_kept = labels != labels.min()
    return bool(labels.min() < 0 and passed.shape == labels.shape and torch.equal(passed[is_kept], labels[is_kept])
                and torch.isin(passed[~is_kept], labels[is_kept]).all())


def label_use(loss: Any, labels: Any) -> LabelUse:
    """Calls a copy of the loss on some labels, in the shape of a batch. A loss that fails tells nothing."""
    given = torch.as_tensor(labels)
    given = given.float() if given.is_floating_point() else given.long()
    found = LabelUse()

    class Watch(torch.overrides.TorchFunctionMode):
        def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
            nonlocal found
            if function not in (*_OF_INDICES, *_OF_PROBABILITIES, functional.soft_margin_loss):
                return function(*args, **(kwargs or {}))
            arguments = inspect.signature(function).bind(*args, **(kwargs or {})).arguments
            passed, all_labels = arguments["target"].flatten().cpu().float(), given.flatten().float()
            is_same = torch.equal(passed, all_labels)
            ignored = arguments.get("ignore_index", DEFAULT_IGNORED) if is_same else DEFAULT_IGNORED
            # The loss may also drop the unlabelled samples itself.
            for label in (all_labels.min(), all_labels.max()):
                if function in _OF_INDICES and len(passed) and torch.equal(passed, all_labels[all_labels != label]):
                    is_same, ignored = True, int(label)
            if function in _OF_INDICES and _hides_negative_label(passed, all_labels):
                is_same, ignored = True, int(all_labels.min())
            found = LabelUse(function not in _OF_INDICES, is_same and function in _OF_INDICES,
                             is_same and function in _OF_PROBABILITIES, ignored)
            raise _Found()

    copy = pickle.loads(dumps(loss, "loss"))
    with contextlib.suppress(_Found), preserved_generators(), warnings.catch_warnings():
        warnings.simplefilter("ignore")
        for shape in ((len(given), 1), (len(given),), (len(given), 2)):
            scores = torch.full(shape, 0.5)
            for output in (scores, _AnyOutput(scores), (scores,) * 2, (scores,) * 3):
                for more in ({}, {"model": _AnyModule(1, 1)}):
                    with contextlib.suppress(Exception), Watch():
                        copy(output, given.clone(), **more)
    return found
