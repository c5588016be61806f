"""Modules for TorchModelsTest. It trains a copy of this file, beside which they keep their notes."""
import copy
import os
import random
import signal
import subprocess
import sys
import time
from pathlib import Path

import numpy
import torch
from torch import nn

HERE = Path(__file__).parent
(HERE / "imported").touch()


class Everything(nn.Module):
    """Takes 16 features, as an image and as a sequence."""

    def __init__(self, outputs):
        super().__init__()
        self.image = nn.Sequential(nn.Conv2d(1, 4, 3, padding=1), nn.BatchNorm2d(4), nn.ReLU(), nn.MaxPool2d(2))
        self.frozen = nn.Linear(4, 4).requires_grad_(False)
        nn.init.constant_(self.frozen.weight, 0.1)
        self.gru, self.attention = nn.GRU(4, 4, batch_first=True), nn.MultiheadAttention(4, 2, 0.1, batch_first=True)
        self.left, self.right, self.unused = nn.Linear(16, 16), nn.Linear(16, 16), nn.Linear(2, 2)
        self.right.weight = self.left.weight
        self.register_buffer("mask", torch.full((4, 4), -torch.inf).triu(1))
        self.register_buffer("ones", torch.ones(4))
        self.head = nn.Sequential(nn.BatchNorm1d(48, momentum=None), nn.Dropout(0.1), nn.Linear(48, outputs))

    def forward(self, x):
        assert (self.ones == 1).all() and (self.frozen.weight == 0.1).all()
        if self.training:
            x = x * random.uniform(0.9, 1.1) * numpy.random.uniform(0.9, 1.1)
        # A channels-last image has no such view.
        image = self.image(x.view(-1, 1, 4, 4)).view(len(x), -1)
        steps = self.gru(self.frozen(x.view(-1, 4, 4)))[0]
        steps = self.attention(steps, steps, steps, attn_mask=self.mask)[0].flatten(1)
        return self.head(torch.cat([image, steps, self.right(self.left(x).tanh())], 1))


def small(features, outputs):
    return nn.Sequential(nn.Linear(features, 8), nn.Tanh(), nn.Linear(8, outputs))


def wider(features, outputs):
    return nn.Sequential(nn.Linear(features, 9), nn.Tanh(), nn.Linear(9, outputs))


def one_logit(features):
    return nn.Sequential(nn.Linear(features, 1), nn.Flatten(0))


def absolute(output, target):
    assert output.shape == target.shape
    return (output - target).abs()


class Pair(nn.Linear):
    def __init__(self, features):
        super().__init__(features, 1)

    def forward(self, x):
        return super().forward(x).squeeze(1), x


def absolute_of_first(output, target):
    return absolute(output[0], target)


def squeezed(output, target):
    return nn.functional.mse_loss(output.squeeze(1), target)


class InPlace(nn.Module):
    def __init__(self):
        super().__init__()
        self.image, self.head = nn.Conv2d(1, 2, 3), nn.Linear(8, 2)

    def forward(self, x):
        assert x.max() < 5
        return self.head(self.image(x.add_(10).view(-1, 1, 4, 4) / 10).view(len(x), -1))


instance = small(16, 2).double()


class Shadowed(nn.Module):
    """Trains a copy of itself on its batches, with torch.optim.SGD. The first feature's sign is the class."""

    def __init__(self):
        super().__init__()
        self.net = nn.Sequential(nn.Unflatten(1, (1, 4, 4)), nn.Conv2d(1, 3, 3), nn.BatchNorm2d(3), nn.Tanh(),
                                 nn.Flatten(), nn.Linear(12, 2))
        self.shadow = []

    def forward(self, x):
        if self.training:
            if not self.shadow:
                net = copy.deepcopy(self.net)
                for each in net.modules():
                    each._forward_pre_hooks.clear()
                self.shadow = [net, torch.optim.SGD(net.parameters(), lr=0.05, momentum=0.9, weight_decay=0.01)]
            net, optimizer = self.shadow
            optimizer.zero_grad()
            nn.functional.cross_entropy(net(x), (x[:, 0] > 0).long()).backward()
            optimizer.step()
            tensors = [*net.parameters(), net[2].running_mean, net[2].running_var]
            numpy.save(HERE / "shadow.npy", torch.cat([each.detach().flatten() for each in tensors]).numpy())
        return self.net(x)


class Failing(nn.Linear):
    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.batches = 0

    def forward(self, x):
        self.batches += self.training
        if self.batches == 5:
            self.fail()
        return super().forward(x)

    def fail(self):
        print("\0 to standard output", sys.stdin.read())
        os.write(1, b"below Python\n")
        raise ValueError("no fifth batch")


class Dying(Failing):
    def fail(self):
        started, start = os.pipe()
        if os.fork() == 0:
            (HERE / "child").write_text(str(os.getpid()))
            os.write(start, b"x")
            time.sleep(600)
        os.read(started, 1)
        os.kill(os.getpid(), signal.SIGKILL)


class Orphaned(Failing):
    def fail(self):
        child = subprocess.Popen(["sleep", "600"])
        (HERE / "pids").write_text(f"{os.getpid()} {child.pid}")
        os.kill(os.getppid(), signal.SIGKILL)
        while True:
            pass


def three_outputs(features):
    return nn.Linear(features, 3)


if __name__ == "__main__":
    module = Everything(2).eval()
    module.load_state_dict(torch.load(sys.argv[1], weights_only=True))
    assert module.head[0].running_mean.abs().max() > 0 and "starling" not in sys.modules
    rows = torch.tensor(numpy.loadtxt(sys.argv[2], delimiter=",", skiprows=1)[:, :16], dtype=torch.float32)
    print(*module(rows).softmax(1)[:, 1].tolist())
