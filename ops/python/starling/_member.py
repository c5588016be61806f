"""The handle of a member."""
from __future__ import annotations

import atexit
import contextlib
import math
import os
import threading
import time
from typing import IO, Any, Iterator, Mapping, Sequence

from . import _shared_file as header
from ._adam_correction import gain
from ._errors import StarlingError
from ._log import LOG
from ._node import HUNG_SECONDS, NodeProcess, Supervisor, command_line
from ._parameters import Parameters
from ._queues import Queues
from ._shared_file import Header, SharedFile, create_file
from ._steps import Observer, OptimizerSteps

# A node whose heartbeat has stood for this long no longer holds the trainer back.
SILENT_SECONDS = 1.0
SLEEP_SECONDS = 0.002
STATE_VERSION = 1


class Member:
    """This process's membership of a group, as returned by `join`. Use it from the training thread.

    As a context manager it leaves the group on exit. It also leaves when the process ends. In a forked child, a
    member behaves as after `leave`, and the parent's membership is untouched.

    In a signal handler, only set a flag. If the handler has interrupted the optimizer's hook, `finish` and `paused`
    raise `StarlingError`.
    """

    def __init__(self, parameters: Parameters, observer: Observer, directory: str | os.PathLike[str] | None,
                 progress: int, age: int, options: Mapping[str, Any]) -> None:
        layout = {"version": header.VERSION, **parameters.layout()}
        if not layout["tensors"]:
            raise StarlingError("the model has no trainable parameters to share")
        self._group: str = options["group"]
        self._thread = threading.current_thread()
        self._parameters: Parameters | None = parameters
        self._observer = observer
        self._queues: Queues | None = None
        self._set_header(Header(memoryview(bytearray(header.HEADER_BYTES))))
        self._reports_learning_rate = bool(options.get("equal_weight"))
        self._steps = self._pause_depth = self._logged_size = 0
        self._hook_seconds = self._wait_seconds = 0.0
        self._beat = (0, time.monotonic(), 0)
        with contextlib.ExitStack() as cleanup:
            _MEMBERS.add(self)
            cleanup.callback(self._disconnect)
            file = cleanup.enter_context(create_file(directory))
            self._supervisor = self._start(file, layout, command_line(file, options), progress, age)
            cleanup.callback(self._supervisor.stop)
            if progress:
                self._await_heartbeats()
            self._log_join(age)
            self._cleanup = cleanup.pop_all()

    def _start(self, file: IO[bytes], layout: Mapping[str, Any], command: list[str], progress: int,
               age: int) -> Supervisor:
        assert self._parameters
        node = NodeProcess(command, file, layout)
        try:
            mapped = node.await_event("mapped")
            shared = SharedFile(file, mapped)
            self._set_header(shared.header)
            self._parameters.place(mapped["offsets"], mapped["length"])
            self._queues = Queues(shared, self._parameters)
            self._words[header.RESUMED_PROGRESS] = progress
            self._words[header.RESUMED_AGE] = age
            self._words[header.LOADED] = 1
            joined = node.await_event("joined", self._serve)
            self._serve()
            self._was_replaced = self._queues.complete_join()
        except BaseException:
            node.stop()
            raise
        return Supervisor(node, joined, lambda: NodeProcess(command, file, layout),
                          lambda: self._words[header.HEARTBEAT], self._work_in_background)

    def _hook(self, optimizers: Sequence[Any], adam_correction: bool) -> None:
        self._observer.review()
        steps = OptimizerSteps(optimizers, self._before_step, self._after_step,
                               (lambda: gain(self.size, self.progress())) if adam_correction else None)
        steps.install(self._cleanup)

    def _log_join(self, age: int) -> None:
        joined, size = self._supervisor.joined, self.size
        donor = joined.get("donor") or "a peer"
        LOG.info("starling: joined the group '%s' at %s as rank %d of %d, %s", self._group, self.address, self.rank,
                 size, f"and took the model of {donor}" if joined.get("adopted") else "with its own model")
        if age and self._was_replaced:
            LOG.warning("starling: the loaded weights, trained for %d steps, were replaced by the group's model from "
                        "%s, which has been trained at least as long. This is expected when a job restarts. If these "
                        "weights belong to another job, give that job its own group name", age, donor)
        self._logged_size = max(size, 1)

    def _work_in_background(self) -> bool:
        """Runs on the supervisor's thread. Returns whether to call it again at once."""
        size = self.size
        if self._logged_size and size and size != self._logged_size:
            change = abs(size - self._logged_size)
            LOG.info("starling: %s %s the group '%s'; this member is now rank %d of %d",
                     "a member" if change == 1 else f"{change} members",
                     "joined" if size > self._logged_size else "left", self._group, self.rank, size)
            self._logged_size = size
        queues = self._queues
        try:
            return queues is not None and queues.serve_snapshot()
        except Exception:
            # The training thread may be converting the model. If the error lasts, that thread's next step raises it.
            LOG.debug("starling: the model could not be read in the background", exc_info=True)
            return False

    def _set_header(self, new: Header) -> None:
        self._header, self._words, self._doubles = new, new.words, new.doubles

    def _disconnect(self) -> None:
        """Drops all references to the file and the model, but keeps a copy of the header for `stats`."""
        _MEMBERS.discard(self)
        self._queues, self._parameters, self._observer = None, None, Observer()
        self._set_header(self._header.copy())

    @property
    def rank(self) -> int:
        """This member's index among the live members, from 0. It can change when a member joins or leaves."""
        return int(self._words[header.RANK_SIZE] >> 32)

    @property
    def size(self) -> int:
        """The number of live members, including this one."""
        return int(self._words[header.RANK_SIZE] & 0xFFFFFFFF)

    @property
    def address(self) -> str:
        """HOST:PORT of this member's node."""
        return str(self._supervisor.joined["address"])

    @property
    def web(self) -> str | None:
        """The URL of the live page, if `join` was given `web`."""
        return self._supervisor.joined.get("web")

    def progress(self) -> float:
        """Returns the mean step count of the live members, for learning-rate schedules and for stopping.

        It continues from a loaded state. While the node is down, this member's steps are added to the last mean.
        """
        unreported = self._steps - self._beat[2] if self._silent_seconds() > SILENT_SECONDS else 0
        return float(self._doubles[header.PROGRESS] + unreported)

    def state_dict(self) -> dict[str, Any]:
        """Returns what a checkpoint needs beside the model and the optimizer, as a dict of plain numbers."""
        return {"version": STATE_VERSION, "progress": self.progress()}

    def load_state_dict(self, state: Mapping[str, Any]) -> None:
        """Continues `progress` from a result of `state_dict`.

        Prefer `join(..., state=state)`, which also tells the group how far the loaded model has been trained.
        """
        progress = saved_progress(state)
        if not self._queues:
            raise StarlingError("load_state_dict() cannot be called after leave()")
        self._words[header.RESUMED_PROGRESS] = max(0, progress - self._steps)
        self._await_heartbeats()

    def _await_heartbeats(self) -> None:
        """Waits until the node has seen the header as it is now: the first beat may have been under way."""
        deadline = time.monotonic() + 2 * SILENT_SECONDS
        for _ in range(2):
            beat = self._words[header.HEARTBEAT]
            while self._words[header.HEARTBEAT] == beat and time.monotonic() < deadline:
                time.sleep(SLEEP_SECONDS)

    def stats(self) -> dict[str, float]:
        """Returns this member's counters and gauges.

        Keys:
            steps: this member's optimizer steps since `join`.
            progress, rank, size: as the method and the attributes of these names.
            staleness_steps: steps of a peer that this model does not contain yet, averaged over the peers.
            pushes_sent, pushes_received, pushes_applied, pushes_rejected: requests and replies. Applied ones have
                reached the model.
            bytes_sent, bytes_received: the traffic.
            bits, pushes_per_step: the current precision and gossip rate.
            hook_seconds, wait_seconds: time that steps spent in the hook, and waiting at `max_lead`.
            node_pid, node_starts: the node's process, and how often a node has started.
        """
        return {
            "steps": self._steps, "progress": self.progress(), "rank": self.rank, "size": self.size,
            **{name: self._words[index] for name, index in header.INTEGER_STATS.items()},
            **{name: self._doubles[index] for name, index in header.FLOAT_STATS.items()},
            "hook_seconds": self._hook_seconds, "wait_seconds": self._wait_seconds,
            "node_pid": self._supervisor.node.process.pid}

    def report_loss(self, loss: Any) -> None:
        """Shows a training loss, a number or a scalar tensor, in `starling status`, the live page and the metrics."""
        self._doubles[header.LOSS] = float(loss.item() if hasattr(loss, "item") else loss)

    @contextlib.contextmanager
    def step(self) -> Iterator[None]:
        """Wraps one in-place update of a model that joined without an optimizer. Compute the gradient before."""
        self._before_step(None)
        yield
        self._after_step(True, None, self._steps + 1)

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """Neither sends nor mixes inside the block, so that it may swap other weights in for evaluation.

        Without a pause, a member that makes no steps still gives its model to a newcomer, from a background thread.
        """
        if self._queues:
            self._queues.refuse_reentry("paused()")
        self._pause_depth += 1
        try:
            if self._queues:
                self._queues.set_paused(True)
            yield
        finally:
            self._pause_depth -= 1
            if self._queues:
                self._queues.set_paused(self._pause_depth > 0)

    def finish(self, timeout: float | None = None) -> int:
        """Waits until all live members have called `finish`, and sets the model to the mean of their models.

        Returns the number of models averaged. After `timeout` seconds, or if the node stays down, it logs a warning
        and returns 0 instead of raising, so that the script still saves its model. The member then has its own
        model, or a mixture with its peers' models. The others finish without it, unless it steps or calls `finish`
        again within 2 s. Training may continue afterwards.

        If a member dies meanwhile, the others still end with equal models. If this member's node dies and the others
        finish before it is back, the result is 0, or 1 if they have left too. Compare the result with the number of
        members that you expect.

        The mean leaves out a model that has diverged, and replaces it. If all have diverged, the result is 0.
        Tensors that are only copied, such as most buffers, are taken from one member.
        """
        if self._pause_depth or not self._queues:
            raise StarlingError("finish() cannot be called inside paused() or after leave()")
        self._queues.refuse_reentry("finish()")
        self._observer.conclude(self._steps)
        self._words[header.FINISH] += 1
        try:
            return self._await_consensus(timeout)
        finally:
            self._words[header.WITHDRAWN] = self._words[header.FINISH]

    def _await_consensus(self, timeout: float | None) -> int:
        deadline = time.monotonic() + (math.inf if timeout is None else timeout)
        while self._words[header.FINISHED] != self._words[header.FINISH]:
            is_late = time.monotonic() > deadline
            if is_late or self._silent_seconds() > 2 * HUNG_SECONDS:
                LOG.warning("starling: no final consensus, because %s; this member is left out of it",
                            f"not all members finished within {timeout} s" if is_late else "the node is down")
                return 0
            self._serve()
            time.sleep(SLEEP_SECONDS)
        self._serve()
        models = int(self._words[header.CONSENSUS_SIZE])
        if models > 1:
            LOG.info("starling: the model is now the mean of %d members' models", models)
        return models

    def leave(self) -> None:
        """Stops the node, removes the hooks and frees the shared memory. The model and the optimizer remain usable."""
        with self._cleanup:
            if self._queues:
                self._queues.apply_waiting_moves()
            self._observer.conclude(self._steps)

    def __enter__(self) -> Member:
        return self

    def __exit__(self, *exception: object) -> None:
        self.leave()

    def _before_step(self, optimizer: int | None) -> None:
        """Mixes before the optimizer's update; mixing after it would shrink the update before any peer has seen it."""
        if self._pause_depth or not self._queues:
            return
        start = time.perf_counter()
        if optimizer is not None:
            self._observer.before_step(optimizer)
        self._queues.serve_inbox(optimizer)
        mixed = time.perf_counter()
        self._hook_seconds += mixed - start
        if self._must_wait():
            while self._must_wait():
                time.sleep(SLEEP_SECONDS)
                self._serve(optimizer)
            self._wait_seconds += time.perf_counter() - mixed

    def _after_step(self, counts: bool, optimizer: Any, optimizer_steps: int) -> None:
        start = time.perf_counter()
        if counts:
            self._silent_seconds()
            if self._reports_learning_rate and optimizer is not None:
                self._doubles[header.LEARNING_RATE] = max(float(each.get("lr") or 0) for each in optimizer.param_groups)
            self._words[header.STEPS] = self._steps = self._steps + 1
        if self._queues:
            self._queues.serve_outbox()
        self._observer.after_step(optimizer, optimizer_steps)
        self._hook_seconds += time.perf_counter() - start

    def _must_wait(self) -> bool:
        return self._steps >= self._words[header.STEP_LIMIT] and self._silent_seconds() <= SILENT_SECONDS

    def _silent_seconds(self) -> float:
        """Returns the time since the heartbeat was last seen to change, and notes the step count at that time."""
        beat, now = self._words[header.HEARTBEAT], time.monotonic()
        if beat != self._beat[0]:
            self._beat = (beat, now, self._steps)
        return now - self._beat[1]

    def _serve(self, optimizer: int | None = None) -> None:
        """Serves both queues while the trainer waits for the node."""
        if queues := self._queues:
            queues.serve_inbox(optimizer)
            queues.serve_outbox()


def saved_progress(state: Mapping[str, Any]) -> int:
    """Returns the progress in a result of `Member.state_dict`, in whole steps."""
    progress = state.get("progress") if isinstance(state, Mapping) else None
    if not isinstance(progress, (int, float)) or not 0 <= progress < 2 ** 53:
        raise ValueError("the state must be a result of Member.state_dict(), with a 'progress' of 0 or more")
    if state.get("version", STATE_VERSION) != STATE_VERSION:
        raise ValueError(f"the state has version {state['version']}, but this package reads version {STATE_VERSION}")
    return round(progress)


def members_of_this_thread(group: str) -> list[Member]:
    return [each for each in list(_MEMBERS) if each._group == group and each._thread is threading.current_thread()]


def _disown_members() -> None:
    """A forked child shares the file with its parent, and must neither serve the queues nor stop the node."""
    for member in list(_MEMBERS):
        member._disconnect()
        member._cleanup = contextlib.ExitStack()


def _pause_members() -> None:
    """A daemon thread that is inside PyTorch when the interpreter ends aborts the process."""
    for member in list(_MEMBERS):
        if queues := member._queues:
            queues.set_paused(True)


_MEMBERS: set[Member] = set()
atexit.register(_pause_members)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_disown_members)
