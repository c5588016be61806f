"""Copies of the weights in optimizers, and the checks that gossip works, against a fake node."""
import copy
import math

import numpy as np
import pytest
import torch
from support import until, warnings_in
from torch import nn

from starling import _shared_file as header
from starling._exclusion import Exclusion
from starling._torch_loaded import load_signs
from starling._torch_sample import TorchSample
from starling._torch_selection import Selection

SEED = 65


@pytest.fixture(autouse=True)
def prompt_checks(monkeypatch):
    print(f"seed {SEED}")
    torch.manual_seed(SEED)
    monkeypatch.setattr("starling._undo_check.PERIOD_SECONDS", 0)
    monkeypatch.setattr("starling._step_check.PERIOD_SECONDS", 0)
    monkeypatch.setattr("starling._node.POLL_SECONDS", 0.001)


class MasterSgd(torch.optim.Optimizer):
    """Updates a float32 copy and writes it to the model. `place` says where the copy is kept."""

    def __init__(self, parameters, place="state", lr=0.01):
        super().__init__(parameters, {"lr": lr})
        own = self.param_groups[0]["params"]
        copies = [each.detach().float().clone() for each in own]
        if place == "groups":
            self.param_groups_master = [{"params": copies}]
        self._master = {
            "state": lambda index: self.state[own[index]].setdefault("high", own[index].detach().float().clone()),
            "flat": lambda index: self.state[own[index]].setdefault("p0", copies[index].flatten()).view_as(own[index]),
        }.get(place, copies.__getitem__)

    @torch.no_grad()
    def step(self):
        for index, each in enumerate(self.param_groups[0]["params"]):
            each.copy_(self._master(index).sub_(each.grad, alpha=self.param_groups[0]["lr"]))


def step(model, optimizer, target=0.0, noise=0.0):
    for each in model.parameters():
        each.grad = (each.detach() - target + noise * torch.randn(each.shape)).to(each.dtype)
    optimizer.step()


def values_of(model):
    return torch.cat([each.detach().flatten() for each in model.parameters()]).float().numpy()


def square(dtype=torch.float32):
    """Returns a model without padding in θ."""
    return nn.Linear(16, 16).to(dtype)


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
@pytest.mark.parametrize("place", ["state", "flat", "groups"])
def test_master_weights_receive_moves_and_a_peers_model_also_after_the_state_was_reloaded(fake, caplog, place, dtype):
    model = square(dtype)
    optimizer = MasterSgd(model.parameters(), place, lr=0)
    step(model, optimizer)
    donor = np.random.default_rng(SEED).integers(-8, 8, 272)
    _, node = fake(model, optimizer, donor=donor)
    caplog.clear()
    for moves in range(1, 20):
        optimizer.load_state_dict(copy.deepcopy(optimizer.state_dict()))
        node.add(0, np.ones(272))
        step(model, optimizer)
        assert values_of(model).tolist() == (donor + moves).tolist()
    assert warnings_in(caplog) == ""


def test_a_wrappers_copy_keeps_its_lag_unless_it_has_diverged(fake):
    model = square()
    inner = torch.optim.SGD(model.parameters(), 0.02)
    lookahead = torch.optim.Optimizer(model.parameters(), {})
    lookahead.optimizer = inner
    _, node = fake(model, lookahead)
    slow = lookahead.state[model.weight]["slow"] = model.weight.detach().clone()
    for _ in range(70):
        step(model, inner)
    inner.param_groups[0]["lr"], lag = 0, slow - model.weight
    for write in (node.add, node.assign):
        write(3, np.full(200, 2))
        step(model, inner)
        assert torch.allclose(slow - model.weight, lag, atol=1e-6) and model.weight[1, 0] > 1.5
    slow.fill_(1e6)
    node.assign(0, np.ones(272))
    step(model, inner)
    assert torch.equal(slow, model.weight)


class VelocitySgd(torch.optim.Optimizer):
    @torch.no_grad()
    def step(self):
        for each in self.param_groups[0]["params"]:
            each.add_(self.state[each].setdefault("v", torch.zeros_like(each)).mul_(0.9).sub_(each.grad, alpha=0.01))


@pytest.mark.parametrize("create, start", [(lambda parameters: VelocitySgd(parameters, {}), 0),
                                           (lambda parameters: torch.optim.SGD(parameters, 1e-4, momentum=0.01), 1)])
def test_a_velocity_or_a_momentum_that_equals_the_weights_by_chance_receives_no_move(fake, create, start):
    models = [nn.ParameterList([start * torch.linspace(-1, 1, 16)]) for _ in range(2)]
    optimizers = [create(model.parameters()) for model in models]
    _, node = fake(models[0], optimizers[0])
    for number in range(4):
        if number == 3:
            node.add(0, np.ones(16))
        for model, optimizer in zip(models, optimizers):
            step(model, optimizer, target=(1 - start) * torch.linspace(1, 2, 16))
    joined, bare = (next(iter(optimizer.state[model[0]].values())) for model, optimizer in zip(models, optimizers))
    assert torch.equal(joined, bare)


