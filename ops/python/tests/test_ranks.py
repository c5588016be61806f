"""Ranks of DDP or FSDP2 over gloo that act as one member. Each rank is a forked process."""
import contextlib
import copy
import inspect
import itertools
import multiprocessing
import os
import re
import subprocess
import sys
import traceback
from pathlib import Path

import numpy as np
import pytest
import torch
import torch.distributed as dist
from support import TIMEOUT_SECONDS, until
from torch import nn
from torch.distributed.optim import ZeroRedundancyOptimizer

import starling
from starling import _shared_file as header
from starling._fingerprint import of_gradients
from starling._rank_member import RankMember

SEED = 4
HAS_FSDP2 = torch.__version__ >= "2.6"
KINDS = ["ddp", "fsdp2"][:1 + HAS_FSDP2]
if HAS_FSDP2:
    from torch.distributed.fsdp import fully_shard

pytestmark = pytest.mark.filterwarnings("ignore:.*fork")


@pytest.fixture
def on_ranks(tmp_path, monkeypatch):
    """Returns a function that runs `work(machine, rank)` on machines with the given numbers of ranks."""
    print(f"seed {SEED}")
    monkeypatch.setenv("GLOO_SOCKET_IFNAME", "lo")
    context = multiprocessing.get_context("fork")

    def run(sizes, work):
        results = context.Queue()

        def main(machine, rank):
            try:
                torch.manual_seed(SEED)
                dist.init_process_group("gloo", f"file://{tmp_path}/{machine}", rank=rank, world_size=sizes[machine])
                results.put((machine, rank, None, work(machine, rank)))
            except BaseException:
                results.put((machine, rank, traceback.format_exc(), None))
            results.close()
            results.join_thread()
            is_over.wait(TIMEOUT_SECONDS)  # A rank that ends breaks the others' last collective.

        is_over = context.Event()
        processes = [context.Process(target=main, args=(machine, rank))
                     for machine, size in enumerate(sizes) for rank in range(size)]
        with contextlib.ExitStack() as cleanup:
            for process in processes:
                process.start()
                cleanup.callback(process.join)
                cleanup.callback(process.kill)
            found = {}
            for _ in processes:
                machine, rank, failure, found[machine, rank] = results.get(timeout=TIMEOUT_SECONDS)
                assert not failure, failure
        return [found[key] for key in sorted(found)]
    return run


def parallel(model, kind):
    return nn.parallel.DistributedDataParallel(model) if kind == "ddp" else fully_shard(model)


def whole(tensor):
    return tensor.full_tensor() if hasattr(tensor, "full_tensor") else tensor


def values_of(model):
    return [whole(each).flatten().tolist() for each in model.state_dict().values()]


def join(fake, *arguments, **keywords):
    """Returns the member, and the fake node on rank 0."""
    if dist.get_rank():
        return starling.join(*arguments, process_group=dist.group.WORLD, group="g0",
                             outer_gain=keywords.get("outer_gain", False)), None
    return fake(*arguments, process_group=dist.group.WORLD, **keywords)


def uneven():
    """Has tensors that three ranks cannot divide evenly, of which two leave ranks without a shard, and buffers."""
    model = nn.Sequential(nn.Linear(5, 7), nn.BatchNorm1d(7), nn.Linear(7, 2), nn.Linear(2, 1), nn.Linear(1, 4))
    model[4].requires_grad_(False)
    model.register_buffer("mask", torch.randn(3))
    return model


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("optimizers, gain", [
    pytest.param(1, False, marks=pytest.mark.long), pytest.param(2, False, marks=pytest.mark.long), (2, True)])
