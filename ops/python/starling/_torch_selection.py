"""Decides which tensors of a PyTorch module are mixed, copied at `join`, only compared, or left local."""
from __future__ import annotations

import hashlib
import sys
from dataclasses import dataclass
from typing import Any, Iterator, Sequence

import torch
from torch import Tensor, nn

from ._exclusion import Exclusion
from ._log import LOG, listed
from ._torch_wrappers import is_dtensor, plain, refuse_fsdp1, reshard

RUNNING_STATISTICS = ("running_mean", "running_var")
# Larger buffers are caches or quantized weights, which would slow down every join or exceed the limit of θ.
MAX_COPIED_BYTES = 128 << 20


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


class Selection:
    """The model's tensors by their role. A tied tensor appears once."""

    def __init__(self, model: nn.Module, buffers: bool | str, exclusion: Exclusion) -> None:
        if isinstance(buffers, str) and buffers not in ("all", "statistics"):
            raise ValueError(f'buffers is "{buffers}", but must be True, False, "all" or "statistics"')
        refuse_fsdp1(model)
        reshard(model)
        self.reports_buffers = buffers != "all"
        self.model = model
        self.exclusion = exclusion
        exclusion.require_matches([entry.name for entry in entries(model)])
        included = included_entries(model, exclusion)
        for entry in included:
            _require_supported(entry)
        included = [entry for entry in included if entry.tensor.numel()]
        parameters = [entry for entry in included if entry.parameter is not None]
        others = [entry for entry in included if entry.parameter is None and buffers]
        self.trained = without_aliases([entry for entry in parameters if entry.tensor.requires_grad])
        self.statistics = [entry for entry in others if entry.key in RUNNING_STATISTICS and _is_real(entry.tensor)]
        frozen = [entry for entry in parameters if not entry.tensor.requires_grad]
        followers = _follower_parameters(model)
        statistics = set(self.statistics)
        others = [entry for entry in others
                  if entry not in statistics and not entry.tensor.is_meta and buffers != "statistics"]
        self.copied = _within_limit([*others, *(entry for entry in frozen if id(entry.tensor) in followers)])
        copied = set(self.copied)
        self.frozen = [entry for entry in frozen if entry not in copied]
        if local := [entry.name for entry in others if entry not in copied]:
            LOG.warning("starling: the buffers %s are sparse, quantized or too large to be copied from the group; make "
                        "sure that they are equal on all members, and name them in exclude", listed(local))
        self.sharded = [entry for entry in parameters if is_dtensor(entry.tensor)]


def unwrapped(module: nn.Module) -> nn.Module:
    """Returns the module inside torch.compile, DistributedDataParallel, DataParallel and Opacus's wrapper."""
    opacus = getattr(sys.modules.get("opacus"), "GradSampleModule", None)
    if isinstance(module, (nn.DataParallel, nn.parallel.DistributedDataParallel)):
        return unwrapped(module.module)
    inner = "_module" if opacus and isinstance(module, opacus) else "_orig_mod"
    return unwrapped(getattr(module, inner)) if inner in module._modules else module


def named_modules(module: nn.Module, prefix: str = "", path: tuple[int, ...] = ()) -> Iterator[tuple[str, nn.Module]]:
    """Yields each submodule under each of its names, which end with a dot and leave out wrappers."""
    module = unwrapped(module)
    if id(module) not in path:
        yield prefix, module
        for name, child in module._modules.items():
            if child is not None:
                yield from named_modules(child, f"{prefix}{name}.", (*path, id(module)))


def entries(model: nn.Module) -> Iterator[Entry]:
    """Yields each parameter and buffer under each of its names."""
    for prefix, module in named_modules(model):
        for key, parameter in module._parameters.items():
            if parameter is not None:
                yield Entry(prefix + key, module, key, parameter)
        for key, buffer in module._buffers.items():
            if buffer is not None:
                yield Entry(prefix + key, module, key, None)


def included_entries(model: nn.Module, exclusion: Exclusion) -> list[Entry]:
    """Returns each tensor under its first name, unless one of its names is excluded."""
    first: dict[int, Entry] = {}
    excluded = set()
    for entry in entries(model):
        first.setdefault(id(entry.tensor), entry)
        if exclusion.matches(entry.name):
            excluded.add(id(entry.tensor))
    return [entry for identity, entry in first.items() if identity not in excluded]


