"""Reads what `train`, `simulate` and `experiment` have written, and applies a saved model."""
from __future__ import annotations

import io
import json
import os
import re
import tempfile
import zipfile
from functools import cached_property, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, ContextManager, Mapping

from . import _datasets, _server
from ._errors import StarlingError
from ._frames import is_frame, read_csv, require, store_briefly
from ._keywords import arguments, path_argument
from ._label_coding import LabelCoding
from ._labels import load_coding, restore_labels
from ._objects import PYTHON, Objects, frame_for_saved, input_name, reads_dataset

if TYPE_CHECKING:
    from pandas import DataFrame


class Model:
    """A saved model.

    The first `predict` or `evaluate` starts a JVM, which serves all later calls of this process and ends with it. Calls
    from several threads take turns, and a forked child starts its own JVM. Each call reads the model's files anew.

    Args:
        path: a run directory, its `model.npy`, a file in its `models/`, or the zip file from its live page.
        trust_code: whether `predict` and `evaluate` may run the Python code that the saved model names. Without it,
            pass them the module or its function as `model`.
    """

    def __init__(self, path: str | os.PathLike[str], trust_code: bool = False) -> None:
        self._trusts_code = trust_code
        self.path = path_argument("path", path).absolute()

    def __repr__(self) -> str:
        return f"starling.Model({str(self.path)!r})"

    def predict(self, data: Any, **options: Any) -> DataFrame:
        """Runs `starling predict`, and returns the column `prediction` and a column `probability CLASS` per class.

        The rows are in the order of `data`, and have the index of a DataFrame. If `starling.train` or
        `starling.simulate` had Python data or a Parquet file, a predicted class has the value and the type of its
        label, which `labels.parquet` in the run directory keeps. Needs pandas and pyarrow.

        Args:
            data: a DataFrame or the path of a table. Columns are matched by name, and the target may be absent. Or an
                array or tensor of inputs, a tuple with one per argument of the module, or a `Dataset`.
            options: those of the command, such as `threshold=0.2`, except `out` and `format`; and `collate_fn`.
        """
        require("pandas", "predict")
        pyarrow, parquet = require("pyarrow", "predict"), require("pyarrow.parquet", "predict")
        if taken := sorted(options.keys() & {"out", "format"}):
            raise TypeError(f"predict takes no '{taken[0]}': it returns a DataFrame, which has to_csv and to_parquet")
        saved = description(self.path)
        source, samples = data, None
        if not (is_frame(data) or isinstance(data, (str, os.PathLike))):
            samples = _datasets.read(data, "data", is_labelled=False, collate_fn=options.pop("collate_fn", None))
        with self._reserved("predict") as server:
            if samples is not None:
                source = (_datasets.store_dataset({"train": samples}, LabelCoding([]), server.folder)
                          if reads_dataset(saved) else frame_for_saved(samples, saved))
            words = arguments(self._stored(options, server.folder, saved), server.folder)
            if is_frame(source):
                source = store_briefly(source, server.folder, untimed(saved))
            output = server.run("predict", [*words, "--format=parquet", "--only-predictions", "--", str(self.path),
                                            os.fspath(source)])
        added = parquet.ParquetFile(pyarrow.BufferReader(output)).read(use_threads=False).to_pandas(use_threads=False)
        added["prediction"] = restore_labels(added["prediction"], _run_directory(self.path))
        if is_frame(data):
            added.index = data.index
        return added

    def evaluate(self, data: Any = None, **options: Any) -> dict[str, Any]:
        """Runs `starling evaluate`, and returns its JSON output, with keys such as `loss` and `accuracy`.

        Args:
            data: as for `starling.train`; by default the run's test set.
            options: those of the command, such as `part="validation"`, except `format`; and `collate_fn`.
        """
        if "format" in options:
            raise TypeError("evaluate takes no 'format': it returns a dict")
        saved = description(self.path)
        with self._reserved("evaluate") as server:
            stored = self._stored({**options, "data": data, "format": "json"}, server.folder, saved)
            if is_frame(stored.get("data")):
                stored["data"] = store_briefly(stored["data"], server.folder, untimed(saved))
            words = arguments({**stored, "task": None}, server.folder, untimed(saved))
            return json.loads(server.run("evaluate", [*words, "--", str(self.path)]))

    def state_dict(self, **options: Any) -> dict[str, Any]:
        """Returns a PyTorch model's tensors, for `module.load_state_dict`.

        The run's own model is read from `model.pt`, which runs no stored code. Any other, such as a learner's, goes
        through [`starling export`](commands.md#starling-export), and so needs `trust_code` or the option `model`.
        """
        file, saved = _run_directory(self.path) / "model.pt", description(self.path)
        if file.exists() and (self.path.is_dir() or self.path.stem == "model"):
            return require("torch", "state_dict", "torch").load(file, weights_only=True)
        if not str(saved.get("model")).startswith(PYTHON):
            raise StarlingError(f"{self.path} has no state_dict: only a saved PyTorch model has one")
        with self._reserved("export") as server, tempfile.TemporaryDirectory() as folder:
            stored = self._stored({**options, "out": Path(folder, "model.pt")}, server.folder, saved)
            server.run("export", [*arguments(stored, server.folder), "--", str(self.path)])
            return require("torch", "state_dict", "torch").load(stored["out"], weights_only=True)

    def _reserved(self, command: str) -> ContextManager[_server.Server]:
        """A model that is trained anew may come with another version of its Java class."""
        has_own_classes = os.environ.get("STARLING_CLASSPATH") and self.path.exists()
        return _server.reserved(command, has_own_classes and (self.path, self.path.stat().st_ctime_ns))

    def _stored(self, options: Mapping[str, Any], folder: Path, saved: Mapping[str, Any]) -> dict[str, Any]:
        return Objects({"trust_code": self._trusts_code, **options}, folder, saved).arguments


