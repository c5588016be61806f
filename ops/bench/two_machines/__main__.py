"""Compares Starling with one process, DDP and local SGD, on two machines that train a real model.

    sudo python ops/bench/two_machines [--tasks resnet20 gpt] [--conditions equal slow-link] [--seeds 3]

All of it takes hours. Each result is saved at once, and the same command continues where it stopped. It needs two idle
cores, iproute2, dataset-fashion-mnist, a built source tree, and a Python with PyTorch and cloudpickle.
"""
from __future__ import annotations

import argparse
import itertools
import json
import os
import shutil
import signal
import statistics
import sys
from pathlib import Path

from tasks import TASKS
from trial import CONDITIONS, ROOT, Failure, Trial, run

METHODS = {"starling": "Starling", "one-process": "one process", "ddp": "DDP", "local-sgd": "local SGD"}
# Starling has a speed-up of k over a peer that ends with no lower test loss although it trains k times as long.
LONGER = {"equal": ("one-process", 1.5), "slow-link": ("ddp", 2), "slow-machine": ("ddp", 2.2)}


class Results:
    """The scores of the trials so far, in a file with a line for each."""

    def __init__(self, folder: Path) -> None:
        self._folder, self._file = folder, folder / "results.jsonl"
        folder.mkdir(parents=True, exist_ok=True)
        lines = self._file.read_text().splitlines() if self._file.exists() else []
        self._scores = {Trial(**each["trial"]): each["scores"] for each in map(json.loads, lines)}

    def of(self, trial: Trial) -> dict[str, float]:
        """Runs the trial, unless its scores are known."""
        if trial.method == "one-process":
            trial = trial._replace(condition="equal")
        if trial not in self._scores:
            folder = self._folder / "-".join(map(str, trial))
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir()
            self._scores[trial] = run(trial, folder.resolve())
            line = json.dumps({"trial": trial._asdict(), "scores": self._scores[trial]})
            with self._file.open("a") as file:
                print(line, file=file)
            print(line, file=sys.stderr, flush=True)
        return self._scores[trial]

    def best_rate(self, task: str, method: str, seconds: float, rates: list[float]) -> float:
        def loss(rate: float) -> float:
            found = self.of(Trial(task, "equal", method, rate, seconds, 0))["loss"]
            return found if found == found else float("inf")

        return min(rates, key=loss) if len(rates) > 1 else rates[0]


def row(results: Results, trial: Trial, seeds: int) -> str:
    scores = [results.of(trial._replace(seed=seed)) for seed in range(1, seeds + 1)]
    loss, accuracy, samples = ([each[name] for each in scores] for name in ("loss", "accuracy", "samples"))
    spread = f" ({min(loss):.3f} to {max(loss):.3f})" if seeds > 1 else ""
    return (f"| {trial.task} | {CONDITIONS[trial.condition].title} | {METHODS[trial.method]} | {trial.seconds:g} s"
            f" | {trial.rate:g} | {statistics.mean(samples) / trial.seconds:.0f} | {statistics.mean(loss):.3f}{spread}"
            f" | {100 * statistics.mean(accuracy):.1f} % |")


def main() -> None:
    parser = argparse.ArgumentParser(prog="python ops/bench/two_machines", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    for name, choices in (("tasks", [*TASKS]), ("conditions", [*CONDITIONS]), ("methods", [*METHODS])):
        parser.add_argument(f"--{name}", nargs="+", choices=choices, default=choices, help="default: all")
    parser.add_argument("--seconds", type=float, default=60, help="of each run (default: %(default)s)")
    parser.add_argument("--seeds", type=int, default=3, help="default: %(default)s")
    parser.add_argument("--rates", type=float, nargs="+", help="to tune among (default: three for each task)")
    parser.add_argument("--out", type=Path, default=ROOT / "bench/two-machines", metavar="DIR",
                        help="for the results and the logs (default: bench/two-machines)")
    given = parser.parse_args()
    if given.seeds < 1 or not given.seconds > 0:
        parser.error("--seeds and --seconds must be above 0")
    if os.geteuid() or len(os.sched_getaffinity(0)) < 2 or not shutil.which("tc"):
        parser.error("the two machines need root, two cores and iproute2")
    # An exception also removes the machines.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    results, rows = Results(given.out), []
    for task in given.tasks:
        rates = {method: results.best_rate(task, method, given.seconds, given.rates or list(TASKS[task].rates))
                 for method in given.methods}
        for condition in given.conditions:
            runs = [(method, 1.0) for method in METHODS] + ([LONGER[condition]] if condition in LONGER else [])
            trials = [Trial(task, condition, method, rates[method], factor * given.seconds, 0)
                      for method, factor in runs if method in rates]
            # The methods take turns, so that a change of the computer's speed affects all of them.
            for seed, trial in itertools.product(range(1, given.seeds + 1), trials):
                results.of(trial._replace(seed=seed))
            rows += [row(results, trial, given.seeds) for trial in trials]
    print("| Task | Condition | Method | Time | Rate | Samples/s | Test loss | Test accuracy |")
    print("|---" * 8 + "|", *rows, sep="\n")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(str(failure))
