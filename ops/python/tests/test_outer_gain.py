"""The keyword `outer_gain`, against a fake node and with two real members."""
import contextlib
import copy
import functools
import math
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
import torch
from support import TIMEOUT_SECONDS, Trainer, differing, join_until_refused, until, warnings_in
from torch import nn

import starling
from starling import _shared_file as header

SEED = 92


@pytest.fixture
def gained(fake, monkeypatch):
    """Returns a `join` into a group of four whose gain has reached 4."""
    print(f"seed {SEED}")
    monkeypatch.setattr("starling._member.Member._silent_seconds", lambda _: 0)

    def join(model, optimizer=None):
        member, node = fake(model, optimizer or torch.optim.SGD(model.parameters(), 0), outer_gain=True)
        node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 4, 600
        return member, node
    return join


def shift(member, model, change):
    with member.step():
        model[0].data += torch.as_tensor(change).to(model[0])


def test_moves_of_any_slices_follow_the_rule_and_reach_the_extrapolation_in_full(gained, caplog):
    model, random = nn.ParameterList([torch.zeros(64)]), np.random.default_rng(SEED)
    member, node = gained(model)
    x, z, moved = np.zeros(64), np.zeros(64), np.full(64, 1.0)
    for t in range(1, 900, 3):
        node.doubles[header.PROGRESS], gain = t, 4 ** min(1, t / 300)
        shift(member, model, change := random.normal(0, 0.01, 64))
        x += change
        part, y = slice(*sorted(random.integers(65, size=2))), z + gain * (x - z)
        node.add(part.start, move := random.normal(0, 0.01, len(x[part])))
        x[part] += move / gain
        d = np.minimum(1 / gain, (t - moved[part]) / min(256, 1 + t / 2)) * (x - z)[part]
        x[part], y[part], z[part], moved[part] = x[part] + (gain - 1) * d, y[part] + move, z[part] + gain * d, t
        assert np.allclose(node.read(member), y, atol=1e-4) and np.allclose(model[0].data, x, atol=1e-4)
    assert warnings_in(caplog) == ""


# PyTorch 1.13 cannot clamp a variance of float16 on the CPU.
@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16, *[torch.float16] * (torch.__version__ >= "2")])
def test_running_statistics_and_whole_models_have_no_gain(gained, dtype):
    model = nn.BatchNorm1d(16).to(dtype)
    member, node = gained(model)
    node.add(0, np.ones(64))
    whole = node.request(0, 64, header.WEIGHTS)
    assert node.read(member, 0, 64)[::16].tolist() == [2, 1, 1, 2]
    assert whole()[0][::16].tolist() == [1.25, 0.25, 1, 2]


@pytest.mark.parametrize("event, shown", [
    ("evaluation", 4), ("load", 7), ("edit", 7), ("reset", 7), ("time alone", 1), ("a member leaves", 3)])
def test_the_extrapolation_begins_anew_only_with_other_weights_or_after_a_time_alone(gained, event, shown):
    model = nn.ParameterList([torch.zeros(16)])
    member, node = gained(model)
    shift(member, model, math.nan if event == "reset" else 1)
    if event == "load":
        model.load_state_dict({"0": torch.full((16,), 7)})
    elif event == "reset":
        node.add(0, np.ones(16))
        node.assign(0, np.full(16, 7))
    elif event in ("evaluation", "edit"):
        with member.paused():
            model[0].data.fill_(7 if event == "edit" else 1)
    else:
        node.words[header.RANK_SIZE] = 1 if event == "time alone" else 4
        node.read(member)
        node.words[header.RANK_SIZE] = 3
    assert node.read(member).tolist() == [shown] * 16


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
@pytest.mark.parametrize("is_load", [False, True])
def test_the_rounding_errors_of_a_pause_keep_the_extrapolation_but_the_smallest_load_does_not(gained, dtype, is_load):
    model, random = nn.ParameterList([torch.zeros(4096, dtype=dtype)]), np.random.default_rng(SEED)
    member, node = gained(model)
    shift(member, model, random.normal(size=4096))
    weights = model[0].data
    for _ in range(10):
        other = weights + torch.tensor(random.normal(0, 0.3, 4096)).to(dtype)
        restored = weights.add(other - weights, alpha=1 - 1 / 0.9)
        restored.add_(other - restored, alpha=1 - 0.9)
        assert not restored.equal(weights)
        with member.paused():
            if is_load:
                model.load_state_dict({"0": restored})
            else:
                weights.copy_(restored)
        shown = node.read(member)
    assert np.allclose(shown, (1 if is_load else 4) * weights.float(), atol=1e-4)


def finish(member, node, mean, monkeypatch):
    """Lets the node answer `finish` with this mean."""
    def answer(*_):
        node.assign(0, np.full(node.length, mean))
        node.words[header.FINISHED] = node.words[header.FINISH]

    monkeypatch.setattr("starling._member.FinishWait.on_poll", answer)
    member.finish()


