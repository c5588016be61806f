"""Decides which tensors of a PyTorch module are mixed, copied at `join`, only compared, or left local."""
from __future__ import annotations

import hashlib
from typing import Any, Sequence

import torch
from torch import Tensor, nn

from ._exclusion import Exclusion
from ._log import LOG, listed
from ._torch_tensors import RUNNING_STATISTICS, Entry, entries, find_sharing, named_modules, smallest_within
from ._torch_wrappers import is_dtensor, plain, refuse_fsdp1, reshard

# Larger buffers are caches or quantized weights, which would slow down every join or exceed the limit of θ.
MAX_COPIED_BYTES = 128 << 20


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
        self.copied = smallest_within([*others, *(entry for entry in frozen if id(entry.tensor) in followers)],
                                      MAX_COPIED_BYTES)
        copied = set(self.copied)
        self.frozen = [entry for entry in frozen if entry not in copied]
        if local := [entry.name for entry in others if entry not in copied]:
            LOG.warning("starling: the buffers %s are sparse, quantized or too large to be copied from the group; make "
                        "sure that they are equal on all members, and name them in exclude", listed(local))
        self.sharded = [entry for entry in parameters if is_dtensor(entry.tensor)]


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
    sharing = find_sharing([entry.tensor for entry in parameters])
    for first, second in sharing.overlaps:
        raise TypeError(f"the parameters '{parameters[first].name}' and '{parameters[second].name}' overlap in part: "
                        "give each its own memory, or name one in exclude")
    return [entry for index, entry in enumerate(parameters) if index not in sharing.owners]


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
