"""The algorithms of PythonAlgorithmTest. The first three have twins in Java, with the same float32 operations."""
# mypy: allow-untyped-defs
import os
import random

import numpy
import starling
from numpy import float32


class Momentum(starling.Algorithm):
    """Has state in an array, in views of it and in a number."""
    beta = starling.Setting(0.5, "[0, 1)", "Momentum.")
    period = starling.Setting(1, "[1, inf)")

    def __init__(self, context):
        self.velocity = context.new_vector()
        self.last_layer = self.velocity[context.layers[-1]]
        self.steps = 0

    def step(self, model, gradient, learning_rate, optimizer):
        self.steps += 1
        self.velocity *= float32(self.beta)
        self.last_layer *= float32(self.beta)
        self.velocity += gradient
        if self.steps % 3 == 0:
            optimizer.step(model, gradient, learning_rate)
        elif self.steps % 3 == 1:
            optimizer.step(model, self.velocity, learning_rate / (1 + self.context.seconds + self.context.loss))
        else:
            copy = model.copy()
            optimizer.step(copy, self.velocity, learning_rate)
            model[:] = copy


class Messages(Momentum):
    def write_message(self, model, message, peer):
        message[peer] *= float32(0.5)
        model[self.context.learner] *= float32(0.75)

    def after_update(self, model, update):
        model[update % len(model)] *= float32(0.875)


class Gossiping(Messages, starling.GossipAlgorithm):
    def on_message(self, model, message, sender, age):
        model += float32(1 / (2 + sender + age)) * (message - model)


class Pushing(Messages, starling.AsynchronousAlgorithm):
    def select_peers(self, update):
        return self.context.random_neighbours(1, update) if update % self.period else self.context.neighbours()

    def on_message(self, model, message, sender, staleness):
        assert isinstance(staleness, int)
        model += float32(1 / (2 + sender + staleness + self.context.message_age)) * (message - model)


class InRounds(Momentum, starling.SynchronousAlgorithm):
    def sync_period(self):
        return self.period

    def averages_globally(self, round):
        return round % 3 == 0

    def write_message(self, model, message):
        message[self.context.learner] *= float32(0.5)

    def on_average(self, model, average):
        model += float32(0.75) * (average - model)


class Plain(starling.SynchronousAlgorithm):
    pass


class Diverges(Gossiping):
    """Would diverge again and again if a restart kept its state."""

    def after_update(self, model, update):
        if self.context.learner == 0 and update == 10 and self.steps == 10:
            self.velocity[:] = numpy.nan


class Counts(Pushing):
    def after_update(self, model, update):
        assert update == self.steps


class Draws(starling.GossipAlgorithm):
    def on_message(self, model, message, sender, age):
        model += random.random() * numpy.random.rand() * (message - model)


class Raises(starling.GossipAlgorithm):
    def on_message(self, model, message, sender, age):
        print("mixing")
        return 1 / 0


class RaisesAtOnce(Plain):
    def __init__(self, context):
        raise KeyError("no such thing")


class Keeps(starling.GossipAlgorithm):
    def on_message(self, model, message, sender, age):
        self.last = message[1:]


class Returns(starling.GossipAlgorithm):
    def on_message(self, model, message, sender, age):
        return (model + message) / 2


class SelectsItself(Pushing):
    def select_peers(self, update):
        return numpy.array([self.context.learner])


class SelectsNothing(Pushing):
    def select_peers(self, update):
        pass


class HoldsAFunction(Gossiping):
    def save(self):
        return {"function": lambda: 1}


class Exits(Plain):
    def on_average(self, model, average):
        os._exit(7)


class Incomplete(starling.AsynchronousAlgorithm):
    pass


class OutOfRange(Plain):
    weight = starling.Setting(2.0, "[0, 1]")
