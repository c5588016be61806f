"""Replaces modules, functions, classes, arrays, graphs and lists of indices among the arguments by file names."""
from __future__ import annotations

import functools
import inspect
import json
import numbers
import re
import sys
from pathlib import Path
from typing import Any, Iterator, Mapping

from . import _datasets, _graphs, _image_folders
from ._algorithms import Algorithm
from ._files import store_blocks
from ._frames import is_frame
from ._keywords import spelled, wrong_argument
from ._label_coding import LabelCoding, coding_of, task_of
from ._pickles import TAG, dumps

PYTHON = "python:"
# The key of each option that takes an object, or belongs with one.
KEYS = {"model": "run.model", "algorithm": "algorithm.name", "split": "data.split", "partition": "data.split",
        "data": "data.source", "validation": "data.validation", "test": "data.test", "task": "data.task",
        "topology": "run.topology", "personal": "run.personal", "learners": "run.learners", "updates": "run.updates",
        "seconds": "run.seconds"}
MODEL_OPTIONS = ("loss", "device", "autocast", "shape", "batch_norm", "metrics", "cuda_graphs")
CUSTOM = "custom"
# Of steps.batch, and of the samples that Java evaluates at a time.
DEFAULT_BATCH, MAX_LOSS_BATCH = 32, 256


