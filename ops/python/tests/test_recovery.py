"""The trainer's part when its model is replaced, and when its job restarts it."""
import contextlib
import copy
import io
import json
import math
import os
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
import torch
from support import TIMEOUT_SECONDS, until, warnings_in
from torch import nn

from starling import StarlingError
from starling import _shared_file as header
from starling._job_record import JobFolder, MemberRecord, Status
from starling._torch_rounding import StochasticAdder


def replace_with_ones(node):
    node.assign(0, np.ones(node.length))
    node.words[header.RESETS] += 1


@pytest.mark.parametrize("create", [
    torch.optim.Adam, torch.optim.RMSprop, torch.optim.Adagrad,
    lambda parameters: torch.optim.SGD(parameters, 0.1, momentum=0.9)])
def test_after_a_reset_no_gradient_of_the_diverged_weights_reaches_the_model(fake, caplog, create):
    model = nn.Linear(2, 1, bias=False)
    optimizer = create(model.parameters())
    member, node = fake(model, optimizer)

    def backward():
        optimizer.zero_grad()
        model(torch.ones(2)).square().backward()

    model.weight.data[0, 0] = math.nan
    backward()
    optimizer.step()
    backward()
    replace_with_ones(node)
    optimizer.step()
    assert model.weight.tolist() == [[1, 1]] and member.stats()["resets"] == 1
    assert "127.0.0.1:1, had diverged, and was replaced" in warnings_in(caplog)
    backward()
    optimizer.step()
    assert 0 < model.weight.min() and model.weight.max() < 1


class Smoothed(torch.optim.Optimizer):
    """Keeps a mean of the gradients under a key of its own, or in its parameter group."""

    def __init__(self, parameters, place):
        super().__init__(parameters, {})
        self.place, (self.weight,) = place, self.param_groups[0]["params"]
        if place == "eager":
            self.state[self.weight]["mean"] = torch.zeros_like(self.weight)

    def step(self):
        state = self.param_groups[0] if self.place == "group" else self.state[self.weight]
        if self.place != "eager":
            state.setdefault("mean", torch.zeros_like(self.weight))
        self.weight.data -= 0.01 * state["mean"].lerp_(self.weight.grad, 0.5)


def step_with(optimizer, gradient):
    weight, = optimizer.param_groups[0]["params"]
    weight.grad = torch.full_like(weight, gradient)
    optimizer.step()


@pytest.mark.parametrize("create", [
    lambda parameters: Smoothed(parameters, "lazy"), lambda parameters: Smoothed(parameters, "eager"),
    *(getattr(torch.optim, name) for name in ("ASGD", "Rprop", "NAdam", "Adafactor", "Muon")
      if hasattr(torch.optim, name))])
def test_one_reset_repairs_an_optimizer_wherever_its_state_keeps_the_nan(fake, create):
    model = nn.Linear(2, 2, bias=False)
    optimizer = create(model.parameters())
    _, node = fake(model, optimizer)
    for gradient in (1, math.nan):
        step_with(optimizer, gradient)
    replace_with_ones(node)
    for _ in range(3):
        step_with(optimizer, 1)
    assert 0.9 < model.weight.min() and model.weight.max() < 1


def test_a_member_whose_optimizer_cannot_be_repaired_stops_with_the_reason(fake):
    model = nn.Linear(2, 2, bias=False)
    optimizer = Smoothed(model.parameters(), "group")
    _, node = fake(model, optimizer)
    for gradient in (math.nan, 1, 1):
        step_with(optimizer, gradient)
        replace_with_ones(node)
    with pytest.raises(StarlingError, match="cannot recover .* step of Smoothed a parameter held NaN"):
        step_with(optimizer, 1)


@pytest.mark.parametrize("exclude", [[], ["bias"]])
def test_with_a_closure_an_unshared_nan_stops_the_member_but_bad_batches_do_not(fake, exclude):
    model = nn.Linear(2, 1)
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    member, node = fake(model, optimizer, exclude=exclude)
    with pytest.raises(StarlingError, match="is not shared") if exclude else contextlib.nullcontext():
        for value in [math.nan] + [1.0 if exclude else math.nan] * 3:
            optimizer.step(lambda: model(torch.full((2,), value)).square().backward())
            replace_with_ones(node)
    assert member.stats()["resets"] == (3 if exclude else 4)


def test_a_frozen_mask_of_infinities_does_not_make_resets_count_as_failed(fake):
    model = nn.Linear(2, 2, bias=False)
    model.mask = nn.Parameter(torch.full((2, 2), -math.inf).triu(1), requires_grad=False)
    optimizer = torch.optim.Adam(model.parameters())
    member, node = fake(model, optimizer)
    for _ in range(4):
        model.weight.grad = torch.full((2, 2), math.nan)
        optimizer.step()
        node.assign(0, np.ones(4))
        node.words[header.RESETS] += 1
        optimizer.step()
    assert model.weight.tolist() == [[1, 1]] * 2 and member.stats()["resets"] == 4


@pytest.mark.parametrize("dtype", [torch.bfloat16, torch.float16])
@pytest.mark.parametrize("bits", [0x7FFFFFFF, -1])
def test_rounding_to_16_bits_keeps_a_nan_with_any_bits(dtype, bits):
    weights = torch.ones(64, dtype=dtype)
    StochasticAdder().add([weights], [64], torch.full((64,), bits, dtype=torch.int32).view(torch.float32))
    assert weights.isnan().all()


