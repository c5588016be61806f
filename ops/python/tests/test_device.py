"""The worker's side of a device. `cpu:0` takes the path of a GPU."""
import contextlib
import os
import random
import struct

import numpy
import pytest
import torch

import starling

pytest.importorskip("cloudpickle")


@pytest.mark.skipif(len(os.sched_getaffinity(0)) < 2, reason="there is no other core to read ahead on")
def test_a_dataset_is_read_ahead_in_another_process_with_the_same_result(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    log = str(tmp_path / "readers")

    class Noisy(torch.utils.data.Dataset):
        def __len__(self):
            return 600

        def __getitem__(self, index):
            with open(log, "a") as file:
                print(os.getpgrp() != os.getpid() and "STARLING_WORKER" in os.environ, file=file)
            return torch.randn(4) + random.random() + numpy.random.rand() + index % 2, index % 2

    def weights(device):
        open(log, "w").close()
        run = starling.simulate(Noisy(), model=lambda: torch.nn.Sequential(torch.nn.Dropout(), torch.nn.Linear(4, 2)),
                                device=device, learners=2, updates=30, split="iid", batch_size=8, no_baselines=True,
                                output__report=False, out=device.replace(":", ""))
        with open(log) as file:
            return numpy.load(run.directory / "model.npy"), file.read().count("True")

    (plain, plainly_ahead), (queued, ahead) = weights("cpu"), weights("cpu:0")

    assert queued == pytest.approx(plain, abs=1e-5)
    assert plainly_ahead == 0
    assert ahead >= 50 * 8  # all but the first batch of each learner and epoch


def test_workers_take_the_lowest_turn_that_is_free():
    from starling_worker.device import take_turn
    with contextlib.ExitStack() as first, contextlib.ExitStack() as others:
        turns = [take_turn(first), take_turn(others)]
        first.close()

        assert turns[0] < turns[1]
        assert take_turn(others) == turns[0]


def test_a_vector_that_does_not_fit_is_refused_with_the_memory_in_use(monkeypatch):
    from starling_worker import Refusal
    from starling_worker.vectors import Vectors
    vectors = Vectors(None, None, None)
    vectors.run(struct.pack("=iiq", 0, 1 << 20, 1 << 32))

    def full(*arguments, **keywords):
        raise RuntimeError("out of memory\nmore advice")

    monkeypatch.setattr(torch, "zeros", full)
    with pytest.raises(Refusal, match=r"another vector of 8 MiB beside the learners' 4 MiB.*\(out of memory\)"):
        vectors.run(struct.pack("=iiq", 0, 2 << 20, 2 << 32))