class Objects:
    """Stores the objects of one call in a folder.

    Attributes:
        arguments: those of the call, with names of files or DataFrames in place of the objects.
        implied: further arguments that follow from the objects, unless a file sets their keys.
        has_model: whether the arguments name a PyTorch model.
        classes: the labels of Python data, in the order of the model's outputs; else empty.
        label_coding: how the labels of Python data were read, as far as later calls cannot tell.
    """

    def __init__(self, arguments: Mapping[str, Any], folder: Path, saved: Mapping[str, Any] | None = None) -> None:
        """`saved` is the `model.json` of a model that the call continues or applies."""
        self._folder, self._saved = folder, saved or {}
        given = {name: value for name, value in arguments.items() if value is not None}
        self._model_options = {name: given.pop(name) for name in MODEL_OPTIONS if name in given}
        if callable(given.get("optimizer")):
            self._model_options["optimizer"] = given.pop("optimizer")
        elif "optimizer" in given and not isinstance(given["optimizer"], str):
            raise wrong_argument("optimizer", given["optimizer"], "a name, a class of torch.optim, or a function that "
                                 "makes an optimizer for a model")
        self.has_model = any(map(_is_python_model, _values_of("run.model", given)))
        if self._model_options and not self.has_model:
            raise TypeError(f"'{next(iter(self._model_options))}' needs a PyTorch module or function as 'model'")
        self.classes: list[Any] = []
        self.label_coding: dict[str, Any] = {}
        self._features: set[int] = set()
        self._collate_fn = given.pop("collate_fn", None)
        self._batches = list(_values_of("steps.batch", given))
        self._train_sets: list[_datasets.Samples] = []
        self._limits = [max(map(_number, _values_of(key, given)), default=0) for key in ("run.updates", "run.seconds")]
        self._graph_sizes: set[int] = set()
        self.arguments = self._replaced(self._with_data(given), "")
        is_open = len(self._graph_sizes) == 1 and not list(_values_of("run.learners", given))
        self.implied = {"learners": min(self._graph_sizes)} if is_open else {}
        if self._collate_fn is not None and not self._train_sets:
            raise TypeError("'collate_fn' needs a Dataset as 'data', and a PyTorch model")

    def _with_data(self, given: dict[str, Any]) -> dict[str, Any]:
        """Stores the training set together with its held-out sets."""
        validates = not (isinstance(given.get("validation"), str) and given["validation"] == "none")
        held_out = [name for name in ("validation", "test") if name in given and (validates or name == "test")]
        if not (_datasets.is_python_data(given.get("data")) or _datasets.is_list_of_samples(given.get("data"))):
            for name in held_out:
                if _datasets.is_python_data(given[name]):
                    raise wrong_argument(name, given[name], "a DataFrame or a path, as for 'data'")
            return given
        saved_coding = self._saved.get("label_coding", {})
        indices = saved_coding.get("class_to_idx") or _image_folders.class_indices(given["data"])
        stated = given.pop("task", None) or task_of_saved(self._saved)
        is_for_module = reads_dataset(self._saved) if self._saved else self.has_model
        is_custom = is_for_module and (None if stated is None else stated == CUSTOM)
        sets = {}
        for name in ("data", *held_out):
            sets[name] = _datasets.read(_image_folders.relabelled(given.pop(name), indices, name), name, True,
                                        is_custom, self._collate_fn)
            is_custom = sets[name].is_custom
        labels = {name: each.labels for name, each in sets.items()}
        if not is_for_module:
            task = task_of(labels, stated)
            return {**{name: frame_for_saved(each, self._saved) for name, each in sets.items()}, "task": task, **given}
        if is_custom:
            batch = min((each for each in self._batches if isinstance(each, int) and each > 0), default=DEFAULT_BATCH)
            coding = LabelCoding([], loss_batch=saved_coding.get("loss_batch", min(batch, MAX_LOSS_BATCH)))
        else:
            coding = coding_of(labels, sets["data"].label_shape, stated, self._loss(given), saved_coding)
        self._train_sets.append(sets["data"])
        self.classes = coding.classes
        self.label_coding = {**saved_coding, **coding.saved(), **({"class_to_idx": indices} if indices else {})}
        self._features.add(sets["data"].features)
        return {"data": _datasets.store_dataset({"train": sets.pop("data"), **sets}, coding, self._folder), **given}

    def _loss(self, given: Mapping[str, Any]) -> Any:
        """Returns the argument `loss`, or that option in the name of a model, or None."""
        named = [found[1] for model in _values_of("run.model", given)
                 if isinstance(model, str) and (found := re.search(r"[?&]loss=([^&]+)", model))]
        return self._model_options.get("loss", next(iter(named), None))

    def _replaced(self, value: Any, path: str, is_item: bool = False) -> Any:
        key, is_swept = _key(path), path.startswith("sweep") and not is_item
        if key == "data.split" and isinstance(value, str) and value.startswith("by:") and len(self._train_sets) == 1:
            value = _datasets.indices_by(self._train_sets[0], value.removeprefix("by:").strip())
        if key == "data.split" and (partitions := _partitions(value, path)) is not None:
            return f"file:{store_blocks([json.dumps(partitions).encode()], self._folder, 'partitions-{}.json')}"
        if key == "data.source" and _datasets.is_python_data(value):
            return self._with_data({"data": value})["data"]
        if key == "run.topology" and not _names_topologies(value, is_swept):
            topology, learners = _graphs.store(value, path, self._folder, *self._limits)
            self._graph_sizes.add(learners)
            return topology
        if key == "run.personal" and isinstance(value, (list, tuple)) and not is_swept:
            return ",".join(value)
        if is_frame(value) and spelled(path).endswith("churn.trace"):
            return str(store_blocks([value.to_csv(index=False).encode()], self._folder, "churn-{}.csv"))
        if isinstance(value, Mapping):
            return {name: self._replaced(each, f"{path}.{name}".lstrip(".")) for name, each in value.items()}
        if isinstance(value, (list, tuple)) and (key or path == "arms"):
            return [self._replaced(each, path, True) for each in value]
        if key == "run.model" and _is_python_model(value):
            return self._model(value, path)
        if key == "algorithm.name" and isinstance(value, type) and issubclass(value, Algorithm):
            return self._code({name_of(value): value}, path)
        if key == "algorithm.name" and (callable(value) or isinstance(value, Algorithm)):
            raise wrong_argument(path, value, "a name, or a subclass of starling.GossipAlgorithm, "
                                 "AsynchronousAlgorithm or SynchronousAlgorithm")
        if key == "run.model" and not isinstance(value, (str, type(None))):
            raise wrong_argument(path, value, "a name, a torch.nn.Module, or a function that makes one")
        return value

    def _model(self, model: Any, argument: str) -> str:
        options = {spelled(name): value for name, value in self._model_options.items()}
        if isinstance(options.get("shape"), (tuple, list)):
            options["shape"] = "x".join(map(str, options["shape"]))
        if isinstance(options.get("cuda-graphs"), bool):
            options["cuda-graphs"] = "on" if options["cuda-graphs"] else "off"
        loss, optimizer = options.get("loss"), options.get("optimizer")
        metrics = _named_metrics(options.pop("metrics", ()))
        if isinstance(model, str):
            if wrong := [each for each in metrics.values() if not isinstance(each, str)]:
                raise wrong_argument("metrics", wrong[0], f"the names of metrics in the file of {model}")
            if loss is not None and not isinstance(loss, str):
                raise wrong_argument("loss", loss, f"the name of a function in the file of {model}")
            if optimizer is not None:
                raise wrong_argument("optimizer", optimizer, f"a name, or the option {model}?optimizer=NAME")
        else:
            if wrong := [each for each in metrics.values() if isinstance(each, (str, type)) or not (
                    callable(each) or hasattr(each, "compute"))]:
                raise wrong_argument("metrics", wrong[0], "functions of the outputs and the targets, or TorchMetrics "
                                     "objects")
            by_name = {name.partition(":")[0]: each for name, each in metrics.items()}
            objects = {name_of(model) + "_model" * (name_of(model) in by_name): self._with_features(model), **by_name}
            if loss is not None:
                if not callable(loss) or isinstance(loss, type):
                    raise wrong_argument("loss", loss, "a function of the outputs and the targets, such as "
                                         "torch.nn.L1Loss()")
                options["loss"] = name_of(loss) + "_" * (name_of(loss) in objects)
                objects[options["loss"]] = loss
            if optimizer is not None:
                options["optimizer"] = name_of(optimizer) + "_optimizer" * (name_of(optimizer) in objects)
                objects[options["optimizer"]] = optimizer
            code = sorted(self._model_options.keys() & {"loss", "metrics", "optimizer"})
            model = self._code(objects, "' or '".join([argument, *code]))
        if metrics:
            options["metrics"] = ",".join(metrics)
        for name, value in options.items():
            if not re.fullmatch(r"[\w:,]+" if name == "metrics" else r"[\w:]+", str(value)):
                raise ValueError(f"'{name.replace('-', '_')}' must be a name, was {value!r}")
            model += f"{'&' if '?' in model else '?'}{name}={value}"
        return model

    def _with_features(self, make: Any) -> Any:
        """Binds the parameter `features` to the size of a Python sample, which Java does not know."""
        if not self._features or _is_module(make) or "features" not in inspect.signature(make).parameters:
            return make
        if len(self._features) > 1:
            raise ValueError("'model' has a parameter 'features', but the samples of the data differ in size")
        signature = inspect.signature(make)
        bound: Any = functools.partial(make, features=min(self._features))
        bound.__signature__ = signature.replace(
            parameters=[each for each in signature.parameters.values() if each.name != "features"])
        return bound

    def _code(self, objects: Mapping[str, Any], argument: str) -> str:
        file = store_blocks([dumps(objects, argument)], self._folder, f"code-{{}}.{TAG}.pkl")
        return f"{PYTHON}{file}:{next(iter(objects))}"


