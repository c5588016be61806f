"""A sampler that shards a data set by the live members."""
from __future__ import annotations

from typing import Any, Iterator, Sized

from ._member import Member


class GossipSampler:
    """PyTorch's `DistributedSampler`, with the rank and the size that the group has when an epoch begins.

        loader = DataLoader(dataset, batch_size=32, sampler=starling.GossipSampler(dataset, gossip))

    Each iteration is a new epoch with a new order. Members in the same epoch have disjoint shards, except for the few
    examples that pad the shards to equal length. The length changes when members come and go. The callbacks for
    Lightning and Transformers do not need this sampler. The ranks of a `process_group` divide their member's shard.

    Args:
        dataset: the whole data set, which is the same on all members.
        member: the result of `join`.
        shuffle: whether each epoch has a random order.
        seed: the seed of that order, which must be the same on all members.
        drop_last: whether the shards are cut to equal length instead of padded.
    """

    def __init__(self, dataset: Sized, member: Member, shuffle: bool = True, seed: int = 0,
                 drop_last: bool = False) -> None:
        if not hasattr(dataset, "__len__"):
            raise TypeError(f"the data set is a {type(dataset).__name__} without a length, but must be map-style")
        if not hasattr(member, "rank"):
            raise TypeError(f"the member is a {type(member).__name__}, but must be the result of starling.join")
        self.dataset, self.member = dataset, member
        self.shuffle, self.seed, self.drop_last = shuffle, seed, drop_last
        self.epoch = 0

    def set_epoch(self, epoch: int) -> None:
        """Sets the epoch of the next iteration, as is needed after resuming."""
        self.epoch = epoch

    def __iter__(self) -> Iterator[int]:
        # A generator, because a DataLoader with workers also creates an iterator that it never reads.
        shard = self._shard()
        self.epoch += 1
        yield from shard

    def __len__(self) -> int:
        return len(self._shard())

    def _shard(self) -> Any:
        from torch.utils.data import DistributedSampler
        dataset: Any = self.dataset
        size = self.member.size
        # The group may grow between the two reads.
        shard: Any = DistributedSampler(dataset, size, self.member.rank % size, self.shuffle, self.seed, self.drop_last)
        shard.set_epoch(self.epoch)
        index, ranks = getattr(self.member, "_position_in_member", (0, 1))
        if ranks == 1:
            return shard
        indices: Any = list(shard)
        own: Any = DistributedSampler(indices, ranks, index, False, drop_last=self.drop_last)
        return [indices[each] for each in own]
