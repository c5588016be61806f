"""Reads what `train`, `simulate` and `experiment` have written, and applies a saved model."""
from __future__ import annotations

import json
import os
import tempfile
import zipfile
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ._command import run_command
from ._errors import StarlingError
from ._frames import is_frame, read_csv, require
from ._keywords import arguments, path_argument, plain, wrong_argument
from ._labels import restore_labels

if TYPE_CHECKING:
    from pandas import DataFrame


class Model:
    """A saved model.

    Args:
        path: a run directory, its `model.npy`, a file in its `models/`, or the zip file from its live page.
    """

    def __init__(self, path: str | os.PathLike[str]) -> None:
        self.path = path_argument("path", path).absolute()

    def __repr__(self) -> str:
        return f"starling.Model({str(self.path)!r})"

    def predict(self, data: DataFrame | str | os.PathLike[str], **options: Any) -> DataFrame:
        """Runs `starling predict`, and returns the column `prediction` and a column `probability CLASS` per class.

        The rows are in the order of `data`, and have the index of a DataFrame. If `starling.train` or
        `starling.simulate` had a DataFrame or a Parquet file, a predicted class has the value and the type of its
        label, which `labels.parquet` in the run directory keeps. Needs pandas and pyarrow.

        Args:
            data: a DataFrame or the path of a table. Columns are matched by name, and the target may be absent.
            options: those of the command, such as `threshold=0.2`, except `out` and `format`.
        """
        pandas = require("pandas", "predict")
        require("pyarrow", "predict")
        if taken := sorted(options.keys() & {"out", "format"}):
            raise TypeError(f"predict takes no '{taken[0]}': it returns a DataFrame, which has to_csv and to_parquet")
        if not (is_frame(data) or isinstance(data, (str, os.PathLike))):
            raise wrong_argument("data", data, "a DataFrame or a path")
        with tempfile.TemporaryDirectory(prefix="starling-predict-") as name:
            folder = Path(name)
            out = folder / "predictions.parquet"
            words = arguments({**options, "out": out}, folder)
            run_command("predict", [*words, "--", str(self.path), plain(data, folder, "data", untimed(self.path))])
            table = pandas.read_parquet(out, engine="pyarrow")
        # The command repeats the input's columns first, and appends underscores to a name that the input has too.
        names = list(table.columns)
        first = max(index for index, name in enumerate(names) if name.rstrip("_") == "prediction")
        added = table.iloc[:, first:].rename(columns={
            name: name.rstrip("_") for name in names[first:] if name.rstrip("_") in names[:first]})
        added = added.assign(prediction=restore_labels(added["prediction"], _run_directory(self.path)))
        frame: Any = data
        return added.set_axis(frame.index) if is_frame(frame) else added


def untimed(model: Path) -> set[str]:
    """Returns the columns that a saved model does not read as times. The command reports a model that is unreadable."""
    try:
        if zipfile.is_zipfile(model):
            with zipfile.ZipFile(model) as archive:
                text = archive.read(next(name for name in archive.namelist() if Path(name).name == "model.json"))
        else:
            own = model.with_suffix(".json")
            text = (own if model.is_file() and own.exists() else _run_directory(model) / "model.json").read_bytes()
        return {each["name"] for each in json.loads(text)["features"] if "time" not in each}
    except (OSError, ValueError, KeyError, StopIteration, zipfile.BadZipFile):
        return set()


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
        """The model that the run has saved."""
        return Model(self._file("model.npy"))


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
    def curves(self) -> DataFrame:
        """`curves.csv`, with the learning curves over the seeds, if the sweep sets `measuring.evaluation`."""
        return read_csv(self._file("curves.csv"))
