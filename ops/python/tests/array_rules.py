"""Algorithms that the tests of messages, losses and evaluated models run."""
import numpy as np

import starling

TYPES = ("bool", "int8", "uint8", "int16", "uint16", "int32", "uint32", "int64", "uint64", "float16", "float32",
         "float64", "complex64", "complex128")


def payload(sender, count, parameters):
    random = np.random.default_rng([sender, count])
    arrays = {kind: (100 * random.random(random.integers(0, 4, random.integers(0, 4)))) for kind in TYPES}
    arrays = {kind: np.asarray(values).astype(kind) for kind, values in arrays.items()}
    long = random.random(int(random.integers(0, 40 * parameters)), np.float32)
    return {**arrays, "count": count, "läng": long, "swapped": long[:6].astype(">f4")[::-1], "nan": np.nan}


class Checked:
    intact = starling.Metric("messages that arrived as they were sent")

    def __init__(self, context):
        self.count = 0

    def make_message(self, model, peer=None):
        self.count += 1
        return payload(self.context.learner, self.count, len(model))

    def check(self, model, arrays, sender):
        sent = payload(sender, int(arrays["count"]), len(model))
        assert list(arrays) == list(sent)
        for name, values in sent.items():
            np.testing.assert_array_equal(arrays[name], np.asarray(values, arrays[name].dtype), strict=True)
            assert arrays[name].dtype.name == np.asarray(values).dtype.name
        self.context.record(self.intact, 1)

    def on_message(self, model, message, sender, age):
        self.check(model, message, sender)


class CheckedGossip(Checked, starling.GossipAlgorithm):
    pass


class CheckedAsynchronous(Checked, starling.AsynchronousAlgorithm):
    def select_peers(self, update):
        return self.context.random_neighbours(2, update)


class CheckedRounds(Checked, starling.SynchronousAlgorithm):
    def on_messages(self, model, messages):
        assert messages[0].sender == self.context.learner and abs(sum(each.weight for each in messages) - 1) < 1e-6
        for sender, _, arrays in messages:
            self.check(model, arrays, sender)


class Probing(starling.SynchronousAlgorithm):
    """Trains as dsgd does, and asks for losses in the middle of each step."""

    def step(self, model, gradient, learning_rate, optimizer):
        _, again = self.context.loss_and_gradient_at(model)
        assert abs(again - gradient).max() < 1e-6
        everything = range(self.context.samples)
        assert self.context.loss_and_gradient_at(2 * model, everything)[0] > 0 < self.context.loss_at(0 * model, [0])
        optimizer.step(model, gradient, learning_rate)


class ProbingTensors(Probing):
    tensors = True

    def make_message(self, model):
        return {"model": model, "half": model.bfloat16()}

    def on_messages(self, model, messages):
        assert all(each.arrays["half"].equal(each.arrays["model"].bfloat16()) for each in messages)
        model[:] = sum(each.weight * each.arrays["model"] for each in messages)
