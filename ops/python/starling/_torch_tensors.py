"""Finds the tensors of a PyTorch module, and those that share memory. Used by `join`, the pickler and the worker."""
from __future__ import annotations

import sys
from dataclasses import dataclass
from typing import Iterator, NamedTuple, Sequence

import torch
from torch import Tensor, nn

from ._torch_wrappers import is_dtensor, plain

RUNNING_STATISTICS = ("running_mean", "running_var")


@dataclass(frozen=True, eq=False)
class Entry:
    """A tensor of the model, and its place there."""

    name: str
    module: nn.Module
    key: str
    parameter: Tensor | None

    @property
    def tensor(self) -> Tensor:
        """A buffer is looked up on each use, because `model.to(...)` replaces it."""
        return getattr(self.module, self.key) if self.parameter is None else self.parameter

    @property
    def memory(self) -> Tensor:
        """The tensor that holds the values, which is another one for a wrapper such as a DTensor."""
        return plain(self.tensor)


def unwrapped(module: nn.Module) -> nn.Module:
    """Returns the module inside torch.compile, DistributedDataParallel, DataParallel and Opacus's wrapper."""
    opacus = getattr(sys.modules.get("opacus"), "GradSampleModule", None)
    if isinstance(module, (nn.DataParallel, nn.parallel.DistributedDataParallel)):
        return unwrapped(module.module)
    inner = "_module" if opacus and isinstance(module, opacus) else "_orig_mod"
    return unwrapped(getattr(module, inner)) if inner in module._modules else module


def named_modules(module: nn.Module, prefix: str = "", path: tuple[int, ...] = (),
                  unwraps: bool = True) -> Iterator[tuple[str, nn.Module]]:
    """Yields each submodule under each of its names, which end with a dot.

    Args:
        unwraps: whether the names leave out wrappers; otherwise they are those of the `state_dict`.
    """
    module = unwrapped(module) if unwraps else module
    if id(module) not in path:
        yield prefix, module
        for name, child in module._modules.items():
            if child is not None:
                yield from named_modules(child, f"{prefix}{name}.", (*path, id(module)), unwraps)


def entries(model: nn.Module, prefix: str = "", unwraps: bool = True) -> Iterator[Entry]:
    """Yields each parameter and buffer under each of its names."""
    for path, module in named_modules(model, prefix, unwraps=unwraps):
        for key, parameter in module._parameters.items():
            if parameter is not None:
                yield Entry(path + key, module, key, parameter)
        for key, buffer in module._buffers.items():
            if buffer is not None:
                yield Entry(path + key, module, key, None)


def is_strided(tensor: Tensor) -> bool:
    """Whether a tensor has ordinary memory."""
    return (tensor.layout == torch.strided and not nn.parameter.is_lazy(tensor)
            and not (tensor.is_quantized or tensor.is_meta or tensor.is_nested))


def is_dense(tensor: Tensor) -> bool:
    """Whether a tensor has values, in ordinary memory."""
    return is_strided(tensor) and tensor.numel() > 0


class Sharing(NamedTuple):
    """How some tensors share memory, by their indices.

    Attributes:
        owners: for each tensor that lies in the memory of another one, the tensor whose dense memory it is.
        overlaps: the pairs that overlap only in part.
    """

    owners: dict[int, int]
    overlaps: list[tuple[int, int]]


def find_sharing(tensors: Sequence[Tensor]) -> Sharing:
    """Of several tensors that cover the same memory, the first one owns it."""
    found = Sharing({}, [])
    # A wrapper has the address 0, and all ranks must keep the same shards, also empty ones.
    memories = {index: plain(tensor) for index, tensor in enumerate(tensors)
                if is_dense(tensor) and not is_dtensor(tensor) and plain(tensor).data_ptr()}
    extents = {index: 1 + sum((size - 1) * stride for size, stride in zip(memory.shape, memory.stride()))
               for index, memory in memories.items()}
    latest: dict[torch.device, tuple[int, int]] = {}
    for index in sorted(memories, key=lambda each: (memories[each].data_ptr(), -extents[each],
                                                    extents[each] != memories[each].numel())):
        memory = memories[index]
        end = memory.data_ptr() + extents[index] * memory.element_size()
        owner, owner_end = latest.get(memory.device, (index, 0))
        if end <= owner_end:
            found.owners[index] = owner
        elif memory.data_ptr() < owner_end:
            found.overlaps.append((owner, index))
        elif extents[index] == memory.numel():
            latest[memory.device] = (index, end)
    return found


class Alias(NamedTuple):
    """A tensor in the memory of another one of its type. `offset` counts values from the owner's first."""

    tensor: Tensor
    owner: Tensor
    shape: tuple[int, ...]
    strides: tuple[int, ...]
    offset: int

    def view_of(self, owner: Tensor) -> Tensor:
        """Returns the same place in a tensor that has the owner's shape and strides."""
        return owner.as_strided(self.shape, self.strides, owner.storage_offset() + self.offset)


def find_aliases(tensors: Sequence[Tensor]) -> list[Alias]:
    """Returns what a copy of distinct tensors needs to share memory as they do."""
    pairs = [(tensors[index], tensors[owner]) for index, owner in find_sharing(tensors).owners.items()]
    return [Alias(tensor, owner, tuple(tensor.shape), tuple(tensor.stride()),
                  (tensor.data_ptr() - owner.data_ptr()) // tensor.element_size())
            for tensor, owner in pairs if tensor.dtype == owner.dtype]


def smallest_within(candidates: Sequence[Entry], limit_bytes: int) -> list[Entry]:
    """Returns the smallest dense tensors that together keep to a limit, in their given order."""
    sizes = {entry: entry.tensor.numel() * entry.tensor.element_size() for entry in candidates
             if entry.tensor.layout == torch.strided and not entry.tensor.is_quantized and not is_dtensor(entry.tensor)}
    chosen, total_bytes = set(), 0
    for entry in sorted(sizes, key=sizes.__getitem__):
        total_bytes += sizes[entry]
        if total_bytes <= limit_bytes:
            chosen.add(entry)
    return [entry for entry in candidates if entry in chosen]
