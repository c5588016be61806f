"""The commands `train`, `fetch`, `local`, `simulate` and `experiment` as functions."""
from __future__ import annotations

import os
from pathlib import Path
from typing import Any, Mapping

from ._command import run_command
from ._errors import StarlingError
from ._keywords import arguments, assignments, hocon, path_argument, plain, wrong_argument
from ._labels import save_classes, save_coding, save_labels
from ._launcher import find_installation
from ._objects import KEYS, Objects, name_of
from ._results import Experiment, Run, description, untimed

EXPERIMENT_OPTIONS = ("out", "jobs", "seeds", "set", "debug", "verbose", "jvms", "cluster", "cluster_name",
                      "send_data", "seal", "no_wait", "tls", "tls_key", "tls_certificate", "tls_authority",
                      "keep_models")


def train(data: Any = None, **options: Any) -> Run:
    """Runs [`starling train`](commands.md#starling-train), and returns its results.

    The command's output goes to `sys.stderr`. Ctrl-C stops the run, waits until its results are written, and raises
    KeyboardInterrupt. Data, code and partitions are saved beside the run directory, in files that are named by their
    content, where `evaluate`, `replay` and `resume` find them.

    Args:
        data: `(inputs, labels)` as arrays or tensors, a map-style `Dataset` of such pairs, a pandas DataFrame, or
            whatever `--data` takes. A PyTorch model also takes samples of [any other form](own-models.md#any-task).
            `test` and `validation` take the same kind, and `validation="none"` holds out no validation set. A
            DataFrame needs pyarrow, and its index is no feature.
        options: the command's options, with underscores for hyphens: `learners=4`, `no_baselines=True`,
            `without=["id", "name"]`, `test=frame`, `from_=run.directory`. A [key](configuration.md) has two underscores
            for its dot, as in `steps__momentum=0.9`, or goes into a dict, as in `set={"steps.momentum": 0.9}`. None
            selects the default.

    Keys:
        model: also a `torch.nn.Module`, whose weights are the start, or a function or class that makes one.
        loss, device, autocast, cuda_graphs, shape, batch_norm: the options of such a model. `loss` is a function of the
            outputs and the targets, and `shape` a tuple.
        optimizer: also a class of `torch.optim`, or a function that makes
            [optimizers and schedulers](own-models.md#your-own-optimizer) for such a model.
        metrics: [metrics of your own](own-models.md#your-own-metrics) for such a model: a dict of functions or
            TorchMetrics objects by name, a list of them, or one.
        callback: a function that gets each evaluation during the run, as a dict with a row of `metrics.csv`.
        collate_fn: makes a batch of a list of the `Dataset`'s samples, as in a `DataLoader`.
        algorithm: also a subclass of one of the algorithm classes.
        split: also a list of indices into `data` per learner, or a dict of them. Its keys are sorted, by value if all
            are integers or their texts. `"by:KEY"` gives a learner to each value of a key in samples that are dicts.
            In place of its list, a learner may have a dict of lists under `train`, `validation` and `test`, of which
            the last two index those arguments.
        topology: also a [NetworkX graph, or graphs that change](extending.md#graphs-that-change).
        personal: the names of [tensors that stay with their learner](extending.md#personal-models).

    Raises:
        StarlingError: if no installation is found, if the command fails or a model diverges, or with the traceback of
            an exception in your code.
        TypeError, ValueError: for a wrong argument, which the message names.
    """
    return _run("train", {"data": data, **options})


def fetch(run: Run | str, **options: Any) -> Run:
    """Runs [`starling fetch`](commands.md#starling-fetch), which waits for a run on a cluster and gets its results.

    Args:
        run: what `starling.train(..., cluster=..., detach=True)` has returned, whose directory gets the results. Or a
            run's id, on any machine.
        options: the command's options, such as `cluster="10.0.0.1"`.
    """
    _require_command("fetch")
    if isinstance(run, Run):
        options = {"out": run.directory, "trust_code": run._trusts_code, **options}
    words = [*arguments(options, _data_folder(options)), "--", run.id if isinstance(run, Run) else run]
    directory = run_command("fetch", words, lambda results: save_labels(None, results))
    return Run(directory, trust_code=bool(options.get("trust_code")))


def local(data: Any = None, **options: Any) -> Run:
    """Runs [`starling local`](commands.md#starling-local), with `jvms` and the arguments of `starling.train`."""
    return _run("local", {"data": data, **options})


def simulate(data: Any = None, **options: Any) -> Run:
    """Runs [`starling simulate`](commands.md#starling-simulate). The arguments are those of `starling.train`."""
    return _run("simulate", {"data": data, **options})


