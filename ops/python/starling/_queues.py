"""Serves the two queues of the shared file."""
from __future__ import annotations

import threading
import time

from . import _shared_file as header
from ._parameters import Parameters
from ._shared_file import SharedFile


class Queues:
    """Applies the inbox to the model, and fills the outbox from the model.

    Only the training thread serves the inbox. The supervisor's thread may also serve the outbox, so a lock guards
    every access to the model. With an empty queue a call loads one word and takes no lock.
    """

    def __init__(self, file: SharedFile, parameters: Parameters) -> None:
        self._lock = threading.Lock()
        self._words, self._inbox, self._outbox = file.header.words, file.inbox, file.outbox
        self._parameters = parameters
        self._inbox_done = self._outbox_done = self._serving_ns = 0
        self._is_paused = False

    def serve_inbox(self, optimizer: int | None) -> None:
        """Applies the inbox before a step of the optimizer with this index. None lets all tensors change."""
        if self._words[header.INBOX_POSTED] == self._inbox_done and not self._parameters.has_waiting_moves():
            return
        with self._lock:
            start_ns = time.perf_counter_ns()
            self._parameters.open_for(optimizer)
            for number in range(self._inbox_done, self._words[header.INBOX_POSTED]):
                offset, values, kind = self._inbox.record(number)
                if values:
                    (self._parameters.add if kind == header.MOVE else self._parameters.assign)(offset, values)
                self._words[header.INBOX_DONE] = self._inbox_done = number + 1
            self._count_time(start_ns)

    def serve_outbox(self) -> None:
        if self._words[header.OUTBOX_POSTED] == self._outbox_done:
            return
        with self._lock:
            if self._is_paused:
                return
            start_ns, steps = time.perf_counter_ns(), self._words[header.STEPS]
            for number in range(self._outbox_done, self._words[header.OUTBOX_POSTED]):
                offset, values, _ = self._outbox.record(number)
                if values:
                    self._parameters.read(offset, values)
                self._outbox.answer(number, steps, self._inbox_done)
                self._words[header.OUTBOX_DONE] = self._outbox_done = number + 1
            self._count_time(start_ns)

    def serve_snapshot(self) -> bool:
        """Serves the outbox while the node wants the whole model, and returns whether it does."""
        is_wanted = not self._is_paused and self._words[header.SNAPSHOT_WANTED] == 1
        if is_wanted:
            self.serve_outbox()
        return is_wanted

    def set_paused(self, is_paused: bool) -> None:
        """Returns only once no thread is reading the model."""
        with self._lock:
            if is_paused != self._is_paused:
                self._is_paused = is_paused
                self._words[header.PAUSES] += 1

    def _count_time(self, start_ns: int) -> None:
        self._serving_ns += time.perf_counter_ns() - start_ns
        self._words[header.SERVING_NS] = self._serving_ns
