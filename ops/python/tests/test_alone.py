"""A member without peers."""
import contextlib
import copy
import io
import os
import stat
import warnings

import pytest
import torch
from support import Trainer, differing, has_ended

import starling


def saved(model):
    file = io.BytesIO()
    torch.save(model.state_dict(), file)
    return file.getvalue()


def is_shared_file(path):
    """Some builds of Python lack memfd_create, and use an unnamed file in /dev/shm."""
    return "memfd:starling" in path or "/dev/shm/#" in path


def shared_files():
    with open("/proc/self/maps") as maps:
        return list(filter(is_shared_file, maps))


def modes_of_shared_files(pid):
    """The process opens and closes sockets meanwhile."""
    for entry in os.scandir(f"/proc/{pid}/fd"):
        with contextlib.suppress(FileNotFoundError):
            if is_shared_file(os.readlink(entry)):
                yield stat.S_IMODE(os.stat(entry).st_mode)


def test_training_is_bit_equal_to_the_bare_loop_from_join_to_after_leave(group):
    bare, joined = Trainer(seed=1), Trainer(seed=1)
    mappings_before = shared_files()

    def train(steps):
        for _ in range(steps):
            bare.step()
            joined.step()
        assert differing(bare.model, joined.model) == set()

    with starling.join(joined.model, joined.optimizer, **group) as gossip, warnings.catch_warnings():
        warnings.simplefilter("error")  # such as the scheduler's warning about a replaced optimizer.step
        train(20)
        assert (gossip.rank, gossip.size, gossip.stats()["steps"]) == (0, 1, 20)
        assert joined.model.head.weight is joined.model.embedding.weight
        assert joined.model.transposed.data_ptr() == joined.model.matrix.data_ptr()
        assert joined.model.convolution.weight.is_contiguous(memory_format=torch.channels_last)

        assert len(saved(joined.model)) == len(saved(bare.model))
        assert differing(copy.deepcopy(joined.model), bare.model) == set()
        checkpoint = saved(Trainer(seed=2).model)
        for trainer in (bare, joined):
            trainer.model.load_state_dict(torch.load(io.BytesIO(checkpoint)))
        train(5)

        with gossip.paused(), pytest.raises(starling.StarlingError, match="inside paused"):
            gossip.finish()
        assert gossip.finish() == 1
        train(5)

        node = gossip.stats()["node_pid"]
        assert set(modes_of_shared_files(node)) == {0o600}

    assert has_ended(node)
    assert shared_files() == mappings_before
    train(5)
    assert gossip.stats()["pushes_applied"] <= 1
    gossip.leave()
