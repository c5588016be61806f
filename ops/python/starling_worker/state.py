"""Keeps apart what learners change in their shared module outside θ: attributes, caches and other tensors."""
from __future__ import annotations

import collections
import itertools
import math
import operator
import sys
import types
from typing import Any, Iterable, Mapping

import torch
from starling._torch_tensors import is_strided
from torch import Tensor, nn

from . import code

_CONTAINERS = (dict, list, set, collections.OrderedDict, collections.defaultdict, collections.Counter,
               collections.deque)
# Comparing more items after each batch would take too long. Further containers count as constant tables, unless they
# are short. A larger tensor is watched by its version counter, unless one of its first comparisons shows a change.
_MAX_COMPARED, _SHORT, _FIRST_COMPARISONS = 4096, 16, 4

Changes = dict[Any, Any]


class Contents:
    """The mutable objects that some roots hold, also through containers and through objects of the user's classes.

    Attributes:
        containers: with their names.
        tensors: with their names. NumPy arrays appear as tensors on their memory.
    """

    def __init__(self, roots: Mapping[str, Any]) -> None:
        self.containers: list[tuple[str, Any]] = []
        self.tensors: list[tuple[str, Tensor]] = []
        self._own_files = set(code.loaded_files())
        self._room = _MAX_COMPARED
        seen = set()
        pending = collections.deque(roots.items())
        while pending:
            name, value = pending.popleft()
            if id(value) not in seen:
                seen.add(id(value))
                pending += self._visit(name, value)

    def _visit(self, name: str, value: Any) -> Iterable[tuple[str, Any]]:
        """Records a value, and returns what it holds."""
        numpy = sys.modules.get("numpy")
        if isinstance(value, Tensor):
            self.tensors.append((name, value))
        elif numpy and type(value) is numpy.ndarray:
            if value.dtype.char in "?bhilfd" and value.dtype.isnative and value.flags.carray:
                self.tensors.append((name, torch.from_numpy(value)))
        elif isinstance(value, nn.Module):
            # Those of a scripted module are no dicts.
            members = [*value._modules.items(), *value._buffers.items()]
            return [*self._attributes(name, value), *((_joined(name, key), each) for key, each in members)]
        elif type(value) in (*_CONTAINERS, tuple) and len(value) <= max(_SHORT, self._room):
            self._room -= len(value) if len(value) > _SHORT else 0
            if type(value) is not tuple:
                self.containers.append((name, value))
            items = value.items() if isinstance(value, dict) else enumerate(value)
            return [(_joined(name, key), each) for key, each in items]
        elif isinstance(value, types.SimpleNamespace) or (hasattr(value, "__dict__") and self._is_own(type(value))):
            return self._attributes(name, value)
        return ()

    def _attributes(self, name: str, value: Any) -> list[tuple[str, Any]]:
        self.containers.append((name, vars(value)))
        return [(_joined(name, key), each) for key, each in vars(value).items()]

    def _is_own(self, kind: type) -> bool:
        """A library's object, such as a logger, may have threads. A pickled class has no imported module."""
        module = sys.modules.get(kind.__module__)
        return module is None or kind.__module__ == "__main__" or getattr(module, "__file__", "") in self._own_files


def _joined(name: str, key: Any) -> str:
    """Returns the name by which a module's code knows an attribute, a buffer or an item."""
    if key in ("_buffers", "_parameters", "_modules"):
        return name
    return f"{name}{key}" if not name or name.endswith(":") else f"{name}.{key}"


class _Container:
    """Changes in place, because hooks and closures may refer to the container."""

    def __init__(self, name: str, container: Any) -> None:
        self._name, self._container, self._first = name, container, container.copy()

    def names(self) -> list[str]:
        if not isinstance(self._container, dict):
            return [self._name]
        return [_joined(self._name, key) for key, value in self._container.items()
                if key not in self._first or self._first[key] is not value]

    def is_changed(self) -> bool:
        return len(self._container) != len(self._first) or not all(
            map(operator.is_, _values(self._container), _values(self._first)))

    def take(self) -> Any:
        content = self._container.copy()
        self.put(self._first)
        return content

    def put(self, content: Any) -> None:
        self._container.clear()
        (getattr(self._container, "update", None) or self._container.extend)(content)


