"""A PyTorch module as a member's parameters, and the hooks on its optimizer."""
from __future__ import annotations

import functools
import hashlib
import types
from collections import Counter
from typing import Any, Callable, Iterator

import torch
from torch import Tensor, nn

from ._shared_file import SharedFile

RUNNING_STATISTICS = ("running_mean", "running_var")


class TorchParameters:
    """Moves float32 CPU parameters into the shared file, and mirrors all other shared tensors there.

    A parameter that leaves the file later, as by `model.to(...)`, is mirrored from then on.
    """

    def __init__(self, model: nn.Module, buffers: bool) -> None:
        # named_parameters lists a tied weight once.
        named = [(name, parameter) for name, parameter in model.named_parameters() if parameter.numel()]
        for name, parameter in named:
            _require_supported(name, parameter)
        self._frozen = [(name, parameter) for name, parameter in named if not parameter.requires_grad]
        self._trained = [(name, parameter) for name, parameter in named if parameter.requires_grad]
        # Buffers are looked up on each use, because model.to(...) replaces them.
        self._statistics = [
            (f"{path}.{name}".lstrip("."), module, name) for path, module in model.named_modules()
            for name, _ in module.named_buffers(recurse=False) if buffers and name in RUNNING_STATISTICS]
        self._placed: list[tuple[Tensor, Tensor, int]] = []
        self._statistics_views: list[Tensor] = []
        self._theta = torch.empty(0)
        self._inboxes: list[tuple[Tensor, Tensor]] = []

    def _shared(self) -> list[tuple[str, Tensor]]:
        return [*self._trained, *((path, getattr(module, name)) for path, module, name in self._statistics)]

    def layout(self) -> dict[str, Any]:
        return {
            "tensors": [_describe(name, tensor) for name, tensor in self._shared()],
            "frozen": [{**_describe(name, tensor), "hash": _digest(tensor)} for name, tensor in self._frozen]}

    def attach(self, file: SharedFile) -> None:
        def floats(offset: int, count: int) -> Tensor:
            return torch.frombuffer(file.memory, dtype=torch.float32, count=count, offset=offset)

        regions = file.regions
        blocks, length = regions["blocks"], regions["blockLength"]
        self._theta = floats(regions["parameters"], blocks * length).view(blocks, length)
        self._inboxes = [(floats(mean, blocks * length).view(blocks, length), floats(weights, blocks).view(blocks, 1))
                         for mean, weights in zip(regions["inboxes"], regions["weights"])]
        # Each view has its own storage; otherwise torch.save of one tensor would write all of θ.
        views = [floats(offset, tensor.numel()).as_strided(tensor.shape, _dense_strides(tensor))
                 for offset, (_, tensor) in zip(regions["tensors"], self._shared())]
        self._placed = [(parameter, view, view.data_ptr()) for (_, parameter), view in zip(self._trained, views)]
        self._statistics_views = views[len(self._trained):]
        self.publish()
        # Moving one of several parameters that share a storage would untie them.
        users = Counter(_storage_address(parameter) for _, parameter in self._trained + self._frozen)
        for parameter, view, _ in self._placed:
            is_float_on_cpu = parameter.dtype == torch.float32 and parameter.device.type == "cpu"
            if is_float_on_cpu and users[_storage_address(parameter)] == 1:
                parameter.data = view

    def _mirrored(self) -> Iterator[tuple[Tensor, Tensor]]:
        for parameter, view, address in self._placed:
            if parameter.data_ptr() != address:
                yield parameter.data, view
        for (_, module, name), view in zip(self._statistics, self._statistics_views):
            yield getattr(module, name).data, view

    def publish(self) -> None:
        for tensor, view in self._mirrored():
            view.copy_(tensor)

    def mix(self, inbox: int) -> None:
        mirrored = list(self._mirrored())
        # A forward pass or load_state_dict may have changed a tensor since the last step.
        for tensor, view in mirrored:
            view.copy_(tensor)
        mean, weights = self._inboxes[inbox]
        if weights.max() == 1:
            # lerp_ would keep a NaN, because 0 * NaN is NaN.
            torch.where(weights == 1, mean, self._theta, out=self._theta)
        self._theta.lerp_(mean, weights)
        for (_, _, name), view in zip(self._statistics, self._statistics_views):
            if name == "running_var":
                view.clamp_(min=0)  # The rounding error of a quantized push can exceed a small variance.
        for tensor, view in mirrored:
            tensor.copy_(view)

    def detach(self) -> None:
        for parameter, _, address in self._placed:
            if parameter.data_ptr() == address:
                parameter.data = parameter.data.clone()
        self._theta, self._inboxes, self._placed, self._statistics_views = torch.empty(0), [], [], []


def hook_optimizer(optimizer: Any, before: Callable[[], None], after: Callable[[], None]) -> None:
    """Calls `before` and `after` around each `optimizer.step()`."""
    if hasattr(optimizer, "register_step_pre_hook"):
        optimizer.register_step_pre_hook(lambda *_: before())
        optimizer.register_step_post_hook(lambda *_: after())
        return
    # PyTorch 1.13 has no step hooks. Its schedulers need `step` to be a bound method with the original's attributes.
    original = optimizer.step

    @functools.wraps(original)
    def step(_: Any, *args: Any, **kwargs: Any) -> Any:
        before()
        result = original(*args, **kwargs)
        after()
        return result

    optimizer.step = types.MethodType(step, optimizer)


def _require_supported(name: str, parameter: Tensor) -> None:
    if parameter.is_meta or parameter.layout != torch.strided:
        raise TypeError(f"parameter '{name}' is sparse or on the meta device, but must be a dense tensor with data")
    if parameter.requires_grad and not parameter.is_floating_point():
        raise TypeError(f"parameter '{name}' has the type {parameter.dtype}, but must have a real floating-point type")


def _dense_strides(tensor: Tensor) -> tuple[int, ...]:
    """Returns strides without gaps or overlaps that keep the memory format, such as channels_last."""
    return tuple(torch.empty_like(tensor, device="meta").stride())


def _storage_address(tensor: Tensor) -> int:
    return tensor.data_ptr() - tensor.storage_offset() * tensor.element_size()


def _describe(name: str, tensor: Tensor) -> dict[str, Any]:
    memory_format = "" if tensor.is_contiguous() else f" with strides {_dense_strides(tensor)}"
    return {"name": name, "shape": list(tensor.shape), "type": str(tensor.dtype).removeprefix("torch.") + memory_format}


def _digest(tensor: Tensor) -> str:
    content = bytearray(tensor.numel() * tensor.element_size())
    torch.frombuffer(content, dtype=tensor.dtype).copy_(tensor.detach().reshape(-1))
    return hashlib.sha256(content).hexdigest()[:16]
