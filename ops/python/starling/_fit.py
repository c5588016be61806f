"""The part of a framework's callback that does not depend on the framework."""
from __future__ import annotations

import contextlib
import errno
import fcntl
import itertools
import os
import warnings
from typing import Any, Iterator, Mapping

from . import _join
from ._environment import local_rank, local_size
from ._errors import StarlingError
from ._loaders import Sharding
from ._log import LOG

LOCK_FILE = ".starling.lock"
LOGGED_STATS = ("size", "progress", "staleness_steps", "bytes_sent", "bytes_received")


def check_options(finish_timeout: float | None, options: Mapping[str, Any]) -> None:
    """Refuses a callback's bad arguments at once, because `finish_timeout` is first used when training ends."""
    if finish_timeout is not None and not (isinstance(finish_timeout, (int, float)) and finish_timeout >= 0):
        raise ValueError(f"finish_timeout is {finish_timeout!r}, but must be None or a number of seconds from 0")
    for name in ("model", "optimizer", "state"):
        if name in options:
            raise TypeError(f"GossipCallback takes no '{name}', because the trainer provides it")


def require_single_process(world_size: int, remedy: str) -> None:
    if world_size > 1:
        raise StarlingError(f"the trainer already synchronizes {world_size} processes, but each member must be a "
                            f"trainer of one process: {remedy}")


def warn_of_shared_gpu(index: int | None, gpus: int) -> None:
    """Warns if this member has taken the first of several GPUs, as the frameworks do for every member."""
    rank = local_rank(os.environ)
    if gpus > 1 and not index and rank % gpus:
        indices = ",".join(map(str, range(min(gpus, local_size(os.environ)))))
        LOG.warning("starling: member %d trains on GPU 0 of %d, as member 0 does. Give each member its own GPU with "
                    "starling-run --gpus %s", rank, gpus, indices)


def warn_of_schedule(what: str) -> None:
    LOG.warning("starling: this member cannot advance %s to the group's step, so it may train at another learning "
                "rate, or for longer, than its peers. Let it resume from a checkpoint", what)


@contextlib.contextmanager
def quiet_schedulers() -> Iterator[None]:
    """Hides PyTorch's warning about a scheduler that steps before its optimizer."""
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", r".*lr_scheduler\.step\(\)", UserWarning)
        yield


class Fit:
    """A membership that lasts for one call of `fit` or `train`. Closing `cleanup` leaves the group."""

    def __init__(self, model: Any, optimizer: Any, state: Mapping[str, Any] | None, finish_timeout: float | None,
                 options: Mapping[str, Any]) -> None:
        self.member = _join.join(model, optimizer, state=state, **options)
        self.sharding = Sharding(self.member)
        self.cleanup = contextlib.ExitStack()
        self.cleanup.callback(self.member.leave)
        self.cleanup.callback(self.sharding.close)
        self._finish_timeout = finish_timeout
        self._finished_step: int | None = None
        self._claims: dict[str, int] = {}

    def step_to_skip_to(self, own_step: int, total_steps: float, member_steps: float = 1) -> int | None:
        """Returns the group's step, if the trainer must skip to it. One step is left, so that it ends as usual.

        One step of the trainer is `member_steps` of the member.
        """
        step = int(min(self.member.progress() / member_steps, total_steps - 1))
        if step <= own_step or not self.member._has_overtaken_state():
            return None
        LOG.info("starling: the trainer skips from step %d to the group's step %d", own_step, step)
        return step

    def metrics(self) -> dict[str, float]:
        stats = self.member.stats()
        return {f"gossip/{name}": float(stats[name]) for name in LOGGED_STATS}

    def finish(self, step: int) -> bool:
        """Sets the model to the consensus. Returns False, and does nothing, if that was done at this step already."""
        if step == self._finished_step:
            return False
        self._finished_step = step
        self.member.finish(self._finish_timeout)
        return True

    def claim(self, folder: str) -> str:
        """Returns a folder for checkpoints that no other live member writes to: `folder`, or else `folder/member-K`.

        The claim is a lock on byte K of a file, so it ends with the process. A rank would not do: ranks change, and
        members on other machines may or may not see the same folder. The search begins at the local rank, so that
        a restarted member leaves the folder of one that has ended alone.
        """
        if "://" in folder:
            return folder
        key = os.path.realpath(folder)
        is_new = key not in self._claims
        if is_new:
            os.makedirs(folder, exist_ok=True)
            self._claims[key] = _lock_free_byte(self.cleanup.enter_context(open(os.path.join(folder, LOCK_FILE), "ab")))
        if self._claims[key] == 0:
            return folder
        own = os.path.join(folder, f"member-{self._claims[key]}")
        if is_new:
            os.makedirs(own, exist_ok=True)
            LOG.warning("starling: %s is left to another member, so this one saves to %s", folder, own)
        return own


def _lock_free_byte(file: Any) -> int:
    for index in itertools.count(local_rank(os.environ)):
        try:
            fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, index)
            break
        except OSError as error:
            if error.errno not in (errno.EACCES, errno.EAGAIN):
                LOG.warning("starling: cannot lock %s (%s); give each member its own folder", file.name, error.strerror)
                break
    return index
