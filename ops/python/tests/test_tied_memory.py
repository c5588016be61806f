"""Weights that share their memory, and that the module changes in a later step, in the worker's own classes."""
import pytest
import torch
from starling_worker import Refusal
from starling_worker.instance import Instance, Recipe
from starling_worker.objective import Batch
from starling_worker.replica import Replica


def assign(module):
    module.first.weight.data = module.first.weight.data / 2


def assign_and_tie_again(module):
    assign(module)
    module.second.weight.data = module.first.weight.data


def change_in_place(module):
    module.first.weight.data.copy_(module.first.weight.data / 2)


def share_of_weights_after(change):
    """Trains two steps, with the change in the second, and returns the factor by which the weights have changed."""
    changes = [lambda _: None]

    class Tied(torch.nn.Module):
        def __init__(self):
            super().__init__()
            self.first, self.second = (torch.nn.Linear(2, 2, bias=False) for _ in range(2))
            self.second.weight.data = self.first.weight.data

        def forward(self, x):
            changes[-1](self)
            return self.second(self.first(x)).sum(1)

    recipe = Recipe("tied", None, 2, 0, None)
    replica, theta = Replica(recipe, Instance(recipe, lambda _: Tied, 1), False, False), torch.ones(4)
    replica.bind(theta, torch.zeros(4))
    for step in range(2):
        replica.train(1, step, lambda: Batch((torch.ones(3, 2),), torch.zeros(3)))
        replica.end_batch()
        changes.append(change)
    return theta.unique().item()


@pytest.mark.parametrize("change", [change_in_place, assign_and_tie_again])
def test_a_change_that_keeps_the_tie_is_kept(change):
    assert share_of_weights_after(change) == 0.5


def test_an_assignment_that_unties_the_weights_is_refused_in_any_step():
    with pytest.raises(Refusal, match="second.weight shares its memory with first.weight.*unties them"):
        share_of_weights_after(assign)
