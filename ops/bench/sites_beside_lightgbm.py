"""Shows what the owners of a table's rows gain by training as sites, beside LightGBM alone and on the pooled rows.

A column names each row's owner. Each owner becomes a real site on a free port of the loopback interface. The first
rows of each owner train and validate, and the others test. Rows without an owner or a target are left out.

Four models are scored on each owner's test rows, by the log loss, or the RMSE for regression:

  pooled LightGBM  trained on the rows of all owners, which real owners could not do
  own LightGBM     trained on the owner's rows alone
  shared model     the result of `starling train --sites`, with --model tabular unless you name another model
  personal model   the model that the site then chooses for itself

LightGBM is not tuned. As in beside_lightgbm.py, its loss is the better of its defaults and of a longer run with early
stopping. A class that a model does not know gets the probability 1/(n + 2) at an owner with n training rows. All models
see the owner as a categorical column; `-- --without COLUMN` hides it from Starling. The verdict is the site's own: it
compares the shared model with Starling's local-only baseline, not with LightGBM. The figures are from one run, and
gossip depends on timing, so repeat a close comparison.

Needs Linux, pandas, pyarrow, scikit-learn and lightgbm. Exits with 1 if the table could not be compared.
"""
from __future__ import annotations

import argparse
import importlib.util
import json
import math
import re
import shlex
import shutil
import signal
import sys
import tempfile
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from beside_lightgbm import (Failure, Split, parse_with_common_options, predict_with_lightgbm, predict_with_starling,
                             read_labelled, require_column, write_parts)
from figures import processes

# The default min-rows of a site's policy.
MIN_TRAINING_ROWS = 20
# Each site is a JVM, so a mistaken column must not start hundreds.
MAX_UNNAMED_OWNERS = 16
POLICY = "models = [linear, logistic, softmax, mlp, tabular]\nmin-sites = 2\n"
LISTENING = re.compile(r"listens on (\S+)/tcp")
MODELS = {"pooled_lightgbm": "Pooled LightGBM", "own_lightgbm": "Own LightGBM", "shared": "Shared model",
          "personal": "Personal model"}


@dataclass(frozen=True)
class Owner:
    name: str
    # The site's directory, which also gives the site its name.
    folder: Path
    split: Split
    train_rows: int
    # Its part of the pooled test rows.
    test_rows: slice


@dataclass(frozen=True)
class Score:
    owner: str
    train_rows: int
    test_rows: int
    # By the keys of MODELS.
    losses: dict[str, float]
    verdict: str | None = None
    personal_model: str | None = None


def parse_arguments(words: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        usage="%(prog)s TABLE --owner COLUMN [OPTION...] [-- OPTION OF TRAIN...]", description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog="Example: %(prog)s flights.csv --owner carrier --target late --only AA US WN -- --seed 2")
    parser.add_argument("table", type=Path, metavar="TABLE",
                        help="a comma-separated file with a header, also compressed, or a .parquet file or folder")
    parser.add_argument("--owner", required=True, metavar="COLUMN", help="the column that names each row's owner")
    parser.add_argument("--only", nargs="+", metavar="OWNER",
                        help=f"the owners that take part; default: all, if they are at most {MAX_UNNAMED_OWNERS}")
    parser.add_argument("--keep", type=Path, metavar="DIR",
                        help="a new directory that keeps the sites' tables, logs, models and reports")
    parser.add_argument("--timeout", type=float, default=3600, metavar="SECONDS",
                        help="the longest time for which the sites may run; default: 3600")
    return parse_with_common_options(parser, words)


def rows_by_owner(rows: pd.DataFrame, arguments: argparse.Namespace) -> dict[str, pd.DataFrame]:
    column = arguments.owner
    require_column(rows, column)
    if column == rows.columns[-1]:
        raise Failure(f"{column} is both the owner and the target: name another column with --target")
    rows = rows[rows[column].notna()]
    groups = {str(name): part for name, part in rows.groupby(rows[column].astype(str).to_numpy()) if name != ""}
    for name in arguments.only or []:
        if name not in groups:
            raise Failure(f"no row with a target has the owner {name!r}; the first owners are {list(groups)[:5]}")
    if arguments.only:
        groups = {name: groups[name] for name in sorted(set(arguments.only))}
    elif len(groups) > MAX_UNNAMED_OWNERS:
        raise Failure(f"{column} names {len(groups)} owners, and each needs a JVM: choose some with --only")
    if len(groups) < 2:
        raise Failure(f"the comparison needs at least two owners, but has {len(groups)} in the column {column}")
    return groups


def site_name(number: int, owner: str) -> str:
    """Returns a safe and unique name for a directory, whatever the owner is called."""
    return "-".join([f"site{number}", *re.findall("[a-z0-9]+", owner.lower()[:24])])