def test_three_ranks_follow_random_records_as_one_process_does(on_ranks, fake, monkeypatch, kind, optimizers, gain):
    monkeypatch.setattr("starling._member.Member._silent_seconds", lambda _: 0)
    monkeypatch.setattr("starling._rank_parameters.BUFFER_BYTES", 4 * 48)

    def optimizers_of(model):
        trained = [each for each in model.parameters() if each.requires_grad]
        return [torch.optim.SGD(trained[index::optimizers], 0) for index in range(optimizers)]

    def work(_, rank):
        model = uneven()
        single, veteran = copy.deepcopy(model), uneven()
        veteran[4].load_state_dict(model[4].state_dict())
        veteran_member, veteran_node = fake(veteran, group="veteran")
        donor = veteran_node.read(veteran_member)
        steps = optimizers_of(single)
        single_member, single_node = fake(single, steps, donor=donor, group="single", counted_optimizer="any",
                                          outer_gain=gain)
        model = parallel(model, kind)
        steps = list(zip(steps, optimizers_of(model)))
        member, node = join(fake, model, [each for _, each in steps], donor=donor, outer_gain=gain)
        nodes = [single_node, node][:2 - bool(rank)]
        assert values_of(model) == values_of(veteran) and nodes[-1].layout == single_node.layout

        random, is_value = np.random.default_rng(SEED), np.zeros(single_node.length, int)
        for offset, tensor in zip(single_node.offsets, single_node.layout["tensors"]):
            is_value[offset:offset + np.prod(tensor["shape"])] = 1
        for number in range(100):
            for each in nodes:
                each.words[header.RANK_SIZE], each.doubles[header.PROGRESS] = 4, 5 * number
            start, end = sorted(random.integers(single_node.mixed_length + 1, size=2))
            values = random.integers(0, 4, end - start) * is_value[start:end]
            write = random.choice(["add", "assign"], p=[0.8, 0.2])
            first, last = sorted(random.integers(single_node.length + 1, size=2))
            answers = [getattr(each, write)(start, values) or each.request(first, last - first) for each in nodes]
            for optimizer in steps[random.integers(optimizers)]:
                optimizer.step()
            assert np.allclose(answers[-1]()[0], answers[0]()[0], rtol=0, atol=1e-5)
        member.leave()
        single_member.leave()
        assert np.allclose(sum(values_of(model), []), sum(values_of(single), []), rtol=0, atol=1e-5)
        return values_of(model)

    first, *others = on_ranks([3], work)
    assert others == [first, first]


def test_a_ranks_handle_replaces_every_public_method_that_reads_the_header():
    public = {name for name, _ in inspect.getmembers(starling.Member) if not name.startswith("_")}
    assert public - vars(RankMember).keys() == {"state_dict"}


def test_ranks_give_equal_answers_although_the_node_changes_its_own_at_any_time(on_ranks, fake, monkeypatch):
    monkeypatch.setattr("starling._member.Member._silent_seconds", lambda _: 0)

    def work(_, rank):
        model = parallel(nn.Linear(2, 1), "ddp")
        optimizer = torch.optim.Adam(model.parameters(), 0.1)
        member, node = join(fake, model, optimizer)
        answers = []
        for number in itertools.count(1):
            if node:
                node.doubles[header.PROGRESS], node.words[header.SAVER] = 1.5 * number, number % 2
                node.words[header.RANK_SIZE], node.words[header.RESETS] = 1 << 32 | 1 + number, number // 4
            answers.append((member.progress(), member.every(4), member.rank, member.size, member.is_saver,
                            member.mean("loss", torch.tensor(rank)), member.state_dict(), member.stats()))
            if member.progress() >= 9:
                break
            model(torch.full((2,), rank + 1.0)).backward()
            optimizer.step()
        shard = list(starling.GossipSampler(range(42), member, shuffle=False))
        if node:
            node.assign(0, [7, 8])
            node.words[header.FINISHED], node.words[header.CONSENSUS_SIZE] = 1, 5
            node.words[header.CONSENSUS_SAVER] = 1
        moments = [each["exp_avg"].tolist() for each in optimizer.state.values()]
        return (answers, moments, member.finish(), member.is_saver, values_of(model)), member.seed(), shard

    (first, seed, shard), (second, other_seed, other_shard) = on_ranks([2], work)
    assert first == second and seed != other_seed
    answers, _, models, saves, (weight, _) = first
    assert [each[:2] for each in answers] == [(1.5 * step, step in (3, 6)) for step in range(7)]
    assert (answers[-1][2:6], models, saves, weight) == ((1, 7, False, 0.5), 5, True, [7, 8])
    assert (shard, other_shard) == ([1, 15, 29], [8, 22, 36])


