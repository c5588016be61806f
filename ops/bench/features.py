"""Times Starling's features through the command line, Python and the Java API, each beside a peer.

Prints the ratios of the times, worst first. Below 1, Starling is faster. A command or a Java program is compared with
a new Python process, and a call from Python with a call in the same process. Needs Linux, a JDK, pandas, pyarrow,
scikit-learn, lightgbm, matplotlib, torch, cloudpickle and Debian's dataset-fashion-mnist. Exits with 1 if a row fails.
"""
from __future__ import annotations

import argparse
import contextlib
import functools
import importlib
import io
import itertools
import json
import os
import re
import secrets
import shlex
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable, ContextManager, Iterator, Sequence

import numpy as np
import pandas as pd

import feature_peers as peers
from figures import processes

HERE = Path(__file__).resolve().parent
# Rows and numeric columns.
SHAPES = {"small": (3_000, 12), "long": (200_000, 12), "wide": (3_000, 600), "huge": (1_000_000, 12)}
CLIENTS = 1_000
TIMEOUT_SECONDS = 300
NODE_READY = r"submit a run with: .*--cluster (\S+)"
BARE = "--no-baselines --set output.report=false"
BARE_KEYWORDS = {"no_baselines": True, "output__report": False}
HEADER = "| Feature, interface, input | Starling, s | Peer | Peer, s | Ratio | Ratio of CPU time |\n" + "|---" * 6 + "|"
RULE = """import starling

class Rule(starling.GossipAlgorithm):
    def on_message(self, model, message, sender, age):
        model += 0.5 * (message - model)

class Arrays(starling.GossipAlgorithm):
    def make_message(self, model, peer):
        return {"model": model.astype("float16")}

    def on_message(self, model, message, sender, age):
        model += 0.5 * (message["model"] - model)
"""

Work = Callable[[], object]


@dataclass(frozen=True)
class Row:
    """`prepare` is not timed, and yields Starling's work and the peer's. Each is done `calls` times."""
    name: str
    peer: str
    prepare: Callable[[], ContextManager[tuple[Work, Work]]]
    calls: int = 1


@dataclass(frozen=True)
class Time:
    wall_seconds: float
    cpu_seconds: float


def generate(rows: int, numbers: int, seed: int) -> pd.DataFrame:
    """Returns skewed and normal numbers with missing values, a few shops, many clients, and a binary target."""
    random = np.random.default_rng(seed)
    x = random.standard_normal((rows, numbers))
    shops, clients = random.integers(9, size=rows), random.integers(CLIENTS, size=rows)
    logits = (x[:, 0] * x[:, 1] + np.tanh(x[:, 2:10]) @ random.normal(size=8) + random.normal(size=9)[shops]
              + random.logistic(size=rows))
    x[:, ::3] = np.exp(x[:, ::3])
    x[random.random(x.shape) < 0.02] = np.nan
    return pd.DataFrame(x.round(4)).add_prefix("x").assign(
        shop=np.char.add("s", shops.astype(str)), client=np.char.add("c", clients.astype(str)),
        label=np.where(logits > 0, "yes", "no"))


