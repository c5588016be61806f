"""Compares what Starling computes with plain PyTorch, on other instances of the user's module."""
from __future__ import annotations

import copy
import math
from typing import Any, Callable, Mapping, TypeVar

import torch
from starling._torch_tensors import find_aliases
from torch import Tensor

from . import Refusal
from .instance import LOSS_PREFIX, Instance
from .objective import Batch, Objective
from .replica import Repeat, Replica, copied_state
from .state import Contents
from .tensors import converted, reshaped

_STEPS = 3
# The length of the first step, as a share of the norm of θ.
_STEP_SHARE = 0.003
# Differences below these shares of a tensor's change in training, and of its norm, are rounding errors.
_CHANGE_TOLERANCE, _VALUE_TOLERANCE = 0.01, 1e-6
# A difference counts if it is this many times that between two plain runs.
_NOISE_FACTOR = 10
_OUTPUT = "the output"
_LEARNER = -1

Result = dict[str, Tensor]
T = TypeVar("T")


class Check:
    """Uses a replica that serves nothing else afterwards."""

    def __init__(self, replica: Replica, theta: Tensor, batch: Batch, another: Callable[[], Instance | None]) -> None:
        """
        Args:
            theta: the vector that Java writes, with the values to begin with.
            another: returns an instance that shares no tensor with the replica, or None if the code makes none.
        """
        self._replica, self._recipe, self._theta, self._another = replica, replica.recipe, theta, another
        self._batch = batch
        # Another layout rounds differently, and draws other masks for dropout.
        replica.uses_channels_last = False

    def training(self) -> str:
        """Takes a few steps of SGD in both ways, and returns a warning or an empty text.

        Raises:
            Refusal: if the `state_dict`s differ much more than those of two plain runs.
        """
        start = self._values_of_replica()
        rate = self._train_replica()
        ours = self._values_of_replica() | {_OUTPUT: self._scores_of_replica()}
        unsaved = self._replica.changed_names(_LEARNER)
        try:
            first = self._plain_instance()
            if first is None or not math.isfinite(rate):
                return ""
            initial = copied_state(first)
            plain = self._train_plain(first, rate)
            excess = _excess(ours, plain, start, [])
            if excess:
                # A new instance shows what the seed leaves open, and a used one what its own generators have drawn.
                others = [self._train_plain(self._plain_instance() or first, rate, is_disturbed=True)]
                if all(_shape(plain.get(name)) == _shape(value) for name, value in initial.items()):
                    first.module.load_state_dict(initial, strict=False)
                    others.append(self._train_plain(first, rate, is_disturbed=True))
                excess = _excess(ours, plain, start, others)
        except Exception:
            return ""  # There is nothing to compare with, as for a module that only works in float32 on the CPU.
        has_other_output = excess.pop(_OUTPUT, None) is not None
        if excess:
            name = max(excess, key=excess.__getitem__)
            raise Refusal(
                f"{self._recipe.name} does not train as in plain PyTorch: after {_STEPS} steps, {name} differs by"
                f" {_distance(ours[name], plain[name]):.2g}, where training has moved it by"
                f" {_distance(plain[name], start.get(name, plain[name])):.2g}. A tensor may share memory only with"
                " one that contains it, and all state that training changes must be in the module")
        for name in plain:
            if name != _OUTPUT and _shape(ours.get(name)) != _shape(plain[name]):
                if has_other_output:
                    raise reshaped(name, ours.get(name), plain[name])
                return f"training changes the shape of {name}, so model.pt will have its first value"
        if has_other_output:
            return (f"{self._recipe.name} predicts with state that training changes, and that is not in its state_dict"
                    + (f" ({', '.join(unsaved[:5])})" if unsaved else "") + ". Scores are those of model.pt, which"
                    " lacks that state: to keep it, register it as a buffer")
        return ""

    def export(self, file: str) -> None:
        """Loads a `model.pt` of θ into a new module.

        Raises:
            Refusal: if that module has other outputs than Starling has scored.
        """
        ours = self._scores_of_replica()
        instance = self._plain_instance()
        if instance is None:
            return
        instance.restore_modes()
        instance.module.load_state_dict(torch.load(file, weights_only=False), strict=False)
        first, second = self._plain_scores(instance), self._plain_scores(instance)
        difference = _distance(ours, first)
        if difference > _CHANGE_TOLERANCE * _distance(ours, ours * 0) + _NOISE_FACTOR * _distance(first, second):
            raise Refusal(f"model.pt does not give the reported scores: in a new {self._recipe.name}, the outputs for"
                          f" {len(ours)} samples differ by {difference:.2g}. Its state_dict must have all tensors that"
                          " training changes, and load_state_dict must restore them. model.npy is not affected")

    def _read(self) -> Batch:
        """The module may change its input."""
        return copy.deepcopy(self._batch)

    def _at_theta(self, call: Callable[[], T], keeps_changes: bool = False) -> T:
        """Plays Java's part."""
        values = self._theta.clone()
        while True:
            try:
                result = call()
                if not keeps_changes:
                    self._theta.copy_(values)
                return result
            except Repeat:
                self._theta.copy_(values)

    def _train_replica(self) -> float:
        """Returns the learning rate."""
        rate, gradient = 0.0, self._replica.tensors.gradient
        for step in range(_STEPS):
            self._at_theta(lambda: self._replica.train(_LEARNER, step, self._read), keeps_changes=True)
            if step == 0:
                trained = [part.tensor.data.norm() for part in self._replica.tensors.parts if part.role == "TRAINED"]
                length = float(gradient.norm())
                rate = _STEP_SHARE * max(1.0, float(torch.stack(trained).norm())) / length if length else 0.0
            self._theta[:len(gradient)].add_(gradient.cpu(), alpha=-rate)
        return rate

    def _values_of_replica(self) -> Result:
        def read() -> Result:
            state = self._replica.state_dict(is_training=True)
            return _comparable(state, self._replica.instance)

        return self._at_theta(read)

    def _scores_of_replica(self) -> Tensor:
        return self._at_theta(lambda: self._replica.scores(self._read)[0]).cpu()

    def _plain_instance(self) -> Instance | None:
        """Converts it as `module.to` would, except that memory stays shared."""
        instance = self._another()
        if instance is not None:
            registered = [entry.tensor for entry in instance.entries()]
            others = [tensor for _, tensor in Contents(instance.roots).tensors]
            aliases = find_aliases(list({id(tensor): tensor for tensor in (*registered, *others)}.values()))
            for tensor in registered:
                tensor.data = converted(tensor.data, self._recipe.device)
            for alias in aliases:
                alias.tensor.data = alias.view_of(alias.owner.data)
        return instance

    def _train_plain(self, instance: Instance, rate: float, is_disturbed: bool = False) -> Result:
        """Disturbing the start by a few roundings shows how far the module amplifies them."""
        objective = Objective(self._recipe, instance)
        parameters = list({id(entry.parameter): entry.parameter for entry in instance.entries()
                           if entry.parameter is not None and entry.parameter.requires_grad}.values())
        for parameter in parameters if is_disturbed else ():
            parameter.data.mul_(1 + _VALUE_TOLERANCE * torch.randn_like(parameter))
        instance.set_training(True)
        # torch.optim.SGD would take a second to import the compiler.
        for step in range(_STEPS):
            self._recipe.seed(step)
            batch = self._read()
            output = instance.module(*batch.inputs)
            objective.loss(output, objective.scores(output, len(batch.targets)), batch,
                           self._replica.returns_probabilities.get(True, False)).backward()
            for parameter in parameters:
                if parameter.grad is not None:
                    parameter.data.add_(parameter.grad, alpha=-rate)
                    parameter.grad = None
        result = _comparable(copied_state(instance), instance) | {_OUTPUT: self._plain_scores(instance)}
        instance.set_training(True)
        return result

    def _plain_scores(self, instance: Instance) -> Tensor:
        instance.set_training(False)
        self._recipe.seed(0)
        with torch.no_grad():
            output = instance.module(*self._read().inputs)
            return Objective(self._recipe, instance).scores(output, len(self._batch.targets)).to("cpu", copy=True)


