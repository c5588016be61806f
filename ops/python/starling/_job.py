"""Supervises the processes of `starling-run`."""
from __future__ import annotations

import ctypes
import math
import os
import signal
import subprocess
import sys
import time
from dataclasses import dataclass
from typing import Mapping, Sequence

from ._job_record import FOLDER_VARIABLE, JobFolder, Status

MAX_BACKOFF_SECONDS = 30
PR_SET_PDEATHSIG = 1
TRAINING_IS_OVER = "because another member has finished"


@dataclass
class Worker:
    """One member's process. It is running, waiting for `start_at`, or has ended for good."""

    local_rank: int
    variables: Mapping[str, str]
    restarts: int = 0
    # The failures in a row since a process of this member last joined its group.
    failed_starts: int = 0
    exit_code: int | None = None
    # Whether the last failure came before the final mean, and only the end of training has prevented a restart.
    has_missed_end: bool = False
    start_at: float | None = 0.0
    process: subprocess.Popen[bytes] | None = None


class Job:
    """Runs in the main thread, which blocks the signals and takes them one at a time."""

    def __init__(self, command: list[str], environment: Mapping[str, str], own_variables: Sequence[Mapping[str, str]],
                 max_restarts: int, stop_seconds: float) -> None:
        self._command = command
        self._environment = environment
        self._max_restarts = max_restarts
        self._stop_seconds = stop_seconds
        self._workers = [Worker(local_rank, variables) for local_rank, variables in enumerate(own_variables)]
        self._folder = JobFolder(environment.get(FOLDER_VARIABLE))
        self._failed: list[Worker] = []
        self._stop_signal = 0
        self._kill_at = math.inf
        # Slurm announces a time limit with the user signals, on which a script may save and continue.
        self._passed = {signal.SIGUSR1, signal.SIGUSR2}
        # A signal that is ignored, as under nohup, stays ignored.
        stopping = {signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT}
        self._awaited = {signal.SIGCHLD, *self._passed,
                         *(number for number in stopping if signal.getsignal(number) != signal.SIG_IGN)}

    def run(self) -> int:
        """Returns the exit code once every member has ended for good."""
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        signal.pthread_sigmask(signal.SIG_BLOCK, self._awaited)
        while True:
            now = time.monotonic()
            for worker in self._workers:
                if worker.process and (code := worker.process.poll()) is not None:
                    self._on_exit(worker, code, now)
            self._cancel_restarts()
            for worker in self._workers:
                if worker.start_at is not None and worker.start_at <= now:
                    self._start(worker)
            if now >= self._kill_at:
                _tell("killing the members that are still running")
                self._send(signal.SIGKILL)
                self._kill_at = math.inf
            starts = [worker.start_at for worker in self._workers if worker.start_at is not None]
            if not starts and not any(worker.process for worker in self._workers):
                return 128 + self._stop_signal if self._stop_signal else self._exit_code()
            wake_at = min([*starts, self._kill_at, now + MAX_BACKOFF_SECONDS])
            received = signal.sigtimedwait(self._awaited, max(0.0, wake_at - time.monotonic()))
            # After Ctrl-Z and `fg`, older versions of Python return a number that is no signal.
            if received and received.si_signo in self._awaited - {signal.SIGCHLD}:
                self._on_signal(received.si_signo, time.monotonic())

    def _start(self, worker: Worker) -> None:
        own = {**worker.variables, "STARLING_RESTARTS": str(worker.restarts)}
        if worker.restarts:
            # The running members may finish at any moment. Only those that are about to restart too are sure to come.
            own["STARLING_MIN_MEMBERS"] = str(sum(other.start_at is not None for other in self._workers))
        parent = os.getpid()
        prctl = ctypes.CDLL(None).prctl

        def prepare() -> None:
            # In its own process group, the member gets a Ctrl-C once, from the job. It also ends if the job is killed.
            os.setpgid(0, 0)
            prctl(PR_SET_PDEATHSIG, ctypes.c_ulong(signal.SIGTERM))
            if os.getppid() != parent:
                os._exit(1)
            signal.pthread_sigmask(signal.SIG_UNBLOCK, self._awaited)

        worker.start_at = None
        try:
            worker.process = subprocess.Popen(
                self._command, env={**self._environment, **own}, stdin=subprocess.DEVNULL, preexec_fn=prepare)
        except OSError as error:
            _tell(f"cannot start member {worker.local_rank}: {error}")
            self._on_exit(worker, 126, time.monotonic())

    def _on_exit(self, worker: Worker, code: int, now: float) -> None:
        worker.process = None
        status = self._folder.read(worker.local_rank)
        if status.is_late:
            # The exit code remains that of the failure before this restart.
            self._give_up(worker, f"member {worker.local_rank} has found no group to rejoin", worker.has_missed_end)
            return
        worker.exit_code = code if code >= 0 else 128 - code
        if code != 0 and not self._stop_signal:
            worker.has_missed_end = not status.has_finished
            worker.failed_starts = 0 if status.has_joined else worker.failed_starts
            self._on_failure(worker, code, now)
            self._folder.write(worker.local_rank, Status(status.group, status.size, has_ended=status.has_ended))

    def _cancel_restarts(self) -> None:
        for worker in self._workers:
            if worker.start_at is not None and worker.restarts and self._is_training_over(worker):
                self._give_up(worker, f"member {worker.local_rank} is not restarted, {TRAINING_IS_OVER}",
                              worker.has_missed_end)

    def _on_failure(self, worker: Worker, code: int, now: float) -> None:
        ending = f"member {worker.local_rank} " + (
            f"ended with exit code {code}" if code > 0 else f"was ended by signal {-code} ({signal.strsignal(-code)})")
        if self._is_training_over(worker):
            self._give_up(worker, f"{ending}, and is not restarted, {TRAINING_IS_OVER}", worker.has_missed_end)
        elif worker.restarts == self._max_restarts:
            self._give_up(worker, f"{ending}, and has no restart left (--max-restarts {self._max_restarts})", False)
        else:
            backoff_seconds = min(2 ** worker.failed_starts, MAX_BACKOFF_SECONDS)
            worker.failed_starts += 1
            worker.restarts += 1
            worker.start_at = now + backoff_seconds
            _tell(f"{ending}; restart {worker.restarts} of {self._max_restarts} in {backoff_seconds} s")

    def _is_training_over(self, worker: Worker) -> bool:
        """A member that started now would find no model to take, and might train anew and overwrite the result."""
        return self._folder.has_ended(self._folder.read(worker.local_rank).group, len(self._workers)) or (
            any(each.exit_code == 0 for each in self._workers) and not any(each.process for each in self._workers))

    def _give_up(self, worker: Worker, message: str, has_missed_end: bool) -> None:
        _tell(message)
        worker.start_at, worker.has_missed_end = None, has_missed_end
        self._failed.append(worker)

    def _exit_code(self) -> int:
        """A script that saves on a fixed rank may have lost its result with that member, so the failure must show."""
        ended = [self._folder.read(each.local_rank) for each in self._workers if each.exit_code == 0]
        saved_groups = {status.group for status in ended if status.saves}
        return next((each.exit_code or 0 for each in self._failed
                     if not (each.has_missed_end and self._folder.read(each.local_rank).group in saved_groups)), 0)

    def _on_signal(self, number: int, now: float) -> None:
        if number in self._passed:
            self._send(number)
        elif not self._stop_signal:
            self._stop_signal = number
            self._kill_at = now + self._stop_seconds
            for worker in self._workers:
                worker.start_at = None
            self._send(number)
        elif number == signal.SIGINT:
            # Only a second Ctrl-C cuts the time short: `timeout` and schedulers may deliver one SIGTERM twice.
            self._kill_at = now

    def _send(self, number: int) -> None:
        for worker in self._workers:
            if worker.process:
                worker.process.send_signal(number)


def _tell(message: str) -> None:
    try:
        print(f"starling-run: {message}", file=sys.stderr, flush=True)
    except OSError:
        pass  # The terminal has gone, and the members still need their supervisor.
