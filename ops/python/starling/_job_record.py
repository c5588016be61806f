"""What the members of one `starling-run` tell it, and their own restarts, about the end of training."""
from __future__ import annotations

import contextlib
import dataclasses
import json
import os
import sys
import threading
from pathlib import Path
from typing import Any, Mapping

from ._environment import local_rank, local_size, restarts

FOLDER_VARIABLE = "STARLING_JOB_FOLDER"


@dataclasses.dataclass(frozen=True)
class Status:
    """The state of the latest process of one local rank."""

    group: str = ""
    # The size of that group.
    size: int = 0
    has_joined: bool = False
    # It has taken the final mean, and made no step since.
    has_finished: bool = False
    # The script has been told to save that mean.
    saves: bool = False
    # It has finished, and then left without an error.
    has_ended: bool = False
    # It was restarted too late to train.
    is_late: bool = False


class JobFolder:
    """A file per local rank, in a folder that lasts as long as the job. Without a folder, nothing is known."""

    def __init__(self, path: str | None) -> None:
        self._path = Path(path) if path else None

    def read(self, rank: int) -> Status:
        with contextlib.suppress(OSError, TypeError, ValueError):
            if self._path:
                return Status(**json.loads((self._path / f"{rank}.json").read_text()))
        return Status()

    def write(self, rank: int, status: Status) -> None:
        """Never raises, because a full disk must not stop the training."""
        with contextlib.suppress(OSError):
            if self._path:
                draft = self._path / f"{rank}.{os.getpid()}"
                draft.write_text(json.dumps(dataclasses.asdict(status)))
                draft.replace(self._path / f"{rank}.json")

    def has_ended(self, group: str, ranks: int) -> bool:
        return any(status.has_ended and status.group == group for status in map(self.read, range(ranks)))


class MemberRecord:
    """One membership's entry in the job's folder. Thread-safe."""

    # Only a process's first `join` can be too late: a later one begins another phase of the script.
    has_joined_before = False

    def __init__(self, variables: Mapping[str, str], group: str) -> None:
        self._folder = JobFolder(variables.get(FOLDER_VARIABLE))
        self._rank, self._ranks = local_rank(variables), local_size(variables)
        self._lock = threading.RLock()
        self.status = Status(group)
        self.is_rejoining = restarts(variables) > 0 and not MemberRecord.has_joined_before
        self.had_remote_peers = self.is_rejoining and self._folder.read(self._rank).size > self._ranks
        if MemberRecord.has_joined_before:
            self._folder.write(self._rank, self.status)

    def update(self, **changes: Any) -> None:
        with self._lock:
            if (status := dataclasses.replace(self.status, **changes)) != self.status:
                self.status = status
                self._folder.write(self._rank, status)

    def is_too_late(self) -> bool:
        return self.is_rejoining and self._folder.has_ended(self.status.group, self._ranks)

    def note_join(self, size: int) -> None:
        MemberRecord.has_joined_before = True
        self.update(size=size, has_joined=True)

    def note_leave(self, has_finished: bool) -> None:
        """After an error, the script might have trained on, so its job may restart it."""
        error = sys.exc_info()[1]
        is_clean = error is None or (isinstance(error, SystemExit) and not error.code)
        self.update(has_finished=has_finished, has_ended=has_finished and is_clean)