def _values(container: Any) -> Any:
    return container.values() if isinstance(container, dict) else container


class _Values:
    """The values of a tensor outside θ."""

    def __init__(self, name: str, tensor: Tensor) -> None:
        self._name, self.tensor, self._memory, self._first = name, tensor, tensor.data, tensor.data.clone()
        self._version = tensor._version
        self._comparisons = math.inf if tensor.numel() <= _MAX_COMPARED else _FIRST_COMPARISONS

    def names(self) -> list[str]:
        return [self._name]

    def is_changed(self) -> bool:
        tensor = self.tensor
        if tensor.data_ptr() != self._memory.data_ptr() or tensor.shape != self._first.shape:
            return True
        # Writing through `data` or NumPy advances no version counter.
        is_suspect = tensor._version != self._version or self._comparisons > 0
        self._version, self._comparisons = tensor._version, self._comparisons - 1
        return is_suspect and not torch.equal(tensor, self._first)

    def take(self) -> Tensor:
        content, self._comparisons = self.tensor.data.clone(), math.inf
        self.put(self._first)
        return content

    def put(self, content: Tensor) -> None:
        fits = (content.shape, content.dtype) == (self._first.shape, self._first.dtype)
        self.tensor.data = self._memory.copy_(content) if fits else content


class _Flags:
    """Whether each parameter requires a gradient."""

    def __init__(self, parameters: list[Tensor]) -> None:
        self._parameters = parameters
        self._first = self._current()

    def _current(self) -> list[bool]:
        return [each.requires_grad for each in self._parameters]

    def names(self) -> list[str]:
        return []

    def is_changed(self) -> bool:
        return self._current() != self._first

    def take(self) -> list[bool]:
        content = self._current()
        self.put(self._first)
        return content

    def put(self, content: list[bool]) -> None:
        for parameter, flag in zip(self._parameters, content):
            parameter.requires_grad = flag


class ModuleState:
    """Between calls, the module is as it was made. A learner's changes are put in for its batch, and taken out again.

    An evaluation gets none of them, as a saved model would not.
    """

    def __init__(self, contents: Contents, bound_ids: set[int]) -> None:
        """`bound_ids` are those of the tensors in θ."""
        self._containers = [_Container(name, container) for name, container in contents.containers]
        # One pass over all values is much faster than a call per container.
        self._views = [_values(container) for _, container in contents.containers]
        self._lengths, self._items = list(map(len, self._views)), list(itertools.chain.from_iterable(self._views))
        self._others: list[Any] = [
            _Values(name, tensor) for name, tensor in contents.tensors
            if id(tensor) not in bound_ids and type(tensor) in (Tensor, nn.Parameter) and is_strided(tensor)
            and tensor.is_leaf and not tensor.is_inference() and 0 not in tensor.stride()]
        self._others.append(_Flags([tensor for _, tensor in contents.tensors if isinstance(tensor, nn.Parameter)]))

    def put(self, changes: Changes) -> None:
        for place, content in changes.items():
            place.put(content)

    def take(self) -> Changes:
        """Returns the changes since the module was made, and undoes them."""
        return self.take_tensors() | self.take_containers()

    def take_tensors(self) -> Changes:
        return {place: place.take() for place in self._others if place.is_changed()}

    def take_containers(self) -> Changes:
        """Reads no tensor's values, so Java may write the shared memory meanwhile."""
        if list(map(len, self._views)) == self._lengths and all(
                map(operator.is_, itertools.chain.from_iterable(self._views), self._items)):
            return {}
        return {place: place.take() for place in self._containers if place.is_changed()}

    def names(self, changes: Changes) -> list[str]:
        self.put(changes)
        names = [name for place in changes for name in place.names()]
        self.take()
        return names

    @staticmethod
    def is_among(tensor: Tensor, changes: Changes) -> bool:
        return any(getattr(place, "tensor", None) is tensor for place in changes)
