"""Turns a module's output into its loss, and into the predictions that Java scores."""
from __future__ import annotations

from typing import Any, Callable, Mapping, NamedTuple, Sequence

import torch
from torch import Tensor
from torch.nn import functional

from . import Refusal
from .instance import Instance, Recipe

_TINY = torch.finfo(torch.float32).tiny
_OF_CLASS_SCORES = ("cross_entropy", "nll_loss", "multi_margin_loss", "softmax", "log_softmax", "logsumexp",
                    "binary_cross_entropy", "binary_cross_entropy_with_logits")


class Batch(NamedTuple):
    """
    Attributes:
        inputs: the arguments of the module.
        targets: a class index or a number per sample, as float32.
        weights: a weight per sample; None for equal ones.
        labels: what the user's loss gets, if that is not `targets`.
        label_shape: the shape of one label in the user's data; None for a table.
        is_labelled: a flag per sample, if some have the label that the loss ignores. Their target is NaN.
        has_negative_classes: whether a label of the data is below 0.
    """

    inputs: Sequence[Any]
    targets: Tensor
    weights: Tensor | None = None
    labels: Tensor | None = None
    label_shape: tuple[int, ...] | None = None
    is_labelled: Tensor | None = None
    has_negative_classes: bool = False

    def copy(self) -> Batch:
        """Returns a batch with its own inputs, which a module may change in place."""
        return self._replace(inputs=map_tensors(self.inputs, lambda tensor: tensor.detach().clone()))


def map_tensors(value: Any, function: Callable[[Tensor], Tensor]) -> Any:
    if isinstance(value, Tensor):
        return function(value)
    if isinstance(value, Mapping):
        return {name: map_tensors(each, function) for name, each in value.items()}
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        return type(value)(*(map_tensors(each, function) for each in value))
    return [map_tensors(each, function) for each in value] if isinstance(value, (tuple, list)) else value


class Objective:
    """The loss of one instance.

    Attributes:
        takes_probabilities: whether the user's loss has passed the scores to `binary_cross_entropy`.
    """

    def __init__(self, recipe: Recipe, instance: Instance) -> None:
        self._name, self._classes, self._own_loss = recipe.name, recipe.classes, instance.loss
        self._is_loss_checked = self._needs_indices = self.takes_probabilities = False

    def scores(self, output: Any, rows: int) -> Tensor:
        """Returns the logits, probabilities or predicted numbers, with a row per sample."""
        if isinstance(output, Tensor) and output.shape == (rows, self._classes or 1):
            return output
        output = _main_part(output)
        if isinstance(output, Tensor):
            # squeeze() drops the dimension of a batch of one sample too.
            scores = output if output.ndim == 2 else output.reshape(rows, -1) if output.numel() % rows == 0 else None
            if scores is not None and len(scores) == rows and self._fits(scores.shape[1], output.shape):
                return scores
        found = f"the shape {list(output.shape)}" if isinstance(output, Tensor) else type(output).__name__
        task = f"{self._classes} classes" if self._classes else "a regression"
        raise Refusal(f"{self._name} returned {found} for {rows} samples, but must return a tensor of the shape"
                      f" [{rows}, {max(1, self._classes)}] for {task}")

    def _fits(self, width: int, shape: Sequence[int]) -> bool:
        if not self._classes:
            return width == 1 or self._own_loss is not None
        # The labels need not show every class. An output per token or pixel is no such case.
        return width == self._classes or (width > self._classes and width in shape) or (width, self._classes) == (1, 2)

    def predictions(self, scores: Tensor, are_probabilities: bool) -> Tensor:
        """Returns the probability of each class of the labels, or the predicted number."""
        scores = scores.float()
        if not self._classes:
            return scores[:, :1]
        if scores.shape[1] == 1:
            scores = torch.cat([1 - scores if are_probabilities else torch.zeros_like(scores), scores], 1)
        if are_probabilities:
            scores = scores.clamp_min(_TINY)
        return (scores / scores.sum(1, keepdim=True) if are_probabilities else scores.softmax(1))[:, :self._classes]

    def loss(self, output: Any, scores: Tensor, batch: Batch, are_probabilities: bool) -> Tensor:
        """Returns the mean loss. `are_probabilities` matters only to the standard loss."""
        weights = batch.weights
        if self._own_loss is not None:
            loss = self._call_own_loss(output, scores, batch)
        else:
            targets = batch.targets
            if batch.is_labelled is not None:
                scores, targets = scores[batch.is_labelled], targets[batch.is_labelled]
                weights = None if weights is None else weights[batch.is_labelled]
            loss = self._standard_loss(scores, targets, are_probabilities, "mean" if weights is None else "none")
        if weights is not None:
            loss = loss.reshape(-1) * weights
        return loss.mean() if loss.ndim else loss

    def _standard_loss(self, scores: Tensor, targets: Tensor, are_probabilities: bool, reduction: str) -> Tensor:
        if not self._classes:
            return functional.mse_loss(scores[:, 0], targets, reduction=reduction) / 2
        if are_probabilities:
            # binary_cross_entropy raises an error for the NaN of a diverged model.
            logs = self.predictions(scores, True).clamp_min(_TINY).log()
            return functional.nll_loss(logs, targets.long(), reduction=reduction)
        if scores.shape[1] == 1:
            return functional.binary_cross_entropy_with_logits(scores[:, 0], targets, reduction=reduction)
        return functional.cross_entropy(scores, targets.long(), reduction=reduction)

    def _call_own_loss(self, output: Any, scores: Tensor, batch: Batch) -> Tensor:
        assert self._own_loss is not None
        rows, width = scores.shape
        # Labels such as -1 and 1 cannot be indices of several outputs.
        are_given = batch.labels is not None and not self._needs_indices and (
            width == 1 or batch.is_labelled is not None or batch.labels.is_floating_point())
        labels = batch.labels if batch.labels is not None and are_given else batch.targets.detach()
        if width == 1 or not self._classes:
            labels = labels.float()
        elif not are_given:
            labels = labels.long()
        if batch.label_shape is not None:
            labels = labels.view(rows, *batch.label_shape)
        elif width == 1:
            # Shapes that differ would broadcast to all pairs of samples.
            labels = labels.view(_main_part(output).shape)
        if self._is_loss_checked or rows == 1 and not are_given:
            loss = self._own_loss(output, labels)
        else:
            watch = _LossWatch(scores, labels, are_given and batch.has_negative_classes)
            try:
                with watch:
                    loss = self._own_loss(output, labels)
            except _NeedsIndices:
                self._needs_indices = True
                return self._call_own_loss(output, scores, batch)
            if width > self._classes > 0 and not watch.has_softmax_of_all:
                raise Refusal(f"{self._name} returned {width} values per sample for {self._classes} classes, and the"
                              " loss does not take them for logits: return the scores of the classes, or those first")
            self.takes_probabilities |= watch.takes_probabilities
            # Until a negative label comes, it is open what the loss does with one.
            is_open = are_given and batch.has_negative_classes and not (labels < 0).any()
            self._is_loss_checked = rows > 1 and not is_open
        is_weighted = batch.weights is not None
        if not isinstance(loss, Tensor) or loss.numel() not in (rows, rows if is_weighted else 1):
            raise Refusal("the loss must return a tensor with one value per sample"
                          + (", because the samples have weights" if is_weighted else ", or their mean"))
        return loss