class Bench:
    """The inputs and the programs of one pass, in the working directory. An input is made when it is first needed."""

    def __init__(self, launcher: Path, seed: int) -> None:
        self.launcher, self.seed = launcher, seed
        self._runs = itertools.count()

    @functools.cached_property
    def starling(self) -> Any:
        sys.path.insert(0, str(self.launcher.parents[1] / "python"))
        return importlib.import_module("starling")

    def out(self) -> str:
        return f"run-{next(self._runs)}"

    def table(self, shape: str, form: str = "parquet") -> str:
        """Only the table `clients` has the column `client`."""
        file = f"{shape}.{form}"
        if not Path(file).exists():
            rows = (generate(40 * CLIENTS, 12, self.seed) if shape == "clients"
                    else generate(*SHAPES[shape], self.seed).drop(columns="client"))
            getattr(rows, f"to_{form}")(file, index=False)
        return file

    def models(self, shape: str) -> tuple[str, str]:
        """Returns Starling's `tabular` and LightGBM. The small table's models serve all tables of its width."""
        shape = "wide" if shape == "wide" else "small"
        if not Path(shape).exists():
            self.command(f"simulate --data {self.table(shape)} --model tabular --learners 1 --updates 20 {BARE}"
                         f" --out {shape}")()
        if not Path(f"{shape}.pkl").exists():
            peers.fit(self.table(shape), f"{shape}.pkl")
        return shape, f"{shape}.pkl"

    def command(self, words: str) -> Work:
        """`OUT` stands for a new run directory."""
        return lambda: execute([self.launcher, *shlex.split(words.replace("OUT", self.out()))])

    def call(self, function: str, *arguments: Any, **options: Any) -> Work:
        return functools.partial(getattr(self.starling, function), *arguments, out=self.out(), **options)

    def java(self, *arguments: object) -> Work:
        home = self.launcher.parents[1]
        class_path = f".:{home}/lib/*:{home}/target/lib/*"
        if not Path("FeatureProgram.class").exists():
            execute(["javac", "-proc:none", "-cp", class_path, "-d", ".", HERE / "FeatureProgram.java"])
        return lambda: execute(["java", "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", class_path,
                                "FeatureProgram", *arguments])

    @contextlib.contextmanager
    def nodes(self, options: Sequence[str], ready: str) -> Iterator[str]:
        """Yields the first node's address, which is the group of the pattern `ready` in its output."""
        session = processes.Session(self.launcher, Path(tempfile.mkdtemp(dir=".")).absolute(), TIMEOUT_SECONDS)
        addresses: list[str] = []
        try:
            for each in options:
                node = session.start(f"node --bind 127.0.0.1 --port 0 {each}" + "".join(
                    f" --join {first}" for first in addresses[:1]))
                session.wait_until(lambda: bool(re.search(ready, node.output.read_text())), [node])
                addresses.append(re.findall(ready, node.output.read_text())[0])
            yield addresses[0]
        finally:
            session.close()