def write_tables(arguments: argparse.Namespace, folder: Path) -> tuple[Split, list[Owner]]:
    """Writes the pooled tables, and a site's directory for each owner."""
    rows, is_regression = read_labelled(arguments.table, arguments)
    owners, trains, tests = [], [], []
    first = 0
    for number, (name, part) in enumerate(rows_by_owner(rows, arguments).items(), 1):
        end = len(part) * arguments.train_percent // 100
        if end < MIN_TRAINING_ROWS:
            raise Failure(f"the owner {name!r} has {end} training rows, but a site needs {MIN_TRAINING_ROWS}: "
                          "choose the other owners with --only")
        site = folder / site_name(number, name)
        site.mkdir()
        # Listed by name, a column may have many categories. In a policy, no name holds a star.
        listed = ["*", *(name for name in map(str, part.columns) if name.strip() and "*" not in name)]
        (site / "site.conf").write_text(f"{POLICY}columns = {json.dumps(listed)}\n")
        # As text, a numeric code of the owner is a category for both programs.
        part = part.assign(**{arguments.owner: site.name})
        train, test = part.iloc[:end], part.iloc[end:]
        split = write_parts(train, test, is_regression, arguments.table, site)
        owners.append(Owner(name, site, split, end, slice(first, first + len(test))))
        first += len(test)
        trains.append(train.set_axis([row / end for row in range(end)]))
        tests.append(test)
    # LightGBM validates on the last rows, so the owners' rows are interleaved.
    interleaved = pd.concat(trains).sort_index(kind="stable")
    return write_parts(interleaved, pd.concat(tests), is_regression, arguments.table, folder), owners


def train_arguments(address: str, pooled: Split, owners: list[Owner], out: Path, options: list[str]) -> list[str]:
    has_model = any(option.partition("=")[0] == "--model" for option in options)
    return ["train", "--cluster", address, "--sites", "--only-sites", ",".join(each.folder.name for each in owners),
            f"--target={pooled.target}", "--task", "regression" if pooled.is_regression else "classification",
            "--out", str(out), "--quiet", *([] if has_model else ["--model", "tabular"]), *options]


def train_among_sites(launcher: Path, pooled: Split, owners: list[Owner], out: Path,
                      arguments: argparse.Namespace) -> None:
    """Returns when each site has had its turn to write a personal model, and no process is left."""
    session = processes.Session(launcher, out.parent, arguments.timeout)
    sites: list[processes.Program] = []

    def start(owner: Owner, *join: str) -> None:
        sites.append(session.start(shlex.join(
            ["node", "--site", str(owner.folder), "--bind", "127.0.0.1", "--port", "0", *join])))

    def addresses() -> list[str]:
        return [address for site in sites for address in LISTENING.findall(site.output.read_text("utf-8", "replace"))]

    def is_done(owner: Owner) -> bool:
        # A site writes its page after the personal model, also if that model has failed.
        return any(any(owner.folder.glob(f"runs/*/{name}")) for name in ("personal", "report.html"))

    try:
        start(owners[0])
        session.wait_until(lambda: bool(addresses()), sites)
        seed = addresses()[0]
        for owner in owners[1:]:
            start(owner, "--join", seed)
        session.wait_until(lambda: len(addresses()) == len(owners), sites)
        submitter = session.start(shlex.join(train_arguments(seed, pooled, owners, out, arguments.train_options)))
        session.wait_until(lambda: submitter.process.poll() is not None, sites)
        require_success("starling train", submitter)
        if not (out / "sites.json").exists():
            raise Failure("starling train has written no results: check the options after --")
        print(submitter.errors.read_text("utf-8", "replace"), end="", file=sys.stderr)
        session.wait_until(lambda: all(map(is_done, owners)), sites)
    except processes.Failure as failure:
        for owner, site in zip(owners, sites):
            require_success(f"the site of {owner.name!r}", site)
        raise Failure(f"the sites have not finished within --timeout {arguments.timeout:g}") from failure
    finally:
        session.close()


def require_success(name: str, program: processes.Program) -> None:
    if program.process.returncode:
        last_lines = "\n".join(program.errors.read_text("utf-8", "replace").splitlines()[-10:])
        raise Failure(f"{name} exited with code {program.process.returncode}: {last_lines}")


