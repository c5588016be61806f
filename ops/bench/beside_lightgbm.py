"""Compares `starling train` with LightGBM on your tables: the test loss, and the time from command to model.

The first rows of a table train and validate, and the others test. The loss is the log loss, or the RMSE for
regression. LightGBM's loss is the better of its defaults and of a longer run with early stopping, and its time is
that of the longer run. Each program is timed as a new process. Below a ratio of 1, Starling is better.
Needs pandas, pyarrow, scikit-learn and lightgbm. Exits with 1 if a table could not be compared.
"""
from __future__ import annotations

import argparse
import json
import math
import multiprocessing
import statistics
import subprocess
import sys
import tempfile
import time
import warnings
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Sequence

import numpy as np
import pandas as pd

LAUNCHER = Path(__file__).resolve().parents[1] / "bin/starling"
LONGER_RUN = {"n_estimators": 2000, "learning_rate": 0.05, "num_leaves": 63, "subsample": 0.75, "subsample_freq": 1}
PATIENCE_ROUNDS = 50
MIN_PROBABILITY = 1e-15
PROBABILITY_PREFIX = "probability "
HEADER = ("| Table | Starling's loss | LightGBM's loss | Loss ratio | Starling, s | of which training | LightGBM, s"
          " | of which reading and training | Time ratio |\n" + "|---" * 9 + "|")


class Failure(Exception):
    """The reason why a table cannot be compared."""


@dataclass(frozen=True)
class Split:
    """The files that both programs read. The target is their last column."""
    train: Path
    test: Path
    target: str
    is_regression: bool


@dataclass(frozen=True)
class Predictions:
    """A model's answers for the test rows: a number per row, or a probability per row and class."""
    truth: Any
    values: Any
    # None for regression.
    classes: Sequence[object] | None

    def loss(self, rows: Any = slice(None), unknown: float = MIN_PROBABILITY) -> float:
        if self.classes is None:
            return rmse(self.truth[rows], self.values[rows])
        return log_loss(self.truth[rows], self.values[rows], self.classes, unknown)


@dataclass(frozen=True)
class Result:
    loss: float
    seconds: float
    # For LightGBM, this includes reading the table.
    training_seconds: float


@dataclass(frozen=True)
class Trial:
    table: str
    seed: int | None
    starling: Result
    lightgbm: Result

    def loss_ratio(self) -> float:
        return self.starling.loss / self.lightgbm.loss if self.lightgbm.loss else math.inf


def parse_arguments(words: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        usage="%(prog)s TABLE... [OPTION...] [-- OPTION OF TRAIN...]", description=__doc__,
        epilog="Example: %(prog)s houses.csv.gz --seeds 1 2 3 -- --model tabular --no-baselines")
    parser.add_argument("tables", nargs="+", type=Path, metavar="TABLE",
                        help="a comma-separated file with a header, also compressed, or a .parquet file or folder")
    parser.add_argument("--seeds", nargs="+", type=int, default=[None], metavar="SEED",
                        help="one run per seed, on the same split; default: one run with each program's default seed")
    return parse_with_common_options(parser, words)


def parse_with_common_options(parser: argparse.ArgumentParser, words: list[str]) -> argparse.Namespace:
    """The words after -- become `train_options`."""
    parser.add_argument("--target", metavar="COLUMN", help="default: the last column")
    parser.add_argument("--task", choices=["classification", "regression"],
                        help="default: regression if the target is numeric and has more than two values")
    parser.add_argument("--train-percent", type=int, default=80, metavar="N", help="default: 80")
    parser.add_argument("--shuffle", action="store_true", help="shuffle the rows first, as a sorted table needs")
    parser.add_argument("--json", type=Path, metavar="FILE", help="also write the figures to FILE")
    parser.add_argument("--starling", default=str(LAUNCHER), metavar="LAUNCHER", help="default: ops/bin/starling")
    end = [*words, "--"].index("--")
    arguments = parser.parse_args(words[:end])
    arguments.train_options = words[end + 1:]
    if not 0 < arguments.train_percent < 100:
        parser.error(f"--train-percent must be from 1 to 99, but is {arguments.train_percent}")
    return arguments


def is_parquet(table: Path) -> bool:
    return table.is_dir() or table.suffix.lower() in (".parquet", ".pq")


def read(table: Path, **csv_options: Any) -> pd.DataFrame:
    return pd.read_parquet(table) if is_parquet(table) else pd.read_csv(table, low_memory=False, **csv_options)


def require_column(rows: pd.DataFrame, name: str) -> None:
    if name not in rows:
        raise Failure(f"no column is named {name}: choose one of {', '.join(rows.columns)}")