def gossip(node, read, train, steps, share, peer=-1.0):
    """Averages with a peer that stays where it is, before the given share of the steps."""
    random = np.random.default_rng(SEED)
    for _ in range(steps):
        if random.random() < share:
            node.add(0, (peer - read()) / 2)
        train()


@pytest.mark.parametrize("optimizers", [1, 2])
def test_an_optimizer_whose_copy_is_out_of_reach_is_reported_once(fake, caplog, optimizers):
    model = square()
    hidden = MasterSgd([model.bias], "closure")
    others = [torch.optim.SGD([model.weight], 0.01)] * (optimizers - 1)
    model.weight.requires_grad_(bool(others))
    _, node = fake(model, [*others, hidden])

    def train():
        for each in (*others, hidden):
            step(model, each, target=1, noise=1)

    gossip(node, lambda: values_of(model)[-node.length:], train, 400, 0.4)
    warning, = warnings_in(caplog).splitlines()
    assert "each step undoes the mixing of 'bias'" in warning


def test_a_numpy_loop_that_writes_weights_from_before_the_step_is_reported(fake, caplog):
    weights = np.ones(16)
    member, node = fake({"w": weights})

    def train():
        new = weights - 0.01 * (weights - 1)
        with member.step():
            weights[:] = new

    gossip(node, lambda: weights, train, 60, 0.4)
    assert "each step undoes the mixing of 'w'" in warnings_in(caplog)


@pytest.mark.parametrize("share, noise", [(1, 0), (1, 3), (0.4, 0), (0.4, 30)])
@pytest.mark.parametrize("size", [1, 16])
@pytest.mark.parametrize("create", [lambda parameters: torch.optim.SGD(parameters, 0.5),
                                    lambda parameters: torch.optim.SGD(parameters, 0.02, momentum=0.9),
                                    lambda parameters: torch.optim.AdamW(parameters, 0.05)])
def test_steps_that_cancel_the_moves_on_non_iid_data_are_not_reported(fake, caplog, create, size, share, noise):
    model = nn.ParameterList([torch.randn(size)])
    optimizer = create(model.parameters())
    _, node = fake(model, optimizer)
    gossip(node, lambda: values_of(model), lambda: step(model, optimizer, 1, noise), 300, share)
    assert node.words[header.INBOX_DONE] > 100 and warnings_in(caplog) == ""


def test_moves_that_are_too_small_for_the_type_of_the_weights_are_not_reported(fake, caplog):
    weights = np.ones(16, np.float16)
    member, node = fake(weights)
    gossip(node, lambda: np.ones(16), lambda: node.read(member), 100, 0.4, peer=1.0001)
    assert (weights.tolist(), warnings_in(caplog)) == ([1] * 16, "")


@pytest.mark.parametrize("kind", ["optimizer", "data", "numpy"])
def test_weights_that_change_without_a_step_are_reported_while_the_loop_runs(fake, caplog, kind):
    model, weights = square(), np.zeros(3)
    other = torch.optim.SGD(model.parameters(), 0.01)
    fake(weights) if kind == "numpy" else fake(model, torch.optim.SGD(model.parameters(), 0.01))
    until(lambda: "the weights keep changing, but the member sees no step" in warnings_in(caplog),
          {"optimizer": lambda: step(model, other), "data": lambda: model.bias.data.add_(1),
           "numpy": lambda: np.add(weights, 1, out=weights)}[kind])
    assert warnings_in(caplog).count("keep changing") == 1


def test_changes_within_a_step_or_a_pause_or_after_finish_and_idle_nan_weights_are_not_reported(fake, caplog):
    weights = np.zeros(3)
    member, node = fake(weights)

    def change(by=1.0):
        for _ in range(20):
            weights[:] += by
            member._work_in_background()

    for block in (member.step, member.paused):
        with block():
            change()
    node.words[header.FINISHED] = 1
    member.finish()
    change()
    with member.step():
        weights[:] = math.nan
    change()
    assert warnings_in(caplog) == ""


def test_an_evaluation_whose_forward_pass_writes_a_tensor_is_not_reported(fake, caplog):
    model = nn.Sequential(nn.Embedding(4, 4, max_norm=1), nn.Linear(4, 2))
    member, _ = fake(model, torch.optim.SGD(model.parameters(), 0.01))
    for _ in range(20):
        with torch.no_grad():
            model(torch.arange(4))
        member._work_in_background()
    assert warnings_in(caplog) == ""


def test_a_paused_member_keeps_its_background_thread_from_the_model_as_a_cuda_graph_needs(fake, monkeypatch):
    member, node = fake(square())
    calls = []
    with member.paused():
        for name in ("synchronize", "read", "sample"):
            monkeypatch.setattr(member._parameters, name, lambda *_, name=name: calls.append(name))
        node.request()
        node.words[header.SNAPSHOT_WANTED] = 1
        assert not member._work_in_background() and calls == []
        monkeypatch.undo()


def test_the_fingerprint_of_weights_on_another_device_needs_no_values():
    tensor = torch.zeros(20, device="meta")
    before = TorchSample([tensor]).fingerprint()
    assert TorchSample([tensor]).fingerprint() == before != TorchSample([tensor.add_(1)]).fingerprint()


