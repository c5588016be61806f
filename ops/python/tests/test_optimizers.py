"""Hooks on optimizers, the Adam correction, and warnings about the training, against a fake node."""
import copy

import numpy as np
import pytest
import torch
from support import warnings_in
from torch import nn

import starling
from starling import _shared_file as header

SEED = 50


def train(model, optimizer, steps=1):
    for _ in range(steps):
        optimizer.zero_grad()
        model(torch.ones(2, 2)).sum().backward()
        optimizer.step()


def gan():
    generator, critic = (nn.Sequential(nn.Linear(2, 2), nn.BatchNorm1d(2), nn.Linear(2, 2)) for _ in range(2))
    return nn.ModuleList([generator, critic]), [torch.optim.SGD(part.parameters(), 0) for part in (generator, critic)]


def test_the_critics_step_does_not_disturb_the_generators_backward_pass(fake):
    model, optimizers = gan()
    _, node = fake(model, optimizers)
    sample = model[0](torch.randn(4, 2))
    before = copy.deepcopy(model.state_dict())
    node.add(0, np.ones(node.mixed_length))
    for optimizer, changed in ((optimizers[1], "1"), (optimizers[0], "01")):
        optimizer.step()
        for name, tensor in model.state_dict().items():
            assert torch.equal(tensor, before[name] + (name[0] in changed and "num_batches" not in name)), name
        if changed == "1":
            sample.sum().backward()


@pytest.mark.parametrize("given", [0, 1])
def test_a_gan_runs_and_mixes_if_join_gets_only_one_of_its_optimizers(fake, caplog, given):
    model, optimizers = gan()
    _, node = fake(model, optimizers[given])
    other = model[1 - given]
    sample, before = other(torch.randn(4, 2)), other[2].weight.clone()
    node.add(0, np.ones(node.mixed_length))
    optimizers[given].step()
    sample.sum().backward()
    assert torch.equal(other[2].weight, before + 1)
    assert "pass all optimizers" in warnings_in(caplog)


def test_reads_include_the_moves_that_wait_for_another_optimizer(fake):
    model = nn.ParameterList(nn.Parameter(torch.zeros(32)) for _ in range(5))
    optimizers = [torch.optim.SGD([model[index] for index in owned], 0) for owned in ([0, 3], [1], [2, 4])]
    member, node = fake(model, optimizers)
    random, expected = np.random.default_rng(SEED), np.zeros(node.length)
    for _ in range(300):
        start, end = sorted(random.integers(node.length + 1, size=2))
        values, is_move = random.integers(-3, 4, end - start), random.random() < 0.8
        (node.add if is_move else node.assign)(start, values)
        expected[start:end] = expected[start:end] * is_move + values
        start, end = sorted(random.integers(node.length + 1, size=2))
        answer = node.request(start, end - start)
        optimizers[random.choice(3, p=[0.8, 0.15, 0.05])].step()
        assert answer()[0].tolist() == expected[start:end].tolist(), f"seed {SEED}"
    node.words[header.FINISHED] = 1
    member.finish()
    assert torch.cat(list(model)).tolist() == expected.tolist()


@pytest.mark.parametrize("write", ["add", "assign"])
@pytest.mark.parametrize("leaves", [False, True])
def test_writes_wait_for_an_optimizer_only_until_it_has_stopped_or_the_member_leaves(fake, write, leaves):
    model = nn.ParameterList(nn.Parameter(torch.zeros(16)) for _ in range(2))
    active, stopped = (torch.optim.SGD([each], 0) for each in model)
    member, node = fake(model, [active, stopped])
    stopped.step()
    getattr(node, write)(0, np.ones(32))
    for _ in range(128):
        active.step()
    assert [each.sum().item() for each in model] == [16, 0]
    (member.leave if leaves else active.step)()
    assert [each.sum().item() for each in model] == [16, 16]


@pytest.mark.parametrize("is_bias_frozen", [False, True])
def test_freezing_one_network_around_the_others_step_is_no_mistake(fake, caplog, is_bias_frozen):
    model, optimizers = gan()
    with fake(model, optimizers)[0]:
        for index in [0, 1] * 33:
            model.requires_grad_(False)[index].requires_grad_()
            model[1][0].bias.requires_grad_(index == 1 and not is_bias_frozen)
            train(model[index], optimizers[index])
    assert [line.split(" are ")[0] for line in warnings_in(caplog).splitlines()] == (
        ["starling: the parameters '1.0.bias'"] * is_bias_frozen)


