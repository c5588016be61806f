"""Makes a user's module and loss, and switches the module between training and evaluation."""
from __future__ import annotations

import inspect
from typing import Any, Callable, Iterator, NamedTuple

import torch
from starling._generators import seed_generators
from starling._torch_tensors import Entry, entries
from torch import nn
from torch.utils._pytree import tree_map

from . import Refusal

LOSS_PREFIX = "loss:"  # as in Java's TorchLayout


class Recipe(NamedTuple):
    """The names in the user's code, and what a function that makes the module may ask for."""

    name: str
    loss: str | None
    features: int
    classes: int
    device: torch.device | None
    autocast: torch.dtype | None = None
    wants_graphs: bool = False

    def seed(self, seed: int) -> None:
        seed_generators(seed)
        # torch.manual_seed would visit every kind of device, which takes longer than a small model's step.
        if self.device is not None:
            getattr(torch, self.device.type).manual_seed(seed)


class Instance:
    """A module with its loss. The module is in training mode between calls.

    Attributes:
        loss: a function of the output and the targets; None for the standard loss.
        roots: the module and the object of the loss, by the prefix of their tensors' names.
    """

    def __init__(self, recipe: Recipe, load: Callable[[str], Any], seed: int) -> None:
        self._recipe, source = recipe, load(recipe.name)
        recipe.seed(seed)
        self.module = _made(source, recipe)
        self.roots: dict[str, Any] = {"": self.module}
        self.loss: Callable[[Any, Any], Any] | None = None
        if recipe.loss is not None:
            loss = load(recipe.loss)
            loss = loss() if inspect.isclass(loss) else loss
            more = _accepted(loss.forward if isinstance(loss, nn.Module) else loss, model=self.module)
            self.loss = lambda output, target: loss(output, target, **more)
            self.roots[LOSS_PREFIX] = getattr(loss, "__self__", loss)
        self._first_modes = [(each, each.training) for each in self.module.modules()]
        self._frozen = list(_frozen_parts(self.module))
        self.set_training(True)

    def __call__(self, /, *inputs: Any, **keywords: Any) -> Any:
        """Calls the module. Under autocast the loss still gets float32, as PyTorch's own losses would convert to."""
        if self._recipe.autocast is None:
            return self.module(*inputs, **keywords)
        device = self._recipe.device
        with torch.autocast("cpu" if device is None else device.type, self._recipe.autocast):
            return _as_float32(self.module(*inputs, **keywords))

    def entries(self) -> list[Entry]:
        """Returns the parameters and buffers of the module, and then those of the loss, under all their names."""
        return [entry for prefix, root in self.roots.items() if isinstance(root, nn.Module)
                for entry in entries(root, prefix, unwraps=False)]

    def set_training(self, is_training: bool) -> None:
        self.module.train(is_training)
        for part in self._frozen if is_training else ():
            part.eval()

    def restore_modes(self) -> None:
        """Returns to the modes in which the module arrived, on which its weights may depend."""
        for module, mode in self._first_modes:
            if module.training != mode:
                module.train(mode)


def _as_float32(output: Any) -> Any:
    """Keeps the types of the containers, such as the outputs of Transformers."""
    return tree_map(lambda each: each.float() if isinstance(each, torch.Tensor) and each.is_floating_point() else each,
                    output)


def _made(source: Any, recipe: Recipe) -> nn.Module:
    if isinstance(source, nn.Module):
        return source
    if not callable(source):
        raise Refusal(f"{recipe.name} must be a torch.nn.Module or a function that makes one, but is of type"
                      f" {type(source).__name__}")
    made = source(**_accepted(source, features=recipe.features, classes=recipe.classes, outputs=max(1, recipe.classes)))
    if not isinstance(made, nn.Module):
        raise Refusal(f"{recipe.name}() must return a torch.nn.Module, but returned {type(made).__name__}")
    return made


def _frozen_parts(module: nn.Module) -> Iterator[nn.Module]:
    """Yields the outermost parts in evaluation mode that have nothing to train."""
    if module.training:
        for child in module.children():
            yield from _frozen_parts(child)
    elif not any(each.requires_grad for each in module.parameters()):
        yield module


def _accepted(function: Callable[..., Any], **arguments: Any) -> dict[str, Any]:
    """Returns those of the arguments that the function declares by name."""
    try:
        declared = inspect.signature(function).parameters
    except ValueError:  # A built-in function.
        return {}
    return {name: value for name, value in arguments.items() if name in declared}
