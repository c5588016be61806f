"""The replacements for the habits of a DDP script, against a fake node."""
import re
import types
from pathlib import Path

import numpy as np
import pytest
import torch
from support import until, warnings_in

from starling import _shared_file as header
from starling._metrics import key_of
from starling._notices import FinishWait, Notices


def step(member):
    with member.step():
        pass


def test_an_interval_passes_once_although_the_progress_skips_and_repeats(fake):
    member, node = fake(np.ones(1), state={"progress": 50})
    passed = []
    for progress in (50, 74.5, 76, 76, 75.5, 99, 131, 149):
        node.doubles[header.PROGRESS] = progress
        node.words[header.HEARTBEAT] += 1
        step(member)
        # An evaluation and a checkpoint may have the same interval.
        passed += [progress] * (member.every(25) + member.every(25))
    assert passed == [76, 76, 131, 131]
    with pytest.raises(ValueError, match="the interval is 0, but must be a number of steps above 0"):
        member.every(0)


def test_a_mean_takes_the_peers_latest_values_of_its_name_and_publishes_its_own(fake):
    member, node = fake(np.ones(1))
    row = header.PEER_METRICS + 3
    node.words[row], node.doubles[row + 1], node.words[row + 2] = key_of("loss"), 1.0, 3
    assert (member.mean("accuracy", 0.5), member.mean("loss", torch.tensor(5.0))) == (0.5, 2)
    assert (node.words[header.OWN_METRICS + 2], node.doubles[header.OWN_METRICS + 3]) == (key_of("loss"), 5)
    with pytest.raises(TypeError, match="must be a str"):
        member.mean(0.5, "loss")
    with pytest.raises(ValueError, match="'30' is one metric too many"):
        for index in range(31):
            member.mean(str(index), 0)


def test_the_saver_of_the_consensus_stays_so_until_the_next_step(fake):
    member, node = fake(np.ones(1))
    node.words[header.CONSENSUS_SAVER] = node.words[header.FINISHED] = 1
    assert not member.is_saver
    member.finish()
    assert member.is_saver
    step(member)
    assert not member.is_saver
    assert member.finish(timeout=0) == 0
    member.leave()
    assert member.is_saver


def test_a_seed_differs_by_base_and_by_the_step_of_the_join_and_suits_numpy(fake):
    fresh, resumed = fake(np.ones(1))[0], fake(np.ones(1), state={"progress": 9})[0]
    seeds = [fresh.seed(), fresh.seed(1), resumed.seed()]
    assert len(set(seeds)) == 3 and fresh.seed() == seeds[0] and all(0 <= seed < 2 ** 32 for seed in seeds)


def first_step_with_torch(fake, seed):
    torch.manual_seed(0)
    model = torch.nn.Linear(8, 1)
    optimizer = torch.optim.Adam(model.parameters())
    node = fake(model, optimizer)[1]
    torch.manual_seed(seed)
    model(torch.randn(4, 8)).square().mean().backward()
    optimizer.step()
    return node


def first_step_with_numpy(fake, seed):
    weights = np.ones(8)
    member, node = fake(weights)
    with member.step():
        weights -= np.random.default_rng(seed).normal(size=8)
    return node


@pytest.mark.parametrize("first_step", [first_step_with_torch, first_step_with_numpy])
def test_equal_batches_give_equal_fingerprints_and_a_warning(fake, caplog, first_step):
    nodes = [first_step(fake, seed) for seed in (1, 1, 2)]
    first, same, other = (node.words[header.FINGERPRINT] for node in nodes)
    assert 0 != first == same != other != 0 and warnings_in(caplog) == ""
    nodes[0].words[header.TWINS] = 1
    until(lambda: "train on the same batches" in warnings_in(caplog))


def test_finish_says_for_whom_it_waits(fake, monkeypatch, caplog):
    monkeypatch.setattr("starling._notices.FIRST_WAIT_SECONDS", 0)
    member, node = fake(np.ones(1))
    text = b"10.0.0.2:25600 at its step 150"
    node.words.cast("B")[header.AWAITED_BYTES][:len(text)] = text
    member.finish(timeout=0.5)
    assert "finish() has waited 0 s for 10.0.0.2:25600 at its step 150. " in warnings_in(caplog)


def test_a_wait_is_reported_each_time_that_it_has_doubled(caplog):
    wait = FinishWait(now=100)
    for now in range(100, 150):
        wait.on_poll("a peer", now)
    assert [message.split(" s for")[0][-2:] for message in caplog.messages] == ["10", "20", "40"]


@pytest.mark.parametrize("staleness, target, steps_per_second, warnings", [
    (18, None, 5, 1), (7, None, 5, 0), (18, 16, 5, 0), (18, None, 0, 0)])
def test_a_staleness_far_above_the_target_is_reported_once_while_the_member_trains(
        caplog, staleness, target, steps_per_second, warnings):
    notices = Notices("g", 2, target)
    for now in range(60):
        notices.on_staleness(staleness, now * steps_per_second, 0, now)
    assert caplog.text.count("lacks 18 steps of a peer on average, although staleness_target is 2") == warnings
    assert len(caplog.messages) == warnings


@pytest.mark.parametrize("limit, rate, cause", [
    (0.06, 0.06, "pushes_per_step=0.06 limits"), (1, 0.06, "The link"), (None, 2, "The link")])
def test_the_staleness_warning_names_the_limit_of_the_rate_only_if_it_is_reached(caplog, limit, rate, cause):
    notices = Notices("g", 2, None, limit)
    for now in range(20):
        notices.on_staleness(18, 50 * now, int(50 * now * rate), now)
    assert cause in caplog.text


def test_the_staleness_just_after_a_join_raises_no_alarm(caplog):
    notices = Notices("g", 2, None)
    for now in range(60):
        notices.on_staleness(2 + 1000 * 0.1 ** now, now * 5, 0, now)
    assert caplog.messages == []


def test_the_loop_of_the_manual_logs_and_saves_at_its_intervals_and_at_the_end(fake, capsys):
    page = (Path(__file__).resolve().parents[3] / "docs" / "pytorch.md").read_text(encoding="utf-8")
    model, saved = torch.nn.Linear(1, 1), []

    def join(*arguments, **keywords):
        member, node = fake(*arguments, **keywords)
        node.words[header.SAVER] = node.words[header.CONSENSUS_SAVER] = node.words[header.FINISHED] = 1
        return member

    def next_batch():
        fake.nodes[0].doubles[header.PROGRESS] += 1.5
        fake.nodes[0].words[header.HEARTBEAT] += 1
        return torch.ones(1)

    exec(re.search(r"(?s)```python\n(.*?)```", page)[1], {
        "starling": types.SimpleNamespace(join=join), "torch": torch, "model": model, "steps": 240, "saved": {},
        "optimizer": torch.optim.Adam(model.parameters()), "learning_rate": lambda step: 0.01,
        "next_batch": next_batch, "save": lambda state: saved.append(state["gossip"]["progress"])})
    assert saved == [100.5, 201, 240] and capsys.readouterr().out.count("loss") == 24