def train_step(node, model, optimizer, value, is_reset):
    optimizer.zero_grad()
    model(torch.full((2, 4), value)).square().sum().backward()
    if node and is_reset:
        node.assign(0, np.ones(node.length))
        node.words[header.RESETS] += 1
    optimizer.step()


def test_one_reset_repairs_all_shards_of_zero_and_the_gain_divides_their_decay(on_ranks, fake, monkeypatch):
    monkeypatch.setattr("starling._member.Member._silent_seconds", lambda _: 0)

    def work(*_):
        model = parallel(nn.Linear(4, 4), "ddp")
        optimizer = ZeroRedundancyOptimizer(model.parameters(), torch.optim.AdamW, lr=0.1, weight_decay=0.4)
        _, node = join(fake, model, optimizer, outer_gain=True)
        if node:
            node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 4, 600
        train_step(node, model, optimizer, np.nan, is_reset=False)
        assert [state["exp_avg"].isnan().all() for state in optimizer.optim.state.values()] == [True]
        train_step(node, model, optimizer, 1.0, is_reset=True)
        return sum(values_of(model), []), optimizer.param_groups[0]["weight_decay"]

    assert on_ranks([2], work) == [(pytest.approx([1 - 0.1 * 0.4 / 4] * 20), 0.4)] * 2


if HAS_FSDP2:
    def test_a_rank_whose_optimizer_keeps_spoiling_its_own_shard_stops_with_the_reason(on_ranks, fake):
        def work(_, rank):
            model = fully_shard(nn.Linear(4, 4))
            optimizer = torch.optim.SGD(model.parameters(), np.nan if rank else 0.1)
            _, node = join(fake, model, optimizer)
            try:
                for _ in range(3):
                    train_step(node, model, optimizer, 1.0, is_reset=True)
            except starling.StarlingError as error:
                return str(error)

        assert "cannot recover from its divergence" in on_ranks([2], work)[1]

    def test_idle_shards_reach_a_newcomer_unless_a_rank_pauses_and_finish_works_after_an_evaluation(on_ranks, fake):
        def work(_, rank):
            model = fully_shard(nn.Linear(4, 4, bias=False))
            with pytest.raises(TypeError, match="'weight' is a sharded DTensor.*pass process_group"):
                fake(model)
            expected = values_of(model)[0]
            member, node = join(fake, model)
            with member.paused() if rank else contextlib.nullcontext():
                dist.barrier()
                if node:
                    answer, node.words[header.SNAPSHOT_WANTED] = node.request(), 1
                    member._member._work_in_background()
                    assert answer() is None
                dist.barrier()
            if node:
                until(answer)
                assert answer()[0].tolist() == expected
                node.assign(0, np.ones(16))
                node.words[header.FINISHED] = 1
            with torch.no_grad():
                model(torch.ones(4))  # This leaves the gathered weights in place.
                member.finish()
                return model(torch.ones(4)).tolist()

        assert on_ranks([2], work) == [[4] * 4] * 2

    def test_sharded_gradients_have_a_fingerprint_that_follows_the_batch(on_ranks):
        def work(*_):
            model, fingerprints = fully_shard(nn.Linear(4, 4)), []
            for value in (1.0, 1.0, 2.0):
                model.zero_grad()
                model(torch.full((2, 4), value)).sum().backward()
                fingerprints.append(of_gradients(torch.optim.SGD(model.parameters())))
            return fingerprints

        first, same, other = on_ranks([2], work)[0]
        assert 0 != first == same != other


