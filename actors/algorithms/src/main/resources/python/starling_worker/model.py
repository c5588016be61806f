"""The role of Java's `TorchModel`: computes the losses, gradients and predictions of a user's module."""
from __future__ import annotations

import contextlib
import ctypes
import functools
import gc
import inspect
import io
import math
import random
import struct
import sys
import warnings
from typing import Any, Callable, Mapping

from . import BaseSession, Channel, Refusal, code, remove_openmp_file, texts

try:
    import torch
except ModuleNotFoundError as missing:
    raise Refusal(f"{sys.executable} cannot import PyTorch ({missing}): install it, or set STARLING_PYTHON to a Python"
                  " that has it") from None

from .dataset import Samples
from .tensors import ModuleTensors

_REQUEST = struct.Struct(">QqIi")
_LOSS = struct.Struct(">d")
_ROW_FEATURE = 1  # as in Java's DatasetFile

# A lane has one core.
torch.set_num_threads(1)
remove_openmp_file()
# Every batch frees its activations, which malloc would return to the kernel and then fault in again.
for _parameter, _bytes in ((-1, 1 << 30), (-3, 32 << 20)):  # M_TRIM_THRESHOLD, M_MMAP_THRESHOLD
    ctypes.CDLL(None).mallopt(_parameter, _bytes)
gc.freeze()
# PyTorch's losses only warn before they compare all pairs of samples.
warnings.filterwarnings("error", "Using a target size")


