"""Reads the next batch of each learner in other processes, so that a device does not wait for a Dataset."""
from __future__ import annotations

import multiprocessing
import os
import pickle
import random
import sys
from concurrent.futures import Future, ProcessPoolExecutor
from typing import Any, Callable

import torch
from starling._generators import seed_generators

Reader = Callable[[list[int]], Any]

_read: Reader  # only in a child


class Prefetcher:
    """A batch has the samples, and leaves the global generators, as if this process had read it.

    A learner keeps its process, so a run also repeats if the Dataset has a generator of its own.
    """

    def __init__(self, open_reader: Callable[[], Reader]) -> None:
        """Each process calls `open_reader`, and so shares no open file with another."""
        self._open_reader = open_reader
        self._count = len(os.sched_getaffinity(0)) - 1
        self._processes: dict[int, ProcessPoolExecutor] = {}
        self._batches: dict[int, tuple[int, list[int], Future[bytes]]] = {}

    def start(self, learner: int, seed: int, rows: list[int]) -> None:
        if not self._count:
            return
        index = learner % self._count
        if index not in self._processes:
            self._processes[index] = ProcessPoolExecutor(1, multiprocessing.get_context("fork"), _open,
                                                         (self._open_reader,))
        try:
            self._batches[learner] = seed, rows, self._processes[index].submit(_read_seeded, seed, rows)
        except (OSError, RuntimeError) as error:
            self._give_up(error)

    def take(self, learner: int, seed: int, rows: list[int]) -> Any:
        """Returns None if the caller must read the batch, which also gives an error of the Dataset its traceback."""
        started = self._batches.pop(learner, None)
        if started is None or started[:2] != (seed, rows):
            return None
        try:
            batch, of_python, of_numpy, of_torch = pickle.loads(started[2].result())
        except Exception as error:
            self._give_up(error)
            return None
        random.setstate(of_python)
        sys.modules["numpy"].random.set_state(of_numpy)
        torch.set_rng_state(of_torch)
        return batch

    def _give_up(self, error: Exception) -> None:
        print(f"starling: the Dataset is no longer read ahead in other processes, after a {type(error).__name__} there",
              file=sys.stderr)
        self.close()

    def close(self) -> None:
        self._count = 0
        self._batches.clear()
        while self._processes:
            self._processes.popitem()[1].shutdown(wait=False, cancel_futures=True)


def _open(open_reader: Callable[[], Reader]) -> None:
    global _read
    _read = open_reader()


def _read_seeded(seed: int, rows: list[int]) -> bytes:
    seed_generators(seed)
    # The executor's own pickler would pass each tensor through /dev/shm, which a container keeps small.
    return pickle.dumps((_read(rows), random.getstate(), sys.modules["numpy"].random.get_state(),
                         torch.get_rng_state()))
