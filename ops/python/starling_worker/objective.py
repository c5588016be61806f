"""Turns a module's output into its loss, and into the predictions that Java scores."""
from __future__ import annotations

import functools
from typing import Any, Callable, Mapping, NamedTuple, Sequence

import torch
from torch import Tensor
from torch.nn import functional
from torch.utils._pytree import tree_flatten

from . import Refusal
from .custom_task import CustomTask
from .instance import Instance, Recipe

_TINY = torch.finfo(torch.float32).tiny
_OF_CLASS_SCORES = ("cross_entropy", "nll_loss", "multi_margin_loss", "softmax", "log_softmax", "logsumexp",
                    "binary_cross_entropy", "binary_cross_entropy_with_logits")
_OF_CLASS_LABELS = ("cross_entropy", "nll_loss", "multi_margin_loss", "binary_cross_entropy", "soft_margin_loss")
# The beginnings of the names of operations that take indices, by the positions of the arguments that may hold them.
_OF_INDICES = ((slice(0, 1), ("one_hot", "embedding", "bincount")),
               (slice(1, 2), ("cross_entropy", "nll_loss", "multi_margin_loss", "take", "__getitem__", "__setitem__")),
               (slice(1, 3), ("gather", "scatter", "index_")))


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
        is_custom: whether the task is custom. The one input is then the collated batch, and the targets are zeros.
    """

    inputs: Sequence[Any]
    targets: Tensor
    weights: Tensor | None = None
    labels: Tensor | None = None
    label_shape: tuple[int, ...] | None = None
    is_labelled: Tensor | None = None
    has_negative_classes: bool = False
    is_custom: bool = False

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
        takes_classes: whether it has passed the labels, unchanged, to one of PyTorch's losses for classes.
        ignored: the `ignore_index` of that loss, if it has one.
    """

    def __init__(self, recipe: Recipe, instance: Instance) -> None:
        self._name, self._classes, self._own_loss = recipe.name, recipe.classes, instance.loss
        self._is_loss_checked = self._needs_indices = self.takes_probabilities = self.takes_classes = False
        self.ignored: int | None = None
        self._instance = instance

    def forward(self, batch: Batch) -> tuple[Any, Tensor]:
        """Returns the module's output, and the scores. In a custom task, each sample scores the loss of its batch."""
        if batch.is_custom:
            output, loss = self._custom_task.loss(*batch.inputs)
            return output, loss.float().expand(len(batch.targets), 1)
        output = self._instance(*batch.inputs)
        return output, self._scores(output, len(batch.targets))

    @functools.cached_property
    def _custom_task(self) -> CustomTask:
        return CustomTask(self._name, self._instance)

    def _scores(self, output: Any, rows: int) -> Tensor:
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
        hint = ". If a label marks unlabelled samples, make it -100" if self._classes > 2 and self._own_loss else ""
        raise Refusal(f"{self._name} returned {found} for {rows} samples, but must return a tensor of the shape"
                      f" [{rows}, {max(1, self._classes)}] for {task}{hint}")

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

    def metric_arguments(self, output: Any, scores: Tensor, batch: Batch) -> tuple[Any, Any]:
        """Returns the output and the target that a user's metric gets."""
        if batch.is_custom:
            return self._custom_task.metric_arguments(output, *batch.inputs)
        scores, targets = scores.float()[:, :max(1, self._classes)].squeeze(1), batch.targets
        if batch.is_labelled is not None:
            scores, targets = scores[batch.is_labelled], targets[batch.is_labelled]
        return scores, targets.long() if self._classes else targets

    def loss(self, output: Any, scores: Tensor, batch: Batch, are_probabilities: bool) -> Tensor:
        """Returns the mean loss. `are_probabilities` matters only to the standard loss."""
        if batch.is_custom:
            return scores[0, 0]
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
        are_given = batch.labels is not None and not self._needs_indices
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
            # Only with a negative class do the labels differ from their indices.
            may_differ, negative = are_given and batch.has_negative_classes, labels < 0
            watch = _LossWatch(self, scores, labels, batch.targets if may_differ else None)
            try:
                with watch:
                    loss = self._own_loss(output, labels)
            except _NeedsIndices:
                self._needs_indices = bool(negative.any())
                loss = self._call_own_loss(output, scores, batch._replace(labels=None))
                self._is_loss_checked &= self._needs_indices
                return loss
            if width > self._classes > 0 and not watch.has_softmax_of_all:
                raise Refusal(f"{self._name} returned {width} values per sample for {self._classes} classes, and the"
                              " loss does not take them for logits: return the scores of the classes, or those first")
            # Until a batch has labels of both signs, it is open what the loss does with them.
            is_open = may_differ and (negative.all() or not negative.any())
            self._is_loss_checked = rows > 1 and not is_open
        is_weighted = batch.weights is not None
        if not isinstance(loss, Tensor) or loss.numel() not in (rows, rows if is_weighted else 1):
            raise Refusal("the loss must return a tensor with one value per sample"
                          + (", because the samples have weights" if is_weighted else ", or their mean"))
        return loss