@pytest.mark.parametrize("fate, warning", [
    ("mixed", "have been mixed with or replaced by the group's model"),
    ("replaced", "have been mixed with or replaced by the group's model"),
    ("overwritten", "were overwritten by the next step"), ("loaded by the peer too", None), ("trained back", None)])
def test_weights_that_are_loaded_after_join_are_reported_if_they_are_discarded(fake, caplog, fate, warning):
    model = square()
    optimizer = (MasterSgd(model.parameters()) if fate == "overwritten"
                 else torch.optim.SGD(model.parameters(), 0.3 if fate == "trained back" else 0.001))
    _, node = fake(model, optimizer)
    for _ in range(3):
        step(model, optimizer)
    earlier = values_of(model)
    model.load_state_dict({name: each + 3 for name, each in model.state_dict().items()})
    if fate == "replaced":
        node.assign(0, earlier)
    for _ in range(5):
        node.add(0, (earlier - values_of(model)) / 2 if fate == "mixed" else np.full(272, 0.001))
        step(model, optimizer)
    assert [warning in line for line in warnings_in(caplog).splitlines()] == [True] * bool(warning)


@pytest.mark.parametrize("restores", [False, True])
def test_weights_that_a_pause_leaves_changed_count_as_loaded(fake, caplog, restores):
    weights = np.ones(16)
    member, node = fake(weights)
    for value in (5, 1 if restores else 5):
        with member.paused():
            weights[:] = value
    node.add(0, np.full(16, -2))
    node.read(member)
    assert ("loaded after join have been mixed" in warnings_in(caplog)) != restores


@pytest.mark.parametrize("prepare, is_loaded", [
    (lambda model: None, False), (lambda model: model.load_state_dict(square().state_dict()), True),
    (lambda model: (nn.init.normal_(model.weight), nn.init.zeros_(model.bias)), False)])
def test_loaded_weights_without_a_state_are_reported_if_join_replaces_them(fake, caplog, prepare, is_loaded):
    model = square()
    prepare(model)
    fake(model, donor=values_of(model))
    assert warnings_in(caplog) == ""
    model = square()
    prepare(model)
    fake(model, donor=np.ones(272))
    assert ("seem to have been loaded, and were replaced" in warnings_in(caplog)) == is_loaded


def load_random(module):
    module.load_state_dict({name: torch.randn_like(each) for name, each in module.state_dict().items()})


@pytest.mark.parametrize("prepare, is_loaded", [
    (lambda model: load_random(model[0]), True),
    (lambda model: [each.data.normal_() for each in model.parameters()], True),
    (lambda model: model[2:].load_state_dict({"2.weight": torch.ones(1, 4)}) and model[:2].requires_grad_(False), True),
    (lambda model: nn.init.normal_(model[1].weight, 1, 0.02), False),
    (lambda model: (nn.init.xavier_uniform_(model[0].weight), nn.init.constant_(model[0].bias, 0.01)), False),
    (lambda model: model.append(nn.Transformer(4, 1, 1, 1, 4, batch_first=True)).append(nn.LSTM(2, 2)), False)])
@pytest.mark.filterwarnings("ignore:enable_nested_tensor")
def test_a_load_is_told_from_an_initialization_also_if_it_is_partial_or_untracked(prepare, is_loaded):
    model = nn.Sequential(nn.Linear(4, 4), nn.LayerNorm(4), nn.Linear(4, 1, bias=False))
    prepare(model)
    assert bool(load_signs(Selection(model, True, Exclusion(())).trained).tensors) == is_loaded


def with_second_sequence(key, lag):
    model = nn.ParameterList([torch.randn(64)])
    optimizer = torch.optim.SGD(model.parameters(), 0)
    return model, optimizer, lambda: optimizer.state[model[0]].setdefault(key, model[0].data + lag * torch.randn(64))


def test_a_second_sequence_that_strays_after_its_first_step_receives_the_moves(fake):
    model, optimizer, sequence = with_second_sequence("iterate", 0)
    _, node = fake(model, optimizer)
    for _ in range(4):
        sequence()
        step(model, optimizer)
        before = sequence().add_(torch.randn(64)).clone()
    node.add(0, np.ones(64))
    step(model, optimizer)
    assert torch.equal(sequence(), before + 1)


@pytest.mark.parametrize("lag, warnings", [(0.5, 1), (2, 0)])
def test_loaded_state_that_resembles_the_weights_but_is_no_copy_is_named_once(fake, caplog, lag, warnings):
    model, optimizer, sequence = with_second_sequence("iterate", lag)
    sequence()
    fake(model, optimizer)
    for _ in range(512):
        step(model, optimizer)
    assert warnings_in(caplog).count("'iterate' in the optimizer's state resembles the weights") == warnings


def test_the_iterate_of_a_loaded_schedule_free_optimizer_receives_the_moves(fake):
    model, optimizer, sequence = with_second_sequence("z", 2)
    optimizer.eval, before = lambda: None, sequence().clone()
    _, node = fake(model, optimizer)
    node.add(0, np.ones(64))
    step(model, optimizer)
    assert torch.equal(sequence(), before + 1)
