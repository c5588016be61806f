"""Modules for TorchModelsTest. It trains a copy of this file, beside which they keep their notes."""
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


class Counting(nn.Linear):
    """Counts its batches in a buffer, which θ keeps per learner, and in every other way."""

    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.register_buffer("saved", torch.tensor(0))
        self.register_buffer("unsaved", torch.zeros(1), persistent=False)
        self.number, self.items, self.array, self.large = 0, [], numpy.zeros(1), torch.zeros(10_000)
        self.helper = Helper()

    def forward(self, x):
        if self.training:
            counts = {self.number, len(self.items), self.unsaved.item(), self.array[0], self.large[-1].item(),
                      self.helper.number}
            assert counts == {self.saved.item()} and self.bias.requires_grad == (self.number < 5), counts
            self.saved += 1
            self.unsaved.data += 1
            self.number += 1
            self.items.append(None)
            self.array += 1
            self.large.data += 1
            self.helper.number += 1
            self.bias.requires_grad = self.number < 5
        return super().forward(x)


class Helper:
    number = 0


class Modes(nn.Module):
    def __init__(self, features, outputs):
        super().__init__()
        self.frozen = nn.Sequential(nn.BatchNorm1d(features), nn.Dropout()).requires_grad_(False).eval()
        self.pretrained = nn.Sequential(nn.Dropout(0.1), nn.Linear(features, outputs)).eval()

    def forward(self, x):
        assert not any(each.training for each in self.frozen.modules())
        assert all(each.training == self.training for each in self.pretrained.modules())
        return self.pretrained(self.frozen(x))


class Drawing(nn.Linear):
    """Neither its start nor its noise follows from the seed."""

    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.generator = numpy.random.default_rng()
        self.weight.data += self.generator.normal() / 10

    def forward(self, x):
        return super().forward(x + self.generator.normal() / 10)


class OwnNoise(nn.Linear):
    def forward(self, x):
        return super().forward(x + torch.randn(x.shape, generator=GENERATOR) / 10)


GENERATOR = torch.Generator().manual_seed(1)
own_noise = OwnNoise(16, 2)
BACKBONE = small(16, 5)


def with_new_head(outputs):
    BACKBONE[2] = nn.Linear(8, outputs)
    return BACKBONE


class Tempered(nn.Module):
    def __init__(self):
        super().__init__()
        self.scale = nn.Parameter(torch.zeros(()))

    def forward(self, output, target):
        return nn.functional.cross_entropy(nn.functional.normalize(output) * self.scale.exp(), target)


def normalized(features, outputs):
    return nn.Sequential(nn.BatchNorm1d(features), nn.Linear(features, outputs))


class Amplified(nn.Module):
    def __init__(self, features, outputs):
        super().__init__()
        self.net = normalized(features, outputs)
        self.register_buffer("factor", torch.full((features,), 1e6, dtype=torch.float64))

    def forward(self, x):
        return self.net(x * self.factor)


class Overlapping(nn.Module):
    def __init__(self):
        super().__init__()
        memory, self.batches = torch.randn(3, 16), 0
        self.first, self.second = nn.Parameter(memory[:2]), nn.Parameter(memory[1:])

    def forward(self, x):
        self.batches += self.training
        x = x * self.batches if self.training else x
        return x @ self.first.T + x.tanh() @ self.second.T


class Resized(nn.Linear):
    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.register_buffer("shift", torch.empty(0))

    def forward(self, x):
        if self.training:
            self.shift.resize_(x.shape[1]).copy_(x.amax(0))
        return super().forward(x - self.shift if len(self.shift) else x)


class Remembering(nn.Linear):
    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.highest = 0

    def forward(self, x):
        self.highest = x.amax(0) if self.training else self.highest
        return super().forward(x - self.highest)


class Switching(nn.Linear):
    """Its count matters only after the check before training."""

    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.batches = 0

    def forward(self, x):
        self.batches += self.training
        return super().forward(x if self.batches < 5 else -x)


def embedding(features):
    return nn.Linear(features, 7)


def of_prototypes(output, target):
    return nn.functional.cross_entropy(output @ torch.eye(7, 2), target)


class Mixture(nn.Linear):
    def __init__(self, features):
        super().__init__(features, 2)
        self.share = nn.Parameter(torch.tensor(0.5))

    def forward(self, x):
        return torch.lerp(*super().forward(x).sigmoid().T, self.share)


binary = nn.BCELoss()


class Projected(nn.Linear):
    """Its projection is no part of θ, and is only found again under the same seed."""

    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.projection = torch.linalg.qr(torch.randn(features, features))[0]

    def forward(self, x):
        return super().forward(x @ self.projection)


def channels_last(outputs):
    return nn.Sequential(nn.Unflatten(1, (1, 4, 4)), nn.Conv2d(1, 8, 2), nn.Dropout(0.2), nn.Flatten(),
                         nn.Linear(72, outputs)).to(memory_format=torch.channels_last)


class Thawing(nn.Linear):
    def __init__(self, features, outputs):
        super().__init__(features, outputs)
        self.bias.requires_grad, self.batches = False, 0

    def forward(self, x):
        self.batches += 1
        self.bias.requires_grad = self.batches > 5
        return super().forward(x)


class Forgetting(nn.Linear):
    def __init__(self, features, outputs):
        super().__init__(features, outputs)

    def state_dict(self, *arguments, **options):
        return {"bias": self.bias.detach()}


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


def per_token(features):
    return nn.Sequential(nn.Linear(features, 6), nn.Unflatten(1, (3, 2)))


if __name__ == "__main__":
    module = Everything(2).eval()
    module.load_state_dict(torch.load(sys.argv[1], weights_only=True))
    assert module.head[0].running_mean.abs().max() > 0 and "starling" not in sys.modules
    rows = torch.tensor(numpy.loadtxt(sys.argv[2], delimiter=",", skiprows=1)[:, :16], dtype=torch.float32)
    print(*module(rows).softmax(1)[:, 1].tolist())
