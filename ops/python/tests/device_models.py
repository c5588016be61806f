"""Modules for the digits, which the Java tests train with their vectors in the worker."""
import os
import pathlib

import torch
from torch import nn


def plain():
    return nn.Sequential(nn.Linear(64, 16), nn.Tanh(), nn.Dropout(0.1), nn.Linear(16, 10))


def normalized():
    return nn.Sequential(nn.Linear(64, 16, bias=False), nn.BatchNorm1d(16), nn.Tanh(), nn.Linear(16, 10))


class Skipping(nn.Module):
    def __init__(self):
        super().__init__()
        self.frozen, self.sometimes = nn.Linear(64, 64).requires_grad_(False), nn.Linear(64, 64)
        self.head = nn.Linear(64, 10)

    def forward(self, x):
        x = x + self.frozen(x)
        return self.head(x + self.sometimes(x) if not self.training or torch.rand(()) < 0.5 else x)


class Spoiled(nn.Module):
    """In a simulation, the learner that takes the 100th batch gets a wrong one for its next three."""

    batches = 0

    def __init__(self):
        super().__init__()
        self.net, self.left, Spoiled.batches = normalized(), 0, 0

    def forward(self, x):
        if self.training:
            Spoiled.batches += 1
            self.left = 3 if Spoiled.batches == 100 else max(0, self.left - 1)
        return self.spoil(x) if self.training and self.left else self.net(x)

    def spoil(self, x):
        return self.net(x * float("nan"))


class Exploding(Spoiled):
    """The loss stays as it is, and only its gradient is huge."""

    def spoil(self, x):
        output = self.net(x)
        output.register_hook(lambda gradient: gradient * 1e15)
        return output


class Raises(nn.Linear):
    batches = 0

    def __init__(self):
        super().__init__(64, 10)
        Raises.batches = 0

    def forward(self, x):
        Raises.batches += self.training
        if Raises.batches > 60:
            self.fail()
        return super().forward(x)

    def fail(self):
        raise IndexError("a bug")


class DiesOnce(Raises):
    def fail(self):
        died = pathlib.Path(__file__).with_name("died")
        if not died.exists():
            died.touch()
            os._exit(7)
