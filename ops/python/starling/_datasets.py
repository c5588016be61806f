"""Passes arrays, tensors and map-style Datasets to Starling.

For a PyTorch model they become a `dataset:` file, which docs/formats.md describes: Java reads its labels, and
`starling_worker.dataset` its samples. For a built-in model, arrays become a table.
"""
from __future__ import annotations

import contextlib
import json
import math
import os
import pickle
import random
import struct
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, Iterator, Mapping, Sequence

from ._files import store_blocks
from ._frames import is_frame, require
from ._keywords import DATA, wrong_argument
from ._pickles import TAG, dumps

if TYPE_CHECKING:
    from pandas import DataFrame

MAX_SAMPLES = 1 << 24  # Java numbers them in float32.
MAX_CLASSES = 100_000
ALIGNMENT_BYTES = 64
MIN_MAPPED_BYTES = 4096


@dataclass
class Samples:
    """A training, validation or test set.

    Attributes:
        argument: the name under which the user has passed it.
        inputs: a tuple with an array per argument of the module, or a Dataset.
        labels: an array with one label or number per sample; None for samples to predict.
        first_values: the first number of each sample.
        features: the number of values in the first input of a sample.
        label_shape: the shape in which the user has given one label, such as () or (1,).
    """
    argument: str
    inputs: Any
    labels: Any
    first_values: Any
    features: int
    is_dataset: bool
    label_shape: tuple[int, ...]

    def __len__(self) -> int:
        return len(self.first_values)


def is_python_data(value: Any) -> bool:
    """Whether a value is meant as samples, rather than as a source, a DataFrame or a list of those in a sweep."""
    if isinstance(value, (list, tuple)):
        return bool(value) and (_are_arrays(value) or _is_sample(value[0]))
    return not (value is None or is_frame(value) or isinstance(value, (str, os.PathLike, Mapping)))


def _are_arrays(value: Any) -> bool:
    return (isinstance(value, (list, tuple)) and bool(value) and hasattr(value[0], "shape")
            and not all(map(is_frame, value)))


def _is_sample(value: Any) -> bool:
    return (isinstance(value, (list, tuple)) and len(value) > 1 and not isinstance(value[-1], (list, tuple))
            and (hasattr(value[0], "shape") or isinstance(value[0], Mapping))
            and math.prod(getattr(value[-1], "shape", ())) == 1)


def read(value: Any, argument: str, is_labelled: bool = True) -> Samples:
    """Checks the user's data, and finds their labels. A Dataset is read once."""
    require("numpy", f"arrays or a Dataset as '{argument}'", "numpy")
    data = sys.modules.get("torch.utils.data")
    if data and type(value) is data.TensorDataset:
        value = value.tensors if is_labelled else value.tensors[:-1] or value.tensors
    if hasattr(value, "__array__") and not is_labelled:
        value = (value,)
    # A list of inputs to predict has one per sample.
    if _are_arrays(value) and (len(value) > 1 if is_labelled else isinstance(value, tuple)):
        return _read_arrays(value, argument, is_labelled)
    if (hasattr(value, "__array__") or not is_python_data(value)
            or not (hasattr(value, "__getitem__") and hasattr(value, "__len__"))
            or (data and isinstance(value, data.IterableDataset))):
        raise wrong_argument(argument, value, DATA)
    return _read_dataset(value, argument, is_labelled)


def _read_arrays(values: Sequence[Any], argument: str, is_labelled: bool) -> Samples:
    arrays = [_numpy(each, argument) if not _is_tensor(each) else each.detach() if each.requires_grad else each
              for each in values]
    lengths = [len(each) if each.ndim else 0 for each in arrays]
    if len(set(lengths)) > 1 or not lengths[0]:
        raise ValueError(f"'{argument}' needs arrays of one length above 0, but has the lengths {lengths}")
    labels = _labels(values[-1], argument) if is_labelled else None
    label_shape = tuple(arrays[-1].shape[1:]) if is_labelled else ()
    arrays = arrays[:-1] if is_labelled else arrays
    first = arrays[0]
    features = math.prod(first.shape[1:])
    corner = first[(slice(None), *[0] * (first.ndim - 1))] if features else [0] * len(first)
    # Only a contiguous array is pickled without a copy.
    inputs = tuple(each if _is_tensor(each) or each.flags.forc else each.copy() for each in arrays)
    return Samples(argument, inputs, labels, _finite(corner, argument), features, is_dataset=False,
                   label_shape=label_shape)


