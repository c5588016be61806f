"""Checks that the ranks of a process group hold one PyTorch model, as replicas or as shards."""
from __future__ import annotations

from typing import Any

from ._errors import StarlingError
from ._parameters import Parameters
from ._rank_parameters import RankParameters
from ._ranks import Ranks
from ._shards import Shard, Shards
from ._torch_selection import Selection
from ._torch_wrappers import local_range


def refuse_shards(selection: Selection) -> None:
    if selection.sharded:
        raise TypeError(f"parameter '{selection.sharded[0].name}' is a sharded DTensor, so this process holds only a "
                        "part of the model: pass process_group to join, on all ranks of the machine")


def combine(ranks: Ranks, selection: Selection, local: Parameters) -> RankParameters:
    """Connects the ranks, which must call it together."""
    for entry in selection.sharded:
        tensor: Any = entry.tensor
        if others := set(tensor.device_mesh.mesh.flatten().tolist()) - set(ranks.global_ranks):
            raise ValueError(f"parameter '{entry.name}' has a shard on rank {min(others)}, but process_group lacks "
                             "that rank: shard the model within each machine, and pass the group of that mesh")
    if selection.sharded:
        is_leader = ranks.index == 0
        ranges = [(local_range(entry.name, entry.tensor), entry.tensor.numel())
                  for entry in [*selection.trained, *selection.statistics]]
        local = Shards(local, [Shard(own, is_leader or len(own) < total) for own, total in ranges], is_leader)
    layout = local.layout()
    _require_equal(ranks.gather([tensor for role in layout.values() for tensor in role]))
    ranks.connect()
    return RankParameters(ranks, local, layout, bool(selection.sharded))


def _require_equal(layouts: list[list[dict[str, Any]]]) -> None:
    for rank, layout in enumerate(layouts):
        for own, leaders in zip([*layout, None], [*layouts[0], None]):
            if own != leaders:
                raise StarlingError(f"the ranks of process_group must hold the same model, but rank {rank} has "
                                    f"{own or 'no further tensor'} where rank 0 has {leaders or 'no further tensor'}")
