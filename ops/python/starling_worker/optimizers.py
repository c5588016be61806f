"""The other end of Java's `TorchOptimizer`: each learner's instance of the user's optimizers and schedulers."""
from __future__ import annotations

import inspect
import math
import struct
import warnings
from typing import Any, Callable, Iterator, Mapping

import torch
from torch import Tensor
from torch.optim import Optimizer, lr_scheduler

from . import Refusal
from .instance import LOSS_PREFIX
from .replica import Replica

# The action, the learner, the run's steps or 0, and its learning rate or NaN.
_REQUEST = struct.Struct(">biqd")
# The step's number, the share of the run that has passed, and the factor on all learning rates.
_STEP = struct.Struct(">qdd")
_NUMBER = struct.Struct(">d")
_DESCRIBE, _TAKE_STEP, _SAVE, _RESTORE, _FORGET = range(5)
# Options that select an implementation, and no update rule.
_NOT_SHOWN = ("params", "param_names", "foreach", "fused", "capturable", "differentiable", "initial_lr")


class OptimizerSet:
    """What the user's function returns for one learner: optimizers, schedulers, and functions of the progress."""

    def __init__(self, name: str, made: Any, steps: int) -> None:
        self.optimizers: list[Optimizer] = []
        self._schedulers: list[Any] = []
        self._functions: list[Callable[[float], float]] = []
        self._name, self._steps, self._step, self._highest_rate = name, steps, 0, 0.0
        for each in _flattened(made):
            self._add(each)
        if not self.optimizers:
            raise Refusal(f"{name} must return a torch.optim.Optimizer, or a list of optimizers and schedulers")
        self.groups = [group for each in self.optimizers for group in each.param_groups]

    def _add(self, made: Any) -> None:
        kind = type(made).__name__
        if isinstance(made, Optimizer):
            closure = inspect.signature(made.step).parameters.get("closure")
            if closure is not None and closure.default is closure.empty:
                raise Refusal(f"{kind} needs a closure, but a learner takes one gradient per step: choose another"
                              " optimizer")
            if hasattr(made, "train") and hasattr(made, "eval"):
                raise Refusal(f"{kind} has other weights for evaluation, which a learner cannot gossip: choose another"
                              " optimizer. The default algorithms average the weights themselves")
            self.optimizers.append(made)
        elif isinstance(made, lr_scheduler.ReduceLROnPlateau):
            raise Refusal("ReduceLROnPlateau needs a validation loss: use steps.schedule = plateau instead")
        elif callable(getattr(made, "step", None)):
            self._schedulers.append(made)
        elif callable(made) and not isinstance(made, (type, torch.nn.Module)):
            self._functions.append(made)
        else:
            raise Refusal(f"{self._name} has returned a {kind}, which is no optimizer, scheduler or function of the"
                          " progress")

    def step(self, number: int, progress: float, factor: float) -> float:
        """Returns the first group's scheduled learning rate, as a share of its highest so far."""
        self._advance_to(number)
        scheduled = math.prod(float(function(min(1.0, progress))) for function in self._functions)
        groups = [group for group in self.groups if group.get("lr") is not None]
        rates = [group["lr"] for group in groups]
        is_scaled = factor * scheduled != 1
        for group in groups if is_scaled else ():
            group["lr"] = group["lr"] * (factor * scheduled)
        try:
            for optimizer in self.optimizers:
                optimizer.step()
        finally:
            for group, rate in zip(groups, rates if is_scaled else ()):
                group["lr"] = rate
        current = scheduled * float(rates[0] if rates else 1)
        self._highest_rate = max(self._highest_rate, current)
        return current / self._highest_rate if self._highest_rate else 1.0

    def _advance_to(self, number: int) -> None:
        """Schedulers follow the learners' mean, which may pass the planned steps. OneCycleLR would then raise."""
        number = min(number, self._steps - 1) if self._steps else number
        if self._schedulers and self._step < number:
            with warnings.catch_warnings():
                # A learner that has lost its state catches up before its first step.
                warnings.filterwarnings("ignore", "Detected call of `lr_scheduler.step")
                for _ in range(self._step, number):
                    for scheduler in self._schedulers:
                        scheduler.step()
        self._step = max(self._step, number)

    def state(self) -> Any:
        """A scheduler's own state may hold code, so it is restored by repeating its steps."""
        return self._step, self._highest_rate, [each.state_dict() for each in self.optimizers]

    def restore(self, state: Any) -> None:
        number, self._highest_rate, states = state
        self._advance_to(number)
        for optimizer, each in zip(self.optimizers, states):
            optimizer.load_state_dict(each)
        self.groups = [group for each in self.optimizers for group in each.param_groups]

    def momentum(self) -> float:
        """Returns the highest β or β₁, by which the steps lag."""
        return max(float(group["betas"][0] or 0 if "betas" in group else group.get("momentum", 0))
                   for group in self.groups)

    def describe(self) -> str:
        groups = [f"{type(each).__name__}({_options(group)}) on {sum(map(Tensor.numel, group['params'])):,} parameters"
                  for each in self.optimizers for group in each.param_groups]
        return "; ".join([*groups, *(type(each).__name__ for each in self._schedulers),
                          *(["a function of the progress"] if self._functions else [])])