def read_labelled(table: Path, arguments: argparse.Namespace) -> tuple[pd.DataFrame, bool]:
    """Returns the rows that have a target, with the target as last column, and whether the task is regression.

    The cells of a CSV file keep their spelling.
    """
    rows = read(table, dtype=str, keep_default_na=False)
    target = arguments.target or rows.columns[-1]
    require_column(rows, target)
    values = (rows if is_parquet(table) else read(table, usecols=[target]))[target]
    rows = rows.loc[values.notna(), [*rows.columns.drop(target), target]]
    if arguments.shuffle:
        rows = rows.sample(frac=1, random_state=0)
    is_quantity = pd.api.types.is_numeric_dtype(values) and values.nunique() > 2
    return rows, arguments.task == "regression" if arguments.task else is_quantity


def write_parts(train: pd.DataFrame, test: pd.DataFrame, is_regression: bool, table: Path, folder: Path) -> Split:
    """Writes both parts in the format of `table`."""
    files = [folder / (name + (".parquet" if is_parquet(table) else ".csv")) for name in ("train", "test")]
    for file, part in zip(files, (train, test)):
        (part.to_parquet if is_parquet(table) else part.to_csv)(file, index=False)
    return Split(files[0], files[1], train.columns[-1], is_regression)


def write_split(table: Path, arguments: argparse.Namespace, folder: Path) -> Split:
    rows, is_regression = read_labelled(table, arguments)
    end = len(rows) * arguments.train_percent // 100
    if end == 0:
        raise Failure(f"too few rows have a target: {len(rows)}")
    return write_parts(rows.iloc[:end], rows.iloc[end:], is_regression, table, folder)


def rmse(truth: Any, predicted: Any) -> float:
    return math.sqrt(np.square(np.asarray(truth, float) - np.asarray(predicted, float)).mean())


def class_key(label: object) -> object:
    """Makes the programs' spellings of a class equal, such as 1 and 1.0, or True and true."""
    text = str(label).strip()
    try:
        return float(text)
    except ValueError:
        return text.lower() if text.lower() in ("true", "false") else text


def log_loss(truth: Any, probabilities: Any, classes: Sequence[object], unknown: float = MIN_PROBABILITY) -> float:
    """A class that the model does not know gets the probability `unknown`."""
    column = {class_key(label): index for index, label in enumerate(classes)}
    return statistics.fmean(-math.log(max(row[column[key]] if key in column else unknown, MIN_PROBABILITY))
                            for key, row in zip(map(class_key, truth), np.asarray(probabilities)))


def run(*command: object) -> None:
    done = subprocess.run(list(map(str, command)), stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8")
    if done.returncode != 0:
        raise Failure(f"starling {command[1]} exited with code {done.returncode}: {done.stderr.strip()}")


def predict_with_starling(launcher: object, model: Path, split: Split) -> Predictions:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "predictions.csv")
        run(launcher, "predict", model, split.test, "--out", file)
        test = read(split.test)
        answers = read(file).iloc[:, test.shape[1]:]
    truth = test[split.target].to_numpy()
    if split.is_regression:
        return Predictions(truth, answers.iloc[:, 0].to_numpy(), None)
    classes = [column.removeprefix(PROBABILITY_PREFIX) for column in answers.columns[1:]]
    return Predictions(truth, answers.iloc[:, 1:].to_numpy(), classes)


def measure_starling(split: Split, seed: int | None, arguments: argparse.Namespace) -> Result:
    with tempfile.TemporaryDirectory() as name:
        out = Path(name, "run")
        start = time.perf_counter()
        run(arguments.starling, "train", "--data", split.train, "--test", split.test, "--target", split.target,
            "--task", "regression" if split.is_regression else "classification", "--out", out, "--quiet",
            # Cached baselines would shorten a repeated comparison.
            "--set", f"bounds.cache={json.dumps(name)}",
            *([] if seed is None else ["--seed", seed]), *arguments.train_options)
        seconds = time.perf_counter() - start
        loss = predict_with_starling(arguments.starling, out, split).loss()
        return Result(loss, seconds, json.loads((out / "summary.json").read_bytes())["run"]["seconds"])


def features_and_target(split: Split) -> tuple[pd.DataFrame, Any, int]:
    """Returns the rows of both files, with common categories, and the index of the first test row."""
    train = read(split.train)
    rows = pd.concat([train, read(split.test)], ignore_index=True)

    def encoded(column: pd.Series) -> pd.Series:
        if column.dtype.kind in "mM":
            return (column - column.min()).dt.total_seconds()
        return column if pd.api.types.is_numeric_dtype(column) else column.astype("category")

    target = rows.pop(split.target).to_numpy()
    # LightGBM refuses some characters in the name of a column.
    return pd.DataFrame({f"f{index}": encoded(rows[name]) for index, name in enumerate(rows)}), target, len(train)


