"""Passes arrays, tensors and map-style Datasets to Starling.

For a PyTorch model they become a `dataset:` file, which docs/formats.md describes: Java reads its labels, and
`starling_worker.dataset` its samples. For a built-in model, arrays become a table.
"""
from __future__ import annotations

import functools
import json
import math
import os
import pickle
import struct
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Mapping, Sequence

from ._files import store_blocks
from ._frames import is_frame, require
from ._generators import generator_states, preserved_generators, seed_generators
from ._keywords import DATA, wrong_argument
from ._label_coding import LabelCoding
from ._pickles import TAG, dumps
from ._stored_sets import CHECKSUM_TOLERANCE, StoredSet, checksum

if TYPE_CHECKING:
    from pandas import DataFrame

MAX_SAMPLES = 1 << 24  # Java numbers them in float32.
REREAD_SAMPLES = 1000
ALIGNMENT_BYTES = 64
MIN_MAPPED_BYTES = 4096


@dataclass
class Samples:
    """A training, validation or test set.

    Attributes:
        argument: the name under which the user has passed it.
        inputs: a tuple with an array per argument of the module, or a Dataset.
        labels: an array with one label or number per sample; None for samples to predict, and for a custom task.
        first_values: the first number of each sample.
        features: the number of values in the first input of a sample.
        label_shape: the shape in which the user has given one label, such as () or (1,).
        checksums, is_random, is_repeatable, collate_fn: see `StoredSet`.
        is_custom: whether the task is custom, so that no part of a sample is a label.
    """
    argument: str
    inputs: Any
    labels: Any
    first_values: Any
    features: int
    is_dataset: bool
    label_shape: tuple[int, ...]
    checksums: Any = None
    is_random: bool = False
    is_repeatable: bool = False
    collate_fn: Any = None
    is_custom: bool = False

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


def is_list_of_samples(value: Any) -> bool:
    """Whether a list holds samples of any form. In a sweep, it would hold data sets."""
    return isinstance(value, list) and bool(value) and isinstance(value[0], (tuple, list, Mapping))


def _has_label(sample: Any) -> bool:
    if not isinstance(sample, (tuple, list)) or len(sample) < 2:
        return False
    label = sample[-1]
    while isinstance(label, (tuple, list)) and len(label) == 1:
        label, = label
    return not isinstance(label, (tuple, list, Mapping)) and math.prod(getattr(label, "shape", ())) == 1


def read(value: Any, argument: str, is_labelled: bool = True, is_custom: bool | None = False,
         collate_fn: Any = None) -> Samples:
    """Checks the user's data, and finds their labels. A Dataset is read in full.

    Args:
        is_custom: None if the task is custom unless the first sample ends with a label.
    """
    require("numpy", f"arrays or a Dataset as '{argument}'", "numpy")
    if collate_fn is not None and (not callable(collate_fn) or isinstance(collate_fn, type)):
        raise wrong_argument("collate_fn", collate_fn, "a function that makes a batch of a list of samples")
    data = sys.modules.get("torch.utils.data")
    if data and type(value) is data.TensorDataset and collate_fn is None:
        value = value.tensors if is_labelled else value.tensors[:-1] or value.tensors
    takes_any_form = not is_labelled or is_custom is not False
    if hasattr(value, "__array__") and takes_any_form:
        value = (value,)
    # A list of arrays has one per sample, unless it is for training and has no more entries than these have rows.
    is_pair = (_are_arrays(value) and is_labelled and collate_fn is None and len(value) > 1
               and (isinstance(value, tuple) or len(value) <= max([2, *value[0].shape[:1]])))
    if is_pair or _are_arrays(value) and isinstance(value, tuple) and takes_any_form:
        if collate_fn is not None:
            raise wrong_argument(argument, value, "a Dataset or a list of samples, since 'collate_fn' is given")
        return _read_arrays(value, argument, is_labelled, is_custom)
    if (hasattr(value, "__array__") or not (is_python_data(value) or is_list_of_samples(value))
            or not (hasattr(value, "__getitem__") and hasattr(value, "__len__"))
            or (data and isinstance(value, data.IterableDataset))):
        raise wrong_argument(argument, value, DATA)
    if not 0 < len(value) <= MAX_SAMPLES:
        raise ValueError(f"'{argument}' must have 1 to {MAX_SAMPLES:,} samples, but has {len(value):,}")
    require("torch", "a Dataset", "torch")
    scan = functools.partial(_scan, value, argument, is_labelled, is_custom, collate_fn)
    with preserved_generators():
        samples = scan(False) or scan(True)
    assert samples is not None
    return samples


