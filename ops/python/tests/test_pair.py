"""Two members in this process, each with its node. The tests share them, because starting a JVM is slow."""
import contextlib
import math
import operator
import os
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest
import torch
from conftest import new_group
from support import TIMEOUT_SECONDS, Trainer, differing, join_until_refused, until

import starling
from starling import _shared_file as header

# HeaderWord.RECENT_CHANGE, which only the node uses.
RECENT_CHANGE = 54


class Pair:
    def __init__(self, cleanup):
        self.group = new_group()
        self.first, self.second = Trainer(seed=1), Trainer(seed=2)
        self.members = []
        for trainer in (self.first, self.second):
            member = starling.join(trainer.model, trainer.optimizer, replace=False, **self.group)
            self.members.append(cleanup.enter_context(member))
            if trainer is self.first:
                for _ in range(10):
                    trainer.step()
        self.differing_after_join = differing(self.first.model, self.second.model)

    def exchange(self, pushes=5):
        """Trains until each member has applied more pushes."""
        targets = [member.stats()["pushes_applied"] + pushes for member in self.members]
        until(lambda: all(member.stats()["pushes_applied"] >= n for member, n in zip(self.members, targets)),
              self.first.step, self.second.step)

    def step_until_seen(self, *steps):
        """Makes rounds of steps until the first member's node has seen a mean of 20 more."""
        target = self.members[0].progress() + 20
        until(lambda: self.members[0].progress() >= target, *steps)

    def reads(self):
        """Returns how many fragments the second member's node has asked for, and how many it has been given."""
        words = self.members[1]._words
        return words[header.OUTBOX_POSTED], words[header.OUTBOX_DONE]

    def finish(self):
        with ThreadPoolExecutor(2) as pool:
            return list(pool.map(lambda member: member.finish(TIMEOUT_SECONDS), self.members))


@pytest.fixture(scope="module")
def pair():
    with contextlib.ExitStack() as cleanup:
        yield Pair(cleanup)


def test_a_late_joiner_starts_from_its_idle_peers_parameters_and_buffers(pair):
    assert pair.differing_after_join == set()


def test_ranks_are_distinct_and_progress_is_shared(pair):
    first, second = pair.members
    until(lambda: first.size == second.size == 2)
    assert {first.rank, second.rank} == {0, 1}
    until(lambda: first.progress() == second.progress() >= 10)
    before = second.progress()
    for _ in range(8):
        pair.first.step()
    until(lambda: second.progress() == before + 4)


def test_finish_gives_both_the_same_parameters_and_running_statistics(pair):
    pair.exchange()
    assert {"gain", "norm.running_mean", "lora_up.weight"} <= differing(pair.first.model, pair.second.model)
    assert pair.finish() == [2, 2]
    assert not differing(pair.first.model, pair.second.model)


def test_finish_gives_up_after_its_timeout_and_is_not_waited_for(pair, caplog):
    pair.exchange()
    assert pair.members[0].finish(timeout=0.1) == 0
    assert "not all members finished within 0.1 s" in caplog.text
    # The result is 2 if the first node, on a busy machine, sent its model before it noticed.
    assert pair.members[1].finish(TIMEOUT_SECONDS) in (1, 2)
    pair.exchange()


def test_a_step_mixes_even_after_a_parameter_was_given_other_memory(pair):
    kept, moved = pair.first.model.lora_up.weight, pair.second.model.lora_up.weight
    moved.data = moved.data.clone()
    pair.first.model.share_memory()

    def load(weight, value, member):
        with member.paused():
            weight.data.fill_(value)

    # The source is refilled before each step, so that it does not matter how many pushes dilute it.
    first, second = pair.members
    until(lambda: kept.mean() > 10, lambda: load(moved, 100, second), pair.second.step, pair.first.step)
    until(lambda: moved.mean() < -10, lambda: load(kept, -100, first), pair.first.step, pair.second.step)


def test_weights_swapped_in_during_a_pause_are_neither_mixed_nor_sent(pair):
    weight = pair.second.model.lora_down.weight.data
    # The pause begins in the middle of an exchange, while the node waits for the weights.
    until(lambda: operator.gt(*pair.reads()), pair.first.step, pair.second.step)
    with pair.members[1].paused():
        original, (_, given) = weight.clone(), pair.reads()
        weight.fill_(1e6)
        pair.step_until_seen(pair.first.step, pair.second.step)
        assert weight.min() > 1e5 and pair.reads()[1] == given
        weight.copy_(original)
    pair.exchange()
    assert pair.first.model.lora_down.weight.abs().max() < 1e3


@pytest.mark.parametrize("value", [math.nan, 1e6])
def test_a_bad_weight_does_not_reach_the_other_member_and_its_member_trains_on(pair, caplog, value):
    # Jumps are noticed only after a window of ordinary steps, which the earlier tests keep interrupting.
    until(lambda: pair.members[1]._doubles[RECENT_CHANGE] > 0, pair.first.step, pair.second.step)
    pair.exchange()
    resets = [member.stats()["resets"] for member in pair.members]
    pair.second.model.matrix.data[0, 0] = value

    def step_healthy():
        pair.first.step()
        assert all(parameter.abs().lt(1e3).all() for parameter in pair.first.model.parameters())

    until(lambda: "was replaced by a healthy member's" in caplog.text, step_healthy, pair.second.step)
    pair.exchange()
    assert [member.stats()["resets"] for member in pair.members] == [resets[0], resets[1] + 1]
    assert pair.second.model.matrix.abs().max() < 1e3


def test_a_metric_is_averaged_and_one_member_saves(pair):
    first, second = pair.members
    until(lambda: (first.mean("loss", 1), second.mean("loss", torch.tensor(2.0))) == (1.5, 1.5))
    assert (first.is_saver, second.is_saver) == (True, False)
    assert first.seed() != second.seed()


def test_finish_replaces_a_model_with_nans(pair):
    pair.exchange()
    pair.second.model.lora_down.weight.data.fill_(math.nan)
    pair.second.model.gain.data.fill_(math.inf)
    assert pair.finish() == [1, 1]
    assert not differing(pair.first.model, pair.second.model)


def test_a_member_with_other_frozen_parameters_is_refused_and_keeps_its_model(pair):
    other, untouched = Trainer(seed=3), Trainer(seed=3)
    for trainer in (other, untouched):
        trainer.model.frozen.bias.data[0] += 1
    with pytest.raises(starling.StarlingError, match="frozen.bias"):
        join_until_refused(other.model, other.optimizer, **pair.group)
    other.step()
    untouched.step()
    assert differing(other.model, untouched.model) == set()


def test_a_killed_node_is_restarted_and_rejoins_while_both_train(pair, caplog):
    second = pair.members[1]
    os.kill(second.stats()["node_pid"], signal.SIGKILL)
    until(lambda: "has rejoined" in caplog.text, pair.first.step, pair.second.step)
    assert "exit code -9" in caplog.text
    assert second.stats()["node_starts"] == 2
    pair.exchange()
    until(lambda: all(member.size == 2 for member in pair.members))
    assert pair.finish() == [2, 2]
    assert torch.equal(pair.first.model.matrix, pair.second.model.matrix)