def _read_dataset(dataset: Any, argument: str, is_labelled: bool) -> Samples:
    if not 0 < len(dataset) <= MAX_SAMPLES:
        raise ValueError(f"'{argument}' must have 1 to {MAX_SAMPLES:,} samples, but has {len(dataset):,}")
    # Reading may change a Dataset that has a cache or a generator, and so its file. The copy shares the arrays.
    buffers: list[pickle.PickleBuffer] = []
    copy = pickle.loads(dumps(dataset, argument, buffers.append), buffers=buffers)
    labels, first_values, features = [], [], 0
    with _fixed_random_state():
        for index in range(len(dataset)):
            first = sample = copy[index]
            if is_labelled:
                if not isinstance(sample, (tuple, list)) or len(sample) < 2:
                    raise wrong_argument(f"{argument}[{index}]", sample, "a Dataset of pairs (input, label)")
                labels.append(_label(sample[-1], f"{argument}[{index}]"))
            while isinstance(first, (tuple, list, Mapping)) and first:
                first = next(iter(first.values() if isinstance(first, Mapping) else first))
            if not isinstance(first, (str, int, float)) and not hasattr(first, "shape"):
                raise wrong_argument(f"{argument}[{index}]", first, "a tensor as the input, as ToTensor makes one")
            values = _numpy(first, argument).reshape(-1)
            features = values.size
            first_values.append(values[0] if features and values.dtype.kind in "biuf" else 0)
    label_shape = _numpy(sample[-1], argument).shape if is_labelled else ()
    return Samples(argument, dataset, _labels(labels, argument) if is_labelled else None,
                   _finite(first_values, argument), features, is_dataset=True, label_shape=label_shape)


@contextlib.contextmanager
def _fixed_random_state() -> Iterator[None]:
    """Makes random transforms repeat, and leaves the caller's generators as they were."""
    numpy, torch = sys.modules["numpy"], require("torch", "a Dataset", "torch")
    states = random.getstate(), numpy.random.get_state(), torch.get_rng_state()
    random.seed(0)
    numpy.random.seed(0)
    torch.default_generator.manual_seed(0)
    try:
        yield
    finally:
        random.setstate(states[0])
        numpy.random.set_state(states[1])
        torch.set_rng_state(states[2])


def _is_tensor(value: Any) -> bool:
    return isinstance(value, getattr(sys.modules.get("torch"), "Tensor", ()))


def _numpy(value: Any, argument: str) -> Any:
    if _is_tensor(value):
        value = value.detach().cpu()
        return (value.float() if value.is_floating_point() and value.element_size() < 4 else value).numpy()
    if hasattr(value, "toarray"):
        raise wrong_argument(argument, value, "a dense array, or a Dataset that makes dense rows")
    try:
        return sys.modules["numpy"].asarray(value)
    except ValueError as error:
        raise ValueError(f"'{argument}' is no array: {error}") from error


def _finite(values: Any, argument: str) -> Any:
    numpy, array = sys.modules["numpy"], _numpy(values, argument)
    with numpy.errstate(over="ignore"):
        return numpy.nan_to_num(array.astype("f4")) if array.dtype.kind in "biuf" else numpy.zeros(len(array), "f4")


def _label(value: Any, argument: str) -> Any:
    array = _numpy(value, argument)
    if array.size != 1:
        raise ValueError(f"'{argument}' must have one label or number, but has the shape {array.shape}")
    return array.item()


def _labels(values: Any, argument: str) -> Any:
    """Returns an array of bools, integers, finite floats or texts."""
    numpy, labels = sys.modules["numpy"], _numpy(values, argument)
    if labels.size != len(labels):
        raise ValueError(f"'{argument}' must have one label or number per sample, but its labels have the shape "
                         f"{labels.shape}; for one-hot labels, pass their argmax")
    labels = labels.reshape(-1)
    if labels.dtype.kind in "OT" or isinstance(values, list):
        # NumPy would turn a NaN among texts into the text "nan".
        each = values if isinstance(values, list) else labels.tolist()
        labels = numpy.array(each, object if len({isinstance(label, str) for label in each}) > 1 else None)
    if labels.dtype.kind not in "biufU" or (labels.dtype.kind == "f" and not numpy.isfinite(labels).all()):
        raise ValueError(f"the labels of '{argument}' must be all numbers or all texts, and none may be missing or "
                         "infinite")
    return labels


