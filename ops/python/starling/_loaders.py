"""Gives each member other batches of a DataLoader that a framework already holds.

Lightning and Transformers fix the length of an epoch, and with it the learning-rate schedule, before a callback can
join. So a loader keeps its length: in a group of n, a member goes n times through the loader's order, and each time
takes another n-th of it. Each such pass is an epoch of DDP.
"""
from __future__ import annotations

import contextlib
import itertools
from typing import Any, Iterator

import torch
from torch.utils.data import DataLoader, IterableDataset, IterDataPipe

from ._log import LOG
from ._member import Member


@contextlib.contextmanager
def replaced(owner: Any, name: str, value: Any) -> Iterator[None]:
    """Sets an instance attribute inside the block. It bypasses `__setattr__`, in which a DataLoader refuses changes."""
    attributes = vars(owner)
    previous = {name: attributes[name]} if name in attributes else {}
    attributes[name] = value
    try:
        yield
    finally:
        del attributes[name]
        attributes.update(previous)


class Sharding:
    """Shards loaders in place until `close`."""

    def __init__(self, member: Member) -> None:
        self._member = member
        self._loaders: list[Any] = []
        self._changes = contextlib.ExitStack()
        self._rank_and_size: torch.Tensor | None = None

    def apply(self, loaders: list[Any]) -> bool:
        """Shards these loaders instead of the previous ones, and returns whether their iterators must be made anew."""
        if [id(loader) for loader in loaders] == [id(loader) for loader in self._loaders]:
            return False
        self.close()
        self._loaders = loaders
        for loader in loaders:
            # A loader with a state saves its position in the order that sharding would change.
            if not isinstance(loader, DataLoader) or hasattr(loader, "state_dict") \
                    or isinstance(loader.dataset, IterDataPipe):
                LOG.warning("starling: cannot shard the training data, a %s, so members with the same seed train on "
                            "the same batches. Give each member other data, and pass shard=False",
                            type(loader).__name__)
                return False
        for loader in {id(loader): loader for loader in loaders}.values():
            self._shard(loader)
        return True

    def _shard(self, loader: Any) -> None:
        if isinstance(loader.dataset, IterableDataset):
            if self._rank_and_size is None:
                self._rank_and_size = torch.zeros(2, dtype=torch.int64).share_memory_()
            self.refresh()
            self._changes.enter_context(replaced(loader, "dataset", _Stream(loader.dataset, self._rank_and_size)))
        else:
            name = "sampler" if loader.batch_sampler is None else "batch_sampler"
            self._changes.enter_context(replaced(loader, name, _Batches(getattr(loader, name), self._member)))
        # Persistent workers keep the sampler and the data set with which they were started.
        loader._iterator = None
        self._changes.callback(setattr, loader, "_iterator", None)

    def refresh(self) -> None:
        """Passes the current rank and size to the worker processes that read a stream."""
        if self._rank_and_size is not None:
            self._rank_and_size.copy_(torch.tensor([self._member.rank, self._member.size]))

    def close(self) -> None:
        self._changes.close()
        self._loaders = []


class _Proxy:
    """Forwards attributes, such as `set_epoch` or those that a `worker_init_fn` sets, to the wrapped object."""

    def __init__(self, wrapped: Any, group: Any) -> None:
        vars(self).update(_wrapped=wrapped, _group=group)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__") or name == "_wrapped":  # pickle probes an empty instance
            raise AttributeError(name)
        return getattr(self._wrapped, name)

    def __setattr__(self, name: str, value: Any) -> None:
        setattr(self._wrapped, name, value)

    def __len__(self) -> int:
        return len(self._wrapped)


class _Batches(_Proxy):
    """A member's batches of a batch sampler. Rank and size are read for each batch, and the length stays exact."""

    def __iter__(self) -> Iterator[Any]:
        member = self._group
        try:
            remaining = len(self)
        except TypeError:
            yield from _passes(self._wrapped, lambda: (member.rank, member.size))
            return
        for turn in itertools.count():
            index = -1
            for index, batch in enumerate(self._wrapped):
                if remaining and (index - member.rank - turn) % member.size == 0:
                    remaining -= 1
                    yield batch
            if index < 0 or not remaining:
                return


class _Stream(_Proxy, IterableDataset):
    """A member's examples of an iterable data set."""

    def __iter__(self) -> Iterator[Any]:
        return _passes(self._wrapped, self._group.tolist)


def _passes(items: Any, rank_and_size: Any) -> Iterator[Any]:
    """Makes one pass per member over items of unknown number."""
    turn = 0
    while turn < rank_and_size()[1]:
        for index, item in enumerate(items):
            rank, size = rank_and_size()
            if (index - rank - turn) % size == 0:
                yield item
        turn += 1