@pytest.mark.parametrize("pattern, steps", [("010101", 3), ("101010", 3), ("0000", 4), ("111", 3), ("001001", 4)])
def test_optimizers_that_take_turns_make_one_step_per_round(fake, caplog, pattern, steps):
    model, optimizers = gan()
    _, node = fake(model, optimizers)
    for index in pattern:
        optimizers[int(index)].step()
    assert node.words[header.STEPS] == steps
    assert warnings_in(caplog).count("counted_optimizer=-1") == (steps > pattern.count("1"))


@pytest.mark.parametrize("counted, steps", [(-1, 2), (0, 10), ("any", 10), ("the generator's", 2)])
def test_the_counted_optimizer_decides_what_a_step_is_without_a_warning(fake, caplog, counted, steps):
    model, optimizers = gan()
    _, node = fake(model, optimizers, counted_optimizer=optimizers[1] if counted == "the generator's" else counted)
    for index in "000001" * 2:
        optimizers[int(index)].step()
    assert (node.words[header.STEPS], warnings_in(caplog)) == (steps, "")


def test_a_counted_optimizer_that_join_was_not_given_is_refused(fake):
    model, optimizers = gan()
    for counted in (2, "last", gan()[1][0]):
        with pytest.raises(ValueError, match="counted_optimizer is .* must be one of the 2 optimizers"):
            fake(model, optimizers, counted_optimizer=counted)


@pytest.mark.parametrize("buffers, weight, warnings", [(True, 1, 1), ("all", 1, 0), ("statistics", 9, 0)])
def test_a_buffer_that_differs_is_replaced_with_one_warning_unless_the_keyword_says_otherwise(
        fake, caplog, buffers, weight, warnings):
    def build(weight):
        model = nn.Sequential(nn.BatchNorm1d(2), nn.CrossEntropyLoss(torch.tensor([1.0, weight])))
        model[0].running_mean.fill_(weight)
        model[0].num_batches_tracked.fill_(weight)
        return model

    member, node = fake(build(1), buffers=buffers)
    theta, model = node.read(member), build(9)
    member, node = fake(model, donor=theta, buffers=buffers)
    assert (model[1].weight[1], model[0].running_mean[0]) == (weight, 1)
    model[1].weight[1] = 9
    node.assign(0, theta)
    node.read(member)
    assert warnings_in(caplog).count("the buffers '1.weight' differed") == warnings


class Wrapper(torch.optim.Optimizer):
    """Like the wrappers of Accelerate and Opacus, it never calls `Optimizer.__init__`, and skips steps."""

    def __init__(self, attribute, inner):
        setattr(self, attribute, inner)
        self.param_groups, self._step, self._calls = inner.param_groups, lambda: inner.step(), 0

    def step(self):
        self._calls += 1
        if self._calls % 2 == 0:
            self._step()


class Derived(torch.optim.SGD):
    def step(self):
        super().step()


def test_only_the_steps_of_the_innermost_optimizer_count_and_only_once(fake):
    model = nn.Linear(2, 2)
    torch.optim.SGD(model.parameters(), 0.1)  # The first instance makes PyTorch run the hooks in SGD.step too.
    optimizer = Wrapper("optimizer", Wrapper("original_optimizer", Derived(model.parameters(), 0.1)))
    _, node = fake(model, optimizer)
    for _ in range(12):
        optimizer.step()
    assert node.words[header.STEPS] == 3


def test_the_steps_that_a_sharpness_aware_optimizer_leaves_to_its_base_optimizer_count(fake):
    model = nn.Linear(2, 2)
    optimizer = torch.optim.Optimizer(model.parameters(), {})
    optimizer.base_optimizer = torch.optim.SGD(optimizer.param_groups, lr=0.1)
    _, node = fake(model, optimizer)
    train(model, optimizer.base_optimizer, 3)
    assert node.words[header.STEPS] == 3


if hasattr(torch, "compile"):
    def test_a_compiled_step_mixes(fake):
        model = nn.Linear(2, 2)
        optimizer = torch.optim.SGD(model.parameters(), 0.0)
        _, node = fake(model, optimizer)
        step = torch.compile(optimizer.step, backend="eager")
        model(torch.ones(2)).sum().backward()
        for value in range(3):
            node.assign(0, [value])
            step()
            assert (model.weight[0, 0].item(), node.words[header.STEPS]) == (value, value + 1)


