"""The commands `train`, `simulate` and `experiment` as functions."""
from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING, Any, Mapping

from ._command import run_command
from ._keywords import arguments, assignments, hocon, path_argument, plain
from ._labels import save_labels
from ._launcher import find_installation
from ._results import Experiment, Run, untimed

if TYPE_CHECKING:
    from pandas import DataFrame

EXPERIMENT_OPTIONS = ("out", "jobs", "seeds", "set", "debug", "verbose")


def train(data: DataFrame | str | os.PathLike[str] | None = None, **options: Any) -> Run:
    """Runs [`starling train`](commands.md#starling-train), and returns its results.

    The command's output goes to `sys.stderr`. Ctrl-C stops the run, waits until its results are written, and raises
    KeyboardInterrupt.

    Args:
        data: a pandas DataFrame, or whatever `--data` takes. A DataFrame needs pyarrow. It is saved beside the run
            directory as `data-HASH.parquet`, where `evaluate`, `replay` and `resume` find it. Its index is no feature.
        options: the command's options, with underscores for hyphens: `learners=4`, `no_baselines=True`,
            `without=["id", "name"]`, `test=frame`, `from_=run.directory`. A [key](configuration.md) has two underscores
            for its dot, as in `steps__momentum=0.9`, or goes into a dict, as in `set={"steps.momentum": 0.9}`. None
            selects the default.

    Raises:
        StarlingError: if no installation is found, or if the command fails or a model diverges.
    """
    return _run("train", {"data": data, **options})


def simulate(data: DataFrame | str | os.PathLike[str] | None = None, **options: Any) -> Run:
    """Runs [`starling simulate`](commands.md#starling-simulate). The arguments are those of `starling.train`."""
    return _run("simulate", {"data": data, **options})


def experiment(source: str | os.PathLike[str] | None = None, *,
               data: DataFrame | str | os.PathLike[str] | None = None, **options: Any) -> Experiment:
    """Runs or resumes [`starling experiment`](commands.md#starling-experiment), and returns its results.

    Output, Ctrl-C and failures are as in `starling.train`.

    Args:
        source: the name of a bundled experiment, or an experiment file. Without one, the keys among `options` are the
            whole experiment, and are saved as a file in the directory `out`, which is then required.
        data: a DataFrame or a data source, for the key `data.source` of the sweep.
        options: the options `out`, `jobs` and `seeds`, and the keys of an experiment file, which override those of
            `source`: `measure=["staleness"]`, `sweep={"run.learners": [8, 16]}`, `arms=[{"label": ...}, ...]`.
    """
    find_installation("experiment")
    folder = _data_folder(options)
    given = {name: value for name, value in options.items() if name in EXPERIMENT_OPTIONS}
    keys = plain({name: value for name, value in options.items() if name not in given}, folder)
    if data is not None:
        keys["sweep.data.source"] = plain(data, folder, "data")
    if source is None:
        if options.get("out") is None:
            raise TypeError("experiment needs the name or file of an experiment, or else its keys and the directory "
                            "'out'")
        source, keys = _write_experiment(keys, Path(options["out"])), {}
    path_argument("source", source)
    words = [*assignments(keys), *arguments(given, folder), "--", os.fspath(source)]
    return Experiment(run_command("experiment", words))


def _run(command: str, options: Mapping[str, Any]) -> Run:
    find_installation(command)  # before a large DataFrame is written in vain
    start = options.get("from_", options.get("from"))
    kept = () if start is None else untimed(path_argument("from_", start).absolute())
    words = arguments(options, _data_folder(options), kept)
    return Run(run_command(command, words, lambda directory: save_labels(options["data"], directory)))


def _data_folder(options: Mapping[str, Any]) -> Path:
    """Returns the parent of the results' directory, because the directory of a run must be empty."""
    return Path("runs") if options.get("out") is None else path_argument("out", options["out"]).absolute().parent


def _write_experiment(keys: Mapping[str, Any], directory: Path) -> Path:
    """Names the file, and so the experiment, after the directory."""
    directory.mkdir(parents=True, exist_ok=True)
    file = directory / f"{directory.resolve().name}.conf"
    file.write_text("".join(f"{key} = {hocon(value)}\n" for key, value in keys.items()), encoding="utf-8")
    return file
