"""Compares what Starling computes with plain PyTorch, on other instances of the user's module."""
from __future__ import annotations

import gc
import math
import sys
from typing import Any, Callable, TypeVar

import torch
from starling._torch_tensors import find_aliases, is_dense
from torch import Tensor, nn

from . import Refusal
from .dataset import Samples
from .instance import Instance
from .objective import Batch, Objective
from .replica import NOISE_FACTOR, NOISE_SAMPLES, Repeat, Replica, distance, exceeds_noise, leave_unit_interval
from .state import Contents, ModuleState
from .tensors import converted, move_attributes

_STEPS = 3
# The length of the first step, as a share of the norm of θ.
_STEP_SHARE = 0.003
# Differences below these shares of a tensor's change in training, and of its norm, are rounding errors.
_CHANGE_TOLERANCE, _VALUE_TOLERANCE = 0.01, 1e-6
_LEARNER = -1

Result = dict[str, Tensor]
T = TypeVar("T")


class Check:
    """Uses a replica that serves nothing else afterwards."""

    def __init__(self, replica: Replica, theta: Tensor, batch: Batch, another: Callable[[], Instance]) -> None:
        """
        Args:
            theta: the vector that Java writes, with the values to begin with.
            another: returns an instance that shares no tensor with the replica.
        """
        self._replica, self._recipe, self._theta, self._another = replica, replica.recipe, theta, another
        self._batch = batch
        # Another layout rounds differently, and draws other masks for dropout.
        replica.uses_channels_last = False

    def training(self, samples: Samples | None) -> None:
        """Takes a few steps of SGD in both ways.

        Args:
            samples: None for a table.

        Raises:
            Refusal: if the parameters or buffers differ much more than those of two plain runs, or if the loss does
                not fit θ, the labels or the outputs.
        """
        start = self._values_of_replica()
        rate, outside = self._train_replica()
        if not self._replica.is_version_1:
            _require_constant(outside)
            if samples is not None:
                _require_same_labels(self._replica.objective, samples)
        ours, scores = self._values_of_replica(), self._scores_of_replica()
        if (self._replica.objective.takes_probabilities and not leave_unit_interval(scores)
                and self._replica.returns_probabilities.get(False) is False and self._recipe.classes):
            raise Refusal(f"the loss takes the outputs of {self._recipe.name} for probabilities, but nothing keeps them"
                          " between 0 and 1: end the module with a sigmoid or with clamp(0, 1), or use"
                          " BCEWithLogitsLoss")
        if not math.isfinite(rate):
            return
        try:
            plain, excess = self._compare(ours, start, rate)
        except Exception as error:
            # Starling converts and moves more than module.to does, so the module may work all the same.
            print(f"starling: {self._recipe.name} is not compared with plain PyTorch, where a second instance fails:"
                  f" {error}", file=sys.stderr)
            return
        if excess:
            name = max(excess, key=excess.__getitem__)
            raise Refusal(
                f"{self._recipe.name} does not train as in plain PyTorch: after {_STEPS} steps, {name} differs by"
                f" {distance(ours[name], plain[name]):.2g}, where training has moved it by"
                f" {distance(plain[name], start.get(name, plain[name])):.2g}. A tensor may share memory only with"
                " one that contains it, and all state that training changes must be in the module")

    def _compare(self, ours: Result, start: Result, rate: float) -> tuple[Result, dict[str, float]]:
        """Returns the result of a plain run, and that of `_excess`."""
        first = self._plain_instance()
        tensors = {entry.tensor: entry.tensor.data.clone() for entry in first.entries()}
        state = ModuleState(Contents(first.roots), set(map(id, tensors)))
        plain = self._train_plain(first, rate)
        if not _excess(ours, plain, start, []):
            return plain, {}
        state.take()
        for tensor, values in tensors.items():
            if tensor.shape == values.shape:
                tensor.data.copy_(values)
        # A used instance shows what its own generators have drawn, and a new one what the seed leaves open.
        others = [self._train_plain(first, rate, is_disturbed=True)]
        while (excess := _excess(ours, plain, start, others)) and len(others) < NOISE_SAMPLES:
            others.append(self._train_plain(self._plain_instance(), rate, is_disturbed=True))
        return plain, excess

    def export(self, file: str) -> None:
        """Loads a `model.pt` of θ into a new module.

        Raises:
            Refusal: if that module has other outputs than Starling has scored.
        """
        ours = self._scores_of_replica()
        try:
            instance = self._plain_instance()
        except Exception:
            return  # The check before training has said so.
        instance.restore_modes()
        instance.module.load_state_dict(torch.load(file, weights_only=False), strict=False)
        first = self._plain_scores(instance)
        difference = distance(ours, first)
        if exceeds_noise(difference - _CHANGE_TOLERANCE * distance(ours, 0),
                         lambda: distance(first, self._plain_scores(instance))):
            raise Refusal(f"model.pt does not give the reported scores: in a new {self._recipe.name}, the outputs for"
                          f" {len(ours)} samples differ by {difference:.2g}. Its state_dict must have all tensors that"
                          " training changes, and load_state_dict must restore them. model.npy is not affected")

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

    def _train_replica(self) -> tuple[float, set[Tensor]]:
        """Returns the learning rate, and the `outside_tensors` that outlast a step."""
        rate, gradient, outside = 0.0, self._replica.tensors.gradient, []
        for step in range(_STEPS):
            self._at_theta(lambda: self._replica.train(_LEARNER, step, self._batch.copy), keeps_changes=True)
            outside.append(self._replica.outside_tensors())
            self._replica.end_batch()
            if step == 0:
                trained = [part.tensor.data.norm() for part in self._replica.tensors.parts if part.role == "TRAINED"]
                length = float(gradient.norm())
                rate = _STEP_SHARE * max(1.0, float(torch.stack(trained).norm())) / length if length else 0.0
            self._theta[:len(gradient)].add_(gradient, alpha=-rate)
        return rate, set.intersection(*outside)

    def _values_of_replica(self) -> Result:
        def read() -> Result:
            self._replica.tensors.pull()
            return _values(self._replica.instance)

        return self._at_theta(read)

    def _scores_of_replica(self) -> Tensor:
        return self._at_theta(lambda: self._replica.scores(self._batch.copy)[0]).cpu()

    def _plain_instance(self) -> Instance:
        """Converts it as `module.to` would, except that memory stays shared."""
        instance = self._another()
        registered = [entry.tensor for entry in instance.entries()]
        others = [tensor for _, tensor in Contents(instance.roots).tensors]
        aliases = find_aliases(list({id(tensor): tensor for tensor in (*registered, *others)}.values()))
        sharing = {id(tensor) for alias in aliases for tensor in (alias.tensor, alias.owner)}
        for tensor in registered:
            values = converted(tensor.data, self._recipe.device)
            # Dropout draws its mask in the order of memory, which is row-major in θ.
            is_free = is_dense(values) and id(tensor) not in sharing
            tensor.data = values.reshape(-1).view(values.shape) if is_free else values
        for alias in aliases:
            alias.tensor.data = alias.view_of(alias.owner.data)
        move_attributes(others, self._recipe.device)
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
            batch = self._batch.copy()
            output, scores = objective.forward(batch)
            objective.loss(output, scores, batch, self._replica.returns_probabilities.get(True, False)).backward()
            for parameter in parameters:
                if parameter.grad is not None:
                    parameter.data.add_(parameter.grad, alpha=-rate)
                    parameter.grad = None
        return _values(instance)

    def _plain_scores(self, instance: Instance) -> Tensor:
        instance.set_training(False)
        self._recipe.seed(0)
        with torch.no_grad():
            return Objective(self._recipe, instance).forward(self._batch.copy())[1].to("cpu", copy=True)