def predict_with_lightgbm(split: Split, seed: int | None) -> tuple[Predictions, float, float]:
    """Returns the better model's predictions, and the times at which reading began and the longer run ended."""
    import lightgbm
    warnings.simplefilter("ignore", FutureWarning)
    start = time.time()
    x, y, test = features_and_target(split)
    validation = test * 7 // 8
    # LightGBM refuses a validation row whose class it has not trained on.
    usable = np.full(test - validation, True) if split.is_regression else pd.Series(
        y[validation:test]).isin(y[:validation]).to_numpy()
    estimator: Any = lightgbm.LGBMRegressor if split.is_regression else lightgbm.LGBMClassifier
    try:
        longer = estimator(random_state=seed, verbose=-1, **LONGER_RUN).fit(
            x[:validation], y[:validation], eval_set=[(x[validation:test][usable], y[validation:test][usable])],
            callbacks=[lightgbm.early_stopping(PATIENCE_ROUNDS, verbose=False)])
        end = time.time()
        default = estimator(random_state=seed, verbose=-1).fit(x[:test], y[:test])
    except (lightgbm.basic.LightGBMError, TypeError, ValueError) as error:
        raise Failure(f"LightGBM failed: {error}") from error

    def predictions(model: Any) -> Predictions:
        if split.is_regression:
            return Predictions(y[test:], model.predict(x[test:]), None)
        return Predictions(y[test:], model.predict_proba(x[test:]), model.classes_)

    return min(predictions(longer), predictions(default), key=Predictions.loss), start, end


def train_lightgbm(split: Split, seed: int | None, launch_time: float) -> Result:
    predictions, start, end = predict_with_lightgbm(split, seed)
    return Result(predictions.loss(), end - launch_time, end - start)


def measure_lightgbm(split: Split, seed: int | None) -> Result:
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as process:
        return process.submit(train_lightgbm, split, seed, time.time()).result()


def compare(table: Path, arguments: argparse.Namespace) -> list[Trial]:
    with tempfile.TemporaryDirectory() as folder:
        split = write_split(table, arguments, Path(folder))
        return [Trial(table.name, seed, measure_starling(split, seed, arguments), measure_lightgbm(split, seed))
                for seed in arguments.seeds]


def median_and_range(values: list[float], style: str) -> str:
    spread = f" ({min(values):{style}} to {max(values):{style}})" if len(values) > 1 else ""
    return format(statistics.median(values), style) + spread


def table_row(trials: list[Trial]) -> str:
    """Returns the medians over the seeds, with the ranges of the ratios."""
    sides = [each.starling for each in trials], [each.lightgbm for each in trials]
    cells = [trials[0].table, *(f"{statistics.median(each.loss for each in side):#.4g}" for side in sides),
             median_and_range([each.loss_ratio() for each in trials], ".3f")]
    for side in sides:
        cells += [f"{statistics.median(each.seconds for each in side):.1f}",
                  f"{statistics.median(each.training_seconds for each in side):.1f}"]
    cells.append(median_and_range([each.starling.seconds / each.lightgbm.seconds for each in trials], ".2f"))
    return f"| {' | '.join(cells)} |"


def totals(trials: list[Trial]) -> str:
    loss = math.prod(each.loss_ratio() ** (1 / len(trials)) for each in trials)
    seconds = sum(each.starling.seconds for each in trials)
    return (f"Geometric mean of the loss ratios: {loss:.3f}. "
            f"Ratio of the total times: {seconds / sum(each.lightgbm.seconds for each in trials):.2f}, or "
            f"{seconds / sum(each.lightgbm.training_seconds for each in trials):.2f} without the start of Python.")


def main(words: list[str]) -> int:
    arguments = parse_arguments(words)
    try:
        # The first train of an installation builds it, or prepares a quicker start.
        run(arguments.starling, "train", "--data", "digits", "--dry-run")
    except (Failure, OSError) as error:
        print(f"cannot start Starling: {error}", file=sys.stderr)
        return 1
    print(HEADER, flush=True)
    trials: list[Trial] = []
    status = 0
    for table in arguments.tables:
        try:
            of_table = compare(table, arguments)
        except (Failure, BrokenExecutor, EOFError, ImportError, OSError, ValueError) as error:
            print(f"{table}: {error}", file=sys.stderr)
            status = 1
            continue
        print(table_row(of_table), flush=True)
        trials += of_table
        if arguments.json:
            arguments.json.write_text(json.dumps([asdict(each) for each in trials], indent=2) + "\n")
    if trials:
        print("\n" + totals(trials))
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
