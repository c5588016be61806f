"""Decides whether the labels of Python data are classes, which ones, and what the user's loss gets."""
from __future__ import annotations

import sys
from typing import Any, Mapping, NamedTuple

from ._frames import require

DEFAULT_IGNORED = -100  # of PyTorch's losses
MAX_CLASSES = 100_000
TRACED_LABELS = 16


class LabelCoding(NamedTuple):
    """
    Attributes:
        classes: the labels in the order of the model's outputs; empty for regression.
        ignored, has_soft_labels, loss_type: see `StoredSet`. A regression has a `loss_type` only if the worker must
            check that the loss does not take the labels for classes.
        loss_batch: the samples in a batch whose loss scores a custom task; None for any other task.
    """

    classes: list[Any]
    ignored: int | None = None
    has_soft_labels: bool = False
    loss_type: str | None = None
    loss_batch: int | None = None

    @property
    def needs_labels(self) -> bool:
        """Whether the worker needs more than the class indices."""
        return self.ignored is not None or bool(self.classes and self.loss_type)

    def saved(self) -> dict[str, Any]:
        """Returns what later calls without the loss need to read labels in the same way."""
        values = {"ignored": self.ignored, "has_soft_labels": self.has_soft_labels or None,
                  "loss_batch": self.loss_batch}
        return {name: value for name, value in values.items() if value is not None}

    def targets(self, labels: Any) -> Any:
        """Returns the numbers, or the class indices with -1 for the ignored label."""
        numpy = sys.modules["numpy"]
        if not self.classes:
            return labels
        indices = labels >= 0.5 if self.has_soft_labels else numpy.searchsorted(self.classes, labels)
        return indices if self.ignored is None else numpy.where(labels == self.ignored, -1, indices)


def task_of(labels: Mapping[str, Any], task: Any, allows_fractions: bool = False) -> str:
    """Returns the stated task, or else regression for floats and classification for other labels, as in PyTorch.

    Args:
        labels: an array per set, by the name of its argument. The training set comes first.
    """
    first, train = next(iter(labels.items()))
    if task not in (None, "classification", "regression"):
        raise ValueError(f"'task' must be 'classification' or 'regression', or 'custom' for a PyTorch model, was "
                         f"{task!r}")
    task = task or ("regression" if train.dtype.kind == "f" else "classification")
    for argument, each in labels.items():
        if (each.dtype.kind == "U") != (train.dtype.kind == "U"):
            raise ValueError(f"'{argument}' and '{first}' must both have texts as labels, or neither")
        if each.dtype.kind == "U" and task == "regression":
            raise ValueError(f"'{argument}' has texts as labels, but the task is regression")
        if each.dtype.kind == "f" and task == "classification" and not allows_fractions and (each % 1).any():
            raise ValueError(f"'{argument}' has fractions as labels, but the task is classification")
    return task


def coding_of(labels: Mapping[str, Any], label_shape: tuple[int, ...], task: Any, loss: Any,
              saved: Mapping[str, Any]) -> LabelCoding:
    """Returns the coding for a PyTorch model.

    Args:
        labels: as for `task_of`.
        loss: the user's object, the name of a function in a file, or None.
        saved: `ignored` and `has_soft_labels` of the run that trained the model, if there is one.
    """
    numpy, argument = sys.modules["numpy"], next(iter(labels))
    if task == "regression" or any(each.dtype.kind == "U" for each in labels.values()):
        if task_of(labels, task) == "regression":
            return LabelCoding([])
        return LabelCoding(_limited(numpy.unique(numpy.concatenate(list(labels.values()))).tolist(), argument))
    values = numpy.unique(numpy.concatenate(list(labels.values())))
    use = None
    if callable(loss) and not isinstance(loss, type):
        require("torch", "an object as 'loss'", "torch")
        from ._loss_trace import label_use
        some = values[numpy.linspace(0, len(values) - 1, TRACED_LABELS).astype(int)]
        some = some.astype(float if values.dtype.kind == "f" else int).reshape(-1, *label_shape)
        use = label_use(loss, some)
    has_fractions = values.dtype.kind == "f" and bool((values % 1).any())
    may_be_soft = has_fractions and 0 <= values[0] and values[-1] <= 1
    is_named = isinstance(loss, str)
    is_soft = may_be_soft and bool(
        use.takes_probabilities if use else saved.get("has_soft_labels") or is_named and task == "classification")
    if use and (is_soft or not has_fractions and (use.takes_indices or use.is_binary and len(values) <= 2)):
        task = task or "classification"
    if task_of(labels, task, is_soft) == "regression":
        # A loss may also be named among the options of the model, which are not known here.
        may_be_classes = is_named and may_be_soft or not has_fractions and (is_named or not use and len(values) == 2)
        return LabelCoding([], loss_type="float32" if may_be_classes else None)
    if values.dtype.kind == "b":
        return LabelCoding([False, True])
    if is_soft:
        return LabelCoding([0, 1], has_soft_labels=True, loss_type="float32")
    classes, ignored = list(map(int, values)), use.ignored if use else saved.get("ignored", DEFAULT_IGNORED)
    rest = [each for each in classes if each != ignored]
    if not rest:
        raise ValueError(f"all labels of '{argument}' are {ignored}, which the loss ignores")
    is_ignored = len(rest) < len(classes) and rest[0] >= 0
    # An integer from 0 is the index of its output.
    are_indices = is_ignored or classes[0] >= 0
    loss_type = None
    if use and use.is_binary and values.dtype.kind == "f":
        loss_type = "float32"
    elif is_ignored or loss is not None and not are_indices:
        loss_type = "int64"
    classes = _limited(range(max(2, (rest if is_ignored else classes)[-1] + 1)) if are_indices else classes, argument)
    return LabelCoding(classes, ignored if is_ignored else None, loss_type=loss_type)


def _limited(classes: Any, argument: str) -> list[Any]:
    if len(classes) > MAX_CLASSES:
        raise ValueError(f"the labels of '{argument}' make {len(classes):,} classes, but the limit is "
                         f"{MAX_CLASSES:,}; for numbers to predict, pass floats or task='regression'")
    return list(classes)
