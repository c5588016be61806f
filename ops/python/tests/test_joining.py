"""What `join` selects, copies, logs and cleans up, against a fake node."""
import copy
import io
import logging
import math
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
import torch
from support import Trainer, differing, until, warnings_in
from torch import nn

import starling
from starling import _shared_file as header


def names(node, role):
    return [tensor["name"] for tensor in node.layout[role]]


def with_buffers(seed):
    torch.manual_seed(seed)
    model = nn.Linear(2, 1)
    with torch.inference_mode():
        cache = torch.randn(3)
    for name, buffer in {
            "frequencies": torch.randn(3, 5).t(), "mask": torch.tensor([-math.inf, math.nan, seed]),
            "flags": torch.arange(5) == seed, "count": torch.tensor(-2 ** 62 - seed), "half_": torch.randn(3).half(),
            "phases": torch.randn(2, dtype=torch.complex128), "expanded": torch.randn(1).expand(4), "cache": cache,
            "bytes_": torch.arange(256).roll(seed).to(torch.uint8), "empty": torch.zeros(0), "absent": None}.items():
        model.register_buffer(name, buffer, persistent=name != "cache")
    return model


def texts(model):
    """Unlike the values, their texts are also equal for NaN."""
    return {name: str(tensor.tolist()) for name, tensor in [*model.named_parameters(), *model.named_buffers()]}


def test_buffers_of_every_type_are_copied_exactly_with_a_peers_model_but_not_with_a_mean(fake):
    veteran, newcomer = with_buffers(1), with_buffers(2)
    member, node = fake(veteran)
    theta = np.concatenate([node.read(member, start, min(5, node.length - start))
                            for start in range(0, node.length, 5)])
    assert np.isfinite(theta).all()
    member, node = fake(newcomer, donor=theta)
    assert texts(newcomer) == texts(veteran)

    other = with_buffers(3)
    other_member, other_node = fake(other)
    other_theta = other_node.read(other_member)
    node.assign(node.mixed_length, (theta + other_theta)[node.mixed_length:] / 2)
    assert node.read(member).tolist() == theta.tolist()
    node.assign(0, other_theta)
    node.read(member)
    assert texts(newcomer) == texts(other)


def test_finish_adopts_the_buffers_and_the_teacher_that_come_with_the_consensus(fake):
    def build(seed):
        student = with_buffers(seed)
        return nn.ModuleDict({"student": student, "teacher": nn.Linear(2, 1).requires_grad_(False)})

    leader, follower = build(1), build(2)
    (leading, leaders_node), (member, node) = fake(leader), fake(follower)
    for start, part in zip(range(0, node.length, 100), np.split(leaders_node.read(leading), range(100, 800, 100))):
        node.assign(start, part)
    node.words[header.FINISHED] = 1
    member.finish()
    assert texts(follower) == texts(leader)


def test_a_newcomer_keeps_its_own_buffer_if_the_donors_has_changed_its_shape(fake):
    veteran, newcomer = with_buffers(1), with_buffers(2)
    member, node = fake(veteran)
    veteran.cache, veteran.mask = torch.ones(100), None
    fake(newcomer, donor=node.read(member))
    assert texts(newcomer) == {**texts(veteran), **{name: texts(with_buffers(2))[name] for name in ("cache", "mask")}}


def test_buffers_that_cannot_be_copied_are_named_and_buffers_can_stay_local(fake, caplog):
    model = nn.BatchNorm1d(2)
    model.register_buffer("bank", torch.zeros(1).expand(100_000_000))
    model.register_buffer("graph", torch.eye(2).to_sparse())
    assert names(fake(model)[1], "copied") == ["num_batches_tracked"]
    assert "the buffers 'bank', 'graph' are sparse, quantized or too large" in warnings_in(caplog)
    node = fake(model, buffers=False)[1]
    assert (names(node, "tensors"), names(node, "copied")) == (["weight", "bias"], [])


def test_a_teacher_is_copied_while_other_frozen_parameters_are_compared(fake, caplog):
    def build():
        stack = nn.Sequential(nn.Linear(3, 3, bias=False).requires_grad_(False), nn.Linear(3, 3, bias=False))
        student = nn.Linear(8, 1)
        return nn.ModuleDict({"stack": stack, "student": student, "ema": copy.deepcopy(student).requires_grad_(False)})

    veteran, newcomer = build(), build()
    member, node = fake(veteran)
    assert (names(node, "copied"), names(node, "frozen")) == (["ema.weight", "ema.bias"], ["stack.0.weight"])
    veteran["ema"].weight += 1
    fake(newcomer, donor=node.read(member))
    assert differing(veteran, newcomer) == {"stack.0.weight"}
    assert "'ema.weight', 'ema.bias' differed from the group's" in caplog.text


def test_excluded_tensors_are_neither_mixed_nor_copied_nor_compared_nor_reported(fake, caplog):
    trainer = Trainer(seed=1)
    node = fake(trainer.model, trainer.optimizer, exclude=["frozen", "head.weight", "lora_*", "norm", "mask"])[1]
    trainer.step()
    assert names(node, "tensors") == ["gain", "scalar", "matrix", "convolution.weight", "convolution.bias"]
    assert names(node, "copied") + names(node, "frozen") == []
    assert names(fake({"w": np.ones(1), "step": 3}, exclude="step")[1], "tensors") == ["w"]
    assert warnings_in(caplog) == ""
    with pytest.raises(ValueError, match="exclude contains 'nor', which matches no tensor"):
        fake(trainer.model, exclude=["nor"])


