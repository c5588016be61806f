"""Reading and changing fragments of θ, against a fake node."""
import os
import signal
import types

import numpy as np
import pytest
import torch
from support import Trainer, differing, until, warnings_in
from torch import nn

from starling import StarlingError
from starling import _shared_file as header
from starling._torch_tensors import Entry
from starling._torch_vector import TorchVector

SEED = 49


def zoo():
    """Returns a module with neighbouring tensors of each type and memory format."""
    torch.manual_seed(SEED)
    tensors = [torch.zeros(shape, dtype=dtype) for dtype in (torch.float32, torch.bfloat16, torch.float64, torch.half)
               for shape in [(), (16,), (3, 7)]]
    tensors += [torch.zeros(2, 3, 4, 5).contiguous(memory_format=torch.channels_last), torch.zeros(5, 4).t(),
                torch.zeros(4, 6, 8)[1:, ::2, 2:7], torch.zeros(40)[::3], torch.zeros(3)]
    return nn.ParameterList(map(nn.Parameter, tensors))


def check_random_records(member, node, sizes, disturb=lambda round_: None):
    """Compares the model with a plain vector. Small integers are exact in every type."""
    random = np.random.default_rng(SEED)
    expected, is_value = np.zeros(node.length, np.float32), np.zeros(node.length, bool)
    for offset, size in zip(node.offsets, sizes):
        is_value[offset:offset + size] = True
    for round_ in range(300):
        disturb(round_)
        start, end = sorted(random.integers(node.length + 1, size=2))
        values = random.integers(-3, 4, end - start)
        is_move = random.random() < 0.7
        (node.add if is_move else node.assign)(start, values)
        expected[start:end] = (expected[start:end] * is_move + values) * is_value[start:end]
        start, end = sorted(random.integers(node.length + 1, size=2))
        assert node.read(member, start, end - start).tolist() == expected[start:end].tolist(), f"seed {SEED}"
    return [expected[offset:offset + size].tolist() for offset, size in zip(node.offsets, sizes)]


def test_random_records_reach_tensors_of_every_type_and_stride_while_their_memory_is_replaced(fake):
    model = zoo()
    member, node = fake(model)
    disturbances = {50: model.share_memory, 100: lambda: setattr(model[12], "data", model[12].data.contiguous()),
                    150: lambda: setattr(model[2], "data", model[2].data.clone()), 250: model.double}
    expected = check_random_records(
        member, node, [each.numel() for each in model], lambda round_: disturbances.get(round_, lambda: None)())
    in_order = [*list(model)[:12], model[12].permute(0, 2, 3, 1), model[13].t(), *list(model)[14:]]
    assert [each.flatten().tolist() for each in in_order] == expected


def test_random_records_reach_arrays_of_every_type_and_stride(fake):
    arrays = {"scalar": np.zeros(()), "half": np.zeros((3, 7), np.float16), "fortran": np.zeros((4, 5), order="F"),
              "gaps": np.zeros((4, 6, 8), np.float32)[1:, ::-2, 2:7], "even": np.zeros(32)}
    member, node = fake({**arrays, "alias": arrays["even"][3:9], "same": arrays["half"]})
    expected = check_random_records(member, node, [each.size for each in arrays.values()])
    assert [each.flatten().tolist() for each in arrays.values()] == expected