@pytest.mark.parametrize("change, resets, shown", [(1, 0, 5), (1e6, 1, 2), (math.nan, 1, 2)])
def test_the_final_mean_keeps_the_momentum_unless_the_model_had_diverged(gained, monkeypatch, change, resets, shown):
    model = nn.ParameterList([torch.zeros(16)])
    member, node = gained(model)
    shift(member, model, change)
    node.words[header.RESETS] = resets
    for _ in range(2):
        finish(member, node, 2, monkeypatch)
        assert model[0].tolist() == [2] * 16
    assert node.read(member).tolist() == [shown] * 16


@pytest.mark.parametrize("moment", ["after a step", "after finish", "before a pause"])
def test_an_edit_between_steps_is_not_amplified_and_other_tensors_keep_their_momentum(gained, monkeypatch, caplog,
                                                                                      moment):
    model = nn.ParameterList([torch.zeros(16), torch.zeros(16)])
    member, node = gained(model)
    with member.step():
        for each in model:
            each.data += 1
    if moment == "after finish":
        finish(member, node, 1, monkeypatch)
    model[1].data[3] = 7
    if moment == "before a pause":
        with member.paused():
            pass
    assert node.read(member).tolist() == [4] * 16 + model[1].tolist()
    assert "outer_gain" not in warnings_in(caplog)


def test_a_constraint_after_every_step_counts_as_a_part_of_it_with_one_warning(gained, caplog):
    model = nn.ParameterList([torch.zeros(16)])
    member, node = gained(model)
    for limit in range(1, 5):
        shift(member, model, 2)
        model[0].data.clamp_(max=limit)
    assert node.read(member).tolist() == [1 + 4 * 3] * 16
    assert warnings_in(caplog).count("keeps changing '0' outside the steps") == 1


def test_a_constrained_tensor_keeps_its_momentum_across_finish(gained, monkeypatch):
    model = nn.ParameterList([torch.zeros(16)])
    member, node = gained(model)
    for limit in range(1, 5):
        shift(member, model, 2)
        model[0].data.clamp_(max=limit)
        finish(member, node, limit, monkeypatch)
    assert node.read(member).tolist() == [1 + 4 * 3] * 16


def test_the_search_for_edits_fetches_values_from_the_device_once_per_step(gained, monkeypatch):
    model, fetches = nn.ParameterList([torch.zeros(16) for _ in range(8)]), []
    member, _ = gained(model)
    shift(member, model, 1)
    for name in ("__float__", "item", "tolist", "cpu"):
        def fetch(tensor, original=getattr(torch.Tensor, name)):
            fetches.append(original)
            return original(tensor)

        monkeypatch.setattr(torch.Tensor, name, fetch)
    for _ in range(3):
        shift(member, model, 1)
    assert len(fetches) == 3


def test_the_weight_decay_takes_few_values_during_the_ramp(gained):
    model, seen = nn.Linear(2, 2), []
    optimizer = torch.optim.AdamW(model.parameters(), weight_decay=1)
    _, node = gained(model, optimizer)
    for progress in range(400):
        node.doubles[header.PROGRESS] = progress
        optimizer.step(lambda: seen.append(optimizer.param_groups[0]["weight_decay"]))
    assert len(set(seen)) == 5 and seen[-1] == 0.25
    assert sum(seen) == pytest.approx(sum(4 ** -min(1, progress / 300) for progress in range(400)), rel=0.02)


def test_rare_moves_do_not_make_a_converged_model_oscillate(gained):
    model = nn.ParameterList([torch.ones(16)])
    member, node = gained(model)
    for _ in range(5):
        shift(member, model, -model[0].data)
        node.doubles[header.PROGRESS] += 1000
        node.add(0, np.zeros(16))
        node.read(member)
    assert model[0].abs().max() == 0


class Lion(torch.optim.Optimizer):
    """Has the name and the settings of other libraries' optimizers."""

    def __init__(self, parameters, **settings):
        super().__init__(parameters, {"betas": (0.9, 0.99), **settings})

    def step(self, closure):
        closure()


class SGD8bit(Lion):
    """Has Adam's settings, as in bitsandbytes."""


def test_adam_correction_still_accepts_an_sgd_with_the_settings_of_adam_and_keeps_its_rate(fake):
    model, seen = nn.Linear(2, 2), []
    optimizer = SGD8bit(model.parameters(), lr=1)
    _, node = fake(model, optimizer, adam_correction=True)
    node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 4, 600
    optimizer.step(lambda: seen.append(optimizer.param_groups[0]["lr"]))
    assert seen == [1]


