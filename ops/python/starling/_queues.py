"""Serves the two queues of the shared file."""
from __future__ import annotations

import threading
import time
from typing import TYPE_CHECKING, Any, Callable, Mapping, Sequence

from . import _shared_file as header
from ._errors import StarlingError
from ._load_check import LoadCheck
from ._parameters import Parameters
from ._shared_file import SharedFile
from ._step_check import StepCheck
from ._undo_check import UndoCheck

if TYPE_CHECKING:
    from ._torch_outer_gain import OuterGain


class Queues:
    """Applies the inbox to the model, and fills the outbox from the model.

    Only the training thread serves the inbox. The supervisor's thread may also serve the outbox, so a lock guards
    every access to the model. With an empty queue a call loads one word and takes no lock.

    A signal handler may interrupt the thread that holds the lock. The lock is reentrant so that the handler does not
    hang, and `_is_serving` keeps the handler from applying a record twice.

    Three checks see the steps and the records: whether moves stay, whether loaded weights stay, and whether the
    weights change without steps.
    """

    def __init__(self, file: SharedFile, parameters: Parameters, tensors: Sequence[Mapping[str, Any]],
                 offsets: Sequence[int], gain: OuterGain | None) -> None:
        """`tensors` and `offsets` describe the mixed tensors."""
        self._lock = threading.RLock()
        self._words, self._inbox, self._outbox = file.header.words, file.inbox, file.outbox
        # A stale value only delays a record. The words are loaded again, in order, before a queue is read.
        self._unordered = file.header.unordered
        self._parameters, self._gain = parameters, gain
        self._undo_check = UndoCheck(parameters, tensors, offsets)
        self._load_check = LoadCheck(parameters)
        self._step_check = StepCheck(parameters)
        self._inbox_done = self._outbox_done = self._serving_ns = 0
        self._is_paused = self._is_serving = False
        self._is_comparing = True

    def follow_group(self, size: int, progress: float) -> None:
        """Must precede the moves of a step or of `finish`."""
        if self._gain:
            with self._lock:
                self._gain.follow(size, progress)

    def begin_step(self, optimizer: int | None) -> None:
        self._step_check.is_idle = False
        if self._load_check.is_watching:
            self._load_check.before_step()
        if self._undo_check.is_probing:
            self._serve(self._undo_check.before_step, optimizer)
        self.serve_inbox(optimizer)

    def end_step(self) -> None:
        self.serve_outbox()
        if self._gain:
            self._gain.end_step()
        if self._load_check.is_watching:
            self._load_check.after_step()
        self._step_check.steps += 1
        self._step_check.is_idle = True

    def before_load(self, may_round: bool) -> None:
        self._load_check.before_load()
        if self._gain:
            self._gain.before_load(may_round)

    def has_new_load(self) -> bool:
        """Returns whether the script has changed the weights shortly before the step that has begun."""
        return self._load_check.is_watching

    def begin_finish(self) -> None:
        """Suspends the checks for `finish`, which replaces the weights on request, until the next step or load."""
        self._step_check.is_idle = self._load_check.is_watching = False
        if self._gain:
            self._gain.begin_finish()

    def end_finish(self, was_reset: bool) -> None:
        if self._gain:
            with self._lock:
                self._gain.end_finish(was_reset)

    def check_idle_weights(self) -> None:
        """Runs on the supervisor's thread, and like `serve_snapshot` never waits for the lock."""
        if self._step_check.is_due() and self._lock.acquire(blocking=False):
            try:
                if not self._is_paused:
                    self._step_check.poll((self._inbox_done, self._words[header.PAUSES]))
            finally:
                self._lock.release()

    def serve_inbox(self, optimizer: int | None) -> None:
        """Applies the inbox before a step of the optimizer with this index. None lets all tensors change."""
        if self._unordered[header.INBOX_POSTED] != self._inbox_done or self._parameters.has_due_moves(optimizer):
            self._serve(self._apply_inbox, optimizer)

    def serve_outbox(self) -> None:
        if self._unordered[header.OUTBOX_POSTED] != self._outbox_done and not self._is_paused:
            self._serve(self._fill_outbox)

    def serve_snapshot(self) -> bool:
        """Serves the outbox while the node wants the whole model, and returns whether it does.

        It never waits for the lock, whose holder may be a signal handler that waits for this thread in `leave`.
        """
        is_wanted = not self._is_paused and self._words[header.SNAPSHOT_WANTED] == 1
        if is_wanted and self._lock.acquire(blocking=False):
            try:
                self.serve_outbox()
            finally:
                self._lock.release()
        return is_wanted

    def apply_waiting_moves(self) -> None:
        """Applies the moves that wait for an optimizer, unless the model is paused or in the middle of a record."""
        with self._lock:
            if not self._is_paused and not self._is_serving and self._parameters.has_due_moves(None):
                self._serve(self._parameters.open_for, None)

    def complete_join(self) -> bool:
        """Returns whether a peer's model has changed any value."""
        self._parameters.complete_join()
        self._step_check.is_idle = True
        has_changed, self._is_comparing = not self._is_comparing, False
        return has_changed

    def set_paused(self, is_paused: bool) -> None:
        """Returns only once no thread is reading the model."""
        with self._lock:
            if is_paused != self._is_paused:
                self._is_paused = is_paused
                self._words[header.PAUSES] += 1

    def refuse_reentry(self, call: str) -> None:
        """Raises an error if this thread has been interrupted while it was serving a queue."""
        with self._lock:
            if self._is_serving:
                raise StarlingError(f"{call} was called while this thread was exchanging the model, as by a signal "
                                    "handler: set a flag in the handler, and make the call from the training loop")

    def _serve(self, action: Callable[..., None], *arguments: Any) -> None:
        with self._lock:
            if self._is_serving:
                self.refuse_reentry("step()")
            try:
                self._is_serving = True
                # The node would take the wait for a GPU's queued kernels for a cost of gossip, and gossip less.
                self._parameters.synchronize()
                start_ns = time.perf_counter_ns()
                action(*arguments)
                self._serving_ns += time.perf_counter_ns() - start_ns
                self._unordered[header.SERVING_NS] = self._serving_ns  # It announces no other data.
            finally:
                self._is_serving = False

    def _apply_inbox(self, optimizer: int | None) -> None:
        self._parameters.open_for(optimizer)
        for end, offset, values, kind in self._inbox.fragments(self._inbox_done, self._words[header.INBOX_POSTED]):
            if values and kind == header.MOVE:
                if self._gain:
                    values = self._gain.translate_move(offset, values)
                self._undo_check.before_move(optimizer, offset, values)
                self._parameters.add(offset, values)
            elif values:
                self._undo_check.is_probing = False
                self._is_comparing = self._is_comparing and self._holds(offset, values)
                if self._gain:
                    self._gain.assign(offset, values)
                self._parameters.assign(offset, values)
            self._words[header.INBOX_DONE] = self._inbox_done = end
        if self._load_check.is_watching:
            self._load_check.after_mixing()

    def _fill_outbox(self) -> None:
        steps = self._unordered[header.STEPS]  # Only this process writes it.
        for end, offset, values, kind in self._outbox.fragments(self._outbox_done, self._words[header.OUTBOX_POSTED]):
            if values:
                self._parameters.read(offset, values)
                if self._gain and kind != header.WEIGHTS:
                    self._gain.extrapolate(offset, values)
            for number in range(self._outbox_done, end):
                self._outbox.answer(number, steps, self._inbox_done)
            self._words[header.OUTBOX_DONE] = self._outbox_done = end

    def _holds(self, offset: int, values: memoryview) -> bool:
        own = bytearray(len(values))
        self._parameters.read(offset, memoryview(own))
        return own == values
