"""Pickles what PyTorch's own pickles of a module lose: the hooks of tensors, and the memory that tensors share."""
from __future__ import annotations

from typing import Any

from torch import Tensor, nn

from ._torch_tensors import Alias, find_aliases, is_dense

_HOOKS = {"_backward_hooks": "register_hook", "_post_accumulate_grad_hooks": "register_post_accumulate_grad_hook"}


class TensorLinks:
    """Serves one pickler, which meets a module before its tensors."""

    def __init__(self) -> None:
        self._seen_modules: set[nn.Module] = set()
        self._aliases: dict[int, Alias] = {}
        self._owners: set[int] = set()

    def reduce(self, value: Any) -> tuple[Any, ...] | None:
        """Returns the result of `__reduce__` for a tensor that has hooks or shares memory, and else None."""
        if isinstance(value, nn.Module) and value not in self._seen_modules:
            self._survey(value)
        if type(value) not in (Tensor, nn.Parameter) or not is_dense(value):
            return None
        hooks = [(method, hook) for name, method in _HOOKS.items()
                 for hook in (getattr(value, name, {}) or {}).values()]
        if not hooks and id(value) not in self._aliases and id(value) not in self._owners:
            return None

        # Local functions are pickled by value, so that loading needs no package.
        def rebuild(source: Any, shape: Any, strides: Any, offset: Any, is_parameter: bool, requires_grad: bool) -> Any:
            import torch
            if offset is None:
                values = torch.empty_strided(shape, strides, dtype=source.dtype).copy_(source)
            else:
                values = source.detach().as_strided(shape, strides, source.storage_offset() + offset)
            return torch.nn.Parameter(values, requires_grad) if is_parameter else values.requires_grad_(requires_grad)

        def restore(tensor: Any, state: Any) -> None:
            vars(tensor).update(state[0])
            for method, hook in state[1]:
                getattr(tensor, method)(hook)

        def view(owner: Any, shape: Any, strides: Any, offset: int) -> Any:
            return owner.as_strided(shape, strides, owner.storage_offset() + offset)

        alias, flags = self._aliases.get(id(value)), (type(value) is nn.Parameter, value.requires_grad)
        arguments: tuple[Any, ...]
        if alias is None:
            arguments = (value.detach(), tuple(value.shape), value.detach().clone().stride(), None, *flags)
        elif value.is_leaf:
            arguments = (alias.owner, alias.shape, alias.strides, alias.offset, *flags)
        else:
            return view, (alias.owner, alias.shape, alias.strides, alias.offset)
        # As state rather than as arguments, because a hook may refer to its tensor.
        return rebuild, arguments, (vars(value), hooks), None, None, restore

    def _survey(self, module: nn.Module) -> None:
        self._seen_modules.update(module.modules())
        attributes = [value for each in module.modules() for value in vars(each).values() if isinstance(value, Tensor)]
        tensors = {id(each): each for each in (*module.parameters(), *module.buffers(), *attributes)
                   if type(each) in (Tensor, nn.Parameter)}
        for alias in find_aliases(list(tensors.values())):
            self._aliases[id(alias.tensor)] = alias
            self._owners.add(id(alias.owner))
