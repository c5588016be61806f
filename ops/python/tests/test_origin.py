"""Whose initial weights a group takes. LoadedWeightsTest has the nodes' part in virtual time."""
import copy
import itertools
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import torch
from support import TIMEOUT_SECONDS, differing, until
from torch import nn

import starling
from starling import _shared_file as header

SEED = 12


@pytest.fixture(autouse=True)
def seeded():
    print(f"seed {SEED}")
    torch.manual_seed(SEED)


def network():
    return nn.Sequential(nn.Linear(4, 4), nn.LayerNorm(4), nn.Linear(4, 2))


def loaded(model, part=slice(None)):
    module = model[part]
    module.load_state_dict({name: torch.randn_like(each) for name, each in module.state_dict().items()})
    return model


def initialized(model):
    for each in (model[0].bias, model[2].weight):
        nn.init.normal_(each)
    return model


@pytest.mark.parametrize("lower, higher", [
    (network, lambda: loaded(network())),
    (network, lambda: loaded(network(), slice(2, 3))),
    # Like from_pretrained, a copy has new tensors without writes.
    (network, lambda: copy.deepcopy(loaded(network()))),
    (lambda: initialized(network()), lambda: loaded(initialized(network()))),
    (lambda: loaded(network(), slice(2)), lambda: loaded(network())),
    (lambda: loaded(network()), lambda: loaded(loaded(network()))),
    (lambda: nn.ParameterList([torch.randn(3)]), lambda: loaded(nn.Sequential(nn.ParameterList([torch.randn(3)]))))])
def test_a_further_load_raises_the_score_and_models_that_are_prepared_alike_have_the_same(fake, lower, higher):
    first, second, third = (fake(create())[1].words[header.LOAD_SCORE] for create in (lower, lower, higher))
    assert first == second < third


@pytest.mark.parametrize("rank_name, size_name", [("RANK", "WORLD_SIZE"), ("SLURM_PROCID", "SLURM_NTASKS")])
def test_rank_0_wins_a_tie_if_it_is_awaited_and_tells_its_start_in_its_first_join(
        fake, monkeypatch, rank_name, size_name):
    def words(rank, model, min_members):
        monkeypatch.setenv(rank_name, str(rank))
        node = fake(model, min_members=min_members)[1]
        return node.words[header.LOAD_SCORE], node.words[header.LOADING_SINCE_MS]

    monkeypatch.setenv(size_name, "2")
    monkeypatch.setattr("starling._join._JOINS", itertools.chain([0, 0], itertools.count(1)))
    (fresh, never), (awaited, since_ms) = words(1, network(), 2), words(0, network(), 2)
    assert fresh < awaited < words(1, loaded(network()), 2)[0]
    assert never == 0 < since_ms < 1000 * time.time()
    assert words(0, network(), 1) == (fresh, 0)
    # Two other ranks could have trained meanwhile.
    monkeypatch.setenv(size_name, "3")
    assert words(0, network(), 2) == (fresh, 0)


def step(model, optimizer):
    model(torch.ones(4)).sum().backward()
    optimizer.step()


@pytest.mark.parametrize("steps, changes, wins", [(0, True, True), (0, False, False), (1, True, False)])
def test_only_a_load_that_changes_the_weights_before_the_first_step_raises_the_score(fake, steps, changes, wins):
    model = network()
    optimizer = torch.optim.SGD(model.parameters(), 0)
    _, node = fake(model, optimizer)
    before = node.words[header.LOAD_SCORE]
    for _ in range(steps):
        step(model, optimizer)
    model.load_state_dict((network() if changes else model).state_dict())
    step(model, optimizer)
    assert (node.words[header.LOAD_SCORE] > before) == wins


def test_real_members_take_the_weights_that_the_last_has_loaded_and_then_those_loaded_after_join(group):
    models = [network(), loaded(network())]
    optimizers = [torch.optim.SGD(model.parameters(), 0) for model in models]
    expected = copy.deepcopy(models[1])

    def join(index):
        return starling.join(models[index], optimizers[index], replace=False, join_timeout=TIMEOUT_SECONDS,
                             min_members=index + 1, **group)

    with join(0) as fresh, join(1) as loader:
        until(lambda: fresh.size == 2)
        with ThreadPoolExecutor(2) as pool:
            assert list(pool.map(lambda member: member.finish(TIMEOUT_SECONDS), (fresh, loader))) == [2, 2]
        assert differing(models[0], expected) == differing(models[1], expected) == set()

        expected = copy.deepcopy(loaded(models[0]))
        until(lambda: loader.stats()["steps"] > 40, lambda: step(models[1], optimizers[1]))
        until(lambda: not differing(models[1], expected),
              *(lambda pair=pair: step(*pair) for pair in zip(models, optimizers)))
        assert differing(models[0], expected) == set()
