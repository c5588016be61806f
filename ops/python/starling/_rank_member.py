"""The handle of a member that consists of several ranks."""
from __future__ import annotations

import contextlib
import threading
from typing import Any, Callable, Iterator, Mapping, NamedTuple, Sequence, SupportsFloat, TypeVar

from ._divergence import Resets
from ._errors import StarlingError
from ._intervals import Intervals
from ._member import MEMBERS, Member, number_of, saved_progress
from ._metrics import key_of
from ._rank_parameters import RankParameters
from ._steps import Observer

T = TypeVar("T")


class Answers(NamedTuple):
    """What the leader's member has answered at the end of the last call that all ranks made together."""

    stats: dict[str, float]
    address: str
    web: str | None
    is_saver: bool

    @classmethod
    def of(cls, member: Member) -> Answers:
        return cls(member.stats(), member.address, member.web, member._should_save())


class RankMember(Member):
    """One rank's handle. The leader also holds the real member, which has the node.

    The node changes its answers at any time, so ranks that asked it would stop at different steps, and hang in their
    next collective. Instead, all ranks give the same `Answers`, the leader included. This class replaces all state
    and all public methods of `Member`, except those that only combine others.
    """

    def __init__(self, parameters: RankParameters, observer: Observer, group: str,
                 start: Callable[[], Member]) -> None:
        """`start` runs on the leader."""
        self._shared, self._observer, self._group = parameters, observer, group
        self._thread = threading.current_thread()
        self._member: Member | None = None
        self._optimizers = []
        self._pause_depth = 0
        self._resets = Resets()
        self._has_left = False
        self._leave_reason = "after leave()"

        def start_member() -> int:
            self._member = cleanup.enter_context(start())
            self._member._thread = None  # A later join replaces this handle, which then makes that member leave.
            return self._member.seed()

        with contextlib.ExitStack() as cleanup:
            cleanup.callback(self._disconnect)
            self._seed = self._together("join()", start_member)
            self._intervals = Intervals(self.progress())
            MEMBERS.add(self)
            self._cleanup = cleanup.pop_all()

    @property
    def _leader(self) -> Member:
        assert self._member
        return self._member

    def _together(self, call: str, action: Callable[[], T]) -> T:
        if self._has_left:
            raise StarlingError(f"{call} cannot be called {self._leave_reason}")
        result, answers = self._shared.together(call, lambda: (action(), Answers.of(self._leader)))
        self._answers: Answers = answers
        return result

    def _watch(self, model: Any, optimizers: Sequence[Any], check_jumps: bool) -> None:
        self._optimizers, self._resets = optimizers, Resets(optimizers)
        if self._member:
            self._member._watch(model, optimizers, check_jumps)
        else:
            self._observer.review()

    def _disconnect(self) -> None:
        MEMBERS.discard(self)
        self._has_left, self._observer, self._optimizers, self._resets = True, Observer(), [], Resets()
        self._shared.close()

    def _disown(self) -> None:
        MEMBERS.discard(self)
        self._has_left, self._observer, self._cleanup = True, Observer(), contextlib.ExitStack()
        self._shared.disown()

    def _prepare_exit(self) -> None:
        self._shared.set_paused(True)

    @property
    def _position_in_member(self) -> tuple[int, int]:
        return self._shared.position

    @property
    def rank(self) -> int:
        return int(self._answers.stats["rank"])

    @property
    def size(self) -> int:
        return int(self._answers.stats["size"])

    @property
    def address(self) -> str:
        return self._answers.address

    @property
    def web(self) -> str | None:
        return self._answers.web

    @property
    def is_saver(self) -> bool:
        if self._member:
            self._member._note_saver()
        return self._answers.is_saver

    def every(self, steps: float) -> bool:
        return self._intervals.has_passed(steps, self.progress(), int(self._answers.stats["steps"]))

    def mean(self, name: str, value: SupportsFloat) -> float:
        own = number_of(value)

        def of_all_ranks() -> float:
            values = [own, *self._shared.contributions()]
            return self._leader.mean(name, sum(values) / len(values))

        # New answers would let `progress` change between two steps.
        return own if self._has_left else self._shared.together(f"mean({name!r})", of_all_ranks, own)

    def seed(self, base: int = 0) -> int:
        return key_of(f"{base} {self._seed} {self._shared.position[0]}") >> 24

    def progress(self) -> float:
        return self._answers.stats["progress"]

    def load_state_dict(self, state: Mapping[str, Any]) -> None:
        def load() -> int:
            self._leader.load_state_dict(state)
            return self._leader.seed()

        saved_progress(state)
        self._seed = self._together("load_state_dict()", load)
        self._intervals = Intervals(self.progress())

    def stats(self) -> dict[str, float]:
        return dict(self._answers.stats)

    def report_loss(self, loss: SupportsFloat) -> None:
        if self._member:
            self._member.report_loss(loss)

    @contextlib.contextmanager
    def step(self) -> Iterator[None]:
        if self._has_left:
            yield
            return
        step = self._member.step() if self._member else contextlib.nullcontext()
        self._shared.together("a step", step.__enter__)
        yield
        self._together("the end of a step", lambda: step.__exit__(None, None, None))

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        with self._member.paused() if self._member else contextlib.nullcontext():
            self._pause_depth += 1
            try:
                self._shared.set_paused(True)
                yield
            finally:
                self._pause_depth -= 1
                self._shared.set_paused(self._pause_depth > 0)

    def finish(self, timeout: float | None = None) -> int:
        if self._pause_depth or self._has_left:
            raise StarlingError(f"finish() cannot be called inside paused() or {self._leave_reason}")
        self._conclude()
        if not self._member:
            self._observer.before_mean()
        return self._together("finish()", lambda: self._leader.finish(timeout))

    def leave(self) -> None:
        with self._cleanup:
            self._conclude()

    def _conclude(self) -> None:
        """Does on a follower what the leader's member does when it finishes or leaves."""
        if not self._member and not self._has_left:
            if not self._pause_depth:
                self._shared.apply_due_moves(None)
            self._observer.conclude(int(self._answers.stats["steps"]))

    def _before_step(self, optimizer: int | None) -> None:
        def mix() -> int:
            self._leader._before_step(optimizer)
            return self._leader._resets.count

        if self._has_left:
            return
        is_following = not self._member and not self._pause_depth
        if is_following and optimizer is not None:
            self._observer.before_step(optimizer)
        resets = self._shared.together("a step", mix)
        if is_following:
            self._shared.apply_due_moves(optimizer)
            self._resets.before_step(resets, optimizer)

    def _after_step(self, counts: bool, optimizer: Any, optimizer_steps: int) -> None:
        if self._has_left:
            return
        self._together("the end of a step", lambda: self._leader._after_step(counts, optimizer, optimizer_steps))
        if not self._member:
            self._resets.after_step()
            self._observer.after_step(optimizer, optimizer_steps)