class Session(BaseSession):
    """Java calls `build`, shares the memory, calls `bind`, and then the other methods in any order."""

    def __init__(self, channel: Channel) -> None:
        super().__init__(channel)
        self._restore: Callable[[], None] = lambda: None
        self._samples: Samples | None = None
        self._is_loss_checked = False

    def build(self, argument: bytes) -> str:
        """Makes the module, and describes its tensors."""
        path, self._name, query, features, classes = texts(argument)
        options = dict(option.split("=", 1) for option in query.split("&") if option)
        self._features, self._classes = int(features), int(classes)
        self._shape = [int(size) for size in options.get("shape", features).split("x")]
        if math.prod(self._shape) != self._features:
            raise Refusal(f"shape={options['shape']} does not fit the {features} features of a sample")
        self._device = None if options.get("device", "cpu") == "cpu" else torch.device(options["device"])
        # Whatever is random here and no part of θ, such as a permutation, must be the same in all workers.
        self._seed(0)
        self._source = code.load(path, self._name)
        self._module = self._make(0)
        self._tensors = ModuleTensors(self._module)
        self._own_loss = self._loss_of(code.load(path, options["loss"])) if "loss" in options else None
        return self._tensors.describe()

    def _make(self, seed: int) -> torch.nn.Module:
        if isinstance(self._source, torch.nn.Module):
            return self._source
        if not callable(self._source):
            raise Refusal(f"{self._name} must be a torch.nn.Module or a function that makes one, but is of type"
                          f" {type(self._source).__name__}")
        self._seed(seed)
        made = self._source(**_accepted(self._source, features=self._features, classes=self._classes,
                                        outputs=max(1, self._classes)))
        if not isinstance(made, torch.nn.Module):
            raise Refusal(f"{self._name}() must return a torch.nn.Module, but returned {type(made).__name__}")
        return made

    def _loss_of(self, loss: Any) -> Callable[[Any, torch.Tensor], torch.Tensor]:
        loss = loss() if inspect.isclass(loss) else loss
        if isinstance(loss, torch.nn.Module):
            loss.to(self._device)
        more = _accepted(loss, model=self._module)
        return lambda output, target: loss(output, target, **more)

    def bind(self, _: bytes) -> None:
        theta, gradient, inputs, targets, self._weights, predictions = (
            torch.frombuffer(memory, dtype=torch.float32) for memory in self.shared)
        self._rows = inputs.view(-1, *self._shape)
        # Slicing takes a twentieth of a small model's step. The user's code gets aliases, which it may reshape.
        self._batch = functools.lru_cache(4)(lambda rows: (self._rows[:rows], targets[:rows]))
        self._predictions = predictions.view(-1, max(1, self._classes))
        self._one = torch.ones((), device=self._device)
        modules = list(self._module.modules())
        modes = [each.training for each in modules]
        # Parts of a training module that the user has put into evaluation mode, such as frozen normalization.
        self._evaluating = [each for each in modules if self._module.training and not each.training]
        self._is_training: bool | None = None
        # These divide by the number of batches, which is the learner's and not the worker's.
        self._counters: list[Any] = [
            each.num_batches_tracked for each in modules
            if getattr(each, "momentum", 0) is None and getattr(each, "track_running_stats", False)]
        self._hooks = [each.register_forward_pre_hook(_channels_last) for each in modules
                       if type(each) is torch.nn.Conv2d and self._device is None and torch.__version__ >= "2"]

        def restore() -> None:
            self._remove_hooks()
            self._tensors.unbind()
            for each, mode in zip(modules, modes):
                each.training = mode

        self._restore = restore
        self._tensors.bind(theta, gradient, self._device)

    def _close(self) -> None:
        # The user's file stays loaded, and its modules may serve the next run.
        self._restore()

    def initialise(self, seed: bytes) -> None:
        self._tensors.initialise(lambda: self._make(int(seed)))

    def open_dataset(self, path: bytes) -> None:
        """Takes the samples of the following batches from a file, or from Java if the path is empty."""
        self._samples = Samples(path.decode()) if path else None

    def train(self, request: bytes) -> bytes:
        seed, step, rows, is_weighted = _REQUEST.unpack(request)
        self._set_mode(True)
        self._tensors.pull()

        def compute() -> float:
            self._seed(seed)
            for counter in self._counters:
                counter.fill_(step)
            self._tensors.clear_gradients()
            loss = self._loss(self._forward(rows), rows, is_weighted)
            if not loss.requires_grad:
                raise Refusal("the loss does not depend on any parameter that requires a gradient")
            # loss.backward(), whose checks take a sixth of a small model's step.
            torch.autograd.Variable._execution_engine.run_backward(
                (loss,), (self._one,), False, False, (), allow_unreachable=True, accumulate_grad=True)
            return loss.item()

        loss = self._in_any_layout(compute, rows)
        self._tensors.push()
        return _LOSS.pack(loss)

    def predict(self, request: bytes) -> None:
        rows = _REQUEST.unpack(request)[2]
        self._set_mode(False)
        self._tensors.pull()

        def compute() -> torch.Tensor:
            self._seed(0)
            return self._scores(self._forward(rows), rows).float()

        with torch.no_grad():
            scores = self._in_any_layout(compute, rows)
            if self._classes and scores.shape[1] == 1:
                scores = torch.cat([torch.zeros_like(scores), scores], 1)
            self._predictions[:rows].copy_(scores.softmax(1) if self._classes else scores[:, :1])

    def state_dict(self, _: bytes) -> bytes:
        self._tensors.pull()
        state = self._module.state_dict()
        for name, value in state.items():
            # A view would save all of θ.
            state[name] = value.to("cpu", copy=True) if isinstance(value, torch.Tensor) else value
        file = io.BytesIO()
        torch.save(state, file)
        return file.getvalue()

    def _seed(self, seed: int) -> None:
        # torch.manual_seed visits every kind of device, which takes longer than a small model's step.
        if self._device is None:
            torch.default_generator.manual_seed(seed)
        else:
            torch.manual_seed(seed)
        random.seed(seed)
        if "numpy" in sys.modules:
            sys.modules["numpy"].random.seed(seed % 2 ** 32)

    def _set_mode(self, is_training: bool) -> None:
        if is_training != self._is_training:
            self._is_training = is_training
            self._module.train(is_training)
            for each in self._evaluating:
                each.training = False

    def _in_any_layout(self, compute: Callable[[], Any], rows: int) -> Any:
        """Gives up channels-last images if the module cannot take them, as when it calls `view` to flatten them."""
        if self._hooks:
            # The failed attempt may have changed both in place.
            buffers, inputs = self._tensors.buffers.clone(), self._rows[:rows].clone()
            try:
                return compute()
            except RuntimeError:
                self._remove_hooks()
                self._tensors.buffers.copy_(buffers)
                self._rows[:rows] = inputs
        return compute()

    def _remove_hooks(self) -> None:
        while self._hooks:
            self._hooks.pop().remove()

    def _on_device(self, tensor: torch.Tensor) -> torch.Tensor:
        return tensor if self._device is None else tensor.to(self._device)

    def _forward(self, rows: int) -> Any:
        features = self._batch(rows)[0]
        if self._samples is None:
            return self._module(self._on_device(features.detach()))
        return self._module(*self._samples.inputs(features[:, _ROW_FEATURE].long(), self._device))

    def _scores(self, output: Any, rows: int) -> torch.Tensor:
        """Returns the logits, or the predicted numbers, with a row per sample."""
        if isinstance(output, torch.Tensor) and output.shape == (rows, self._classes or 1):
            return output
        output = _main_part(output)
        if isinstance(output, torch.Tensor):
            # squeeze() drops the dimension of a batch of one sample too.
            scores = output if output.ndim == 2 else output.reshape(rows, -1) if output.numel() % rows == 0 else None
            if scores is not None and len(scores) == rows and self._fits(scores.shape[1]):
                return scores
        found = f"the shape {list(output.shape)}" if isinstance(output, torch.Tensor) else type(output).__name__
        task = f"{self._classes} classes" if self._classes else "a regression"
        raise Refusal(f"{self._name} returned {found} for {rows} samples, but must return a tensor of the shape"
                      f" [{rows}, {max(1, self._classes)}] for {task}")

    def _fits(self, width: int) -> bool:
        if self._classes:
            return width == self._classes or (width == 1 and self._classes == 2)
        return width == 1 or self._own_loss is not None

    def _loss(self, output: Any, rows: int, is_weighted: bool) -> torch.Tensor:
        scores, targets = self._scores(output, rows), self._on_device(self._batch(rows)[1])
        is_softmax = self._classes > 0 and scores.shape[1] == self._classes
        if is_softmax:
            targets = targets.long()
        elif scores.shape[1] == 1:
            # Shapes that differ would broadcast to all pairs of samples.
            scores = _main_part(output)
            targets = targets.view(scores.shape)
        functional, reduction = torch.nn.functional, "none" if is_weighted else "mean"
        if self._own_loss is not None:
            targets = targets.detach() if self._samples is None else targets.view(rows, *self._samples.label_shape)
            check: Any = contextlib.nullcontext() if self._is_loss_checked or rows == 1 else _BroadcastCheck(targets)
            with check:
                loss = self._own_loss(output, targets)
            self._is_loss_checked |= rows > 1
            if not isinstance(loss, torch.Tensor) or loss.numel() not in (rows, rows if is_weighted else 1):
                raise Refusal("the loss must return a tensor with one value per sample"
                              + (", because the samples have weights" if is_weighted else ", or their mean"))
        elif is_softmax:
            loss = functional.cross_entropy(scores, targets, reduction=reduction)
        elif self._classes:
            loss = functional.binary_cross_entropy_with_logits(scores, targets, reduction=reduction)
        else:
            loss = functional.mse_loss(scores, targets, reduction=reduction) / 2
        if is_weighted:
            loss = loss.reshape(rows) * self._on_device(self._weights[:rows])
        return loss.mean() if loss.ndim else loss


