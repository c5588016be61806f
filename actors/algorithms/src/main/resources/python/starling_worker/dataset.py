"""Takes batches from a `dataset:` file, which the package `starling` writes and docs/formats.md describes."""
from __future__ import annotations

import bisect
import itertools
import json
import mmap
import os
import pickle
import struct
from typing import Any, Mapping, Sequence

import torch
from torch.utils.data import default_collate

from . import Refusal

ALIGNMENT_BYTES = 64


class Samples:
    """The samples of all sets, by their row numbers. All workers of a machine share the memory of the arrays."""

    def __init__(self, path: str) -> None:
        with open(path, "rb") as file:
            header = json.loads(file.read(struct.unpack(">4xI", file.read(8))[0]))
            file.seek(8 * (header["train"] + header["validation"] + header["test"]), os.SEEK_CUR)
            count, = struct.unpack(">I", file.read(4))
            lengths, end = struct.unpack(f">{count}Q", file.read(8 * count)), file.tell()
            memory = memoryview(mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_COPY))
        blocks = []
        for length in lengths:
            end += -end % ALIGNMENT_BYTES + length
            blocks.append(memory[end - length:end])
        if end > len(memory):
            raise Refusal(f"{path} is truncated: it ends in the middle of its data")
        # Per set: its size, its arrays or its Dataset, whether it is a Dataset, and the shape of one label.
        self._sets = pickle.loads(blocks[0], buffers=blocks[1:])
        self._starts = [0, *itertools.accumulate(size for size, *_ in self._sets)]
        self.label_shape: tuple[int, ...] = self._sets[0][3]

    def inputs(self, rows: torch.Tensor, device: torch.device | None) -> Sequence[Any]:
        """Returns the arguments of the module for some rows of one set."""
        index = bisect.bisect(self._starts, int(rows[0])) - 1
        _, source, is_dataset, _ = self._sets[index]
        rows = rows - self._starts[index] if index else rows
        if is_dataset:
            batch = default_collate([_without_label(source[row]) for row in rows.tolist()])
        else:
            batch = [each.index_select(0, rows) if isinstance(each, torch.Tensor) else _tensor(each[rows.numpy()])
                     for each in source]
        return _converted(batch, device)


def _without_label(sample: Any) -> Sequence[Any]:
    return tuple(sample[:-1] or sample) if isinstance(sample, (tuple, list)) else (sample,)


def _tensor(array: Any) -> Any:
    """Leaves what no tensor can hold, such as texts, to the module."""
    if array.dtype.kind not in "biufc":
        return array
    return torch.from_numpy(array.astype(array.dtype.newbyteorder("="), order="C", copy=False))


def _converted(value: Any, device: torch.device | None) -> Any:
    """Moves tensors to the device, and gives floats the type of the parameters."""
    if isinstance(value, torch.Tensor):
        return value.to(device, torch.float32 if value.is_floating_point() else None)
    if isinstance(value, Mapping):
        return {name: _converted(each, device) for name, each in value.items()}
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        return type(value)(*(_converted(each, device) for each in value))
    return [_converted(each, device) for each in value] if isinstance(value, (tuple, list)) else value
