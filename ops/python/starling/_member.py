"""The handle of a member."""
from __future__ import annotations

import atexit
import contextlib
import math
import os
import sys
import threading
import time
from typing import IO, TYPE_CHECKING, Any, Iterator, Mapping, Sequence, SupportsFloat

from . import _fingerprint
from . import _shared_file as header
from ._divergence import Resets, watch_loads
from ._errors import StarlingError
from ._intervals import Intervals
from ._job_record import MemberRecord
from ._log import LOG
from ._metrics import Metrics, key_of
from ._node import HUNG_SECONDS, NodeProcess, Supervisor, command_line
from ._notices import FinishWait, Notices
from ._origin import LATE_LOAD_SCORE, Origin
from ._parameters import Parameters
from ._queues import Queues
from ._shared_file import Header, SharedFile, create_file
from ._step_scaling import Rule
from ._steps import Observer, OptimizerSteps, StepCount

if TYPE_CHECKING:
    from ._torch_outer_gain import OuterGain

# A node whose heartbeat has stood for this long no longer holds the trainer back.
SILENT_SECONDS = 1.0
SLEEP_SECONDS = 0.002
STATE_VERSION = 1
FINGERPRINT_VALUES = 4096


class TooLate(Exception):
    """The group has finished before a restarted process could join it."""