def test_wrappers_around_the_model_or_its_parts_leave_the_layout_as_it_is(fake):
    model = nn.Sequential(nn.Linear(2, 2), nn.BatchNorm1d(2))
    wrappers = [nn.DataParallel] + ([lambda inner: torch.compile(inner, backend="eager")] * hasattr(torch, "compile"))
    for wrap in wrappers:
        assert fake(wrap(model))[1].layout == fake(nn.Sequential(*map(wrap, model)))[1].layout == fake(model)[1].layout


def test_a_saved_state_continues_the_progress_and_gives_the_models_age(fake):
    member, node = fake(np.ones(1))
    node.doubles[header.PROGRESS] = 299.75
    file = io.BytesIO()
    torch.save(member.state_dict(), file)
    state = torch.load(io.BytesIO(file.getvalue()), weights_only=torch.__version__ >= "2")
    member, node = fake(np.ones(1), state=state)
    assert (member.progress(), node.words[header.RESUMED_AGE]) == (300, 300)

    member, node = fake(np.ones(1))
    node.read(member)
    member.load_state_dict(state)
    assert node.words[header.RESUMED_PROGRESS] + node.words[header.STEPS] == 300


@pytest.mark.parametrize("state", [{}, 3, {"progress": -1}, {"progress": math.nan}, {"progress": 1, "version": 2}])
def test_a_foreign_state_is_refused_before_a_node_starts(fake, state):
    with pytest.raises(ValueError, match="the state"):
        fake(np.ones(1), state=state)
    assert fake.nodes == []


@pytest.mark.parametrize("create, steps, age", [
    (torch.optim.Adam, 0, 0), (torch.optim.Adam, 7, 7), (torch.optim.Adagrad, 0, 0),
    (lambda parameters: torch.optim.SGD(parameters, 0.1, momentum=0.9), 7, 1)])
def test_an_optimizer_with_state_makes_the_model_older_and_its_replacement_a_warning(fake, caplog, create, steps, age):
    model = nn.Linear(1, 1)
    optimizer = create(model.parameters())
    for _ in range(steps):
        model(torch.ones(1)).backward()
        optimizer.step()
    member, node = fake(model, optimizer, donor=np.zeros(32))
    assert (node.words[header.RESUMED_AGE], member.progress()) == (age, 0)
    assert "as rank 0 of 1, and took the model of 127.0.0.1:2" in caplog.text
    assert ("were replaced by the group's model from 127.0.0.1:2" in warnings_in(caplog)) == (age > 0)


@pytest.mark.parametrize("difference", [0, 1e-4])
def test_a_resumed_member_warns_only_if_its_weights_have_changed(fake, caplog, difference):
    for model in (Trainer(seed=1).model, np.arange(20.0)):
        member, node = fake(model)
        theta = node.read(member)
        theta[node.offsets[len(node.layout["tensors"]) - 1]] += difference
        caplog.clear()
        fake(model, state={"progress": 9}, donor=theta)
        assert ("expected when a job restarts" in warnings_in(caplog)) == (difference > 0)


def test_the_join_and_members_that_come_and_go_are_logged(fake, caplog):
    _, node = fake(np.ones(1), group="sweep")
    assert caplog.messages == ["starling: joined the group 'sweep' at 127.0.0.1:1 as rank 0 of 1, with its own model"]
    node.words[header.RANK_SIZE] = 1 << 32 | 3
    until(lambda: "2 members joined the group 'sweep'; this member is now rank 1 of 3" in caplog.text)
    node.words[header.RANK_SIZE] = 2
    until(lambda: "a member left the group 'sweep'; this member is now rank 0 of 2" in caplog.text)


def test_a_line_is_printed_once_whether_or_not_logging_is_configured(fake, monkeypatch, capsys):
    for handlers in ([], [logging.StreamHandler()]):
        with monkeypatch.context() as patch:
            patch.setattr(logging.root, "handlers", handlers)
            fake(np.ones(1))
        assert capsys.readouterr().err.count("joined the group") == 1


def has_hooks(optimizer):
    return any(map(vars(optimizer).get, ("step", "_optimizer_step_pre_hooks", "_optimizer_step_post_hooks")))


def test_a_second_join_a_failed_join_and_leave_leave_no_node_and_no_hook(fake, caplog):
    model = nn.Linear(1, 1)
    first, second = (torch.optim.Adam(model.parameters()) for _ in range(2))
    with pytest.raises(starling.StarlingError, match="another model"):
        fake(model, first, group="cell", refusal="another model")
    assert not has_hooks(first)
    replaced, _ = fake(model, first, group="cell", adam_correction=True)
    assert has_hooks(first) and warnings_in(caplog) == ""
    member, _ = fake(model, second, group="cell")
    assert "already a member of the group 'cell'" in warnings_in(caplog) and "replace=False" in warnings_in(caplog)
    with pytest.raises(starling.StarlingError, match="a later join has replaced this member: pass replace=False"):
        replaced.finish()
    fake(np.ones(1), group="cell", replace=False)
    assert [node.is_stopped for node in fake.nodes] == [True, True, False, False]
    member.leave()
    assert fake.nodes[2].is_stopped and not has_hooks(first) and not has_hooks(second)


def test_the_package_imports_without_what_windows_lacks():
    script = ("import logging, os, select, sys, tempfile; del os.register_at_fork, os.fork, select.poll; "
              "import subprocess; sys.modules['fcntl'] = None; import starling")
    subprocess.run([sys.executable, "-c", script], cwd=Path(starling.__file__).parents[1], check=True)