@pytest.mark.parametrize("diverged", [math.nan, math.inf, 1e30])
def test_a_reset_also_repairs_the_weights_of_an_optimizer_whose_backward_pass_is_pending(fake, diverged):
    generator, critic = model = nn.Sequential(nn.Linear(2, 2), nn.Linear(2, 2))
    optimizers = [torch.optim.SGD(part.parameters(), 0.1, momentum=0.9) for part in model]
    _, node = fake(model, optimizers)
    node.add(0, np.full(node.length, 0.5))
    optimizers[1].step()  # The generator's move now waits.
    generator.weight.data.fill_(diverged)
    sample = generator(torch.ones(2, requires_grad=True))
    replace_with_ones(node)
    optimizers[1].step()
    critic(sample).square().sum().backward()
    optimizers[0].step()
    assert {value for each in model.parameters() for value in each.flatten().tolist()} == {1}
    model.zero_grad()
    model(torch.ones(2)).sum().backward()
    optimizers[0].step()
    assert generator.bias.tolist() == pytest.approx([0.8, 0.8])


def test_after_a_reset_the_update_of_an_array_is_dropped_once(fake):
    weights = np.full(3, math.nan)
    member, node = fake(weights)
    replace_with_ones(node)
    for expected in (1, 0.5):
        gradient = weights.copy()
        with member.step():
            weights -= gradient / 2
        assert weights.tolist() == [expected] * 3


def test_loads_and_pauses_are_declared_to_the_node_but_not_those_of_a_copy(fake):
    model = nn.Sequential(nn.Linear(2, 2), nn.Linear(2, 1).requires_grad_(False))
    member, node = fake(model)

    def is_declared(action):
        before = node.words[header.LOADS]
        action()
        return node.words[header.LOADS] > before

    def pause():
        with member.paused():
            pass

    file = io.BytesIO()
    torch.save(model, file, _use_new_zipfile_serialization=False)
    assert b"starling._" not in file.getvalue()
    for module, expected in ((model, True), (model[0], True), (model[1], False), (copy.deepcopy(model), False)):
        assert is_declared(lambda: module.load_state_dict(module.state_dict())) == expected
    assert is_declared(pause)
    member.leave()
    assert not model[0]._load_state_dict_post_hooks

    member, node = fake(model, check_jumps=False)
    pause()
    assert node.words[header.LOADS] == -1


@pytest.fixture
def job(monkeypatch, tmp_path):
    """Makes this process the restarted member 0 of two."""
    for name, value in {"JOB_FOLDER": tmp_path, "LOCAL_RANK": 0, "LOCAL_SIZE": 2, "RESTARTS": 1}.items():
        monkeypatch.setenv(f"STARLING_{name}", str(value))
    monkeypatch.setattr(MemberRecord, "has_joined_before", False)
    return JobFolder(str(tmp_path))


@pytest.mark.parametrize("sibling, refusal", [(Status("g", has_ended=True), None), (Status(), "group g has finished")])
def test_a_restart_after_the_end_exits_whether_its_job_or_its_node_knows(fake, job, sibling, refusal):
    job.write(1, sibling)
    with pytest.raises(SystemExit) as exit:
        fake(np.ones(1), group="g", refusal=refusal)
    assert exit.value.code == 0 and job.read(0).is_late


def test_a_restart_joins_another_group_and_may_then_begin_a_further_phase(fake, job):
    job.write(1, Status("g", has_ended=True))
    assert fake(np.ones(1), group="other")[1].words[header.RESTARTED] == 1
    assert fake(np.ones(1), group="g")[1].words[header.RESTARTED] == 0


def test_a_restart_that_had_peers_on_other_machines_does_not_train_alone(fake, job):
    job.write(0, Status("g", size=3))
    with pytest.raises(StarlingError):
        fake(np.ones(1), group="g", refusal="could not join")
    assert "--min-members=2" in fake.nodes[0].command and job.read(0).is_late


@pytest.mark.parametrize("steps, error, has_ended", [
    (0, None, True), (0, SystemExit(0), True), (1, None, False), (0, MemoryError(), False)])
def test_training_ends_when_a_member_leaves_after_finish_without_a_step_or_an_error(
        fake, job, steps, error, has_ended):
    member, node = fake(np.ones(1), group="g")
    node.words[header.FINISHED] = node.words[header.CONSENSUS_SIZE] = 1
    with pytest.raises(type(error) if error else StopIteration):
        with member:
            member.finish()
            for _ in range(steps):
                node.read(member)
                until(lambda: not job.read(0).has_finished)
            if error:
                raise error
        raise StopIteration
    assert job.has_ended("g", ranks=2) == has_ended


SCRIPT = """
import json, os, pathlib, time, numpy, starling
def await_file(name):
    while not os.path.exists(name):
        time.sleep(0.01)
weights, rank = numpy.zeros(4, "float32"), os.environ["STARLING_LOCAL_RANK"]
if os.environ["STARLING_RESTARTS"] == "1":
    await_file("finished")
    pathlib.Path("restarted").touch()
with starling.join(weights, group=os.environ["GROUP"]) as gossip:
    if rank == "0" and os.environ["STARLING_RESTARTS"] == "0":
        await_file("joined")
        os.kill(os.getpid(), 9)
    pathlib.Path("joined").touch()
    with gossip.step():
        weights += 1
    gossip.finish()
    pathlib.Path("finished").touch()
    await_file("restarted")
if gossip.is_saver:
    print(json.dumps([rank, bool(weights[0])]))
"""


def test_a_survivor_saves_and_the_member_that_is_restarted_after_the_end_does_not(tmp_path, group):
    (tmp_path / "train.py").write_text(SCRIPT)
    job = subprocess.run(
        [sys.executable, "-m", "starling._run", "--nproc", "2", "--bind", group["bind"], "train.py"], cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": str(Path(__file__).parents[1]), "GROUP": group["group"]},
        capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
    assert (job.returncode, list(map(json.loads, job.stdout.splitlines()))) == (0, [["1", True]]), job.stderr
    assert "has finished while this member restarted" in job.stderr
