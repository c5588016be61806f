"""The measurements: which commands each one runs, and which of their results it keeps."""
from __future__ import annotations

import contextlib
import csv
import json
import os
import re
import shlex
import signal
import socket
import statistics
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterator, Protocol

from processes import Failure, Program, Session

# One record per case of a benchmark, or per seed of a run. Keys are paths such as `accuracy.min`.
Record = dict[str, Any]

SUMMARY_KEYS = (
    "run.seconds", "accuracy.min", "accuracy.median", "bounds.centralised", "bounds.isolated.median",
    "memory.heapBytesPerLearner", "memory.offHeapBytesPerLearner", "memory.logBytesPerLearner",
    "checkpoints.bytes", "checkpoints.laneMicros", "departures.0.detectionSeconds", "departures.0.decisionSeconds",
    "departures.0.recoverySeconds")
NOTE_FIGURES = {"cpuSecondsPerGb": r"([\d.]+) CPU seconds per GB", "medianAgeMs": r"median ([\d.]+) ms",
                "p99AgeMs": r"99th percentile ([\d.]+) ms", "learningRate": r"learning rate ([\d.]+)",
                "batchSize": r", batch size (\d+)", "period": r", period (\d+)"}
# The cost of one seed in a note of `bench lan`. Of two runs with one seed, the last has the straggler.
SEED_COST = re.compile(r"([\d.]+) s and ([\d.]+) MB(?:;|$)")

# The times of one seed in a note of `bench scaling`.
SEED_TIMES = re.compile(r"in ([\d.]+) s, for which one learner needs ([\d.]+) s")


class Measurement(Protocol):
    def describe(self) -> str:
        """Returns the command for the page, in Markdown."""

    def take(self, session: Session, quick: bool) -> list[Record]:
        """Measures; with `quick`, in a tiny form that only checks the commands and the parsing."""


def read_csv(file: Path) -> list[dict[str, str]]:
    with file.open(encoding="utf-8", newline="") as lines:
        return list(csv.DictReader(lines))


def read_summary(run: Path) -> Record:
    summary = json.loads((run / "summary.json").read_text(encoding="utf-8"))
    record = {}
    for key in SUMMARY_KEYS:
        with contextlib.suppress(LookupError):
            value = summary
            for part in key.split("."):
                value = value[int(part) if part.isdigit() else part]
            if value is not None:
                record[key] = value
    return record


def read_bench(folder: Path) -> list[Record]:
    """Reads each contender's median (`NAME`), range (`NAME.min`, `NAME.max`) and Starling's ratio (`NAME.ratio`)."""
    cases: dict[str, Record] = {}
    for row in read_csv(folder / "bench.csv"):
        name = row["contender"]
        cases.setdefault(row["case"], {"case": row["case"]}).update({
            name: float(row["median"]), f"{name}.min": float(row["min"]), f"{name}.max": float(row["max"]),
            f"{name}.ratio": float(row["ratioMedian"]),
            f"{name}.ratioMin": float(row["ratioMin"]), f"{name}.ratioMax": float(row["ratioMax"])})
    lines = (folder / "bench.txt").read_text(encoding="utf-8").splitlines()
    blas = next(line.removeprefix("blas").strip() for line in lines if line.startswith("blas"))
    records: list[Record] = [{**record, "blas": blas} for record in cases.values()]
    read_notes(lines, records)
    return records


def read_notes(lines: list[str], records: list[Record]) -> None:
    """Adds the figures that a benchmark prints below a contender to the record of its case."""
    record: Record = {}
    for line, note in zip(lines, lines[1:]):
        record = next((each for each in records if line.startswith(each["case"] + " (")), record)
        contender = line.strip().split("  ")[0]
        for key, pattern in NOTE_FIGURES.items():
            if found := re.search(pattern, note):
                record[f"{contender}.{key}"] = float(found[1])
        if pairs := SEED_TIMES.findall(note):
            record.update({
                f"{contender}.seconds": float(pairs[0][0]),
                f"{contender}.baselineSeconds": statistics.median(float(baseline) for _, baseline in pairs)})
        if costs := SEED_COST.findall(note):
            times = [float(seconds) for seconds, _ in costs]
            record.update({
                f"{contender}.seconds": statistics.median(times), f"{contender}.secondsMin": min(times),
                f"{contender}.secondsMax": max(times),
                f"{contender}.bytes": 1e6 * statistics.median(float(megabytes) for _, megabytes in costs)})
            # A run that reaches its time limit counts with that limit.
            if "more than " in note:
                record[f"{contender}.timedOut"] = True