def test_a_scheduler_that_is_created_after_join_works_before_and_after_leave(fake, recwarn):
    model = nn.Linear(2, 2)
    optimizer = torch.optim.Adam(model.parameters(), 1)
    member, node = fake(model, optimizer, adam_correction=True)
    scheduler = torch.optim.lr_scheduler.ExponentialLR(optimizer, 0.5)
    for _ in range(2):
        train(model, optimizer)
        scheduler.step()
        member.leave()
    assert (node.words[header.STEPS], optimizer.param_groups[0]["lr"], recwarn.list) == (1, 0.25, [])


@pytest.mark.skipif(torch.__version__ < "2.4", reason="needs GradScaler and fused optimizers on the CPU")
@pytest.mark.parametrize("fused", [False, True])
@pytest.mark.parametrize("kind", [torch.optim.SGD, torch.optim.AdamW])
def test_a_step_that_the_scaler_skips_neither_counts_nor_mixes(fake, kind, fused):
    model = nn.Linear(2, 2)
    optimizer, scaler = kind(model.parameters(), 0, fused=fused), torch.amp.GradScaler("cpu")
    member, node = fake(model, optimizer)

    def step(factor):
        optimizer.zero_grad()
        scaler.scale(model(torch.ones(2, 2)).sum() * factor).backward()
        scaler.step(optimizer)
        scaler.update()

    for steps in range(3):
        before = model.weight.clone()
        node.add(0, np.ones(node.mixed_length))
        step(torch.inf)
        assert member.stats()["steps"] == steps and torch.equal(model.weight, before)
        step(1)
        assert member.stats()["steps"] == steps + 1 and torch.equal(model.weight, before + 1)


@pytest.mark.parametrize("found_inf", [None, torch.ones(())])
def test_capturing_a_step_in_a_cuda_graph_is_refused(fake, monkeypatch, found_inf):
    model = nn.Linear(2, 2)
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    optimizer.found_inf = found_inf
    fake(model, optimizer)
    for name in ("is_initialized", "is_current_stream_capturing"):
        monkeypatch.setattr(torch.cuda, name, lambda: True)
    with pytest.raises(starling.StarlingError, match="cannot be captured in a CUDA graph"):
        optimizer.step()


@pytest.mark.parametrize("progress, gain", [(0, 1), (150, 2), (300, 4), (9000, 4)])
@pytest.mark.parametrize("kind", [torch.optim.Adam, torch.optim.AdamW])
def test_the_adam_correction_scales_the_step_but_not_a_decoupled_decay(fake, monkeypatch, kind, progress, gain):
    model = nn.Linear(2, 2)
    twin = copy.deepcopy(model)
    optimizer = kind(model.parameters(), 0.01, weight_decay=0.5)
    _, node = fake(model, optimizer, adam_correction=True)
    node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 16, progress
    monkeypatch.setattr("starling._member.SILENT_SECONDS", float("inf"))
    train(model, optimizer, 3)
    train(twin, kind(twin.parameters(), 0.01 * gain, weight_decay=0.5 / (gain if kind is torch.optim.AdamW else 1)), 3)
    assert torch.equal(model.weight, twin.weight)
    assert (optimizer.param_groups[0]["lr"], optimizer.param_groups[0]["weight_decay"]) == (0.01, 0.5)


def test_the_adam_correction_restores_a_tensor_learning_rate_after_an_exception(fake):
    model, rate = nn.Linear(2, 2), torch.tensor(0.25)
    optimizer = torch.optim.AdamW(model.parameters(), rate, weight_decay=0.5)
    _, node = fake(model, optimizer, adam_correction=True)
    node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 4, 300
    group = optimizer.param_groups[0]

    def closure():
        raise OverflowError(f"lr {group['lr'].item()}")

    with pytest.raises(OverflowError, match="lr 0.5"):
        optimizer.step(closure)
    assert group["lr"] is rate and (rate.item(), group["weight_decay"]) == (0.25, 0.5)


class Muon(torch.optim.SGD):
    """Has the name and the keys of the Muon that PyTorch 1.13 lacks."""


def test_the_adam_correction_scales_muon_beside_adamw_but_not_sgd(fake):
    model = nn.ParameterList(torch.ones(2, 2) for _ in range(3))
    kinds = getattr(torch.optim, "Muon", Muon), torch.optim.AdamW, torch.optim.SGD
    optimizers = [kind([each], lr=0.01, weight_decay=0.5) for kind, each in zip(kinds, model)]
    _, node = fake(model, optimizers, adam_correction=True)
    node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 4, 300
    seen = []
    for each in optimizers:
        each.step(lambda: seen.append((each.param_groups[0]["lr"], each.param_groups[0]["weight_decay"])))
    assert seen == [(0.02, 0.25), (0.02, 0.25), (0.01, 0.5)]


