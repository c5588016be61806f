"""Lays the tensors of a module out in one vector θ, and makes them views of it."""
from __future__ import annotations

from typing import Any, Callable

import torch

from . import Refusal

_STATISTICS = {"running_mean": "MEAN", "running_var": "VARIANCE"}


def _in_theta(module: torch.nn.Module) -> tuple[dict[str, torch.Tensor], dict[str, torch.Tensor]]:
    """Returns the parameters and the buffers of θ. Tied tensors count once. What θ cannot hold stays in the code."""
    for name, tensor in (*module.named_parameters(), *module.named_buffers()):
        if torch.nn.parameter.is_lazy(tensor):
            raise Refusal(f"{name} has no shape yet: call a lazy module on a batch before you return it")
        if tensor.is_complex() and tensor.requires_grad:
            raise Refusal(f"{name} is complex: store it as real numbers, and use torch.view_as_complex")
    persistent = module.state_dict().keys()
    return ({name: tensor for name, tensor in module.named_parameters()
             if tensor.is_floating_point() and tensor.numel()},
            {name: tensor for name, tensor in module.named_buffers()
             if name in persistent and tensor.is_floating_point() and tensor.numel()
             # The -inf or -1e9 of an attention mask would count as divergence.
             and (name.rpartition(".")[2] in _STATISTICS or tensor.abs().max() < 1e4)})


class ModuleTensors:
    """The tensors of one module. On another device than the CPU, they are views of a copy of θ."""

    def __init__(self, module: torch.nn.Module) -> None:
        self._module = module
        parameters, buffers = _in_theta(module)
        self._named = {**parameters, **buffers}
        self._trained = {name: tensor for name, tensor in parameters.items() if tensor.requires_grad}
        if not self._trained:
            raise Refusal("the module has no parameter that requires a gradient")
        self._first_buffer = sum(tensor.numel() for tensor in parameters.values())
        self._places: list[tuple[Any, str, torch.Tensor]] = [
            (owner._buffers, key, tensor) for owner in module.modules()
            for key, tensor in owner._buffers.items() if tensor is not None]
        self._places_in_theta = [place for place in self._places if any(place[2] is each for each in buffers.values())]
        self._originals = [(tensor, tensor.data) for tensor in (*module.parameters(), *module.buffers())]

    def describe(self) -> str:
        """Returns a line for each tensor, with its role, its number of values, and its name and shape."""
        def role(name: str) -> str:
            return "TRAINED" if name in self._trained else _STATISTICS.get(name.rpartition(".")[2], "LOCAL")

        return "\n".join(f"{role(name)} {tensor.numel()} {name}[{','.join(map(str, tensor.shape))}]"
                         for name, tensor in self._named.items())

    def _views(self, vector: torch.Tensor) -> dict[str, torch.Tensor]:
        parts = vector.split([tensor.numel() for tensor in self._named.values()])
        return {name: part.view(tensor.shape) for (name, tensor), part in zip(self._named.items(), parts)}

    def bind(self, theta: torch.Tensor, gradient: torch.Tensor, device: torch.device | None) -> None:
        self._shared = theta
        self._theta = theta if device is None else torch.empty_like(theta, device=device)
        self.buffers = self._theta[self._first_buffer:]
        self._start = {name: tensor.data for name, tensor in self._named.items()}
        views = {id(self._named[name]): view for name, view in self._views(self._theta).items()}
        for tensor, values in self._originals:
            dtype = torch.float32 if values.is_floating_point() else values.dtype
            # Assigning to data keeps the tensor's identity, and so its ties and its own version counter.
            tensor.data = views[id(tensor)] if id(tensor) in views else values.to(device or "cpu", dtype, copy=True)
        self._variances = [views[id(tensor)] for name, tensor in self._named.items()
                           if name.rpartition(".")[2] == "running_var"]
        self._shared_gradient = gradient
        self._gradient = gradient if device is None else torch.empty_like(gradient, device=device)
        slopes = self._views(self._gradient)
        self._slopes = [(tensor, slopes[name]) for name, tensor in self._trained.items()]

    def unbind(self) -> None:
        """Gives the module its own tensors back, unchanged."""
        for tensor in self._trained.values():
            tensor.grad = None
        for tensor, values in self._originals:
            tensor.data = values
        for buffers, key, tensor in self._places:
            buffers[key] = tensor

    def initialise(self, make: Callable[[], torch.nn.Module]) -> None:
        """Sets θ to the tensors of a new module."""
        # The new module may share tensors with this one, such as a pretrained part.
        for name, tensor in self._named.items():
            tensor.data.copy_(self._start[name])
        made = make()
        values = dict([*made.named_parameters(), *made.named_buffers()])
        for name, view in self._views(self._shared).items():
            if name not in values or values[name].shape != view.shape:
                raise Refusal(f"every call must make the same architecture, but {name} differs")
            view.copy_(values[name].data)

    def pull(self) -> None:
        """Takes θ as Java has written it."""
        for buffers, key, tensor in self._places_in_theta:
            buffers[key] = tensor
        if self._theta is not self._shared:
            self._theta.copy_(self._shared)
        # An algorithm that extrapolates can carry a falling variance below 0, whose root would make every output NaN.
        for variance in self._variances:
            variance.abs_()

    def clear_gradients(self) -> None:
        """Lets the backward pass accumulate in the gradient's vector, which spares a copy."""
        self._gradient.zero_()
        for tensor, slope in self._slopes:
            if tensor.grad is not slope:
                tensor.grad = slope

    def push(self) -> None:
        """Hands Java the gradient and the buffers."""
        for tensor, slope in self._slopes:
            gradient = tensor.grad
            # The user's code may have replaced it, as zero_grad does.
            if gradient is not slope and gradient is not None:
                slope.copy_(gradient.to_dense() if gradient.is_sparse else gradient)
        for buffers, key, tensor in self._places_in_theta:
            if buffers[key] is not tensor:
                # The forward pass has assigned the buffer, where most modules change it in place.
                tensor.data.copy_(buffers[key].data)
        if self._theta is not self._shared:
            self._shared[self._first_buffer:].copy_(self.buffers)
            self._shared_gradient.copy_(self._gradient)
