"""Computes gradients and predictions at any θ, with one instance of a user's module for all learners of a worker."""
from __future__ import annotations

import contextlib
import copy
import math
from typing import Any, Callable, Iterator

import torch
from torch import Tensor, nn

from . import Refusal
from .instance import Instance, Recipe
from .objective import Batch, Objective
from .state import Changes, Contents, ModuleState
from .tensors import MAX_ENCODED_BYTES, ModuleTensors

# The deviations of the noise on the parameters, under which logits leave [0, 1]. Deep networks overflow at the last.
_PROBE_DEVIATIONS = (0.03, 0.3, 3.0, 30.0)


class Repeat(Exception):
    """The call has found out something about the module, and must be made again with the same θ and batch."""


class Replica:
    """Use `bind` first and `close` last. After each call, also a failed one, the module is as it was made."""

    def __init__(self, recipe: Recipe, instance: Instance, has_loss: bool, is_version_1: bool) -> None:
        """See `ModuleTensors` for the flags."""
        self.recipe, self.instance = recipe, instance
        others = [tensor for _, tensor in Contents(instance.roots).tensors]
        self.tensors = ModuleTensors(instance, others, has_loss, is_version_1)
        self._objective = Objective(recipe, instance)
        self._learners: dict[int, Changes] = {}
        self._undo = contextlib.ExitStack()
        # By whether the module is training; unknown at first. A model of release 0.8 always had logits.
        self.returns_probabilities = {} if recipe.classes and not is_version_1 else {True: False, False: False}
        if instance.loss is not None:
            self.returns_probabilities[True] = False
        self.uses_channels_last = False

    def bind(self, theta: Tensor, gradient: Tensor) -> None:
        self._undo.callback(self.tensors.unbind)
        self.tensors.bind(theta, gradient, self.recipe.device)
        for each in self.instance.module.modules():
            if type(each) is nn.Conv2d and self.recipe.device is None and torch.__version__ >= "2":
                self._undo.callback(each.register_forward_pre_hook(self._channels_last()).remove)
                self.uses_channels_last = True
        self._state = ModuleState(Contents(self.instance.roots), self.tensors.bound_ids)
        self._undo.callback(self.discard_changes)
        self._one = torch.ones((), device=self.recipe.device)

    def close(self) -> None:
        self._undo.close()

    def discard_changes(self) -> None:
        self._state.take()
        self.tensors.rebind()

    def train(self, learner: int, seed: int, read: Callable[[], Batch]) -> tuple[float, list[int]]:
        """Computes the gradient at θ, and returns the loss and the result of `ModuleTensors.collect`."""
        self.tensors.pull()
        self.recipe.seed(seed)
        batch = read()
        try:
            self._state.put(self._learners.get(learner, {}))
            output, scores = self._forward(batch, True)
            loss = self._objective.loss(output, scores, batch, self.returns_probabilities.get(True, False))
            if loss.requires_grad:
                # loss.backward(), whose checks take a sixth of a small model's step.
                torch.autograd.Variable._execution_engine.run_backward(
                    (loss,), (self._one,), False, False, (), allow_unreachable=True, accumulate_grad=True)
            is_unlabelled = batch.is_labelled is not None and not batch.is_labelled.any()
            if not loss.requires_grad and not is_unlabelled:
                raise Refusal("the loss does not depend on any parameter that requires a gradient")
            missing = self.tensors.collect()
        except BaseException as error:
            self.discard_changes()
            self._try_other_layout(error)
            raise
        self._keep(learner, self._state.take())
        value = loss.item()
        # PyTorch's mean over no labels is NaN, with a gradient of 0.
        return 0.0 if is_unlabelled and math.isnan(value) else value, missing

    def _keep(self, learner: int, changes: Changes) -> None:
        if changes or learner in self._learners:
            self._learners[learner] = changes
            for entry in self.tensors.unsaved:
                if ModuleState.is_among(entry.tensor, changes):
                    raise Refusal(f"training changes {entry.name}, but only {MAX_ENCODED_BYTES >> 20} MiB of buffers"
                                  " with integers or huge values can be saved: make it a float32 buffer, or register it"
                                  " with persistent=False")

    def changed_names(self, learner: int) -> list[str]:
        """Returns what a learner's training has changed outside θ."""
        return self._state.names(self._learners.get(learner, {}))

    def predict(self, read: Callable[[], Batch]) -> tuple[Tensor, Batch]:
        """Returns the predictions at θ, and the batch that they are for."""
        scores, batch = self.scores(read)
        return self._objective.predictions(scores, self.returns_probabilities.get(False, False)), batch

    def scores(self, read: Callable[[], Batch]) -> tuple[Tensor, Batch]:
        """Like `predict`, with the module's own outputs."""
        with self._in_mode(lambda: self.instance.set_training(False)), torch.no_grad():
            self.recipe.seed(0)
            batch = read()
            try:
                # The output may be a view of θ.
                return self._forward(batch, False)[1].clone(), batch
            except RuntimeError as error:
                self._try_other_layout(error)
                raise

    def state_dict(self, is_training: bool = False) -> dict[str, Any]:
        """Returns a copy at θ, in the modes in which the module arrived, or else in training mode."""
        with self._in_mode((lambda: None) if is_training else self.instance.restore_modes):
            return copied_state(self.instance)

    @contextlib.contextmanager
    def _in_mode(self, switch: Callable[[], None]) -> Iterator[None]:
        """θ has the weights of training mode. A switch may change them, as when LoRA merges its update."""
        self.tensors.pull()
        try:
            switch()
            yield
        finally:
            self.instance.set_training(True)
            self.discard_changes()

    def _forward(self, batch: Batch, is_training: bool) -> tuple[Any, Tensor]:
        output = self.instance.module(*batch.inputs)
        scores = self._objective.scores(output, len(batch.targets))
        if is_training not in self.returns_probabilities:
            if _leave_unit_interval(scores):
                self.returns_probabilities[is_training] = False
            elif scores.isfinite().all():
                self.returns_probabilities[is_training] = self._stays_in_unit_interval(batch)
                raise Repeat()
        return output, scores

    def _stays_in_unit_interval(self, batch: Batch) -> bool:
        """Tells probabilities from small logits, however the module computes them, by disturbing its parameters."""
        trained = [part.tensor for part in self.tensors.parts if part.role == "TRAINED"]
        first = [each.data.clone() for each in trained]
        has_stayed = False
        for deviation in _PROBE_DEVIATIONS:
            for sign in (1, -1):
                self.recipe.seed(0)
                for tensor, values in zip(trained, first):
                    tensor.data.copy_(values + sign * deviation * torch.randn_like(values))
                try:
                    output = self.instance.module(*copy.deepcopy(batch.inputs))
                    scores = self._objective.scores(output, len(batch.targets))
                except Exception:
                    continue  # The module may reject such parameters.
                if _leave_unit_interval(scores):
                    return False
                has_stayed |= bool(scores.isfinite().any())
        return has_stayed

    def _channels_last(self) -> Callable[[nn.Module, tuple[Any, ...]], Any]:
        """Returns a function, because copying the module would copy the object of a method."""
        def convert(_: nn.Module, inputs: tuple[Any, ...]) -> Any:
            # A CPU convolves and pools fastest in this layout. Unlike contiguous(), `to` marks an image of one channel.
            if self.uses_channels_last and len(inputs) == 1 and inputs[0].ndim == 4:
                return (inputs[0].to(memory_format=torch.channels_last),)
            return None

        return convert

    def _try_other_layout(self, error: BaseException) -> None:
        """Gives up channels-last images if the module cannot take them, as when it calls `view` to flatten them."""
        if self.uses_channels_last and isinstance(error, RuntimeError):
            self.uses_channels_last = False
            raise Repeat() from error


def copied_state(instance: Instance) -> dict[str, Any]:
    """Returns the `state_dict` with its own memory on the CPU. A view would save all of θ."""
    state = instance.module.state_dict()
    for name, value in state.items():
        state[name] = value.to("cpu", copy=True) if isinstance(value, Tensor) else copy.deepcopy(value)
    return state


def _leave_unit_interval(scores: Tensor) -> bool:
    # A sum of probabilities may round to just above 1.
    return bool(((scores < 0) | (scores > 1.01)).any())