def name_of(value: Any) -> str:
    """Returns the name of a function or a class, or else that of the object's class."""
    return re.sub(r"\W", "", getattr(value, "__name__", type(value).__name__))


def _named_metrics(given: Any) -> dict[str, Any]:
    """Returns the metrics by their entries in the model's option, such as `psnr:max`."""
    if hasattr(given, "items"):  # A dict, or a MetricCollection.
        pairs = list(given.items())
    else:
        listed = given.split(",") if isinstance(given, str) else given if isinstance(given, (list, tuple)) else [given]
        pairs = [(each if isinstance(each, str) else name_of(each), each) for each in listed]
    named = {}
    for name, metric in pairs:
        if not re.fullmatch(r"[A-Za-z]\w*(:max|:min)?", str(name), re.ASCII):
            raise ValueError(f"'metrics' has the name {name!r}: use letters, digits and underscores, and optionally "
                             ":max or :min, as in {'macro_f1:max': f1}")
        direction = {True: ":max", False: ":min", None: ""}[getattr(metric, "higher_is_better", None)]
        named[name + direction * (":" not in name)] = metric
    if len({name.partition(":")[0] for name in named}) < len(pairs):
        raise ValueError("'metrics' has two entries of one name: pass a dict that names each")
    return named


def reads_dataset(saved: Mapping[str, Any]) -> bool:
    """Whether a saved model was trained on a `dataset:` file, for which Java's `DatasetFile` names two features."""
    return [each["name"] for each in saved.get("features", ())] == ["first value of the sample", "row of the dataset"]


