"""The final mean under optimizers whose `eval` computes the model from their state, against a fake node."""
import copy

import pytest
import torch
from support import warnings_in
from torch import nn

from starling import _shared_file as header

SEED = 31
SIZE = 16


class Modeless(torch.optim.Optimizer):
    """Schedule-free SGD, whose model holds y = 0.75 x + 0.25 z. A second `eval` would spoil the model."""

    def __init__(self, parameters):
        super().__init__(parameters, {"steps": 0, "is_training": True})
        self.weights, = self.param_groups[0]["params"]

    def _towards_z(self, share):
        self.weights.data.lerp_(self.state[self.weights]["z"], share)

    def step(self):
        group = self.param_groups[0]
        assert group["is_training"]
        group["steps"] += 1
        z = self.state[self.weights].setdefault("z", self.weights.data.clone())
        self._towards_z(-1 / 3)
        z.sub_(self.weights.grad, alpha=0.2)
        self._towards_z(1 / group["steps"])
        self._towards_z(0.25)

    def eval(self):
        self._towards_z(-1 / 3)


class WithMode(Modeless):
    def eval(self):
        self._switch(False, -1 / 3)

    def train(self):
        self._switch(True, 0.25)

    def _switch(self, is_training, share):
        if self.param_groups[0]["is_training"] != is_training:
            self.param_groups[0]["is_training"] = is_training
            self._towards_z(share)


class Wrapper:
    """Passes `eval` on, as the optimizer of Accelerate does."""

    def __init__(self, optimizer):
        self.optimizer, self.param_groups = optimizer, optimizer.param_groups

    def eval(self):
        self.optimizer.eval()


class Twins:
    """A member, and the same training without Starling."""

    def __init__(self, fake, kind, wrap=lambda optimizer: optimizer, steps=20):
        print(f"seed {SEED}")
        torch.manual_seed(SEED)
        self.model = nn.ParameterList([torch.randn(SIZE)])
        self.optimizer, self.bare = kind(self.model.parameters()), kind(copy.deepcopy(self.model).parameters())
        self.eval_from_before_join = self.optimizer.eval
        self.member, self.node = fake(self.model, wrap(self.optimizer))
        for _ in range(steps):
            self.step()

    def step(self):
        gradient = torch.randn(SIZE)
        for optimizer in (self.optimizer, self.bare):
            optimizer.weights.grad = gradient
            optimizer.step()

    def finish(self, move=1):
        """Finishes with a mean that exceeds the model which the member offers by `move`."""
        answer, await_consensus = self.node.request(), self.member._await_consensus

        def consensus(timeout):
            self.member._serve()
            self.node.assign(0, answer()[0] + move)
            self.node.words[header.FINISHED], self.node.words[header.CONSENSUS_SIZE] = self.node.words[header.FINISH], 2
            return await_consensus(timeout)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(self.member, "_await_consensus", consensus)
            self.member.finish()

    def differ_by(self, move):
        return torch.allclose(self.model[0], self.bare.weights + move, atol=1e-5)


@pytest.mark.parametrize("wrap", [lambda optimizer: optimizer, Wrapper])
@pytest.mark.parametrize("order", ["eval finish", "finish eval", "finish leave eval", "finish"])
@pytest.mark.parametrize("kind", [Modeless, WithMode])
def test_the_model_ends_as_the_mean_of_the_evaluated_weights(fake, caplog, kind, order, wrap):
    twins = Twins(fake, kind, wrap)
    for call in order.split():
        {"eval": twins.optimizer.eval, "finish": twins.finish, "leave": twins.member.leave}[call]()
    twins.bare.eval()
    assert twins.differ_by(1) and warnings_in(caplog) == ""
    twins.member.leave()
    assert not {"eval", "train"} & vars(twins.optimizer).keys()


def test_an_eval_that_the_member_cannot_see_is_not_undone(fake):
    twins = Twins(fake, WithMode)
    twins.eval_from_before_join()
    twins.finish()
    twins.bare.eval()
    assert twins.differ_by(1) and not twins.optimizer.param_groups[0]["is_training"]


@pytest.mark.parametrize("steps", [1, 20])
@pytest.mark.parametrize("kind, order", [
    (Modeless, "finish"), (Modeless, "finish finish"), (WithMode, "finish"), (WithMode, "finish eval train"),
    (WithMode, "eval finish train"), (WithMode, "eval train finish finish"), (WithMode, "finish reload")])
def test_training_goes_on_after_finish_as_if_the_mean_had_been_a_move(fake, kind, order, steps):
    twins = Twins(fake, kind, steps=steps)
    optimizer = twins.optimizer
    calls = {"finish": lambda: twins.finish(0.01),
             "reload": lambda: optimizer.load_state_dict(copy.deepcopy(optimizer.state_dict()))}
    for epoch in (1, 2):
        for call in order.split():
            (calls.get(call) or getattr(optimizer, call))()
        twins.step()
        assert twins.differ_by(0.01 * epoch * order.count("finish"))


def test_a_checkpoint_that_is_loaded_after_finish_is_trained_as_it_is(fake):
    twins = Twins(fake, WithMode)
    twins.finish()
    twins.model[0].data.copy_(twins.bare.weights)
    twins.optimizer.load_state_dict(copy.deepcopy(twins.bare.state_dict()))
    twins.step()
    assert twins.differ_by(0)