@pytest.mark.parametrize("kind, rate, decay", [
    (functools.partial(SGD8bit, eps=0), 0.25, 0.5),
    (Lion, 1, 0.125), (functools.partial(Lion, weight_decouple=False), 1, 0.5),
    *((getattr(torch.optim, name), 1, 0.125) for name in ("Adafactor", "Muon") if hasattr(torch.optim, name)),
    (torch.optim.AdamW, 1, 0.125), (torch.optim.Adam, 1, 0.5), (torch.optim.RMSprop, 1, 0.5),
    (torch.optim.SGD, 0.25, 0.5)])
def test_the_rate_and_the_decay_are_scaled_within_a_step_and_not_for_the_scheduler(gained, kind, rate, decay):
    model, seen = nn.Linear(2, 2, bias=False), []
    optimizer = kind(model.parameters(), lr=1, weight_decay=0.5)
    scheduler, (group,) = torch.optim.lr_scheduler.ExponentialLR(optimizer, 0.5), optimizer.param_groups
    gained(model, optimizer)
    for _ in range(2):
        optimizer.step(lambda: seen.append((group["lr"], group["weight_decay"])))
        scheduler.step()
    assert seen == [(rate, decay), (rate / 2, decay)] and (group["lr"], group["weight_decay"]) == (0.25, 0.5)


def test_a_member_alone_trains_as_the_bare_loop(fake):
    joined, bare = Trainer(SEED), Trainer(SEED)
    fake(joined.model, joined.optimizer, outer_gain=True, state={"progress": 500})
    for trainer in (joined, bare) * 5:
        trainer.step()
    assert not differing(joined.model, bare.model)


def test_the_keyword_has_its_own_default_staleness_and_needs_an_uncorrected_optimizer(fake):
    model = nn.Linear(2, 2)
    optimizer = torch.optim.Adam(model.parameters())
    for given, target in ((None, 16), (3, 3)):
        command = fake(model, optimizer, outer_gain=True, staleness_target=given)[1].command
        assert {"--outer-gain=true", f"--staleness-target={target}"} <= set(command)
    with pytest.raises(ValueError, match="leave adam_correction out"):
        fake(model, optimizer, outer_gain=True, adam_correction=True)
    with pytest.raises(ValueError, match="given no optimizer"):
        fake(np.ones(2), outer_gain=True)


def test_a_newcomer_and_the_final_mean_take_the_weights_and_a_member_without_the_gain_is_refused(group):
    models = [nn.ParameterList([torch.zeros(16)]) for _ in range(3)]
    with contextlib.ExitStack() as cleanup, ThreadPoolExecutor(3) as pool:
        def join(model, **keywords):
            return cleanup.enter_context(starling.join(model, torch.optim.SGD(model.parameters(), 0), replace=False,
                                                       **{"outer_gain": True, **keywords}, **group))

        members = list(pool.map(lambda model: join(model, min_members=2, state={"progress": 600}), models[:2]))
        for member, model in zip(members, models):
            shift(member, model, 1)  # The extrapolation is now 2.
        members.append(join(models[2], min_members=3))
        assert models[2][0].tolist() == pytest.approx([1] * 16, abs=0.1)
        other = copy.deepcopy(models[2])
        with pytest.raises(starling.StarlingError, match="has the outer gain on, unlike this member"):
            join_until_refused(other, torch.optim.SGD(other.parameters(), 0), outer_gain=False, **group)

        # The mean of the weights is 2, and that of the extrapolations 5.3. An exchange that breaks off shifts it.
        until(lambda: all(member.size == 3 for member in members))
        for member, model, change in zip(members, models, (0, 1, 2)):
            shift(member, model, change)
        assert list(pool.map(lambda member: member.finish(TIMEOUT_SECONDS), members)) == [3] * 3
        assert models[0][0].tolist() == pytest.approx([2] * 16, abs=0.5)
        assert not differing(models[0], models[1]) and not differing(models[0], models[2])


def test_with_equal_weight_a_slow_members_loss_counts_as_much_as_a_fast_ones(group):
    """The members' optima are 0 and 1. Weighted by their speeds, the group's optimum would be 0.2."""
    models = [nn.ParameterList([torch.zeros(16)]) for _ in range(2)]
    optimizers = [torch.optim.SGD(model.parameters(), 0.02) for model in models]
    with contextlib.ExitStack() as cleanup, ThreadPoolExecutor(2) as pool:
        def join(model, optimizer):
            return cleanup.enter_context(starling.join(model, optimizer, outer_gain=True, equal_weight=True,
                                                       min_members=2, replace=False, **group))

        def steps():
            for index in (0, 0, 0, 0, 1):
                models[index][0].grad = models[index][0].data - index
                optimizers[index].step()
            history.append([model[0][0].item() for model in models])

        members, history = list(pool.map(join, models, optimizers)), []
        until(lambda: len(history) > 150 and np.allclose(history[-150:], 0.5, atol=0.1), steps)
        assert [member.stats()["resets"] for member in members] == [0, 0]
