"""Takes batches from a `dataset:` file, which the package `starling` writes and docs/formats.md describes."""
from __future__ import annotations

import bisect
import itertools
import json
import math
import mmap
import os
import pickle
import struct
from typing import Any, Callable, Sequence

import torch
from starling._generators import preserved_generators, seed_generators
from starling._stored_sets import CHECKSUM_TOLERANCE, StoredSet, checksum, class_key
from torch import Tensor
from torch.utils.data import default_collate

from . import Refusal, custom_task
from .objective import Batch, map_tensors
from .tensors import converted

ALIGNMENT_BYTES = 64


class Samples:
    """The samples of all sets, by their row numbers. All workers of a machine share the memory of the arrays."""

    def __init__(self, path: str, is_labelled: bool, classes: Sequence[str]) -> None:
        """`classes` are those of the model, in the order of its outputs; none for regression."""
        with open(path, "rb") as file:
            header = json.loads(file.read(struct.unpack(">4xI", file.read(8))[0]))
            start, size = file.tell(), 8 * (header["train"] + header["validation"] + header["test"])
            file.seek(size, os.SEEK_CUR)
            count, = struct.unpack(">I", file.read(4))
            lengths, end = struct.unpack(f">{count}Q", file.read(8 * count)), file.tell()
            memory = memoryview(mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_COPY))
        self._first_values_and_targets = memory[start:start + size]
        blocks = []
        for length in lengths:
            end += -end % ALIGNMENT_BYTES + length
            blocks.append(memory[end - length:end])
        if end > len(memory):
            raise Refusal(f"{path} is truncated: it ends in the middle of its data")
        self._sets = [StoredSet(*values) for values in pickle.loads(blocks[0], buffers=blocks[1:])]
        self._names = [name for name in ("train", "validation", "test") if header[name]]
        self._starts = [0, *itertools.accumulate(each.size for each in self._sets)]
        self._is_labelled, self._is_custom = is_labelled, "lossBatch" in header
        self._has_negative_classes = any(name.startswith("-") for name in classes)
        self._indices = {key: index for index, name in enumerate(classes) for key in (class_key(name), name)}

    @property
    def trains_on_dataset(self) -> bool:
        return self._sets[0].is_dataset

    @property
    def may_be_classes(self) -> bool:
        """Whether the task is regression only because the labels are floats and the loss is unknown."""
        return not self._indices and self._sets[0].loss_type is not None

    def has_class(self, label: int) -> bool:
        """Whether a sample has this label, and is scored."""
        return label in self._indices and any(
            target == self._indices[label] for target, in struct.iter_unpack(">4xf", self._first_values_and_targets))

    def collated(self, rows: list[int]) -> tuple[Any, list[Any] | None]:
        """Returns the inputs and the labels of some rows of one Dataset."""
        index = bisect.bisect(self._starts, rows[0]) - 1
        samples = self._read(index, [row - self._starts[index] for row in rows])
        collate_fn = self._sets[index].collate_fn
        if self._is_custom:
            return (collate_fn or custom_task.collate)(samples), None
        if collate_fn is not None:
            # It may sort the samples, as for pack_padded_sequence.
            batch = collate_fn(samples)
            return _without_label(batch), _labels_in(batch, len(rows)) if self._is_labelled else None
        return (default_collate([_without_label(sample) for sample in samples]),
                [_item(sample[-1]) for sample in samples] if self._is_labelled else None)

    def batch(self, rows: Tensor, targets: Tensor, weights: Tensor | None, device: torch.device | None,
              read_ahead: Callable[[list[int]], Any] = lambda _: None) -> Batch:
        """Returns some rows of one set.

        Args:
            targets: those of the first reading, which a Dataset may draw anew.
            read_ahead: returns the result of `collated`, or None.
        """
        index = bisect.bisect(self._starts, int(rows[0])) - 1
        stored = self._sets[index]
        labels = None
        if stored.is_dataset:
            inputs, labels = read_ahead(rows.tolist()) or self.collated(rows.tolist())
        else:
            rows = rows - self._starts[index] if index else rows
            inputs = [each.index_select(0, rows) if isinstance(each, Tensor) else _tensor(each[rows.numpy()])
                      for each in stored.inputs]
            if stored.labels is not None:
                labels = stored.labels[rows.numpy()].tolist()
        inputs = map_tensors(inputs, lambda tensor: converted(tensor, device or tensor.device))
        if self._is_custom:
            return Batch([inputs], targets, is_custom=True)
        batch = Batch(inputs, targets, weights, label_shape=self._sets[0].label_shape)
        return batch if labels is None else self._with_labels(batch, labels, stored, device)

    def _with_labels(self, batch: Batch, labels: list[Any], stored: StoredSet, device: torch.device | None) -> Batch:
        if not self._indices:
            return batch._replace(targets=torch.tensor(labels, dtype=torch.float32, device=device))
        indices = [math.nan if label == stored.ignored else self._index(label, stored) for label in labels]
        targets = torch.tensor(indices, dtype=torch.float32, device=device)
        given = torch.tensor(labels, device=device).to(getattr(torch, stored.loss_type)) if stored.loss_type else None
        return batch._replace(targets=targets, labels=given, has_negative_classes=self._has_negative_classes,
                              is_labelled=None if stored.ignored is None else ~targets.isnan())

    def _index(self, label: Any, stored: StoredSet) -> int:
        index = self._indices.get(label >= 0.5 if stored.has_soft_labels else label)
        if index is None:
            raise Refusal("the Dataset has drawn a label that none of its samples had when it was first read, and which"
                          " is therefore no class of the model")
        return index

    def _read(self, index: int, rows: list[int]) -> list[Any]:
        """Compares each sample, when it is first used, with the one that the submitter has read."""
        stored = self._sets[index]
        new = [row for row in rows if not math.isnan(stored.checksums[row])] if stored.is_repeatable else []
        if stored.is_random and new:
            with preserved_generators():
                for row in new:
                    seed_generators(row)
                    self._verify(index, row, stored.inputs[row])
        samples = [stored.inputs[row] for row in rows]
        if not stored.is_random and new:
            for row, sample in zip(rows, samples):
                self._verify(index, row, sample)
        return samples

    def _verify(self, index: int, row: int, sample: Any) -> None:
        checksums = self._sets[index].checksums
        if not math.isnan(checksums[row]) and abs(checksum(sample) - checksums[row]) > CHECKSUM_TOLERANCE:
            raise Refusal(f"sample {row} of the {self._names[index]} set differs from the one that was read when the"
                          " run was submitted: the files behind the Dataset have changed, or this machine has other"
                          " ones. Every node needs the submitter's files. A Dataset must also not use hash() of a text,"
                          " which differs between processes")
        checksums[row] = math.nan


def _without_label(sample: Any) -> Sequence[Any]:
    return tuple(sample[:-1] or sample) if isinstance(sample, (tuple, list)) else (sample,)


def _labels_in(batch: Any, rows: int) -> list[Any]:
    labels = batch[-1] if isinstance(batch, (tuple, list)) and len(batch) > 1 else None
    if labels is None or math.prod(getattr(labels, "shape", None) or [len(labels)]) != rows:
        raise Refusal("the samples end with a label, so collate_fn must return a tuple that ends with one label per"
                      " sample. For any other batch, pass task='custom'")
    return list(map(_item, labels))


def _item(label: Any) -> Any:
    while isinstance(label, (list, tuple)):
        label, = label
    return label.item() if hasattr(label, "item") else label


def _tensor(array: Any) -> Any:
    """Leaves what no tensor can hold, such as texts, to the module."""
    if array.dtype.kind not in "biufc":
        return array
    return torch.from_numpy(array.astype(array.dtype.newbyteorder("="), order="C", copy=False))