def _comparable(state: Mapping[str, Any], instance: Instance) -> Result:
    """Returns the dense tensors of a `state_dict`, and the parameters of the loss."""
    of_loss = {entry.name: entry.tensor.data.to("cpu", copy=True) for entry in instance.entries()
               if entry.name.startswith(LOSS_PREFIX) and entry.tensor.requires_grad}
    return {name: value for name, value in {**state, **of_loss}.items()
            if isinstance(value, Tensor) and value.layout == torch.strided and not value.is_quantized}


def _excess(ours: Result, plain: Result, start: Result, others: list[Result]) -> dict[str, float]:
    """Returns the tensors that differ beyond their tolerance, with the difference as a share of their change."""
    excess = {}
    for name, expected in plain.items():
        if _shape(ours.get(name)) == expected.shape and not torch.equal(ours[name], expected):
            change = _distance(expected, start[name] if _shape(start.get(name)) == expected.shape else expected * 0)
            noise = max((_distance(expected, other[name]) for other in others
                         if _shape(other.get(name)) == expected.shape), default=0.0)
            difference = _distance(ours[name], expected)
            if difference > (_CHANGE_TOLERANCE * change + _VALUE_TOLERANCE * _distance(expected, expected * 0)
                             + _NOISE_FACTOR * noise):
                excess[name] = difference / (change or difference)
    return excess


def _distance(first: Tensor, second: Tensor) -> float:
    """Returns the Euclidean distance, without the entries that are not finite."""
    kind = torch.complex64 if first.is_complex() else torch.float32
    return float((first.to(kind) - second.to(kind)).abs().nan_to_num(0, 0).norm())


def _shape(value: Any) -> Any:
    return getattr(value, "shape", None)