def test_the_adam_correction_is_refused_without_adam(fake):
    model = nn.Linear(2, 2)
    for optimizer, given in ((None, "none"), (torch.optim.SGD(model.parameters(), 0.1), "SGD")):
        with pytest.raises(ValueError, match=f"adam_correction needs .* was given {given}"):
            fake(model, optimizer, adam_correction=True)


def test_tensors_that_are_trained_but_not_shared_or_the_reverse_are_named_at_join(fake, caplog):
    model = nn.Linear(2, 2)
    fake(model, torch.optim.SGD([model.weight, nn.Parameter(torch.ones(7))], 0.1))
    assert "'param_groups[0][1] of shape [7]' are trained but not shared" in warnings_in(caplog)
    assert "'bias' are shared but never trained" in warnings_in(caplog)


@pytest.mark.parametrize("change, steps, warning", [
    (lambda model, _: model.bias.requires_grad_(), 32, "'bias' are trained but not shared"),
    (lambda model, _: model.weight.requires_grad_(False), 32, "'weight' are shared but never trained"),
    (lambda model, _: setattr(model, "weight", nn.Parameter(torch.ones(2, 2))), 32, "'weight' are shared but no long"),
    (lambda _, optimizer: optimizer.add_param_group({"params": nn.Parameter(torch.ones(3))}), 1, "[3]' are trained"),
])
def test_a_change_after_join_is_named_once(fake, caplog, change, steps, warning):
    model = nn.Linear(2, 2)
    model.bias.requires_grad_(False)
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    member, _ = fake(model, optimizer)
    train(model, optimizer, 40)
    assert warnings_in(caplog) == ""
    change(model, optimizer)
    for _ in range(steps):
        optimizer.step()
    assert warning in warnings_in(caplog)
    member.leave()
    assert warnings_in(caplog).count(warning) == 1


def test_a_parameter_without_gradients_and_an_optimizer_that_join_did_not_get_are_reported(fake, caplog):
    model = nn.Linear(2, 2)
    model.spare = nn.Parameter(torch.ones(1))
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    with fake(model, optimizer)[0]:
        train(model, optimizer, 256)
        assert "parameters 'spare' are shared but never trained" in warnings_in(caplog)
    with fake(model, optimizer)[0]:
        train(model, torch.optim.SGD(model.parameters(), 0.1))
    assert "'weight', 'bias' have gradients, but the member has seen no step" in warnings_in(caplog)


def test_fsdp1_is_refused_by_name_also_for_the_module_inside_it(fake):
    if torch.__version__ < "2":
        pytest.skip("platform: the FSDP of PyTorch 1.13 cannot be imported in Python 3.11")
    from torch.distributed.fsdp import FullyShardedDataParallel
    wrapper = FullyShardedDataParallel.__new__(FullyShardedDataParallel)  # Its constructor demands an accelerator.
    nn.Module.__init__(wrapper)
    wrapper._fsdp_wrapped_module = inner = nn.Linear(2, 2)
    inner.weight._fsdp_flattened = True
    for model in (wrapper, nn.Sequential(wrapper), inner):
        with pytest.raises(TypeError, match=r"FullyShardedDataParallel \(FSDP1\), which is not supported"):
            fake(model)


@pytest.mark.parametrize("wraps_before_join", [True, False])
def test_ddp_around_the_model_is_reported(fake, caplog, tmp_path, wraps_before_join):
    torch.distributed.init_process_group("gloo", f"file://{tmp_path}/store", rank=0, world_size=1)
    try:
        model = nn.Linear(2, 2)
        optimizer = torch.optim.SGD(model.parameters(), 0.1)

        def wrap():
            wrapper = nn.parallel.DistributedDataParallel(model)
            wrapper.process_group = type("TwoProcesses", (), {"size": lambda _: 2})()
            return wrapper

        wrappers = [wrap()] if wraps_before_join else []
        fake(wrappers[0] if wrappers else model, optimizer)
        wrappers = wrappers or [wrap()]
        optimizer.step()
        assert "wrapped in DistributedDataParallel across 2 processes" in warnings_in(caplog)
    finally:
        torch.distributed.destroy_process_group()
