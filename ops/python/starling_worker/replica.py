"""Computes gradients and predictions at any θ, with one instance of a user's module for all learners of a worker."""
from __future__ import annotations

import contextlib
import copy
import math
from typing import Any, Callable, Iterator

import torch
from torch import Tensor, nn
from torch.utils._pytree import tree_flatten

from . import Refusal
from .graphs import CudaGraphs
from .instance import Instance, Recipe
from .metrics import MetricsPass
from .objective import Batch, Objective
from .state import Changes, Contents, ModuleState
from .tensors import MAX_ENCODED_BYTES, ModuleTensors

# The deviations of the noise on the parameters, under which logits leave [0, 1]. Deep networks overflow at the last.
_PROBE_DEVIATIONS = (0.03, 0.3, 3.0, 30.0)
# A difference between outputs counts from this share of their norm, and if it is many times that of a repetition.
_OUTPUT_TOLERANCE, NOISE_FACTOR = 1e-4, 10
# One repetition is close by chance in one of 16 cases, if the module draws a single random number.
NOISE_SAMPLES = 8


class Repeat(Exception):
    """The call has found out something about the module, and must be made again with the same θ and batch."""


class Replica:
    """Use `bind` first and `close` last. After each call, also a failed one, the module is as it was made."""

    def __init__(self, recipe: Recipe, instance: Instance, has_loss: bool, is_version_1: bool) -> None:
        """See `ModuleTensors` for the flags."""
        self.recipe, self.instance, self.is_version_1 = recipe, instance, is_version_1
        others = [tensor for _, tensor in Contents(instance.roots).tensors]
        self.tensors = ModuleTensors(instance, others, has_loss, is_version_1)
        self.objective = Objective(recipe, instance)
        self._learners: dict[int, Changes] = {}
        self._open_batch: tuple[int, Changes, Tensor, Any] | None = None
        # The trained batches, and their number from which an evaluation is next compared with a learner's state.
        self._batches, self._next_comparison = 0, math.inf if is_version_1 else 0
        self._undo = contextlib.ExitStack()
        # By whether the module is training; unknown at first. A model of release 0.8 always had logits.
        self.returns_probabilities = {} if recipe.classes and not is_version_1 else {True: False, False: False}
        if instance.loss is not None:
            self.returns_probabilities[True] = False
        self.uses_channels_last = False

    def bind(self, theta: Tensor, gradient: Tensor) -> None:
        self._undo.callback(self.tensors.unbind)
        self._theta = theta
        self.tensors.bind(theta, gradient, self.recipe.device)
        for each in self.instance.module.modules():
            if type(each) is nn.Conv2d and self.recipe.device is None and torch.__version__ >= "2":
                self._undo.callback(each.register_forward_pre_hook(self._channels_last()).remove)
                self.uses_channels_last = True
        self._state = ModuleState(Contents(self.instance.roots), self.tensors.bound_ids)
        self._undo.callback(self.discard_changes)
        self._one = torch.ones((), device=self.recipe.device)
        uses_graphs = self.recipe.wants_graphs and theta.is_cuda
        self._graphs = CudaGraphs(self.recipe.name, theta, self._captured_gradient) if uses_graphs else None

    def close(self) -> None:
        self._undo.close()

    def discard_changes(self) -> None:
        self._state.take()
        self.tensors.rebind()

    def train(self, learner: int, seed: int, read: Callable[[], Batch]) -> tuple[float, list[int]]:
        """Computes the gradient at θ, and returns the loss and the result of `ModuleTensors.collect`.

        If it returns, call `end_batch` next.
        """
        self.recipe.seed(seed)
        batch = read()
        if self._graphs is not None and (replayed := self._replay(self._graphs, batch)) is not None:
            return replayed
        self.tensors.pull()
        try:
            self._state.put(self._learners.get(learner, {}))
            output, loss = self._backward(batch)
            is_unlabelled = batch.is_labelled is not None and not batch.is_labelled.any()
            if not loss.requires_grad and not is_unlabelled:
                raise Refusal("the loss does not depend on any parameter that requires a gradient")
            missing = self.tensors.collect()
            changes = self._state.take_tensors()
            self._require_saved(changes)
        except BaseException as error:
            self.discard_changes()
            self._try_other_layout(error)
            raise
        self._open_batch = learner, changes, loss, output
        value = loss.item()
        # PyTorch's mean over no labels is NaN, with a gradient of 0.
        return 0.0 if is_unlabelled and math.isnan(value) else value, missing

    def _backward(self, batch: Batch) -> tuple[Any, Tensor]:
        output, scores = self._forward(batch, True)
        loss = self.objective.loss(output, scores, batch, self.returns_probabilities.get(True, False))
        if loss.requires_grad:
            # loss.backward(), whose checks take a sixth of a small model's step.
            torch.autograd.Variable._execution_engine.run_backward(
                (loss,), (self._one,), False, False, (), allow_unreachable=True, accumulate_grad=True)
        return output, loss

    def _replay(self, graphs: CudaGraphs, batch: Batch) -> tuple[float, list[int]] | None:
        if self._learners:
            names = ", ".join(self._state.names(next(iter(self._learners.values())))[:10])
            raise Refusal(f"{self.recipe.name} changes state outside its state_dict ({names}), which a CUDA graph would"
                          " not repeat: keep it in buffers, or remove the option cuda-graphs")
        return graphs.train(batch)

    def _captured_gradient(self, batch: Batch) -> tuple[Tensor, list[int]]:
        self.tensors.pull()
        return self._backward(batch)[1].detach(), self.tensors.collect()

    def outside_tensors(self) -> set[Tensor]:
        """Returns what the loss of the open batch gives a gradient, but neither θ nor the module holds."""
        assert self._open_batch is not None
        loss, output = self._open_batch[2:]
        return _leaves(loss) - _leaves(output) - {entry.tensor for entry in self.instance.entries()}

    def end_batch(self) -> None:
        """Does the part of `train` that Java need not wait for, and frees the graph. Idempotent."""
        if self._open_batch is not None:
            learner, changes = self._open_batch[:2]
            self._open_batch = None
            changes |= self._state.take_containers()
            if changes or learner in self._learners:
                self._learners[learner] = changes
            self._batches += 1

    def _require_saved(self, changes: Changes) -> None:
        for entry in self.tensors.unsaved:
            if ModuleState.is_among(entry.tensor, changes):
                raise Refusal(f"training changes {entry.name}, but only {MAX_ENCODED_BYTES >> 20} MiB of buffers"
                              " with integers or huge values can be saved: make it a float32 buffer, or register it"
                              " with persistent=False")

    def predict(self, read: Callable[[], Batch], metrics: MetricsPass | None = None) -> tuple[Tensor, Batch]:
        """Returns the predictions at θ, and the batch that they are for."""
        scores, batch = self.scores(read, metrics)
        return self.objective.predictions(scores, self.returns_probabilities.get(False, False)), batch

    def scores(self, read: Callable[[], Batch], metrics: MetricsPass | None = None) -> tuple[Tensor, Batch]:
        """Like `predict`, with the module's own outputs."""
        self.recipe.seed(0)
        batch = read()
        if self._learners and self._batches >= self._next_comparison:
            self._require_complete_state_dict(batch)
            self._next_comparison = 2 * self._batches
        return self._evaluate(batch, {}, metrics), batch

    def _evaluate(self, batch: Batch, changes: Changes, metrics: MetricsPass | None = None) -> Tensor:
        self._state.put(changes)
        with self._in_mode(lambda: self.instance.set_training(False)), torch.no_grad():
            try:
                output, scores = self._forward(batch, False)
            except RuntimeError as error:
                self._try_other_layout(error)
                raise
            if metrics is not None:
                metrics.add(len(scores), lambda: self.objective.metric_arguments(output, scores, batch))
            # The output may be a view of θ.
            return scores.clone()

    def _require_complete_state_dict(self, batch: Batch) -> None:
        """Refuses a module whose predictions depend on what its training has changed outside θ."""
        changes, theta = next(iter(self._learners.values())), self._theta.clone()

        def evaluate(state: Changes) -> Tensor:
            output = self._evaluate(batch.copy(), state)
            self._theta.copy_(theta)
            self.recipe.seed(0)
            return output

        self.recipe.seed(0)
        trained, saved = evaluate(changes), evaluate({})
        if exceeds_noise(distance(trained, saved) - _OUTPUT_TOLERANCE * distance(saved, 0),
                         lambda: distance(saved, evaluate({}))):
            raise Refusal(f"{self.recipe.name} predicts with state that training changes, and that a saved model would"
                          f" lack: {', '.join(self._state.names(changes)[:10])}. Keep it in a buffer of constant shape"
                          " (register_buffer). If a buffer gets its shape in training, call the module on a batch"
                          " before you return it")

    def state_dict(self) -> dict[str, Any]:
        """Returns a copy at θ, in the modes in which the module arrived. A view would save all of θ."""
        with self._in_mode(self.instance.restore_modes):
            state = self.instance.module.state_dict()
            for name, value in state.items():
                state[name] = value.to("cpu", copy=True) if isinstance(value, Tensor) else copy.deepcopy(value)
            return state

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
        output, scores = self.objective.forward(batch)
        if is_training not in self.returns_probabilities:
            if leave_unit_interval(scores):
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
                    scores = self.objective.forward(batch.copy())[1]
                except Exception:
                    continue  # The module may reject such parameters.
                if leave_unit_interval(scores):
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


def _leaves(value: Any) -> set[Tensor]:
    """Returns the tensors at which the graphs of some results begin."""
    pending, seen = [each.grad_fn for each in tree_flatten(value)[0] if isinstance(each, Tensor)], set()
    while pending:
        node = pending.pop()
        if node is not None and node not in seen:
            seen.add(node)
            pending += [each for each, _ in node.next_functions]
    return {node.variable for node in seen if node.name().endswith("::AccumulateGrad")}


def distance(first: Tensor, second: Tensor | int) -> float:
    """Returns the Euclidean distance, without the entries that are not finite."""
    kind = torch.complex64 if first.is_complex() else torch.float32
    return float((first.to(kind) - torch.as_tensor(second).to(kind)).abs().nan_to_num(0, 0).norm())


def exceeds_noise(difference: float, repeat: Callable[[], float]) -> bool:
    """`repeat` returns the difference that a further repetition makes."""
    return difference > 0 and all(difference > NOISE_FACTOR * repeat() for _ in range(NOISE_SAMPLES))


def leave_unit_interval(scores: Tensor) -> bool:
    # A sum of probabilities may round to just above 1.
    return bool(((scores < 0) | (scores > 1.01)).any())