@dataclass(frozen=True)
class Bench:
    """The cases of a benchmark whose names contain `case`."""

    benchmark: str
    case: str = ""
    options: str = ""

    def _arguments(self, options: str) -> str:
        case = self.case and f"--case {shlex.quote(self.case)}"
        return " ".join(filter(None, ["bench", self.benchmark, case, options]))

    def describe(self) -> str:
        return f"`{self._arguments(self.options)}`"

    def take(self, session: Session, quick: bool) -> list[Record]:
        session.run(self._arguments("--rounds 1 --seconds 0.2" if quick else self.options) + " --out bench")
        return read_bench(session.folder / "bench")


@dataclass(frozen=True)
class Run:
    """One run of `train`, `simulate` or `local` per seed. `size` holds the options that `tiny` replaces."""

    arguments: str
    size: str = ""
    tiny: str = ""
    seeds: tuple[int, ...] = (1,)
    java_options: str = ""

    def describe(self) -> str:
        command = f"{self.arguments} {self.size}".strip()
        more = f", and seeds up to {self.seeds[-1]}" if len(self.seeds) > 1 else ""
        options = self.java_options and f", with `STARLING_JAVA_OPTS={self.java_options}`"
        return f"`{command} --seed {self.seeds[0]}`{more}{options}"

    def take(self, session: Session, quick: bool) -> list[Record]:
        records = []
        for seed in self.seeds[:1] if quick else self.seeds:
            arguments = f"{self.arguments} {self.tiny if quick else self.size} --seed {seed} --out run-{seed}"
            usage = session.run(arguments, self.java_options)
            records.append({**usage, **read_summary(session.folder / f"run-{seed}")})
        return records


class MillionLearners:
    """One run of the staleness-only simulator."""

    @staticmethod
    def _arguments(learners: int) -> str:
        return (f"experiment staleness-law --seeds 1 --jobs 1 --set sweep.learners={learners} --set sweep.burn-in=5"
                """ --set 'arms=[{label="λ = ln n", gossip-rate="ln n"}]'"""
                f" --set 'from=[{{learners={learners}, duration=20}}]'")

    def describe(self) -> str:
        return f"`{self._arguments(1_000_000)}`"

    def take(self, session: Session, quick: bool) -> list[Record]:
        usage = session.run(self._arguments(1000 if quick else 1_000_000) + " --out sweep")
        return [{**usage, "events": float(read_csv(session.folder / "sweep" / "rows.csv")[0]["gossip_events"])}]


class Archive:
    """The size of the archive for x86-64 that the build has left."""

    def describe(self) -> str:
        return "the size of the archive for Linux on x86-64 that `mvn package` writes"

    def take(self, session: Session, quick: bool) -> list[Record]:
        target = session.launcher.parent.parent / "target"
        archives = sorted(target.glob("*linux-x86_64.tar.*"), key=lambda file: file.stat().st_mtime)
        if not archives:
            raise Failure(f"{target} has no archive for linux-x86_64: run mvn -P bench package")
        return [{"bytes": archives[-1].stat().st_size}]


def free_port(host: str, kind: socket.SocketKind) -> int:
    with socket.socket(type=kind) as probe:
        probe.bind((host, 0))
        return int(probe.getsockname()[1])


@contextlib.contextmanager
def cluster(session: Session, size: int) -> Iterator[tuple[list[Program], str]]:
    """Yields ready nodes and the options that reach them. A loopback address each gives each its own media driver."""
    hosts = [f"127.0.0.{number}" for number in range(1, size + 1)]
    ports = [free_port(host, socket.SOCK_STREAM) for host in hosts]
    first = f"{hosts[0]}:{ports[0]} --cluster-name figures-{os.getpid()}"
    # A killed media driver cannot remove its own directory.
    with tempfile.TemporaryDirectory(prefix="starling-figures-", dir="/dev/shm") as drivers:
        try:
            nodes = [
                session.start(f"node --bind {host} --port {port} --data-port {free_port(host, socket.SOCK_DGRAM)}"
                              f" --name n{index} --lanes 1 --mtu 1472 --aeron-directory {drivers} --join {first}")
                for index, (host, port) in enumerate(zip(hosts, ports))]

            def are_ready() -> bool:
                status = session.start(f"status --format json --cluster {first}")
                try:
                    session.finish(status)
                except Failure:
                    return False
                return [node["state"] for node in json.loads(status.output.read_text())["nodes"]] == ["ready"] * size

            session.pause(2)
            session.wait_until(are_ready, nodes)
            yield nodes, f"--cluster {first}"
        finally:
            session.close()