class _NeedsIndices(Exception):
    """The loss has taken a negative label for a probability."""


class _LossWatch(torch.overrides.TorchFunctionMode):
    """Records how a loss uses the scores, and rejects an operation that pairs each output with all targets.

    Only what comes from the output has a gradient, so a ranking loss may pair outputs, or targets, among themselves.
    """

    def __init__(self, scores: Tensor, targets: Tensor, has_negative_classes: bool) -> None:
        super().__init__()
        self._scores, self._shape, self._has_negative_classes = scores, list(targets.shape), has_negative_classes
        self.has_softmax_of_all = self.takes_probabilities = False

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name, rows = getattr(function, "__name__", ""), self._shape[0]
        if name in _OF_CLASS_SCORES and args:
            self.has_softmax_of_all |= args[0].shape[-1:] == self._scores.shape[-1:]
        if name.startswith("binary_cross_entropy") and len(args) > 1:
            self.takes_probabilities |= name == "binary_cross_entropy" and args[0].data_ptr() == self._scores.data_ptr()
            if self._has_negative_classes and (args[1] < 0).any():
                raise _NeedsIndices()
        result = function(*args, **(kwargs or {}))
        if isinstance(result, Tensor) and result.shape == (rows, rows):
            operands = {(tuple(each.shape), each.requires_grad) for each in args if isinstance(each, Tensor)}
            if any({((rows, 1), flag), ((rows,), not flag)} <= operands for flag in (False, True)):
                raise ValueError(f"the loss broadcasts the shapes [{rows}, 1] and [{rows}] to all pairs of samples. The"
                                 f" target has the shape {self._shape}: use target.view_as(output), or the shape"
                                 f" [1, {rows}] if you mean all pairs")
        return result


def _main_part(output: Any) -> Any:
    if isinstance(output, Mapping) and output:
        return output.get("logits", next(iter(output.values())))
    return output[0] if isinstance(output, (tuple, list)) and output else output