def _require_constant(outside: set[Tensor]) -> None:
    """In PyTorch, the optimizer's arguments say whether these are trained. Only evaluation mode tells it here."""
    modules = [each for each in gc.get_objects() if issubclass(type(each), nn.Module)] if outside else []
    owned = [(module, key, tensor) for module in modules
             for key, tensor in vars(module).get("_parameters", {}).items() if tensor in outside]
    names = {tensor: f"{type(module).__name__}.{key}" for module, key, tensor in owned}
    if rest := outside - {tensor for module, _, tensor in owned if not module.training}:
        name = min(names.get(tensor, f"a tensor of the shape {list(tensor.shape)}") for tensor in rest)
        raise Refusal(f"the loss uses a parameter that would not be trained, {name}. To train it, make the loss a"
                      " torch.nn.Module that holds it. To keep it constant, call requires_grad_(False), or eval() on"
                      " its module")


def _require_same_labels(objective: Objective, samples: Samples) -> None:
    """The package decides what the labels are, and cannot try a loss that is named in a file."""
    if objective.takes_classes and samples.may_be_classes:
        raise Refusal("the labels are floats, which mean regression, but the loss takes them for classes: pass"
                      " task='classification', or else task='regression'")
    if objective.ignored is not None and samples.has_class(objective.ignored):
        raise Refusal(f"the loss ignores the label {objective.ignored}, which would be scored as a class: mark"
                      " unlabelled samples with -100 and remove ignore_index, or pass the model and the loss as"
                      " objects")


def _values(instance: Instance) -> Result:
    """Returns copies of the parameters and buffers that are saved, and of the parameters of the loss."""
    saved = instance.module.state_dict().keys()
    return {entry.name: entry.tensor.data.to("cpu", copy=True) for entry in instance.entries()
            if is_dense(entry.tensor) and (entry.name in saved or entry.tensor.requires_grad)}


def _excess(ours: Result, plain: Result, start: Result, others: list[Result]) -> dict[str, float]:
    """Returns the tensors that differ beyond their tolerance, with the difference as a share of their change."""
    excess = {}
    for name, expected in plain.items():
        if _shape(ours.get(name)) == expected.shape and not torch.equal(ours[name], expected):
            change = distance(expected, start[name] if _shape(start.get(name)) == expected.shape else 0)
            noise = max((distance(expected, other[name]) for other in others
                         if _shape(other.get(name)) == expected.shape), default=0.0)
            difference = distance(ours[name], expected)
            if difference > (_CHANGE_TOLERANCE * change + _VALUE_TOLERANCE * distance(expected, 0)
                             + NOISE_FACTOR * noise):
                excess[name] = difference / (change or difference)
    return excess


def _shape(value: Any) -> Any:
    return getattr(value, "shape", None)