def task_of_saved(saved: Mapping[str, Any]) -> str | None:
    if reads_dataset(saved) and saved["target"].get("name") == "custom task":  # as in Java's Target
        return CUSTOM
    return ("classification" if saved["target"].get("classes") else "regression") if saved else None


def input_name(saved: Mapping[str, Any], name: str) -> str:
    """Returns the name of a model's column in the tables that it reads, which a site's mapping may change."""
    return str(saved.get("mapping", {}).get(name, {}).get("from", name))


def frame_for_saved(samples: _datasets.Samples, saved: Mapping[str, Any]) -> Any:
    names = [input_name(saved, each["name"]) for each in saved.get("features", ())]
    return _datasets.as_frame(samples, names, input_name(saved, saved.get("target", {}).get("name") or "y"))


def _key(path: str) -> str | None:
    """Returns the key that an argument sets, if it is among `KEYS` or is the batch size."""
    name = re.sub(r"^(set|sweep|arms)\.", "", spelled(path))
    if name in ("steps.batch", "batch", "batch-size"):
        return "steps.batch"
    return name if name in KEYS.values() else KEYS.get(path)


def _values_of(key: str, value: Any, path: str = "") -> Iterator[Any]:
    if isinstance(value, Mapping):
        for name, each in value.items():
            yield from _values_of(key, each, f"{path}.{name}".lstrip("."))
    elif isinstance(value, (list, tuple)) and (path == "arms" or _key(path) == key):
        for each in value:
            yield from _values_of(key, each, path)
    elif _key(path) == key:
        yield value


def _number(value: Any) -> float:
    return float(value) if isinstance(value, numbers.Real) else 0


def _names_topologies(value: Any, is_swept: bool) -> bool:
    """Whether a value is a name, or a list of topologies to sweep. Outside `sweep`, a list of graphs is a sequence."""
    if isinstance(value, (list, tuple)) and value:
        return is_swept or not all(map(_graphs.is_graph, value))
    return value is None or isinstance(value, str)


def _is_module(value: Any) -> bool:
    return isinstance(value, getattr(sys.modules.get("torch.nn"), "Module", ()))


def _is_python_model(value: Any) -> bool:
    return value.startswith(PYTHON) if isinstance(value, str) else callable(value)


def _partitions(value: Any, argument: str) -> list[Any] | None:
    """Returns the indices per learner; None for the name of a split, and for a list of splits in a sweep."""
    if value is None or isinstance(value, str):
        return None
    if isinstance(value, Mapping):
        are_numbers = all(re.fullmatch(r"[+-]?[0-9]+", str(name)) for name in value)
        value = [value[name] for name in sorted(value, key=int if are_numbers else None)]
    if is_frame(value) or not hasattr(value, "__len__") or hasattr(value, "__fspath__"):
        raise wrong_argument(argument, value, "a name such as 'iid', or a list of indices per learner")
    lists = [_listed(each) for each in value]
    if lists and all(isinstance(each, Mapping) and "train" in each for each in lists):
        return [dict(zip(each, _indices([_listed(rows) for rows in each.values()], argument))) for each in lists]
    if "." in spelled(argument) and any(
            isinstance(each, (str, Mapping)) or (isinstance(each, list) and each and isinstance(each[0], list))
            for each in lists):
        return None
    return _indices(lists, argument)


def _indices(lists: list[Any], argument: str) -> list[list[int]]:
    if not lists or not all(isinstance(each, list) and all(type(index) is int for index in each) for each in lists):
        raise TypeError(f"'{argument}' must have a list of integer indices per learner, such as [[0, 2], [1, 3]]")
    return lists


def _listed(value: Any) -> Any:
    """Returns arrays and other collections as lists, and NumPy's numbers as Python's."""
    if hasattr(value, "tolist"):
        return value.tolist()
    return [_listed(each) for each in value] if isinstance(value, (list, tuple, range, set)) else value
