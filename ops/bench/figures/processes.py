"""Starts `starling` commands with a deadline, and ends every process that they leave behind. Linux only."""
from __future__ import annotations

import contextlib
import os
import shlex
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Callable

POLL_SECONDS = 0.01
GRACE_SECONDS = 5


class Failure(Exception):
    """A measurement could not be taken. The message says why."""


@dataclass
class Program:
    """A command in a process group of its own, which also holds its child JVMs and its media driver."""

    process: subprocess.Popen[bytes]
    output: Path
    errors: Path

    def signal(self, number: int) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, number)

    def _statistics(self) -> list[list[str]]:
        """Returns /proc/PID/stat, from the state on, of each living process of the group."""
        found = []
        for file in Path("/proc").glob("[0-9]*/stat"):
            with contextlib.suppress(OSError):
                fields = file.read_bytes().rpartition(b")")[2].decode().split()
                if fields and int(fields[2]) == self.process.pid and fields[0] != "Z":
                    found.append(fields)
        return found

    def is_alive(self) -> bool:
        return bool(self._statistics())

    def cpu_seconds(self) -> float:
        return sum(int(fields[11]) + int(fields[12]) for fields in self._statistics()) / os.sysconf("SC_CLK_TCK")


class Session:
    """The programs of one measurement. Their working directory is `folder`, which keeps their output."""

    def __init__(self, launcher: Path, folder: Path, timeout_seconds: float) -> None:
        self.launcher = launcher
        self.folder = folder
        self._timeout_seconds = timeout_seconds
        self._deadline = time.monotonic() + timeout_seconds
        self._programs: list[Program] = []

    def start(self, arguments: str, java_options: str = "") -> Program:
        """Starts `starling` with arguments that are quoted as for a shell."""
        stem = self.folder / f"{len(self._programs) + 1}-{arguments.split()[0].lstrip('-')}"
        output, errors = stem.with_suffix(".out"), stem.with_suffix(".err")
        options = f"{os.environ.get('STARLING_JAVA_OPTS', '')} {java_options}".strip()
        with output.open("wb") as out, errors.open("wb") as err:
            process = subprocess.Popen(
                [str(self.launcher), *shlex.split(arguments)], cwd=self.folder, stdin=subprocess.DEVNULL, stdout=out,
                stderr=err, env={**os.environ, "STARLING_JAVA_OPTS": options}, start_new_session=True)
        self._programs.append(Program(process, output, errors))
        return self._programs[-1]

    def finish(self, program: Program) -> int:
        """Waits for a successful exit, and returns the peak resident memory in bytes."""
        while True:
            pid, status, usage = os.wait4(program.process.pid, os.WNOHANG)
            if pid:
                break
            self.pause(POLL_SECONDS)
        program.process.returncode = os.waitstatus_to_exitcode(status)
        if program.process.returncode != 0:
            raise Failure(f"exit code {program.process.returncode}: see {program.errors}")
        return usage.ru_maxrss * 1024

    def run(self, arguments: str, java_options: str = "") -> dict[str, float]:
        """Runs a command to its end, and returns its wall-clock time and peak resident memory."""
        begun = time.monotonic()
        peak_bytes = self.finish(self.start(arguments, java_options))
        return {"wallSeconds": time.monotonic() - begun, "peakBytes": peak_bytes}

    def pause(self, seconds: float) -> None:
        if time.monotonic() + seconds > self._deadline:
            raise Failure(f"timed out after {self._timeout_seconds:.0f} s: see {self.folder}")
        time.sleep(seconds)

    def wait_until(self, condition: Callable[[], bool], needed: list[Program]) -> None:
        """Polls a condition, and fails if one of the needed programs exits first."""
        while not condition():
            for program in needed:
                if program.process.poll() is not None:
                    raise Failure(f"exit code {program.process.returncode}: see {program.errors}")
            self.pause(0.2)

    def close(self) -> None:
        """Ends all programs. SIGTERM comes first, so that media drivers remove their shared memory."""
        for numbers in ((signal.SIGTERM, signal.SIGCONT), (signal.SIGKILL,)):
            living = [program for program in self._programs if program.is_alive()]
            for program in living:
                for number in numbers:
                    program.signal(number)
            deadline = time.monotonic() + GRACE_SECONDS
            while any(program.is_alive() for program in living) and time.monotonic() < deadline:
                time.sleep(0.1)
        for program in self._programs:
            program.process.poll()