@dataclass(frozen=True)
class ClusterRun:
    """A run on three nodes, of which the last one gets `fault`, together with its media driver."""

    run: Run
    fault: signal.Signals | None = None
    fault_seconds: float = 8

    def describe(self) -> str:
        fault = f"; one node gets {self.fault.name} after {self.fault_seconds:g} s" if self.fault else ""
        return f"{self.run.describe()} with `--cluster`, on three of `node --lanes 1 --mtu 1472`{fault}"

    def take(self, session: Session, quick: bool) -> list[Record]:
        metrics = session.folder / "run" / "metrics.csv"

        def is_due() -> bool:
            rows = read_csv(metrics) if metrics.exists() else []
            return any(float(row["seconds"] or 0) >= (1 if quick else self.fault_seconds) for row in rows)

        with cluster(session, 3) as (nodes, options):
            size = self.run.tiny if quick else self.run.size
            train = session.start(f"{self.run.arguments} {size} --seed {self.run.seeds[0]} {options} --out run")
            if self.fault:
                session.wait_until(is_due, [train, *nodes])
                nodes[-1].signal(self.fault)
            session.finish(train)
            # An orderly exit would take each node's timeout for leaving the cluster.
            for node in nodes:
                node.signal(signal.SIGKILL)
        return [read_summary(session.folder / "run")]


class IdleNode:
    """The CPU time of a node without a run, and of its media driver."""

    def describe(self) -> str:
        return "`node --lanes 1`, for 5 s from 5 s after it is ready"

    def take(self, session: Session, quick: bool) -> list[Record]:
        seconds = 0.5 if quick else 5
        with cluster(session, 1) as ([node], _):
            session.pause(seconds)
            begun, before = time.monotonic(), node.cpu_seconds()
            session.pause(seconds)
            return [{"coreShare": (node.cpu_seconds() - before) / (time.monotonic() - begun)}]


SHORT = "--seconds 0.5"
LAN = "--rounds 3 --seconds 40"
FORTY_EIGHT = ("--learners 48 --update-rate 6 --updates 180", "--learners 6 --update-rate 2 --updates 10")

# Each measurement with its timeout in seconds. The most important come first, in case the time runs out.
MEASUREMENTS: dict[str, tuple[Measurement, float]] = {
    "archive": (Archive(), 10),
    "lan-iid": (Bench("lan", "100 Mbit/s, IID", LAN), 800),
    "lan-skew": (Bench("lan", "100 Mbit/s, label skew", "--rounds 15 --seconds 40"), 3900),
    "lan-straggler": (Bench("lan", "straggler", LAN), 800),
    "scaling": (Bench("scaling", "", "--rounds 3"), 7200),
    "adamw": (Bench("sgd", "AdamW"), 400),
    "mlp-32": (Bench("sgd", "hidden, batch 32"), 90),
    "mlp-128": (Bench("sgd", "hidden, batch 128"), 90),
    "lenet": (Bench("lenet", "", "--rounds 7"), 180),
    "gossip": (Bench("gossip"), 180),
    "links": (Bench("transfer-lan", "", "--rounds 3"), 600),
    "ipc": (Bench("transfer", "79,510", SHORT), 150),
    "killed": (ClusterRun(Run("train --no-baselines", *FORTY_EIGHT), signal.SIGKILL), 120),
    "million": (MillionLearners(), 120),
    "default-run": (Run("train", "", "--learners 2 --updates 20", seeds=(7, 8, 9)), 120),
    "thousand": (Run("train --model softmax --split iid --update-rate 1 --no-baselines --set versions.full-up-to=512"
                     " --set measuring.evaluation=10s --set measuring.grid=100ms",
                     "--learners 1000 --seconds 15", "--learners 4 --seconds 2", java_options="-Xmx1g"), 90),
    "simulated-1000": (Run("simulate --model softmax --gossip-rate 1000 --no-baselines",
                           "--learners 1000 --updates 200", "--learners 4 --updates 5"), 60),
    "checkpoint": (Run("train --model mlp:384 --split iid --update-rate 10 --no-baselines --set checkpoint.dir=saved"
                       " --set checkpoint.interval=100ms", "--learners 8 --seconds 6", "--learners 2 --seconds 1"), 60),
    "idle": (IdleNode(), 60),
    "paused": (ClusterRun(Run("train --no-baselines", *FORTY_EIGHT), signal.SIGSTOP), 120),
}
