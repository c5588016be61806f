"""Joining a group, and the handle of a member."""
from __future__ import annotations

import contextlib
import math
import os
import sys
import time
from typing import IO, Any, Iterator, Mapping, Sequence

from . import _shared_file as header
from ._errors import StarlingError
from ._node import HUNG_SECONDS, LOG, NodeProcess, Supervisor, command_line
from ._parameters import Parameters
from ._shared_file import SharedFile, create_file

# A node whose heartbeat has stood for this long no longer holds the trainer back.
SILENT_SECONDS = 1.0
SLEEP_SECONDS = 0.002


def join(model: Any, optimizer: Any = None, *, group: str, nodes: Sequence[str] | None = None,
         bind: str | None = None, buffers: bool = True, directory: str | os.PathLike[str] | None = None,
         **options: Any) -> Member:
    """Starts a node, joins a group, and mixes the peers' models into `model` before each optimizer step.

    If the group already has members, `model` holds their parameters on return.

    Args:
        model: a `torch.nn.Module`, a NumPy array, or a dict of NumPy arrays. Arrays must be updated in place.
        optimizer: the module's optimizer, or a list of its optimizers in the order in which they step.
            Without one, wrap each update in `Member.step`.
        group: the group's name. Its members must have the same tensors, and equal frozen parameters.
        nodes: HOST[:PORT] of machines on which to look for members; by default this machine.
        bind: HOST[:PORT] at which the others reach this member; by default 127.0.0.1.
        buffers: whether the running statistics of BatchNorm layers are mixed too.
        directory: where to create the shared file; by default in anonymous memory.
        **options: further options of `starling member`, such as `min_members=4`, `max_lead=50`,
            `transport="tcp"` or `web=8080`.

    Raises:
        StarlingError: if the node is not installed, cannot start, or refuses the model or an option.
        TypeError: if the model or the optimizer is of an unsupported kind.
    """
    parameters = _parameters_of(model, buffers)
    optimizers = [] if optimizer is None else list(optimizer) if isinstance(optimizer, (list, tuple)) else [optimizer]
    for each in optimizers:
        if not hasattr(each, "param_groups"):
            raise TypeError(f"the optimizer is a {type(each).__name__}, but must be a torch.optim.Optimizer")
    member = Member(parameters, directory, {"group": group, "nodes": nodes, "bind": bind, **options})
    if optimizers:
        from ._torch_parameters import hook_optimizer
        if len(optimizers) == 1:
            hook_optimizer(optimizers[0], member._before_step, member._after_step)
        else:
            hook_optimizer(optimizers[0], member._before_step, lambda: None)
            hook_optimizer(optimizers[-1], lambda: None, member._after_step)
    return member


def _parameters_of(model: Any, buffers: bool) -> Parameters:
    """Imports only the library that the model comes from."""
    if "torch" in sys.modules and isinstance(model, sys.modules["torch"].nn.Module):
        from ._torch_parameters import TorchParameters
        return TorchParameters(model, buffers)
    if "numpy" in sys.modules and isinstance(model, (Mapping, sys.modules["numpy"].ndarray)):
        from ._numpy_parameters import NumpyParameters
        return NumpyParameters(model if isinstance(model, Mapping) else {"parameters": model})
    raise TypeError(
        f"the model is a {type(model).__name__}, but must be a torch.nn.Module, a NumPy array or a dict of arrays")