class _BroadcastCheck(torch.overrides.TorchFunctionMode):
    """Rejects an operation that pairs each sample's output with the targets of all samples.

    Only what comes from the output has a gradient, so a ranking loss may pair outputs, or targets, among themselves.
    """

    def __init__(self, targets: torch.Tensor) -> None:
        super().__init__()
        self._shape = list(targets.shape)

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        result, rows = function(*args, **(kwargs or {})), self._shape[0]
        if isinstance(result, torch.Tensor) and result.shape == (rows, rows):
            operands = {(tuple(each.shape), each.requires_grad) for each in args if isinstance(each, torch.Tensor)}
            if any({((rows, 1), flag), ((rows,), not flag)} <= operands for flag in (False, True)):
                raise ValueError(f"the loss broadcasts the shapes [{rows}, 1] and [{rows}] to all pairs of samples. The"
                                 f" target has the shape {self._shape}: use target.view_as(output), or the shape"
                                 f" [1, {rows}] if you mean all pairs")
        return result


def _main_part(output: Any) -> Any:
    if isinstance(output, Mapping) and output:
        return output.get("logits", next(iter(output.values())))
    return output[0] if isinstance(output, (tuple, list)) and output else output


def _accepted(function: Callable[..., Any], **arguments: Any) -> dict[str, Any]:
    """Returns those of the arguments that the function declares by name."""
    try:
        declared = inspect.signature(function).parameters
    except ValueError:  # A built-in function.
        return {}
    return {name: value for name, value in arguments.items() if name in declared}


def _channels_last(_: torch.nn.Module, inputs: tuple[Any, ...]) -> Any:
    """Converts the input of a convolution to the layout in which a CPU convolves and pools fastest."""
    if len(inputs) != 1 or inputs[0].ndim != 4:
        return None
    # Unlike contiguous(), this marks an image of one channel too.
    return (inputs[0].to(memory_format=torch.channels_last),)