def indices_by(samples: Samples, key: str) -> dict[str, list[int]]:
    """Returns the indices of the samples that have each value under a key."""
    indices: dict[str, list[int]] = {}
    dataset = _copier(samples.inputs, samples.argument)() if samples.is_dataset else [None]
    with preserved_generators():
        for index in range(len(dataset)):
            sample = dataset[index]
            entries = sample[0] if isinstance(sample, (tuple, list)) and sample else sample
            if not isinstance(entries, Mapping) or key not in entries:
                raise ValueError(f"the split 'by:{key}' needs samples that are dicts with that key, which "
                                 f"'{samples.argument}[{index}]' is not; otherwise pass a list of indices per learner")
            indices.setdefault(str(_label(entries[key], f"{samples.argument}[{index}][{key!r}]")), []).append(index)
    return indices


def _read_arrays(values: Sequence[Any], argument: str, is_labelled: bool, is_custom: bool | None) -> Samples:
    arrays = [_numpy(each, argument) if not _is_tensor(each) else each.detach() if each.requires_grad else each
              for each in values]
    lengths = [len(each) if each.ndim else 0 for each in arrays]
    if len(set(lengths)) > 1 or not lengths[0]:
        raise ValueError(f"'{argument}' needs arrays of one length above 0, but has the lengths {lengths}")
    if is_custom is None:
        is_custom = not _has_label([each[0] for each in arrays])
    is_labelled &= not is_custom
    labels = _labels(values[-1], argument) if is_labelled else None
    label_shape = tuple(arrays[-1].shape[1:]) if is_labelled else ()
    arrays = arrays[:-1] if is_labelled else arrays
    first = arrays[0]
    features = math.prod(first.shape[1:])
    corner = first[(slice(None), *[0] * (first.ndim - 1))] if features else [0] * len(first)
    # Only a contiguous array is pickled without a copy.
    inputs = tuple(each if _is_tensor(each) or each.flags.forc else each.copy() for each in arrays)
    return Samples(argument, inputs, labels, _finite(corner, argument), features, is_dataset=False,
                   label_shape=label_shape, is_custom=is_custom)


def _copier(dataset: Any, argument: str) -> Callable[[], Any]:
    """Reading may change a Dataset that has a cache or a generator, and so its file. A copy shares the arrays."""
    buffers: list[pickle.PickleBuffer] = []
    return functools.partial(pickle.loads, dumps(dataset, argument, buffers.append), buffers=buffers)