class LearnerOptimizers:
    """Attributes:
        missing: by learner, the indices of the parts that its latest batch has given no gradient.
    """

    def __init__(self, name: str, make: Any, replica: Replica, direction: Tensor) -> None:
        """`direction` is the vector in which Java passes the gradient. The optimizers may change it."""
        if not callable(make):
            raise Refusal(f"{name} must be a function that makes an optimizer, or a class of torch.optim")
        self.missing: dict[int, list[int]] = {}
        self._name, self._make, self._replica = name, make, replica
        self._slopes = replica.tensors.slopes_in(direction)
        self._learners: dict[int, OptimizerSet] = {}

    def call(self, request: bytes) -> bytes:
        # Only such a run needs NumPy.
        from starling import _algorithm_state
        action, learner, steps, rate = _REQUEST.unpack_from(request)
        rest = bytes(request[_REQUEST.size:])
        if action in (_FORGET, _RESTORE):
            self._learners.pop(learner, None)
        if action == _FORGET:
            return b""
        if learner not in self._learners:
            self._learners[learner] = self._new_set(steps, rate)
        own = self._learners[learner]
        if action == _DESCRIBE:
            return _NUMBER.pack(own.momentum()) + own.describe().encode()
        if action == _SAVE:
            state = _algorithm_state.to_bytes(own.state())
            return state + bytes(-len(state) % 8)  # A checkpoint holds longs, and a pickle marks its own end.
        if action == _RESTORE:
            own.restore(_algorithm_state.from_bytes(rest))
            return b""
        with self._replica.tensors.with_gradients(self._slopes, self.missing.get(learner, ())):
            return _NUMBER.pack(own.step(*_STEP.unpack(rest)))

    def _new_set(self, steps: int, rate: float) -> OptimizerSet:
        instance = self._replica.instance
        declared = inspect.signature(self._make).parameters
        arguments: dict[str, Any] = {}
        if not math.isnan(rate):
            if "lr" not in declared:
                raise Refusal(f"the learning rate {rate:g} would have no effect: give {self._name} a parameter lr, or"
                              " state no rate")
            arguments["lr"] = rate
        elif "lr" in declared and declared["lr"].default is inspect.Parameter.empty:
            raise Refusal(f"{self._name} has a parameter lr without a default: state the learning rate, as with --lr")
        if "steps" in declared:
            if not steps:
                raise Refusal(f"{self._name} has a parameter steps, but the run has no limit of updates: state one, or"
                              " return a function of the progress in place of a scheduler")
            arguments["steps"] = steps
        if "loss" in declared:
            arguments["loss"] = instance.roots.get(LOSS_PREFIX)
        trained = [part.tensor for part in self._replica.tensors.parts if part.role == "TRAINED"]
        first = trained if next(iter(declared), "") in ("params", "parameters") else instance.module
        made = OptimizerSet(self._name, self._make(first, **arguments), steps)
        known = {id(entry.tensor) for entry in instance.entries()}
        if any(id(each) not in known for group in made.groups for each in group["params"]):
            raise Refusal(f"{self._name} has made an optimizer for a tensor that is not in the model: take the"
                          " parameters from its first argument")
        return made


def _flattened(made: Any) -> Iterator[Any]:
    if isinstance(made, (list, tuple)):
        for each in made:
            yield from _flattened(each)
    else:
        yield made


def _options(group: Mapping[str, Any]) -> str:
    shown = {**group, "lr": group.get("initial_lr", group.get("lr"))}
    return ", ".join(f"{name}={value}" for name, value in shown.items()
                     if name not in _NOT_SHOWN and value is not None and value is not False)