class Member:
    """This process's membership of a group, as returned by `join`. Use it from the training thread.

    As a context manager it leaves the group on exit. It also leaves when the process ends. In a forked child, a
    member behaves as after `leave`, and the parent's membership is untouched.

    In a signal handler, only set a flag. If the handler has interrupted the optimizer's hook, `finish` and `paused`
    raise `StarlingError`.

    With `process_group`, all ranks get the same answers, which change only in a step, `finish` and `load_state_dict`.
    All ranks must make these calls and those of `mean` together. Any rank may make the others alone.
    """

    def __init__(self, parameters: Parameters, observer: Observer, directory: str | os.PathLike[str] | None,
                 progress: int, origin: Origin, options: Mapping[str, Any], record: MemberRecord,
                 gain: OuterGain | None) -> None:
        layout = {"version": header.VERSION, **parameters.layout()}
        if not layout["tensors"]:
            raise StarlingError("the model has no trainable parameters to share")
        self._group: str = options["group"]
        self._thread: threading.Thread | None = threading.current_thread()
        self._parameters: Parameters | None = parameters
        self._observer = observer
        self._queues: Queues | None = None
        self._set_header(Header(memoryview(bytearray(header.HEADER_BYTES))))
        self._reports_learning_rate = bool(options.get("equal_weight"))
        self._has_outer_gain = gain is not None
        self._steps = self._pause_depth = 0
        self._resets = Resets()
        self._record, self._metrics = record, Metrics()
        self._optimizers: Sequence[Any] = []
        self._notices: Notices | None = None
        # The steps at the last call of `finish`, and whether this member should save its result.
        self._last_finish = (-1, False)
        self._leave_reason = "after leave()"
        self._hook_seconds = self._wait_seconds = 0.0
        self._beat = (0, time.monotonic(), 0)
        with contextlib.ExitStack() as cleanup:
            MEMBERS.add(self)
            cleanup.callback(self._disconnect)
            file = cleanup.enter_context(create_file(directory))
            self._supervisor = self._start(file, layout, command_line(file, options), progress, origin, gain)
            cleanup.callback(self._supervisor.stop)
            if progress:
                self._await_heartbeats()
            if record.is_too_late():
                raise TooLate
            record.note_join(self.size)
            self._first_progress = self.progress()
            self._intervals = Intervals(self._first_progress)
            self._log_join(origin.age)
            self._notices = Notices(self._group, self.size, options.get("staleness_target"),
                                    options.get("pushes_per_step"))
            self._cleanup = cleanup.pop_all()

    def _start(self, file: IO[bytes], layout: Mapping[str, Any], command: list[str], progress: int,
               origin: Origin, gain: OuterGain | None) -> Supervisor:
        assert self._parameters
        node = NodeProcess(command, file, layout)
        try:
            mapped = node.await_event("mapped")
            shared = SharedFile(file, mapped)
            self._set_header(shared.header)
            self._parameters.place(mapped["offsets"], mapped["length"])
            if gain:
                gain.place(mapped["offsets"], mapped["length"])
            self._mixed_length: int = [*mapped["offsets"], mapped["length"]][len(layout["tensors"])]
            self._queues = Queues(shared, self._parameters, layout["tensors"],
                                  mapped["offsets"][:len(layout["tensors"])], gain)
            self._words[header.RESUMED_PROGRESS] = progress
            self._words[header.RESUMED_AGE] = origin.age
            self._words[header.LOAD_SCORE] = origin.load_score
            self._words[header.LOADING_SINCE_MS] = origin.loading_since_ms
            self._words[header.RESTARTED] = self._record.is_rejoining
            self._words[header.LOADED] = 1
            joined = node.await_event("joined", self._serve)
            self._serve()
            self._was_replaced = self._queues.complete_join()
        except BaseException:
            node.stop()
            if self._words[header.ENDED]:
                raise TooLate from None
            raise
        return Supervisor(node, joined, lambda: NodeProcess(command, file, layout),
                          lambda: self._words[header.HEARTBEAT], self._work_in_background)

    def _watch(self, model: Any, optimizers: Sequence[Any], check_jumps: bool) -> None:
        self._observer.review()
        self._optimizers, self._resets = optimizers, Resets(optimizers)
        watch_loads(model, self._before_load, self._note_load, self._cleanup)
        if not check_jumps:
            self._words[header.LOADS] = -1

    def _hook(self, rule: Rule | None, count: StepCount) -> None:
        steps = OptimizerSteps(self._optimizers, self._before_step, self._after_step,
                               rule, lambda: (self.size, self.progress()), count)
        steps.install(self._cleanup)
        self._observer.watch(self._cleanup)

    def _before_load(self, may_round: bool = False) -> None:
        if self._queues:
            self._queues.before_load(may_round)

    def _note_load(self) -> None:
        """Tells the node that the weights may have been changed on purpose."""
        if (loads := self._words[header.LOADS]) >= 0:
            self._words[header.LOADS] = loads + 1

    def _has_overtaken_state(self) -> bool:
        """Whether the group was ahead of this member's own state at `join`, as after a restart."""
        return self._words[header.STEPS_BEFORE] > self._words[header.RESUMED_PROGRESS]

    def _log_join(self, age: int) -> None:
        joined, size = self._supervisor.joined, self.size
        donor = joined.get("donor") or "a peer"
        taken = f"and took the model of {donor}" + " in place of its own, different one" * self._was_replaced
        LOG.info("starling: joined the group '%s' at %s as rank %d of %d, %s", self._group, self.address, self.rank,
                 size, taken if joined.get("adopted") else "with its own model")
        if age and self._was_replaced:
            LOG.warning("starling: the loaded weights, trained for %d steps, were replaced by the group's model from "
                        "%s, which has been trained at least as long. This is expected when a job restarts. If these "
                        "weights belong to another job, give that job its own group name", age, donor)
        elif self._was_replaced and self._observer.load_signs.tensors:
            LOG.warning("starling: this member's weights seem to have been loaded, and were replaced by the group's "
                        "model from %s, which has been trained or loaded too. This is expected when a job restarts. If "
                        "the group began without these weights, let it wait for them with min_members", donor)

    def _work_in_background(self) -> bool:
        """Runs on the supervisor's thread. Returns whether to call it again at once."""
        if self._notices:
            self._notices.on_position(self.rank, self.size)
            self._notices.on_twins(self._words[header.TWINS])
            self._notices.on_staleness(self._doubles[header.STALENESS_STEPS], self._steps,
                                       self._words[header.INTEGER_STATS["pushes_sent"]], time.monotonic())
            if self.size != self._record.status.size:
                self._record.update(size=self.size)
            if self._record.status.has_finished and self._last_finish[0] != self._steps:
                self._record.update(has_finished=False, saves=False)
        queues = self._queues
        try:
            if queues:
                queues.check_idle_weights()
            return queues is not None and queues.serve_snapshot()
        except Exception:
            # The training thread may be converting the model. If the error lasts, that thread's next step raises it.
            LOG.debug("starling: the model could not be read in the background", exc_info=True)
            return False

    def _set_header(self, new: Header) -> None:
        self._header, self._words, self._doubles = new, new.words, new.doubles

    def _disconnect(self) -> None:
        """Drops all references to the file and the model, but keeps a copy of the header for `stats`."""
        MEMBERS.discard(self)
        self._queues, self._parameters, self._observer = None, None, Observer()
        self._optimizers, self._resets = [], Resets()
        self._set_header(self._header.copy())

    def _disown(self) -> None:
        """A forked child shares the file with its parent, and must neither serve the queues nor stop the node."""
        self._disconnect()
        self._cleanup = contextlib.ExitStack()
        self._record = MemberRecord({}, self._group)

    def _prepare_exit(self) -> None:
        """A daemon thread that is inside PyTorch when the interpreter ends aborts the process."""
        if queues := self._queues:
            queues.set_paused(True)
            if not hasattr(sys, "last_value"):  # An uncaught exception sets it.
                self._note_leave()

    @property
    def _position_in_member(self) -> tuple[int, int]:
        """This process's index among those that act as this member, and their number."""
        return 0, 1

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

    @property
    def is_saver(self) -> bool:
        """Whether this member is the one that should save the model, in the place of DDP's rank 0.

        After `finish`, it is one of the members that hold the mean, and stays so after `leave`. A member whose `finish`
        has timed out is a saver too. During training, it is the oldest healthy member, and another takes over within a
        second of its death. Each part of a split group has a saver, so replace files atomically.
        """
        self._note_saver()
        return self._should_save()

    def _should_save(self) -> bool:
        steps, saves = self._last_finish
        return saves if steps == self._steps else bool(self._words[header.SAVER])

    def _note_saver(self) -> None:
        """Tells the job that the script has asked who saves the final mean."""
        if self._last_finish[0] == self._steps:
            self._record.update(saves=self._last_finish[1])

    def every(self, steps: float) -> bool:
        """Returns whether `progress` has passed a further multiple of `steps`, in the place of `step % steps == 0`.

        All calls with the same interval give the same answer until this member's next step. Multiples that pass
        between two calls count as one.
        """
        return self._intervals.has_passed(steps, self.progress(), self._steps)

    def mean(self, name: str, value: SupportsFloat) -> float:
        """Returns the mean of a metric over the members without waiting, in the place of `all_reduce`.

        `value` is a number or a scalar tensor. The peers contribute their latest values of this name, which take about
        a quarter of a second to arrive. A peer that has diverged or has no value yet is left out. There can be 32
        names.
        """
        return self._metrics.mean(self._header, name, value)

    def seed(self, base: int = 0) -> int:
        """Returns a seed below 2³² for this member's batches and dropout, in the place of `base + rank`.

        It differs between the members of all machines, and after a restart or a resume at another step.
        """
        return key_of(f"{base} {self._supervisor.joined.get('slot')} {int(self._first_progress)}") >> 24

    def progress(self) -> float:
        """Returns the training that is in the model, in steps per member, for learning-rate schedules and stopping.

        A step of one of n live members adds 1/n, so this is the mean step count until a member comes or goes. It does
        not jump then, and the steps of a diverged member do not count. It skips and repeats whole numbers: see `every`.

        It continues from a loaded state. While the node is down, this member's steps are added to the last value.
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
            raise StarlingError(f"load_state_dict() cannot be called {self._leave_reason}")
        self._note_load()
        self._words[header.RESUMED_PROGRESS] = max(0, progress - self._steps)
        self._await_heartbeats()
        self._first_progress = self.progress()
        self._intervals = Intervals(self._first_progress)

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
            resets: how often a healthy member's model has replaced this member's diverged one.
            node_pid, node_starts: the node's process, and how often a node has started.
        """
        return {
            "steps": self._steps, "progress": self.progress(), "rank": self.rank, "size": self.size,
            **{name: self._words[index] for name, index in header.INTEGER_STATS.items()},
            **{name: self._doubles[index] for name, index in header.FLOAT_STATS.items()},
            "hook_seconds": self._hook_seconds, "wait_seconds": self._wait_seconds,
            "node_pid": self._supervisor.node.process.pid}

    def report_loss(self, loss: SupportsFloat) -> None:
        """Shows a training loss, a number or a scalar tensor, in `starling status`, the live page and the metrics."""
        self._doubles[header.LOSS] = number_of(loss)

    @contextlib.contextmanager
    def step(self) -> Iterator[None]:
        """Wraps one in-place update of a model that joined without an optimizer. Compute the gradient before."""
        resets = self._resets.count
        self._before_step(None)
        was_reset = resets != self._resets.count
        before = None
        if was_reset or not self._steps:
            before = self._read(self._mixed_length if was_reset else FINGERPRINT_VALUES)
        yield
        if before and was_reset:
            self._restore(before)  # The update came from a gradient of the diverged weights.
        elif before:
            self._words[header.FINGERPRINT] = _fingerprint.of_update(before, self._read(FINGERPRINT_VALUES))
        self._after_step(True, None, self._steps + 1)

    def _read(self, count: int) -> bytearray:
        """Returns up to `count` of the first mixed values."""
        values = bytearray(4 * min(count, self._mixed_length))
        if self._queues and self._parameters:
            with self._queues._lock:
                self._parameters.read(0, memoryview(values))
        return values

    def _restore(self, values: bytearray) -> None:
        if self._queues and self._parameters:
            with self._queues._lock:
                self._parameters.assign(0, memoryview(values))

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """Neither sends nor mixes inside the block, so that it may swap other weights in for evaluation.

        Weights that the block leaves changed count as loaded on purpose, and never as a jump.
        Without a pause, a member that makes no steps still gives its model to a newcomer, from a background thread.
        That thread's copy from the GPU would break the capture of a CUDA graph, so capture inside a pause.
        """
        with self._paused():
            self._before_load(may_round=True)
            try:
                yield
            finally:
                self._note_load()

    @contextlib.contextmanager
    def _paused(self) -> Iterator[None]:
        """Pauses for a block that leaves the weights as they were."""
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
        again within 2 s. Training may continue afterwards. A wait of over 10 s is logged with the awaited members.

        If a member dies meanwhile, the others still end with equal models. If this member's node dies and the others
        finish before it is back, the result is 0, or 1 if they have left too. Compare the result with the number of
        members that you expect.

        The mean leaves out a model that has diverged, and replaces it. If all have diverged, the result is 0.
        Tensors that are only copied, such as most buffers, are taken from one member.

        With a schedule-free optimizer, the result is the mean of the weights that its `eval()` gives, whether the
        script calls that before or after. The optimizer stays in its mode.
        """
        if self._pause_depth or not self._queues:
            raise StarlingError(f"finish() cannot be called inside paused() or {self._leave_reason}")
        self._queues.refuse_reentry("finish()")
        self._observer.conclude(self._steps)
        self._queues.begin_finish()
        self._observer.before_mean()
        self._follow_group()
        self._words[header.FINISH] += 1
        try:
            return self._await_consensus(timeout)
        finally:
            self._words[header.WITHDRAWN] = self._words[header.FINISH]
            if self._queues:
                self._queues.end_finish(was_reset=self._words[header.RESETS] != self._resets.count)

    def _await_consensus(self, timeout: float | None) -> int:
        deadline = time.monotonic() + (math.inf if timeout is None else timeout)
        wait = FinishWait(time.monotonic())
        while self._words[header.FINISHED] != self._words[header.FINISH]:
            is_late = time.monotonic() > deadline
            if is_late or self._silent_seconds() > 2 * HUNG_SECONDS:
                LOG.warning("starling: no final consensus, because %s; this member is left out of it",
                            f"not all members finished within {timeout} s" if is_late else "the node is down")
                self._last_finish = (self._steps, True)
                return 0
            wait.on_poll(self._header.awaited(), time.monotonic())
            self._follow_group()
            self._serve()
            time.sleep(SLEEP_SECONDS)
        self._serve()
        models = int(self._words[header.CONSENSUS_SIZE])
        self._last_finish = (self._steps, bool(self._words[header.CONSENSUS_SAVER]))
        self._record.update(has_finished=models > 0)
        if models > 1:
            LOG.info("starling: the model is now the mean of %d members' models", models)
        return models

    def leave(self) -> None:
        """Stops the node, removes the hooks and frees the shared memory. The model and the optimizer remain usable."""
        with self._cleanup:
            if self._queues:
                self._note_leave()
                self._queues.apply_waiting_moves()
            self._observer.conclude(self._steps)

    def _note_leave(self) -> None:
        """Must precede the node's end, so that a restarted sibling finds either the node or this note."""
        self._record.note_leave(self._record.status.has_finished and self._last_finish[0] == self._steps)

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
        self._follow_group()
        self._queues.begin_step(optimizer)
        if not self._steps:
            self._announce_load()
        mixed = time.perf_counter()
        self._hook_seconds += mixed - start
        if self._must_wait() or self._header.unordered[header.RESETS] != self._resets.count or self._resets.behind:
            while self._must_wait():
                time.sleep(SLEEP_SECONDS)
                self._serve(optimizer)
            self._wait_seconds += time.perf_counter() - mixed
            self._recover_from_reset(optimizer)

    def _announce_load(self) -> None:
        """Offers the group the weights that were loaded after `join`. The node must see them before the first step."""
        if self._queues and self._queues.has_new_load() and self._words[header.LOAD_SCORE] != LATE_LOAD_SCORE:
            self._words[header.LOAD_SCORE] = LATE_LOAD_SCORE
            self._await_heartbeats()

    def _follow_group(self) -> None:
        if self._has_outer_gain and self._queues:
            self._queues.follow_group(self.size, self.progress())

    def _recover_from_reset(self, optimizer: int | None) -> None:
        if self._resets.before_step(self._words[header.RESETS], optimizer):
            LOG.warning("starling: the model of this member, %s, had diverged, and was replaced by a healthy member's "
                        "at its step %d. The optimizer's moments begin anew. If the weights were changed on purpose, "
                        "change them inside gossip.paused()", self.address, self._steps)

    def _after_step(self, counts: bool, optimizer: Any, optimizer_steps: int) -> None:
        start = time.perf_counter()
        if counts:
            self._silent_seconds()
            if self._reports_learning_rate and optimizer is not None:
                self._doubles[header.LEARNING_RATE] = max(float(each.get("lr") or 0) for each in optimizer.param_groups)
            if not self._steps and optimizer is not None:
                self._words[header.FINGERPRINT] = _fingerprint.of_gradients(optimizer)
            self._words[header.STEPS] = self._steps = self._steps + 1
        if self._queues:
            self._queues.end_step()
        self._resets.after_step()
        self._observer.after_step(optimizer, optimizer_steps)
        self._hook_seconds += time.perf_counter() - start

    def _must_wait(self) -> bool:
        return self._steps >= self._words[header.STEP_LIMIT] and self._silent_seconds() <= SILENT_SECONDS

    def _silent_seconds(self) -> float:
        """Returns the time since the heartbeat was last seen to change, and notes the step count at that time."""
        beat, now = self._header.unordered[header.HEARTBEAT], time.monotonic()
        if beat != self._beat[0]:
            self._beat = (beat, now, self._steps)
        return now - self._beat[1]

    def _serve(self, optimizer: int | None = None) -> None:
        """Serves both queues while the trainer waits for the node."""
        if queues := self._queues:
            queues.serve_inbox(optimizer)
            queues.serve_outbox()


def number_of(value: Any) -> float:
    """Unlike `float`, `item` does not warn of a tensor that requires a gradient."""
    return float(value.item() if hasattr(value, "item") else value)


def saved_progress(state: Mapping[str, Any]) -> int:
    """Returns the progress in a result of `Member.state_dict`, in whole steps."""
    progress = state.get("progress") if isinstance(state, Mapping) else None
    if not isinstance(progress, (int, float)) or not 0 <= progress < 2 ** 53:
        raise ValueError("the state must be a result of Member.state_dict(), with a 'progress' of 0 or more")
    if state.get("version", STATE_VERSION) != STATE_VERSION:
        raise ValueError(f"the state has version {state['version']}, but this package reads version {STATE_VERSION}")
    return round(progress)


def members_of_this_thread(group: str) -> list[Member]:
    return [each for each in list(MEMBERS) if each._group == group and each._thread is threading.current_thread()]


def _disown_members() -> None:
    for member in list(MEMBERS):
        member._disown()


def _prepare_exit() -> None:
    for member in list(MEMBERS):
        member._prepare_exit()


MEMBERS: set[Member] = set()
atexit.register(_prepare_exit)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_disown_members)
