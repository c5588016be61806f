"""Finds the values of tensor subclasses that have no memory of their own, such as the DTensors of FSDP2."""
from __future__ import annotations

import sys
from typing import Any

from torch import Tensor, nn


def is_dtensor(tensor: Tensor) -> bool:
    return type(tensor).__name__ == "DTensor"


def plain(tensor: Any) -> Tensor:
    """Returns the tensor that holds the values in this process: a DTensor's shard, or the tensor inside a wrapper.

    A wrapper that does not hold exactly one tensor of its own shape and type is returned as it is.
    """
    if type(tensor) in (Tensor, nn.Parameter):
        return tensor
    if is_dtensor(tensor):
        return plain(tensor._local_tensor)
    if tensor.data_ptr():
        return tensor
    names = tensor.__tensor_flatten__()[0] if hasattr(tensor, "__tensor_flatten__") else vars(tensor)
    inner = [each for name in names if isinstance(each := getattr(tensor, name), Tensor)
             and (each.shape, each.dtype) == (tensor.shape, tensor.dtype)]
    return plain(inner[0]) if len(inner) == 1 else tensor


def local_range(name: str, tensor: Any) -> range:
    """Returns the indices of this process's values among all values of the tensor, in row-major order."""
    if not is_dtensor(tensor) or all(each.is_replicate() for each in tensor.placements):
        return range(tensor.numel())
    rows, mesh = range(len(tensor)), tensor.device_mesh
    for dimension, placement in enumerate(tensor.placements):
        if type(placement).__name__ == "Shard" and placement.dim == 0:
            chunk, index = -(-len(rows) // mesh.size(dimension)), mesh.get_local_rank(dimension)
            rows = rows[index * chunk:(index + 1) * chunk]
        elif not placement.is_replicate():
            raise TypeError(f"parameter '{name}' has the placements {tensor.placements}, but must be replicated or "
                            "sharded along its first dimension, as fully_shard does by default")
    row_length = tensor.numel() // len(tensor)
    return range(rows.start * row_length, rows.stop * row_length)


def reshard(model: nn.Module) -> None:
    """Frees the gathered parameters that FSDP2 keeps after an evaluation. They would hide a change of the shards."""
    if sharded := getattr(sys.modules.get("torch.distributed.fsdp"), "FSDPModule", None):
        for module in model.modules():
            if isinstance(module, sharded):
                module.reshard()


def refuse_fsdp1(model: nn.Module) -> None:
    """Its shards are ordinary parameters, of equal shape on all ranks, so gossip would average different shards."""
    wrapper = getattr(sys.modules.get("torch.distributed.fsdp"), "FullyShardedDataParallel", None)
    if wrapper and (any(isinstance(each, wrapper) for each in model.modules())
                    or any(getattr(each, "_fsdp_flattened", False) for each in model.parameters())):
        raise TypeError("the model is sharded by FullyShardedDataParallel (FSDP1), which is not supported: use "
                        "fully_shard (FSDP2) or DistributedDataParallel, and pass process_group to join")