def experiment(source: str | os.PathLike[str] | None = None, *, data: Any = None, **options: Any) -> Experiment:
    """Runs or resumes [`starling experiment`](commands.md#starling-experiment), and returns its results.

    Output, Ctrl-C and failures are as in `starling.train`.

    Args:
        source: the name of a bundled experiment, or an experiment file. Without one, the keys among `options` are the
            whole experiment, and are saved as a file in the directory `out`. That, `claim` and `refuted_by` are then
            required, and `data` or `model` selects `engine="learners"`.
        data: as in `starling.train`, for the key `data.source` of the sweep. So are `test`, `validation`, `task`,
            `split`, `model` with its options, `algorithm`, `topology`, `personal`, `learners`, `updates` and `seconds`
            among `options`. The dict that a `callback` gets also has the run's keys under `settings`.
        options: the command's options, such as `out`, `seeds`, and `jvms=4` or `cluster="10.0.0.1"` for real time,
            and the keys of an experiment file, which override those of `source`: `measure=["staleness"]`,
            `sweep={"run.learners": [8, 16]}`, `arms=[{"label": ...}, ...]`. Sweeps and arms take Python objects
            too, as in `arms=[{"algorithm": MyRule}, {"algorithm": "gossip"}]`.
    """
    _require_command("experiment")
    if source is not None:
        path_argument("source", source)
    elif options.get("out") is None:
        raise TypeError("experiment needs the name or file of an experiment, or else its keys and the directory 'out'")
    if source is None and (data is not None or "model" in options):
        options.setdefault("engine", "learners")
    engine = options.get("engine")
    if isinstance(options.get("arms"), (list, tuple)):
        options["arms"] = [_arm(arm, engine) if isinstance(arm, Mapping) else arm for arm in options["arms"]]
    folder, callback = _data_folder(options), _callback(options)
    objects = Objects({"data": data, **options}, folder)
    options = {**objects.arguments, **(objects.implied if source is None else {})}
    given = {name: options.pop(name) for name in list(options) if name in EXPERIMENT_OPTIONS}
    keys = {f"sweep.{_key(name, value, engine)}" if name in KEYS else name: value
            for name, value in sorted(plain(options, folder).items(), key=lambda entry: entry[0] in KEYS)}
    if source is None:
        source, keys = _write_experiment(keys, Path(given["out"])), {}
    words = [*assignments(keys), *arguments(given, folder), "--", os.fspath(source)]
    return Experiment(run_command("experiment", words, on_evaluation=callback))


def _arm(arm: Mapping[str, Any], engine: Any) -> dict[str, Any]:
    """Spells out the keys of options such as `algorithm`, after which an arm without a label is named."""
    keys = {_key(name, value, engine): value for name, value in arm.items()}
    named = [value if isinstance(value, str) else name_of(value) for name, value in arm.items()
             if (callable(value) and _key(name, value, engine) in KEYS.values())
             or (isinstance(value, str) and name in ("algorithm", "model"))]
    return {"label": " ".join(named), **keys} if named else keys


def _key(name: str, value: Any, engine: Any) -> str:
    """Returns the key of an option. A dict under the name of a section holds that section's keys."""
    if engine != "learners" and name in ("topology", "learners", "updates", "seconds"):
        return name  # The other engines have keys of these names.
    return name if isinstance(value, Mapping) and name in ("algorithm", "data") else KEYS.get(name, name)


def _run(command: str, options: dict[str, Any]) -> Run:
    _require_command(command)
    start = options.get("from_", options.get("from"))
    saved = {} if start is None else description(path_argument("from_", start).absolute())
    folder, callback = _data_folder(options), _callback(options)
    objects = Objects(options, folder, saved)

    def on_results(directory: Path) -> None:
        save_coding(objects.label_coding, directory)
        if objects.classes:
            save_classes(objects.classes, directory)
        else:
            save_labels(objects.arguments.get("data"), directory)

    words = arguments({**objects.arguments, **objects.implied}, folder, untimed(saved))
    directory = run_command(command, words, on_results, callback)
    return Run(directory, trust_code=objects.has_model or bool(options.get("trust_code") or options.get("detach")))


def _callback(options: dict[str, Any]) -> Any:
    """Removes that option, which stays in this process."""
    callback = options.pop("callback", None)
    if callback is not None and not callable(callback):
        raise wrong_argument("callback", callback, "a function that takes a dict")
    for name in ("detach", "sites"):
        if callback is not None and options.get(name):
            raise TypeError(f"'callback' cannot be combined with '{name}', under which this process sees no evaluation")
    return callback


def _require_command(command: str) -> None:
    """Fails before large data are written in vain."""
    if os.environ.get("STARLING_WORKER"):
        raise StarlingError(f"starling.{command} was called while a worker loaded your file: put the call under "
                            "`if __name__ == '__main__':`")
    find_installation(command)


def _data_folder(options: Mapping[str, Any]) -> Path:
    """Returns the parent of the results' directory, because the directory of a run must be empty."""
    return Path("runs") if options.get("out") is None else path_argument("out", options["out"]).absolute().parent


def _write_experiment(keys: Mapping[str, Any], directory: Path) -> Path:
    """Names the file, and so the experiment, after the directory."""
    directory.mkdir(parents=True, exist_ok=True)
    file = directory / f"{directory.resolve().name}.conf"
    file.write_text("".join(f"{key} = {hocon(value)}\n" for key, value in keys.items()), encoding="utf-8")
    return file
