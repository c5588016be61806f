"""The pickled part of a `dataset:` file, which this package writes and the worker reads."""
from __future__ import annotations

import functools
import math
import sys
import zlib
from typing import Any, Mapping, NamedTuple

# Another processor or version of a library may round a transform differently.
CHECKSUM_TOLERANCE = 1e-3


class StoredSet(NamedTuple):
    """A training, validation or test set. It is pickled as a plain tuple, without the defaults at its end.

    Attributes:
        inputs: a tuple with an array per argument of the module, and the target of a custom task; or a Dataset.
        label_shape: the shape in which the user has given one label, such as () or (1,).
        labels: those of arrays, unless the class indices that Java reads say everything.
        ignored: the label of samples that have no class.
        has_soft_labels: whether a label is the probability of class 1.
        loss_type: the name of the type in which the user's loss gets the labels; None if it gets class indices.
        checksums: of each sample of a Dataset, as it was first read.
        is_random: whether the Dataset draws from the global generators. They were seeded with each sample's index.
        is_repeatable: whether another reading gives the same checksums.
        collate_fn: the user's function that makes a batch of a Dataset's samples.
    """

    size: int
    inputs: Any
    is_dataset: bool
    label_shape: tuple[int, ...]
    labels: Any = None
    ignored: int | None = None
    has_soft_labels: bool = False
    loss_type: str | None = None
    checksums: Any = None
    is_random: bool = False
    is_repeatable: bool = False
    collate_fn: Any = None

    def pickled(self) -> tuple[Any, ...]:
        values = list(self)
        while len(values) > 4 and (values[-1] is None or values[-1] is False):
            values.pop()
        return tuple(values)


def class_key(name: str) -> Any:
    """Returns the number that the name of a class spells, or else the name."""
    try:
        return int({"False": "0", "True": "1"}.get(name, name))
    except ValueError:
        return name


def checksum(sample: Any) -> float:
    """Returns a number that other contents change, but which rounding errors hardly do.

    It is the sum, over the sample's arrays and texts, of a fixed projection of their direction and of their log norm.
    """
    if isinstance(sample, (tuple, list, Mapping)):
        parts = sample.values() if isinstance(sample, Mapping) else sample
        return sum(checksum(part) * (1.5 + math.cos(index)) for index, part in enumerate(parts))
    if isinstance(sample, (str, bytes)):
        return zlib.crc32(sample.encode(errors="replace") if isinstance(sample, str) else sample) / 2 ** 24
    if isinstance(sample, (int, float)):
        return math.asinh(sample) if math.isfinite(sample) else 0.0
    numpy, torch = sys.modules["numpy"], sys.modules["torch"]
    if isinstance(sample, torch.Tensor):
        if sample.layout != torch.strided or sample.is_complex() or sample.is_quantized:
            return 0.0
        sample = sample.detach().to("cpu", torch.float64).numpy()
    if not isinstance(sample, (numpy.ndarray, numpy.generic)) or sample.dtype.kind not in "biuf":
        return 0.0
    values = numpy.asarray(sample, "f8").reshape(-1)
    # Unlike dot, einsum starts no threads.
    square = numpy.einsum("i,i", values, values)
    if not math.isfinite(square):
        values = numpy.nan_to_num(values, posinf=0, neginf=0).clip(-1e100, 1e100)
        square = numpy.einsum("i,i", values, values)
    norm = math.sqrt(square)
    direction = _direction(len(values).bit_length())[:len(values)]
    return float(numpy.einsum("i,i", values, direction)) / (norm + CHECKSUM_TOLERANCE) + math.log1p(norm)


@functools.lru_cache(maxsize=None)
def _direction(bits: int) -> Any:
    """NumPy guarantees the stream of this generator for all versions."""
    return sys.modules["numpy"].random.RandomState(0).standard_normal(1 << bits)