def description(model: Path) -> dict[str, Any]:
    """Returns the `model.json` of a saved model, with its `label_coding`.

    It is empty if the model is unreadable, which the command reports.
    """
    try:
        if zipfile.is_zipfile(model):
            with zipfile.ZipFile(model) as archive:
                text = archive.read(next(name for name in archive.namelist() if Path(name).name == "model.json"))
        else:
            own = model.with_suffix(".json")
            text = (own if model.is_file() and own.exists() else _run_directory(model) / "model.json").read_bytes()
        saved = _parsed(text)
        if not (isinstance(saved, dict) and "target" in saved):
            return {}
        return {**saved, "label_coding": load_coding(_run_directory(model))}
    except (OSError, ValueError, StopIteration, zipfile.BadZipFile):
        return {}


_parsed = lru_cache(maxsize=4)(json.loads)


def untimed(saved: Mapping[str, Any]) -> set[str]:
    """Returns the columns that a saved model does not read as times."""
    return {input_name(saved, each.get("name")) for each in saved.get("features", ()) if "time" not in each}


def _run_directory(model: Path) -> Path:
    if model.is_dir() or model.suffix not in (".npy", ".json"):
        return model
    return model.parents[1] if model.parent.name == "models" else model.parent


class _Results:
    def __init__(self, directory: str | os.PathLike[str] | None) -> None:
        self.directory = None if directory is None else path_argument("directory", directory).absolute()

    def __repr__(self) -> str:
        return f"starling.{type(self).__name__}({self.directory and str(self.directory)!r})"

    def _file(self, name: str) -> Path:
        if self.directory is None:
            raise StarlingError(f"there is no {name}: the command has written no results")
        if not (self.directory / name).exists():
            raise StarlingError(f"{self.directory} has no {name}")
        return self.directory / name


class Run(_Results):
    """The results of `train` or `simulate`. `starling.Run(directory)` opens those of an earlier run.

    Attributes:
        directory: the [run directory](formats.md#run-directory); None after a dry run.
    """

    def __init__(self, directory: str | os.PathLike[str] | None, trust_code: bool = False) -> None:
        super().__init__(directory)
        self._trusts_code = trust_code

    @property
    def id(self) -> str:
        """The id by which `starling.fetch` and `starling stop` name a run on a cluster."""
        note = self._file("resume.conf").read_text(encoding="utf-8")
        return json.loads(re.findall(r"^id = (.*)$", note, re.MULTILINE)[0])

    @cached_property
    def summary(self) -> dict[str, Any]:
        """The content of [`summary.json`](formats.md#summaryjson)."""
        return json.loads(self._file("summary.json").read_text(encoding="utf-8"))

    @cached_property
    def metrics(self) -> DataFrame:
        """`metrics.csv`, with one row per report. `metrics-columns.csv` explains the columns."""
        return read_csv(self._file("metrics.csv"))

    @property
    def model(self) -> Model:
        """The model that the run has saved. It trusts the code that you have passed for this run, and no other."""
        return Model(self._file("model.npy"), self._trusts_code)

    @property
    def models(self) -> dict[int, Model]:
        """The model of each learner that has ended with one, by the learner's number."""
        files = sorted((int(file.stem), file) for file in self._file("models").glob("*.npy") if file.stem.isdigit())
        return {learner: Model(file, self._trusts_code) for learner, file in files}


class Experiment(_Results):
    """The results of `experiment`. `starling.Experiment(directory)` opens those of an earlier experiment.

    Attributes:
        directory: the [experiment directory](formats.md#experiment-directory), whose `columns.csv` explains the
            columns.
    """

    @cached_property
    def rows(self) -> DataFrame:
        """`rows.csv`, with one row per run."""
        return read_csv(self._file("rows.csv"))

    @cached_property
    def summary(self) -> DataFrame:
        """`summary.csv`, with one row per point and metric, over the seeds."""
        return read_csv(self._file("summary.csv"))

    @cached_property
    def models(self) -> DataFrame:
        """The models of `keep_models=True`: a row per run and learner, with its keys, `seed`, `learner` and `path`.

        `starling.Model(path, trust_code=True)` opens one.
        """
        rows = [{**{re.sub("[.-]", "_", key): value for key, value in json.loads(keys.read_bytes()).items()},
                 "learner": int(file.stem), "path": file}
                for keys in sorted(self._file("runs").glob("*/keys.json"))
                for file in sorted(keys.parent.glob("models/*.npy"), key=lambda each: int(each.stem))]
        table = require("pandas", "models").DataFrame(rows).rename(columns={"run_seed": "seed"})
        # As text and back, the columns get the types that they have in `rows`.
        return require("pandas", "models").read_csv(io.StringIO(table.to_csv(index=False)))

    @cached_property
    def curves(self) -> DataFrame:
        """`curves.csv`, with the learning curves over the seeds, if the sweep sets `measuring.evaluation`."""
        return read_csv(self._file("curves.csv"))