def execute(words: Sequence[object]) -> str:
    done = subprocess.run(list(map(str, words)), capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
    if done.returncode:
        raise processes.Failure(f"exit code {done.returncode}: {done.stderr.strip()[-500:]}")
    return done.stdout


def process(function: Callable[..., Any], *arguments: object) -> Work:
    return lambda: execute([sys.executable, peers.__file__, function.__name__, *arguments])


def row(name: str, peer: str, pair: Callable[[], tuple[Work, Work]], calls: int = 1) -> Row:
    return Row(name, peer, lambda: contextlib.nullcontext(pair()), calls)


def table_rows(bench: Bench, shape: str) -> Iterator[Row]:
    """Yields the rows of `tabular` and of saved models."""
    def fit() -> Work:
        return process(peers.fit, bench.table(shape), f"{shape}.pkl")

    def in_python(own: Callable[[Any, Any], object], peer: Callable[[Any, Any], object],
                  rows: int | None = None) -> tuple[Work, Work]:
        model, lightgbm = bench.starling.Model(bench.models(shape)[0]), pd.read_pickle(bench.models(shape)[1])
        table = peers.read(bench.table(shape))[:rows]
        pair = functools.partial(own, model, table), functools.partial(peer, lightgbm, table)
        for first_call in pair:
            first_call()
        return pair

    def predictions(rows: int | None) -> tuple[Work, Work]:
        return in_python(lambda model, table: model.predict(table.iloc[:, :-1]),
                         lambda model, table: model.predict_proba(table.iloc[:, :-1]), rows)

    def training() -> tuple[Work, Work]:
        importlib.import_module("lightgbm")
        table = pd.read_parquet(bench.table(shape))
        return bench.call("train", table, model="tabular", no_baselines=True), lambda: peers.fit(table)

    yield row(f"train tabular, command, {shape}", "LightGBM", lambda: (
        bench.command(f"train --data {bench.table(shape)} --model tabular --no-baselines --out OUT"), fit()))
    yield row(f"predict, command, {shape}", "LightGBM", lambda: (
        bench.command(f"predict {bench.models(shape)[0]} {bench.table(shape)} --out OUT.parquet"),
        process(peers.predict, bench.models(shape)[1], bench.table(shape))))
    yield row(f"evaluate, command, {shape}", "LightGBM and scikit-learn", lambda: (
        bench.command(f"evaluate {bench.models(shape)[0]} --data {bench.table(shape)}"),
        process(peers.evaluate, bench.models(shape)[1], bench.table(shape))))
    yield row(f"predict, Python, {shape}", "LightGBM", lambda: predictions(None), 3)
    yield row(f"evaluate, Python, {shape}", "LightGBM and scikit-learn", lambda: in_python(
        lambda model, table: model.evaluate(table), peers.evaluate), 2)
    if shape != "long":
        yield row(f"predict 100 rows, Python, {shape}", "LightGBM", lambda: predictions(100), 50)
        yield row(f"predict 20,000 single rows, Java, {shape}", "LightGBM", lambda: (
            bench.java("predict", bench.models(shape)[0], 20_000),
            process(peers.predict_rows, bench.models(shape)[1], 20_000)))
    if shape == "small":
        yield row("train tabular, Java, small", "LightGBM", lambda: (bench.java("train", bench.table(shape)), fit()))
        yield row("train tabular, Python, small", "LightGBM", training)


def loading_row(bench: Bench, shape: str, form: str) -> Row:
    return row(f"load {form}, command, {shape}", "pandas", lambda: (
        bench.command(f"train --data {bench.table(shape, form)} --dry-run"),
        process(peers.read, bench.table(shape, form))))


def gossip_rows(bench: Bench) -> Iterator[Row]:
    """Yields the rows in which MLPs make a fixed number of steps."""
    def command(words: str, shape: str, learners: int, updates: int, options: str = BARE) -> Work:
        split = "--split by:client" if shape == "clients" else f"--split iid --learners {learners}"
        return bench.command(f"{words} --data {bench.table(shape)} {split} --updates {updates} --batch 32 {options}"
                             " --out OUT" + " --model mlp:64" * ("--model" not in words)
                             + " --optimizer sgd" * ("optimizer=" not in words))

    def beside_loop(name: str, words: str, shape: str, learners: int, updates: int, *of_peer: str) -> Row:
        def pair() -> tuple[Work, Work]:
            Path("rule.py").write_text(RULE)
            Path("edges.csv").write_text("time,source,target\n" + "".join(
                f"{second},{each},{(each + 1 + second % 3) % 8}\n" for second in range(200) for each in range(8)))
            return (command(words, shape, learners, updates),
                    process(peers.gossip, bench.table(shape), learners, updates, *of_peer))

        return row(f"{name}, command, {shape}", "PyTorch loop", pair)

    def in_python(function: str, updates: int, **options: Any) -> tuple[Work, Work]:
        importlib.import_module("torch")
        table = pd.read_parquet(bench.table("small"))
        return (bench.call(function, table, **{"model": "mlp:64", **options}, learners=8, updates=updates, split="iid",
                           batch=32, optimizer="sgd", **BARE_KEYWORDS), lambda: peers.gossip(table, 8, updates))

    def experiment(in_a_call: bool) -> tuple[Work, Work]:
        sweep = {"data.source": bench.table("small"), "data.split": "iid", "run.model": "mlp:64", "run.learners": 4,
                 "run.updates": 200, "steps.batch": 32, "algorithm.name": ["gossip", "anchored-gossip"]}
        keys = {"claim": "Fast.", "refuted-by": "Slow.", "engine": "learners", "measure": ["worst-loss"], "seeds": 6}
        if in_a_call:
            table = pd.read_parquet(bench.table("small"))
            return bench.call("experiment", sweep=sweep, **keys), lambda: peers.gossip(table, 12 * 4, 200)
        settings = {**keys, **{f"sweep.{key}": value for key, value in sweep.items()}}
        Path("sweep.conf").write_text("".join(f"{key} = {json.dumps(value)}\n" for key, value in settings.items()))
        return bench.command("experiment sweep.conf --out OUT"), process(peers.gossip, "small.parquet", 12 * 4, 200)

    def report() -> tuple[Work, Work]:
        def without_and_plots() -> None:
            count = len(list(max(Path().glob("run-*/plots"), key=os.path.getmtime).glob("*.png")))
            command("simulate", "small", 8, 100)()
            process(peers.plots, count)()
        return command("simulate", "small", 8, 100, "--no-baselines"), without_and_plots

    yield beside_loop("simulate", "simulate", "long", 8, 2000)
    yield beside_loop("simulate", "simulate", "wide", 8, 500)
    yield beside_loop("train", "train", "wide", 8, 500)
    yield beside_loop("local", "local", "small", 8, 500)
    yield beside_loop(f"simulate {CLIENTS:,} clients", "simulate", "clients", CLIENTS, 10)
    yield beside_loop(f"train {CLIENTS:,} clients", "train", "clients", CLIENTS, 10)
    yield beside_loop("PyTorch model", f"simulate --model python:{peers.__file__}:mlp", "wide", 8, 500)
    yield beside_loop("Python algorithm", "simulate --algorithm python:rule.py:Rule", "small", 8, 1000)
    module = f"simulate --model python:{peers.__file__}:mlp"
    for shape in "small", "wide":
        yield beside_loop("own optimizer", f"{module}?optimizer=adamw", shape, 8, 500, "adamw")
        yield beside_loop("own metric", f"{module}?metrics=margin:max", shape, 8, 500)
        yield beside_loop("vectors in the worker", f"{module}?device=cpu:0", shape, 8, 500)
        yield beside_loop("messages of arrays", "simulate --algorithm python:rule.py:Arrays", shape, 8, 500)
        yield beside_loop("personal tensors", f"{module} --personal 2", shape, 8, 500)
        yield beside_loop("changing graph", "simulate --topology edges:edges.csv", shape, 8, 500)
    yield row("simulate, Python, small", "PyTorch loop", lambda: in_python("simulate", 1000))
    yield row("PyTorch model, Python, small", "PyTorch loop",
              lambda: in_python("train", 1000, model=f"python:{peers.__file__}:mlp"))
    yield row("experiment, command, small", "PyTorch loop", lambda: experiment(False))
    yield row("experiment, Python, small", "PyTorch loop", lambda: experiment(True))
    yield row("report, command, small", "no report, and Matplotlib", report)
    yield row("LeNet-5, command, images", "PyTorch loop", lambda: (
        bench.command(f"simulate --data fashion-mnist --model lenet5 --learners 4 --split iid --updates 400 --batch 32"
                      f" --optimizer sgd --set measuring.evaluation=1h {BARE} --out OUT"),
        process(peers.lenet5, 4, 400)))


def real_model_rows(bench: Bench) -> Iterator[Row]:
    """Yields the rows of the tasks of `two_machines`, in which the peer also scores each model on the test set."""
    def in_python(name: str, updates: int) -> tuple[Work, Work]:
        task = peers.real_task(name)
        train, validation, test = task.read()
        return (bench.call("simulate", train, validation=validation, test=test, model=task.model, learners=2,
                           split="iid", updates=updates, batch=task.batch, lr=task.rates[0], **task.options,
                           **BARE_KEYWORDS), lambda: peers.real_model(name, updates))

    for size, updates in ("short", 10), ("long", 100):
        yield row(f"GPT, Python, {size}", "PyTorch loop", functools.partial(in_python, "gpt", updates))
    yield row("ResNet-20, Python, images", "PyTorch loop", lambda: in_python("resnet20", 50))
    yield row("ResNet-20, command, images", "PyTorch loop", lambda: (
        bench.command(f"train --data fashion-mnist --model python:{HERE}/two_machines/tasks.py:resnet20?shape=1x28x28"
                      f" --learners 2 --split iid --updates 50 --optimizer momentum --lr 0.025 {BARE} --out OUT"),
        process(peers.real_model, "resnet20", 50)))


def cluster_rows(bench: Bench) -> Iterator[Row]:
    """Yields the rows whose nodes run already."""
    @contextlib.contextmanager
    def detached() -> Iterator[tuple[Work, Work]]:
        train = f"train --data {Path(bench.table('small')).absolute()} --model tabular --no-baselines --out OUT"
        with bench.nodes([""], NODE_READY) as address:
            def submit_and_fetch() -> None:
                run = str(bench.command(f"{train} --cluster {address} --detach")()).strip()
                bench.command(f"fetch {run} --cluster {address} --out OUT")()
            yield submit_and_fetch, bench.command(train)

    @contextlib.contextmanager
    def sites() -> Iterator[tuple[Work, Work]]:
        table, folders = pd.read_parquet(bench.table("small")), [Path(f"site{n}").absolute() for n in range(3)]
        for number, folder in enumerate(folders):
            folder.mkdir()
            (folder / "site.conf").write_text("models = [tabular]\n")
            table[number::3][200:].to_csv(folder / "train.csv", index=False)
            table[number::3][:200].to_csv(folder / "test.csv", index=False)
        with bench.nodes([f"--site {folder}" for folder in folders], r"listens on (\S+)/tcp") as address:
            yield (bench.command(f"train --cluster {address} --sites --target label --model tabular --out OUT"),
                   process(peers.fit, bench.table("small")))

    yield Row("detach and fetch, command, small", "train without a cluster", detached)
    yield Row("three sites, command, small", "LightGBM on the pooled rows", sites)


def all_rows(bench: Bench) -> list[Row]:
    return [
        row("first update, command, digits", "scikit-learn", lambda: (
            bench.command("train --data digits --updates 1 --no-baselines --out OUT"), process(peers.first_step))),
        *(each for shape in ("small", "long", "wide") for each in table_rows(bench, shape)),
        *(loading_row(bench, shape, form) for shape, form in (("huge", "parquet"), ("long", "csv"),
                                                              ("wide", "parquet"), ("wide", "csv"))),
        *gossip_rows(bench), *real_model_rows(bench), *cluster_rows(bench)]


def cpu_seconds(pid: int) -> float:
    """Returns the processor time of a process and of all its descendants, living or ended."""
    try:
        ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]
        children = [int(child) for file in Path(f"/proc/{pid}/task").glob("*/children")
                    for child in file.read_text().split()]
    except OSError:  # It has just ended.
        return 0
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK") + sum(map(cpu_seconds, children))