def task_of(sets: Sequence[Samples], task: Any) -> str:
    """Returns the stated task, or else regression for floats and classification for other labels, as in PyTorch."""
    train = sets[0]
    if task not in (None, "classification", "regression"):
        raise ValueError(f"'task' must be 'classification' or 'regression', was {task!r}")
    task = task or ("regression" if train.labels.dtype.kind == "f" else "classification")
    for each in sets:
        if (each.labels.dtype.kind == "U") != (train.labels.dtype.kind == "U"):
            raise ValueError(f"'{each.argument}' and '{train.argument}' must both have texts as labels, or neither")
        if each.labels.dtype.kind == "U" and task == "regression":
            raise ValueError(f"'{each.argument}' has texts as labels, but the task is regression")
        if each.labels.dtype.kind == "f" and task == "classification" and (each.labels % 1).any():
            raise ValueError(f"'{each.argument}' has fractions as labels, but the task is classification")
    return task


def classes_of(sets: Sequence[Samples]) -> list[Any]:
    """Returns the labels in the order of the model's outputs. An integer from 0 is the index of its output."""
    numpy = sys.modules["numpy"]
    labels = numpy.unique(numpy.concatenate([each.labels for each in sets]))
    if labels.dtype.kind == "b":
        return [False, True]
    classes: Any = labels.tolist() if labels.dtype.kind == "U" else list(map(int, labels))
    if labels.dtype.kind != "U" and classes[0] >= 0:
        classes = range(max(2, classes[-1] + 1))
    if len(classes) > MAX_CLASSES:
        raise ValueError(f"the labels of '{sets[0].argument}' make {len(classes):,} classes, but the limit is "
                         f"{MAX_CLASSES:,}; for numbers to predict, pass floats or task='regression'")
    return list(classes)


def store_dataset(sets: Mapping[str, Samples], classes: Sequence[Any], folder: Path) -> str:
    """Writes a file that is named by its content, and returns its data source.

    Args:
        sets: by the names train, validation and test, in this order. Java holds out the sets that are absent.
        classes: sorted; empty for regression, and for samples without labels.
    """
    numpy, argument = sys.modules["numpy"], sets["train"].argument
    if (rows := sum(map(len, sets.values()))) > MAX_SAMPLES:
        raise ValueError(f"'{argument}' and its held-out sets have {rows:,} samples, but the limit is {MAX_SAMPLES:,}")
    sizes = {"validation": 0, "test": 0, **{name: len(each) for name, each in sets.items()}}
    header = json.dumps({**sizes, "classes": list(map(str, classes))}).encode()
    blocks = [b"SDF1", struct.pack(">I", len(header)), header]
    for each in sets.values():
        targets = numpy.searchsorted(classes, each.labels) if classes else each.labels
        values = numpy.zeros((len(each), 2), ">f4")
        values[:, 0], values[:, 1] = each.first_values, 0 if targets is None else targets
        blocks.append(values.tobytes())

    mapped: list[Any] = []

    def is_in_band(buffer: pickle.PickleBuffer) -> bool:
        if buffer.raw().nbytes >= MIN_MAPPED_BYTES:
            mapped.append(buffer.raw())
        return buffer.raw().nbytes < MIN_MAPPED_BYTES

    pickled = [(len(each), each.inputs, each.is_dataset, each.label_shape) for each in sets.values()]
    mapped.insert(0, dumps(pickled, argument, is_in_band))
    blocks.append(struct.pack(f">I{len(mapped)}Q", len(mapped), *map(len, mapped)))
    end = sum(map(len, blocks))
    for block in mapped:
        blocks += [bytes(-end % ALIGNMENT_BYTES), block]
        end += -end % ALIGNMENT_BYTES + len(block)
    return f"dataset:{store_blocks(blocks, folder, f'data-{{}}.{TAG}.dataset')}"


def as_frame(samples: Samples, names: Sequence[str] = (), target: str = "y") -> DataFrame:
    """Returns a table with the values of each sample in a row.

    Args:
        names: the columns of a saved model; by default `x0`, `x1` and so on.
    """
    argument = samples.argument
    if samples.is_dataset or len(samples.inputs) > 1:
        raise TypeError(f"'{argument}' must be one array with its labels here: a Dataset or several inputs need a "
                        "PyTorch model that is trained on such data")
    pandas = require("pandas", f"an array as '{argument}' for this model")
    own = [f"x{index}" for index in range(samples.features)]
    if not set(names) <= set(own) and len(names) != len(own):
        raise ValueError(f"'{argument}' has {len(own)} values per sample, but the model has {len(names)} columns")
    rows = _numpy(samples.inputs[0], argument).reshape(len(samples), -1)
    frame = pandas.DataFrame(rows, columns=own if set(names) <= set(own) else names, copy=False)
    if samples.labels is not None:
        frame[target] = samples.labels
    return frame