def _scan(dataset: Any, argument: str, is_labelled: bool, is_custom: bool | None, collate_fn: Any,
          is_random: bool) -> Samples | None:
    """Reads all samples. Seeding for each is slow, so a first try does without, and returns None if it needed to."""
    new_copy = _copier(dataset, argument)
    copy = new_copy()

    def sample_at(index: int) -> Any:
        if is_random:
            seed_generators(index)
        return copy[index]

    labels, first_values, checksums, features = [], [], [], 0
    seed_generators(0)
    states = generator_states()
    for index in range(len(dataset)):
        first = sample = sample_at(index)
        if not is_random and index in (0, len(dataset) - 1) and generator_states() != states:
            return None
        if is_custom is None:
            is_custom = not _has_label(sample)
        if is_labelled and not is_custom:
            if not isinstance(sample, (tuple, list)) or len(sample) < 2:
                raise wrong_argument(f"{argument}[{index}]", sample, "a Dataset of pairs (input, label)")
            labels.append(_label(sample[-1], f"{argument}[{index}]"))
        if is_labelled:
            checksums.append(checksum(sample))
        while isinstance(first, (tuple, list, Mapping)) and first:
            first = next(iter(first.values() if isinstance(first, Mapping) else first))
        if not isinstance(first, (str, int, float)) and not hasattr(first, "shape"):
            if collate_fn is None:
                raise wrong_argument(f"{argument}[{index}]", first, "a tensor as the input, as ToTensor makes one")
            first = 0
        values = _numpy(first, argument).reshape(-1)
        features = values.size
        first_values.append(values[0] if features and values.dtype.kind in "biuf" else 0)
    if not is_labelled:
        return Samples(argument, dataset, None, _finite(first_values, argument), features, True, (),
                       collate_fn=collate_fn)

    def repeats(indices: range) -> bool:
        return all(abs(checksum(sample_at(index)) - checksums[index]) <= CHECKSUM_TOLERANCE for index in indices)

    # A Dataset with a generator of its own gives other samples now. If a new copy does too, its checksums would only
    # give the same data another name each time.
    is_repeatable = repeats(range(0, len(dataset), -(-len(dataset) // REREAD_SAMPLES)))
    if not is_repeatable:
        copy = new_copy()
    has_checksums = is_repeatable or repeats(range(min(len(dataset), REREAD_SAMPLES)))
    array, label_shape = (None, ()) if is_custom else (_labels(labels, argument), _numpy(sample[-1], argument).shape)
    return Samples(argument, dataset, array, _finite(first_values, argument), features, True, label_shape,
                   sys.modules["numpy"].array(checksums) if has_checksums else None, is_random, is_repeatable,
                   collate_fn, bool(is_custom))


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


def store_dataset(sets: Mapping[str, Samples], coding: LabelCoding, folder: Path) -> str:
    """Writes a file that is named by its content, and returns its data source.

    Args:
        sets: by the names train, validation and test, in this order. Java holds out the sets that are absent.
        coding: without classes also for samples without labels.
    """
    numpy, argument = sys.modules["numpy"], sets["train"].argument
    if (rows := sum(map(len, sets.values()))) > MAX_SAMPLES:
        raise ValueError(f"'{argument}' and its held-out sets have {rows:,} samples, but the limit is {MAX_SAMPLES:,}")
    sizes = {"validation": 0, "test": 0, **{name: len(each) for name, each in sets.items()}}
    train = sets["train"]
    is_augmented = (train.is_dataset and (train.labels is not None or train.is_custom)
                    and (train.is_random or not train.is_repeatable))
    augmented = {"augmented": True} if is_augmented else {}
    custom = {"lossBatch": coding.loss_batch} if coding.loss_batch else {}
    header = json.dumps({**sizes, "classes": list(map(str, coding.classes)), **augmented, **custom}).encode()
    blocks = [b"SDF1", struct.pack(">I", len(header)), header]
    for each in sets.values():
        targets = coding.targets(each.labels)
        values = numpy.zeros((len(each), 2), ">f4")
        values[:, 0], values[:, 1] = each.first_values, 0 if targets is None else targets
        blocks.append(values.tobytes())

    mapped: list[Any] = []

    def is_in_band(buffer: pickle.PickleBuffer) -> bool:
        if buffer.raw().nbytes >= MIN_MAPPED_BYTES:
            mapped.append(buffer.raw())
        return buffer.raw().nbytes < MIN_MAPPED_BYTES

    pickled = [StoredSet(len(each), each.inputs, each.is_dataset, each.label_shape,
                         each.labels if coding.needs_labels and not each.is_dataset else None, coding.ignored,
                         coding.has_soft_labels, coding.loss_type, each.checksums, each.is_random,
                         each.is_repeatable, each.collate_fn).pickled() for each in sets.values()]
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