def without_aliases(parameters: Sequence[Entry]) -> list[Entry]:
    """Drops each parameter that lies in the memory of another one, because it would get each move twice."""
    aliases = set()
    dense: dict[torch.device, tuple[Entry, int]] = {}
    for entry in sorted(parameters, key=lambda each: (each.memory.data_ptr(), -each.memory.numel())):
        tensor = entry.memory
        # A wrapper has the address 0, and all ranks must keep the same shards, also empty ones.
        if not tensor.data_ptr() or is_dtensor(entry.tensor):
            continue
        extent = 1 + sum((size - 1) * stride for size, stride in zip(tensor.shape, tensor.stride()))
        end = tensor.data_ptr() + extent * tensor.element_size()
        outer, outer_end = dense.get(tensor.device, (entry, 0))
        if end <= outer_end:
            aliases.add(entry)
        elif tensor.data_ptr() < outer_end:
            raise TypeError(f"the parameters '{outer.name}' and '{entry.name}' overlap in part: "
                            "give each its own memory, or name one in exclude")
        elif extent == tensor.numel():
            dense[tensor.device] = (entry, end)
    return [entry for entry in parameters if entry not in aliases]


def dense_strides(tensor: Tensor) -> tuple[int, ...]:
    """Returns strides without gaps or overlaps that keep the memory format, such as channels_last."""
    return tuple(torch.empty_like(tensor, device="meta").stride())


def describe(entry: Entry) -> dict[str, Any]:
    """Returns a tensor's entry in the layout. θ has its values in memory order, so members must agree on that."""
    tensor = entry.tensor
    memory_format = "" if tensor.is_contiguous() else f" with strides {dense_strides(tensor)}"
    return {"name": entry.name, "shape": list(tensor.shape), "type": type_name(tensor) + memory_format}


def type_name(tensor: Tensor) -> str:
    return str(tensor.dtype).removeprefix("torch.")


def digest(tensor: Any) -> str:
    """Returns a hash of the values. For a DTensor, all ranks must call it together."""
    # An offloaded shard lies on the CPU, from where NCCL cannot gather it.
    tensor = plain(tensor.to(tensor.device_mesh.device_type).full_tensor() if is_dtensor(tensor) else tensor)
    content = bytearray(tensor.numel() * tensor.element_size())
    torch.frombuffer(content, dtype=tensor.dtype).copy_(tensor.detach().reshape(-1))
    return hashlib.sha256(content).hexdigest()[:16]


def _require_supported(entry: Entry) -> None:
    name, tensor = entry.name, entry.tensor
    if nn.parameter.is_lazy(tensor):
        raise TypeError(f"'{name}' belongs to a lazy module and has no shape yet: run one forward pass before join")
    if entry.parameter is None:
        return
    if tensor.is_meta or tensor.layout != torch.strided:
        raise TypeError(f"parameter '{name}' is sparse or on the meta device, but must be a dense tensor with data")
    if tensor.requires_grad and not tensor.is_floating_point():
        raise TypeError(f"parameter '{name}' has the type {tensor.dtype}, but must have a real floating-point type")


def _is_real(tensor: Tensor) -> bool:
    return tensor.is_floating_point() and not tensor.is_meta


def _follower_parameters(model: nn.Module) -> set[int]:
    """Returns the ids of the parameters of frozen twins of a trained sibling, such as an EMA teacher.

    Such a module changes without gradients, so a hash would refuse every member that joins later. The layers of a
    stack are alike too, but do not follow each other.
    """
    found = set()
    for _, parent in named_modules(model):
        children = [list(child.parameters()) for name, child in parent.named_children() if not name.isdigit()]
        children = [child for child in children if not any(map(nn.parameter.is_lazy, child))]
        trained = [[each.shape for each in child] for child in children if any(each.requires_grad for each in child)]
        for child in children:
            if not any(each.requires_grad for each in child) and [each.shape for each in child] in trained:
                found |= {id(each) for each in child}
    return found


def _within_limit(candidates: Sequence[Entry]) -> list[Entry]:
    """Returns the smallest dense tensors that together have at most MAX_COPIED_BYTES, in their given order."""
    sizes = {entry: entry.tensor.numel() * entry.tensor.element_size() for entry in candidates
             if entry.tensor.layout == torch.strided and not entry.tensor.is_quantized and not is_dtensor(entry.tensor)}
    chosen, total_bytes = set(), 0
    for entry in sorted(sizes, key=sizes.__getitem__):
        total_bytes += sizes[entry]
        if total_bytes <= MAX_COPIED_BYTES:
            chosen.add(entry)
    return [entry for entry in candidates if entry in chosen]