class _NeedsIndices(Exception):
    """The loss has taken a label for a probability or for the index of an output, which it is not."""


class _LossWatch(torch.overrides.TorchFunctionMode):
    """Records how a loss uses the scores, and rejects an operation that pairs each output with all targets.

    Only what comes from the output has a gradient, so a ranking loss may pair outputs, or targets, among themselves.
    """

    def __init__(self, objective: Objective, scores: Tensor, labels: Tensor, indices: Tensor | None) -> None:
        """`indices` are those of the labels' classes, if the two may differ."""
        super().__init__()
        self._objective, self._scores, self._shape = objective, scores, list(labels.shape)
        self._labels, self._indices = labels.flatten(), indices
        self.has_softmax_of_all = False

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name, rows, kwargs = getattr(function, "__name__", ""), self._shape[0], kwargs or {}
        if name in _OF_CLASS_SCORES and args:
            self.has_softmax_of_all |= args[0].shape[-1:] == self._scores.shape[-1:]
        if name.startswith(_OF_CLASS_LABELS) and len(args) > 1:
            self._record_loss(name, args[0], args[1], kwargs.get("ignore_index"))
        for positions, names in _OF_INDICES if self._indices is not None and self._scores.shape[1] > 1 else ():
            if name.startswith(names):
                self._require_indices([args[positions], kwargs.get("index")], kwargs.get("ignore_index"))
        result = function(*args, **kwargs)
        if isinstance(result, Tensor) and result.shape == (rows, rows):
            operands = {(tuple(each.shape), each.requires_grad) for each in args if isinstance(each, Tensor)}
            if any({((rows, 1), flag), ((rows,), not flag)} <= operands for flag in (False, True)):
                raise ValueError(f"the loss broadcasts the shapes [{rows}, 1] and [{rows}] to all pairs of samples. The"
                                 f" target has the shape {self._shape}: use target.view_as(output), or the shape"
                                 f" [1, {rows}] if you mean all pairs")
        return result

    def _record_loss(self, name: str, scores: Tensor, targets: Tensor, ignored: int | None) -> None:
        if name == "binary_cross_entropy" and scores.data_ptr() == self._scores.data_ptr():
            self._objective.takes_probabilities = True
        if targets.flatten().tolist() == self._labels.tolist():
            self._objective.takes_classes, self._objective.ignored = True, ignored
        if name.startswith("binary_cross_entropy") and self._indices is not None and (targets < 0).any():
            raise _NeedsIndices()

    def _require_indices(self, arguments: Any, ignored: int | None) -> None:
        """Of several tensors of integers, the last selects the output, as in `output[torch.arange(n), target]`."""
        integers = [each for each in tree_flatten(arguments)[0]
                    if isinstance(each, Tensor) and each.dtype in (torch.int32, torch.int64)]
        if not integers:
            return
        assert self._indices is not None
        used, kept = integers[-1].flatten(), self._labels >= 0
        if ((used < 0) & (used != ignored)).any():
            raise _NeedsIndices()
        labels = self._labels[kept].tolist()
        if (used[kept] if len(used) == len(kept) else used).tolist() == labels != self._indices[kept].tolist():
            if kept.all() or ignored in self._labels.tolist():
                raise _NeedsIndices()
            raise Refusal("the loss takes the labels from 0 for the indices of outputs, but a negative label is a class"
                          " too: mark unlabelled samples with -100, or number the classes from 0")


def _main_part(output: Any) -> Any:
    if isinstance(output, Mapping) and output:
        return output.get("logits", next(iter(output.values())))
    return output[0] if isinstance(output, (tuple, list)) and output else output