@pytest.mark.parametrize("mistake, messages", [
    ("the node refuses", ["another model"] * 2),
    ("the models differ", ["rank 1 has .*'weight'.* where rank 0 has"] * 2),
    ("rank 1 leaves", ["rank 1 of the process group has ended, failed or left", None]),
    ("rank 0 leaves", [None, "rank 0 of the process group has ended, failed or left"]),
    ("rank 1 finishes early", ["rank 1 of the process group has ended", r"is in finish\(\), but rank 0 is in a step"]),
])
def test_ranks_that_disagree_raise_an_error_instead_of_waiting(on_ranks, fake, mistake, messages):
    def work(_, rank):
        model = nn.Linear(2 + rank * (mistake == "the models differ"), 1)
        optimizer = torch.optim.SGD(model.parameters(), 0.1)
        try:
            member, node = join(fake, model, optimizer, refusal="another model" * (mistake == "the node refuses"))
            if node:
                node.add(0, [1])
            actions = {f"rank {rank} leaves": member.leave, f"rank {rank} finishes early": member.finish}
            actions.get(mistake, optimizer.step)()
        except starling.StarlingError as error:
            return str(error)

    for error, message in zip(on_ranks([2], work), messages):
        assert re.search(message, error) if message else error is None


@pytest.mark.parametrize("kind", [KINDS[0], *(pytest.param(kind, marks=pytest.mark.long) for kind in KINDS[1:])])
def test_two_machines_of_two_ranks_end_with_one_model_that_is_better_than_one_machines(on_ranks, group, kind):
    """The labels are noise, so the best weights are 0. The variance of SGD halves if the batch doubles."""
    def work(machine, rank):
        def trainer():
            torch.manual_seed(SEED)
            model = parallel(nn.Linear(16, 32), kind)
            optimizer, generator = torch.optim.SGD(model.parameters(), 0.05), torch.Generator()
            generator.manual_seed(SEED + 2 * machine + rank)

            def step():
                optimizer.zero_grad()
                inputs, labels = (torch.randn(8, size, generator=generator) for size in (16, 32))
                ((model(inputs) - labels).square().sum() / 16).backward()
                optimizer.step()
            return model, optimizer, step

        model, optimizer, step = trainer()
        with starling.join(model, optimizer, process_group=dist.group.WORLD, min_members=2, max_lead=20,
                           **group) as member:
            while member.progress() < 150:
                step()
            assert member.finish(TIMEOUT_SECONDS) == 2 and member.stats()["pushes_applied"] > 10
        alone, _, step = trainer()
        for _ in range(int(member.stats()["steps"])):
            step()
        return values_of(model), sum(np.square(each).sum() for each in values_of(alone))

    models, local_only_errors = zip(*on_ranks([2, 2], work))
    assert models == (models[0],) * 4
    assert sum(np.square(each).sum() for each in models[0]) < 0.75 * min(local_only_errors)


@pytest.mark.skipif(not HAS_FSDP2, reason="platform: the torchrun of PyTorch 1.13 has a fixed port")
@pytest.mark.long
def test_the_example_learns_under_torchrun(group):
    examples = Path(__file__).parents[1] / "examples"
    output = subprocess.run(
        [sys.executable, "-m", "torch.distributed.run", "--standalone", "--local-addr", "127.0.0.1", "--nproc-per-node",
         "2", examples / "several_gpus.py", "--parallel", "fsdp2", "--steps", "30", "--bind", group["bind"]],
        env={**os.environ, "PYTHONPATH": str(examples.parent), "GLOO_SOCKET_IFNAME": "lo"}, stdout=subprocess.PIPE,
        text=True, check=True, timeout=2 * TIMEOUT_SECONDS).stdout
    first, second = re.findall(r"validation loss ([\d.]+), weights (\w+)", output)
    # Guessing among the text's hundred characters gives ln 100 = 4.6.
    assert first == second and float(first[0]) < 3.6