class Member:
    """This process's membership of a group, as returned by `join`. Use it from the training thread.

    As a context manager it leaves the group on exit. It also leaves when the process ends.
    """

    def __init__(self, parameters: Parameters, directory: str | os.PathLike[str] | None,
                 options: Mapping[str, Any]) -> None:
        layout = parameters.layout()
        if not layout["tensors"]:
            raise StarlingError("the model has no trainable parameters to share")
        self._parameters = parameters
        self._shared: SharedFile | None = None
        self._pause_depth = 0
        self._hook_seconds = 0.0
        self._wait_seconds = 0.0
        with contextlib.ExitStack() as cleanup:
            file = cleanup.enter_context(create_file(directory))
            cleanup.callback(self._unmap)
            self._supervisor = self._start(file, layout, command_line(file, options))
            cleanup.callback(self._supervisor.stop)
            self._mix_all()
            self._cleanup = cleanup.pop_all()
        self._beat = (self._words[header.HEARTBEAT], time.monotonic(), 0)

    def _start(self, file: IO[bytes], layout: Mapping[str, Any], command: list[str]) -> Supervisor:
        node = NodeProcess(command, file, layout)
        try:
            self._shared = SharedFile(file, node.await_event("mapped"))
            self._words, self._doubles = self._shared.words, self._shared.doubles
            self._parameters.attach(self._shared)
            self._words[header.LOADED] = 1
            joined = node.await_event("joined", self._mix)
        except BaseException:
            node.stop()
            raise
        return Supervisor(
            node, joined, lambda: NodeProcess(command, file, layout), lambda: int(self._words[header.HEARTBEAT]))

    def _unmap(self) -> None:
        """Frees the file's memory, but keeps a copy of the header for `stats`."""
        if self._shared:
            self._parameters.detach()
            copy = memoryview(bytearray(self._shared.memory[:header.HEADER_BYTES]))
            self._shared, self._words, self._doubles = None, copy.cast("q"), copy.cast("d")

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

        While the node is down, this member's steps are added to the last known mean.
        """
        unreported = self._words[header.STEPS] - self._beat[2] if self._silent_seconds() > SILENT_SECONDS else 0
        return float(self._doubles[header.PROGRESS] + unreported)

    def stats(self) -> dict[str, float]:
        """Returns this member's counters and gauges, which docs/pytorch.md lists."""
        return {
            "steps": self._words[header.STEPS], "progress": self.progress(), "rank": self.rank, "size": self.size,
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
        self._before_step()
        yield
        self._after_step()

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """Neither sends nor mixes inside the block, so that it may swap other weights in for evaluation."""
        self._pause_depth += 1
        if self._pause_depth == 1:
            self._words[header.PAUSES] += 1
        try:
            yield
        finally:
            self._pause_depth -= 1
            if self._pause_depth == 0:
                self._parameters.publish()
                self._words[header.PAUSES] += 1

    def finish(self, timeout: float | None = None) -> int:
        """Waits until all live members have called `finish`, and sets the model to the mean of their models.

        Returns the number of models averaged. After `timeout` seconds, or if the node stays down, it logs a warning
        and returns 0 instead of raising, so that the script still saves its model. Until this member's next step,
        the others then finish without it. Training may continue afterwards.

        The mean leaves out a model that has diverged, and replaces it. If all have diverged, the result is 0.
        """
        if self._pause_depth or not self._shared:
            raise StarlingError("finish() cannot be called inside paused() or after leave()")
        self._parameters.publish()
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
            self._mix()
            time.sleep(SLEEP_SECONDS)
        self._mix_all()
        return int(self._words[header.CONSENSUS_SIZE])

    def leave(self) -> None:
        """Stops the node and frees the shared memory. The model and the optimizer remain usable."""
        self._cleanup.close()

    def __enter__(self) -> Member:
        return self

    def __exit__(self, *exception: object) -> None:
        self.leave()

    def _before_step(self) -> None:
        """Mixes before the optimizer's update; mixing after it would shrink the update before any peer has seen it."""
        if self._pause_depth or not self._shared:
            return
        start = time.perf_counter()
        self._mix()
        mixed = time.perf_counter()
        self._hook_seconds += mixed - start
        if self._must_wait():
            while self._must_wait():
                time.sleep(SLEEP_SECONDS)
                self._mix()
            self._wait_seconds += time.perf_counter() - mixed

    def _after_step(self) -> None:
        start = time.perf_counter()
        self._parameters.publish()
        self._silent_seconds()
        self._words[header.STEPS] += 1
        self._hook_seconds += time.perf_counter() - start

    def _must_wait(self) -> bool:
        is_ahead = self._words[header.STEPS] >= self._words[header.STEP_LIMIT]
        return is_ahead and self._silent_seconds() <= SILENT_SECONDS

    def _silent_seconds(self) -> float:
        """Returns the time since the heartbeat was last seen to change, and notes the step count at that time."""
        beat, now = self._words[header.HEARTBEAT], time.monotonic()
        if beat != self._beat[0]:
            self._beat = (beat, now, self._words[header.STEPS])
        return now - self._beat[1]

    def _mix(self) -> None:
        if self._shared:
            self._shared.drain_inbox(self._parameters.mix)

    def _mix_all(self) -> None:
        """Applies both inboxes. It retries for a moment, because the node may hold the lock of one."""
        deadline = time.monotonic() + SILENT_SECONDS
        drained = 0

        def mix(inbox: int) -> None:
            nonlocal drained
            self._parameters.mix(inbox)
            drained += 1

        while self._shared and self._shared.has_pushes() and drained < 2 and time.monotonic() < deadline:
            self._shared.drain_inbox(mix)