@pytest.mark.parametrize("dtype, unit", [(torch.bfloat16, 2 ** -7), (torch.half, 2 ** -10)])
@pytest.mark.parametrize("tensors", [1, 3])
def test_moves_below_the_resolution_of_16_bit_weights_arrive_on_average(fake, dtype, unit, tensors):
    model = nn.ParameterList(torch.full((4800 // tensors,), 1.25, dtype=dtype) for _ in range(tensors))
    member, node = fake(model)
    random_state = torch.get_rng_state()
    node.add(0, np.full(4800, unit / 16))
    units = (node.read(member) - 1.25) / unit
    assert set(units) == {0, 1} and units.mean() == pytest.approx(1 / 16, rel=0.02)
    for _ in range(159):
        node.add(0, np.full(4800, unit / 16))
        units = (node.read(member) - 1.25) / unit
    assert 8 <= units.min() <= units.max() <= 12
    assert torch.equal(random_state, torch.get_rng_state())


@pytest.mark.parametrize("dtype", [torch.bfloat16, torch.half])
def test_a_move_of_zero_keeps_every_16_bit_value(fake, dtype):
    values = torch.arange(-2 ** 15, 2 ** 15).to(torch.int16).view(dtype)
    model = nn.ParameterList([values.clone()])
    member, node = fake(model)
    node.add(0, np.zeros(2 ** 16))
    np.testing.assert_array_equal(node.read(member), values.float())


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
def test_a_fragment_that_was_first_served_in_inference_mode_is_served_again_outside(fake, dtype):
    model = nn.ParameterList(torch.zeros(16, dtype=dtype) for _ in range(2))
    member, node = fake(model)
    for mode in (torch.inference_mode, torch.enable_grad):
        node.add(8, np.ones(16))
        with mode(), member.step():
            pass
    assert torch.cat(list(model)).tolist() == [0] * 8 + [2] * 16 + [0] * 8


class Wrapped(torch.Tensor):
    """A tensor without memory of its own, like the weights that torchao trains."""

    __torch_function__ = torch._C._disabled_torch_function_impl

    def __new__(cls, inner):
        tensor = torch.Tensor._make_wrapper_subclass(cls, inner.shape, dtype=inner.dtype)
        tensor.inner = inner
        return tensor

    @classmethod
    def __torch_dispatch__(cls, function, types, arguments, keywords=None):
        result = function(*(getattr(each, "inner", each) for each in arguments), **keywords or {})
        return cls(result) if function is torch.ops.aten.detach.default else result


def test_all_weights_of_a_wrapper_subclass_are_mixed_also_after_their_memory_was_replaced(fake):
    model = nn.ParameterList(nn.Parameter(Wrapped(torch.zeros(size))) for size in (4, 32, 4, 16))
    member, node = fake(model)
    expected = check_random_records(member, node, [4, 32, 4, 16],
                                    lambda round_: setattr(model[round_ % 4], "inner", model[round_ % 4].inner.clone()))
    assert [each.inner.tolist() for each in model] == expected


def test_parameters_with_the_same_memory_get_a_move_once(fake):
    model = Trainer(seed=1).model
    model.gain.data.fill_(0.5)  # The sum is then exact in bfloat16.
    before = {name: each.clone() for name, each in model.named_parameters()}
    member, node = fake(model)
    node.add(0, np.ones(node.mixed_length))
    node.read(member)
    for name, each in model.named_parameters():
        assert torch.equal(each, before[name] + each.requires_grad), name


def test_parameters_that_overlap_in_part_are_refused(fake):
    memory = torch.zeros(6)
    with pytest.raises(TypeError, match="'0' and '1' overlap in part"):
        fake(nn.ParameterList([nn.Parameter(memory[:4]), nn.Parameter(memory[2:])]))
    with pytest.raises(TypeError, match="'b' and 'a' overlap in part"):
        fake({"a": (array := np.zeros(6))[:4], "b": array[2:]})


def test_a_running_variance_loses_at_most_half_in_a_move_also_after_its_buffer_was_replaced(fake):
    model = nn.BatchNorm1d(2)
    member, node = fake(model)
    model.double()
    node.add(0, np.full(node.mixed_length, -2))
    node.read(member)
    assert (model.running_mean.tolist(), model.running_var.tolist()) == ([-2, -2], [0.5, 0.5])


def test_a_running_variance_in_a_numpy_array_loses_at_most_half_in_a_move(fake):
    arrays = {"norm.running_mean": np.ones(2), "norm.running_var": np.array([1.0, 8.0])}
    member, node = fake(arrays)
    node.add(0, np.full(node.mixed_length, -2))
    node.read(member)
    assert [array.tolist() for array in arrays.values()] == [[-1, -1], [0.5, 6]]


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
@pytest.mark.parametrize("write", ["add", "assign"])
def test_autograd_notices_a_write_between_a_forward_and_its_backward_pass(fake, dtype, write):
    model = nn.Linear(4, 4).to(dtype)
    member, node = fake(model)
    loss = model(torch.ones(4, dtype=dtype, requires_grad=True)).sum()
    getattr(node, write)(0, np.ones(node.length))
    node.read(member)
    with pytest.raises(RuntimeError, match="modified by an inplace operation"):
        loss.backward()


def test_a_step_mixes_before_the_update_and_reads_after_it(fake):
    model = nn.Linear(1, 1, bias=False)
    optimizer = torch.optim.SGD(model.parameters(), lr=0.5, weight_decay=1)
    model.weight.grad = torch.zeros(1, 1)
    _, node = fake(model, optimizer, equal_weight=True, staleness_target=8)
    optimizer.step()
    assert node.words[header.SERVING_NS] == 0
    node.assign(0, [6])
    node.add(0, [2])
    answer = node.request(0, 1)
    optimizer.step()
    assert answer() == ([4], 2, 2)
    assert node.words[header.SERVING_NS] > 0
    assert node.doubles[header.LEARNING_RATE] == 0.5
    assert {"--equal-weight=true", "--staleness-target=8"} <= set(node.command)


def test_the_wait_for_a_device_is_not_counted_as_serving_and_needs_a_record(fake, monkeypatch):
    member, node = fake(nn.Linear(1, 1))
    waits = []
    monkeypatch.setattr(TorchVector, "synchronize", lambda _: waits.append(10 ** 9))
    monkeypatch.setattr("starling._queues.time", types.SimpleNamespace(perf_counter_ns=lambda: sum(waits)))
    with member.step():
        pass
    assert waits == []
    node.add(0, [1])
    node.read(member)
    assert (len(waits), node.words[header.SERVING_NS]) == (2, 0)


def test_only_a_device_other_than_the_cpu_is_waited_for(monkeypatch):
    copied = []
    monkeypatch.setattr(torch.Tensor, "cpu", lambda tensor: copied.append(tensor.device.type))
    entries = [Entry("w", nn.Module(), "w", torch.zeros(16, device=device)) for device in ("cpu", "meta", "meta")]
    TorchVector(entries, [0, 16, 32, 48]).synchronize()
    assert copied == ["meta"]


@pytest.mark.parametrize("call", ["finish", "paused", "step", "leave"])
def test_a_signal_handler_that_interrupts_a_record_neither_hangs_nor_applies_it_twice(fake, monkeypatch, call):
    weights, errors = np.zeros(16), []
    member, node = fake(weights)
    add = member._parameters.add

    def handle(*_):
        try:
            if call in ("paused", "step"):
                with getattr(member, call)():
                    pass
            else:
                getattr(member, call)()
        except StarlingError as error:
            errors.append(str(error).split()[0])

    monkeypatch.setattr(member._parameters, "add", lambda *record: (add(*record), signal.raise_signal(signal.SIGUSR1)))
    node.add(0, np.ones(16))
    previous = signal.signal(signal.SIGUSR1, handle)
    try:
        with member.step():
            pass
    finally:
        signal.signal(signal.SIGUSR1, previous)
    assert errors == ([] if call == "leave" else [f"{call}()"])
    assert (weights.tolist(), node.words[header.FINISH], node.words[header.PAUSES]) == ([1] * 16, 0, 0)


def test_reads_leave_training_bit_equal_to_the_bare_loop(fake):
    bare, joined = Trainer(seed=1), Trainer(seed=1)
    _, node = fake(joined.model, joined.optimizer, adam_correction=True)
    for _ in range(5):
        node.request()
        bare.step()
        joined.step()
    assert differing(bare.model, joined.model) == set()
    assert node.doubles[header.LEARNING_RATE] == 0


def test_an_idle_member_gives_its_model_when_a_snapshot_is_wanted_but_not_during_a_pause(fake):
    weights = np.ones(16)
    member, node = fake(weights)
    with member.paused():
        with member.paused():
            weights[:] = 1e6
        node.add(0, np.ones(16))
        answer = node.request()
        node.words[header.SNAPSHOT_WANTED] = 1
        with member.step():
            assert not member._work_in_background()
        assert (answer(), node.words[header.PAUSES]) == (None, 1)
        weights[:] = 1
    until(answer)
    assert (answer()[0].tolist(), answer()[2], node.words[header.PAUSES]) == ([1] * 16, 0, 2)


@pytest.mark.filterwarnings("ignore:.*fork")
def test_a_forked_child_touches_neither_the_file_nor_the_weights_nor_the_node(fake):
    model = nn.Linear(2, 1)
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    member, node = fake(model, optimizer)
    node.add(0, np.ones(node.length))
    node.request()
    words, weights = node.words.tolist(), model.weight.tolist()
    if (child := os.fork()) == 0:
        try:
            model.weight.data.zero_()
            with member.paused():
                member.report_loss(1)
            optimizer.step()
            member.leave()
            os._exit(int(node.is_stopped or bool(model.weight.any())))
        finally:
            os._exit(2)
    assert os.waitpid(child, 0)[1] == 0
    assert (node.words.tolist(), model.weight.tolist()) == (words, weights)


@pytest.mark.filterwarnings("ignore:.*torch.jit")
@pytest.mark.parametrize("transform", [
    torch.jit.script, lambda model: nn.Sequential(nn.utils.spectral_norm(model[0]), model[1]),
    lambda model: nn.Sequential(nn.utils.parametrizations.orthogonal(model[0]), model[1])])
def test_scripted_and_reparametrized_modules_are_mixed_without_a_warning(fake, caplog, transform):
    model = transform(nn.Sequential(nn.Linear(2, 2), nn.BatchNorm1d(2)))
    optimizer = torch.optim.SGD(model.parameters(), 0)
    member, node = fake(model, optimizer)
    model(torch.randn(3, 2)).sum().backward()
    node.assign(0, np.full(node.mixed_length, 3))
    node.request()
    optimizer.step()
    member.leave()
    assert {value for each in model.parameters() for value in each.flatten().tolist()} == {3}
    assert warnings_in(caplog) == ""
