"""Runs one method once on two machines, under one condition."""
from __future__ import annotations

import contextlib
import json
import os
import secrets
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, NamedTuple

from machines import ADDRESSES, Machines

ROOT = Path(__file__).resolve().parents[3]
LAUNCHER = str(ROOT / "ops/bin/starling")
WORKER = [sys.executable, str(Path(__file__).with_name("worker.py"))]
START_SECONDS = 300
POLL_SECONDS = 0.05


class Condition(NamedTuple):
    """`speed` is that of the second machine, and `outage` the part of a run for which it is gone."""

    title: str
    megabits: int = 1000
    speed: float = 1
    outage: tuple[float, float] | None = None


CONDITIONS = {"equal": Condition("equal machines, 1 Gbit/s"),
              "slow-link": Condition("a link of 20 Mbit/s", megabits=20),
              "slow-machine": Condition("one machine at a quarter of its speed", speed=0.25),
              "killed": Condition("one machine is killed, and returns", outage=(1 / 4, 1 / 2))}


class Trial(NamedTuple):
    """Seed 0 tunes the learning rate, and is scored on the validation set."""

    task: str
    condition: str
    method: str
    rate: float
    seconds: float
    seed: int


class Failure(Exception):
    """A run has ended without a model."""


def run(trial: Trial, folder: Path) -> dict[str, float]:
    """Returns the loss, the accuracy and the number of trained samples. A new folder gets the log and the model."""
    argument = json.dumps({**trial._asdict(), "folder": str(folder), "cluster": ADDRESSES[0]})
    condition = CONDITIONS[trial.condition]
    with (folder / "log.txt").open("w") as log, Machines(condition.megabits) as machines:
        shared_memory = machines.enter_context(tempfile.TemporaryDirectory(dir="/dev/shm"))
        environment = {
            **os.environ, "STARLING_TOKEN": secrets.token_hex(16), "STARLING_PYTHON": sys.executable,
            "PATH": f"{ROOT / 'ops/bin'}:{os.environ['PATH']}", "OMP_NUM_THREADS": "1", "GLOO_SOCKET_IFNAME": "eth0",
            "PYTHONPATH": f"{ROOT / 'ops/python'}:{Path(__file__).parent}", "XDG_STATE_HOME": str(folder / "state")}
        method = (_Starling if trial.method == "starling" else _Peer)(
            machines, argument, shared_memory, {"env": environment, "stdout": log, "stderr": log})
        first = method.start(1 if trial.method == "one-process" else 2)
        while first.poll() is None and "clocks start" not in Path(log.name).read_text():
            time.sleep(POLL_SECONDS)
        if first.poll() is None:
            _apply(condition, trial.seconds, machines, method)
        if first.wait() != 0:
            raise Failure(f"{trial} has failed: see {log.name}")
    scores = subprocess.run([*WORKER, argument, "test" if trial.seed else "validation"], check=True,
                            stdout=subprocess.PIPE).stdout
    return json.loads(scores)


class _Peer:
    """A machine that is gone is only paused. The other waits, but nobody restarts or loses a step."""

    def __init__(self, machines: Machines, argument: str, shared_memory: str, options: dict[str, Any]) -> None:
        self._machines, self._argument, self._shared_memory, self._options = machines, argument, shared_memory, options

    def start(self, ranks: int) -> subprocess.Popen[str]:
        """Returns the process that writes the model."""
        group = [f"WORLD_SIZE={ranks}", f"MASTER_ADDR={ADDRESSES[0]}", "MASTER_PORT=29500"]
        return [self._machines.start(rank, ["env", *group, f"RANK={rank}", *WORKER, self._argument], **self._options)
                for rank in range(ranks)][0]

    def lose_machine(self) -> None:
        self._machines.signal(1, signal.SIGSTOP)

    def regain_machine(self) -> None:
        self._machines.signal(1, signal.SIGCONT)


class _Starling(_Peer):
    """The submitter shares the first node's core. A machine that is gone is killed, and starts a new node."""

    def start(self, ranks: int) -> subprocess.Popen[str]:
        for number in range(ranks):
            self._start_node(number)
        deadline = time.monotonic() + START_SECONDS
        while self._status().count('"ready"') < ranks:
            if time.monotonic() > deadline:
                raise Failure(f"the nodes have not started: see {self._options['stderr'].name}")
        return self._machines.start(0, [*WORKER, self._argument], **self._options)

    def _status(self) -> str:
        command = [LAUNCHER, "status", "--cluster", ADDRESSES[0], "--format", "json"]
        return self._machines.start(0, command, **{**self._options, "stdout": subprocess.PIPE}).communicate()[0]

    def _start_node(self, number: int) -> None:
        driver = Path(self._shared_memory, str(number))
        driver.mkdir(exist_ok=True)
        self._machines.start(number, [LAUNCHER, "node", "--bind", ADDRESSES[number], "--name", f"machine-{number}",
                                      "--join", ",".join(ADDRESSES), "--aeron-directory", str(driver)],
                             **self._options)

    def lose_machine(self) -> None:
        self._machines.signal(1, signal.SIGKILL)

    def regain_machine(self) -> None:
        self._start_node(1)


def _apply(condition: Condition, seconds: float, machines: Machines, method: _Peer) -> None:
    """Disturbs the second machine, from the start of the training to its planned end."""
    with machines.slowed(1, condition.speed) if condition.speed < 1 else contextlib.nullcontext():
        if condition.outage is None:
            time.sleep(seconds)
            return
        lost, regained = condition.outage
        time.sleep(lost * seconds)
        method.lose_machine()
        time.sleep((regained - lost) * seconds)
        method.regain_machine()
