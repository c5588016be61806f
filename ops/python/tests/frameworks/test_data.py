"""The sampler, and the sharding of a framework's loaders."""
import pickle
import random
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from torch.utils.data import DataLoader, IterableDataset, get_worker_info

import starling
from starling._loaders import Sharding


def member(rank, size):
    return SimpleNamespace(rank=rank, size=size)


def sharded(loader, place):
    loader.sharding = Sharding(place)  # The loader is sharded only as long as this object lives.
    assert loader.sharding.apply([loader])
    return loader


class Stream(IterableDataset):
    first, stride = 0, 1

    def __iter__(self):
        return iter(range(self.first, 12, self.stride))


def split_among_workers(worker):
    info = get_worker_info()
    info.dataset.first, info.dataset.stride = worker, info.num_workers


@pytest.mark.parametrize("examples, size", [(12, 1), (12, 3), (13, 4), (2, 5), (0, 2)])
def test_the_samplers_shards_cover_the_data_set(examples, size):
    samplers = [starling.GossipSampler(range(examples), member(rank, size)) for rank in range(size)]
    shards = [list(sampler) for sampler in samplers]
    assert {index for shard in shards for index in shard} == set(range(examples))
    assert {len(shard) for shard in shards} == {len(samplers[0])} == {-(-examples // size)}


def test_the_sampler_follows_the_group_and_shuffles_each_epoch():
    place = member(0, 1)
    sampler = starling.GossipSampler(range(60), place)
    first, second = list(sampler), list(sampler)
    assert first != second and sorted(first) == sorted(second)
    sampler.set_epoch(0)
    place.rank, place.size = 1, 3
    assert list(sampler) == first[1::3]


def test_a_loader_with_workers_advances_the_samplers_epoch_once():
    sampler = starling.GossipSampler(range(8), member(0, 2))
    list(DataLoader(range(8), batch_size=None, sampler=sampler, num_workers=1))
    assert sampler.epoch == 1


def test_the_sampler_refuses_a_stream_and_a_rank():
    with pytest.raises(TypeError, match="Stream without a length"):
        starling.GossipSampler(Stream(), member(0, 1))
    with pytest.raises(TypeError, match="result of starling.join"):
        starling.GossipSampler(range(3), 0)


@pytest.mark.parametrize("batch_size", [None, 1])
def test_each_pass_of_the_members_covers_a_loader_once(batch_size):
    orders = [[int(batch) for batch in sharded(DataLoader(range(6), batch_size), member(rank, 3))] for rank in range(3)]
    assert orders == [[0, 3, 1, 4, 2, 5], [1, 4, 2, 5, 0, 3], [2, 5, 0, 3, 1, 4]]


@pytest.mark.parametrize("seed", range(20))
def test_a_loader_keeps_its_length_while_members_come_and_go(seed):
    generator, place = random.Random(seed), member(2, 4)
    loader = sharded(DataLoader(range(generator.randrange(30)), 3), place)
    batches = 0
    for batches, _ in enumerate(loader, 1):
        place.size = generator.randint(1, 12)
        place.rank = generator.randrange(place.size)
    assert batches == len(loader)


def test_a_stream_is_sharded_in_workers_and_keeps_its_own_split():
    def read(rank):
        loader = DataLoader(Stream(), None, num_workers=2, worker_init_fn=split_among_workers)
        return list(sharded(loader, member(rank, 2)))
    first, second = read(0), read(1)
    assert sorted(first[:6] + second[:6]) == sorted(first) == sorted(second) == list(range(12))


def test_a_sharded_stream_can_be_sent_to_a_spawned_worker():
    stream = sharded(DataLoader(Stream()), member(1, 2)).dataset
    assert list(pickle.loads(pickle.dumps(stream)))[:3] == [1, 3, 5]


def test_data_that_cannot_be_sharded_is_reported_once(caplog):
    sharding, batches = Sharding(member(0, 2)), [1, 2]
    assert not sharding.apply([batches]) and not sharding.apply([batches])
    assert caplog.text.count("same batches") == 1


def test_the_frameworks_are_optional():
    script = """if True:
        import sys, starling
        assert not {"torch", "lightning", "transformers"} & set(sys.modules)
        sys.modules.update(dict.fromkeys(["lightning", "pytorch_lightning", "transformers"]))
        for name in "lightning", "transformers":
            try:
                getattr(starling, name)
            except ImportError as error:
                print(error)"""
    output = subprocess.check_output([sys.executable, "-c", script], cwd=Path(__file__).parents[2], text=True)
    assert "pip install lightning" in output and "pip install 'transformers" in output