def timed(work: Work, calls: int) -> Time:
    before, begun = cpu_seconds(os.getpid()), time.perf_counter()
    for _ in range(calls):
        work()
    return Time((time.perf_counter() - begun) / calls, (cpu_seconds(os.getpid()) - before) / calls)


def measure(each: Row) -> tuple[float, str]:
    """Returns the ratio of the wall times, and the row's line."""
    with contextlib.redirect_stderr(io.StringIO()), each.prepare() as pair:
        own, peer = (timed(work, each.calls) for work in pair)
    ratio = own.wall_seconds / peer.wall_seconds
    cpu_ratio = f"{own.cpu_seconds / peer.cpu_seconds:.2f}" if peer.cpu_seconds > 0 else "–"
    return ratio, (f"| {each.name} | {own.wall_seconds:.3g} | {each.peer} | {peer.wall_seconds:.3g} | {ratio:.2f}"
                   f" | {cpu_ratio} |")


def main(words: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("patterns", nargs="*", metavar="PATTERN",
                        help="regular expressions that select rows by name, such as 'predict.*Python'; default: all")
    parser.add_argument("--list", action="store_true", help="print the names of the rows")
    parser.add_argument("--seed", type=int, default=1, help="of the generated tables; default: %(default)s")
    parser.add_argument("--starling", type=Path, default=HERE.parent / "bin/starling", metavar="LAUNCHER",
                        help="default: ops/bin/starling")
    arguments = parser.parse_args(words)
    bench = Bench(arguments.starling.resolve(), arguments.seed)
    try:
        rows = [each for each in all_rows(bench) if re.search("|".join(arguments.patterns), each.name)]
    except re.error as error:
        parser.error(f"a pattern is no regular expression: {error}")
    if not rows:
        parser.error("no row has such a name: see --list")
    if arguments.list:
        print(*(each.name for each in rows), sep="\n")
        return 0
    results = []
    with tempfile.TemporaryDirectory(prefix="starling-features-") as folder:
        os.chdir(folder)
        os.environ.update(STARLING_HOME=str(bench.launcher.parents[1]), STARLING_PYTHON=sys.executable,
                          STARLING_TOKEN=secrets.token_hex(16), XDG_STATE_HOME=folder)
        bench.command("train --dry-run")()  # The launcher may have to build, and to write its class data archive.
        for each in rows:
            try:
                results.append(measure(each))
                print(results[-1][1], file=sys.stderr, flush=True)
            except Exception as failure:  # One row must not cost the others.
                print(f"{each.name} has failed: {failure!r}", file=sys.stderr, flush=True)
    print(HEADER, *(line for _, line in sorted(results, reverse=True)), sep="\n")
    return int(len(results) < len(rows))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