def compare(launcher: Path, arguments: argparse.Namespace, folder: Path) -> tuple[list[Score], bool]:
    """Returns each owner's scores, and whether the task is regression."""
    pooled, owners = write_tables(arguments, folder)
    pooled_lightgbm = predict_with_lightgbm(pooled, None)[0]
    own_lightgbm = [predict_with_lightgbm(owner.split, None)[0] for owner in owners]
    train_among_sites(launcher, pooled, owners, folder / "together", arguments)
    shared = predict_with_starling(launcher, folder / "together", pooled)
    scores = []
    for owner, own in zip(owners, own_lightgbm):
        model = next(owner.folder.glob("runs/*/personal"), None)
        if model is None:
            raise Failure(f"the site of {owner.name!r} has no personal model: --keep keeps its log")
        unknown = 1 / (owner.train_rows + 2)
        losses = {"pooled_lightgbm": pooled_lightgbm.loss(owner.test_rows, unknown),
                  "own_lightgbm": own.loss(unknown=unknown),
                  "shared": shared.loss(owner.test_rows, unknown),
                  "personal": predict_with_starling(launcher, model, owner.split).loss(unknown=unknown)}
        report = json.loads((model.parent / "report.json").read_bytes())
        scores.append(Score(owner.name, owner.train_rows, len(own.truth), losses,
                            report.get("verdict", {}).get("outcome"), report.get("personal", {}).get("model")))
    return scores, pooled.is_regression


def overall(scores: list[Score], is_regression: bool) -> Score:
    """Returns the losses over the test rows of all owners."""
    power = 2 if is_regression else 1
    rows = sum(each.test_rows for each in scores)
    losses = {model: (math.fsum(each.test_rows * each.losses[model] ** power for each in scores) / rows) ** (1 / power)
              for model in MODELS}
    return Score("all", sum(each.train_rows for each in scores), rows, losses)


def as_text(scores: list[Score], is_regression: bool) -> str:
    total = overall(scores, is_regression)
    pooled = total.losses["pooled_lightgbm"]
    header = ["Owner", "Training rows", "Test rows", *MODELS.values(), "Verdict", "Personal model is"]
    rows = [header, ["---"] * len(header)]
    for each in [*scores, total]:
        name = "".join(letter if letter.isprintable() else "?" for letter in each.owner).replace("|", r"\|")
        rows.append([name, str(each.train_rows), str(each.test_rows),
                     *(f"{each.losses[model]:#.4g}" for model in MODELS),
                     each.verdict or "", each.personal_model or ""])
    rows.append(["all, over pooled LightGBM", "", "",
                 *(f"{total.losses[model] / pooled:.3f}" if pooled else "" for model in MODELS), "", ""])
    shared, personal = (sum(each.losses[model] < each.losses["own_lightgbm"] for each in scores)
                        for model in ("shared", "personal"))
    return ("".join(f"| {' | '.join(row)} |\n" for row in rows)
            + f"\nThe loss is the {'RMSE' if is_regression else 'log loss'} on the test rows. The shared model beats "
            f"the own LightGBM for {shared} of {len(scores)} owners, and the personal model for {personal}.")


def as_json(scores: list[Score], is_regression: bool) -> dict[str, Any]:
    total = overall(scores, is_regression)
    return {"loss": "rmse" if is_regression else "log_loss", "owners": [asdict(each) for each in scores],
            "all": {"train_rows": total.train_rows, "test_rows": total.test_rows, "losses": total.losses}}


def check_environment(arguments: argparse.Namespace) -> Path:
    """Fails now for what would otherwise fail after the training. Returns the launcher's absolute path."""
    for module, package in (("lightgbm", "lightgbm"), ("sklearn", "scikit-learn")):
        if importlib.util.find_spec(module) is None:
            raise Failure(f"{package} is not installed: run pip install {package}")
    if arguments.json and (arguments.json.is_dir() or not arguments.json.parent.is_dir()):
        raise Failure(f"--json must name a file in an existing directory, but is {arguments.json}")
    if arguments.keep and arguments.keep.exists():
        raise Failure(f"--keep must name a new directory, but {arguments.keep} exists")
    launcher = shutil.which(arguments.starling)
    if launcher is None:
        raise Failure(f"--starling must name Starling's launcher, but {arguments.starling} is not executable")
    return Path(launcher).absolute()


def main(words: list[str]) -> int:
    arguments = parse_arguments(words)
    try:
        launcher = check_environment(arguments)
        if arguments.keep:
            arguments.keep.mkdir(parents=True)
        with tempfile.TemporaryDirectory() as temporary:
            scores, is_regression = compare(launcher, arguments, Path(arguments.keep or temporary).absolute())
        print(as_text(scores, is_regression))
        if arguments.json:
            arguments.json.write_text(json.dumps(as_json(scores, is_regression), indent=2) + "\n")
    except (Failure, EOFError, ImportError, OSError, ValueError) as error:
        print(f"{arguments.table}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    # The sites have process groups of their own, so a signal must unwind the stack to end them.
    for ending in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        signal.signal(ending, lambda number, frame: sys.exit(128 + number))
    sys.exit(main(sys.argv[1:]))
