"""A module and its optimizers for TorchOptimizerTest, which trains a copy of this file on the table of TorchParityTest.

The module records its batches. As a script, this file repeats them in a plain PyTorch loop.
"""
import math
import os
import sys
from pathlib import Path

import torch
from torch import nn, optim
from torch.nn import functional

HERE = Path(__file__).parent
STEPS = 50


class Net(nn.Module):
    def __init__(self):
        super().__init__()
        torch.manual_seed(0)
        self.first, self.sometimes, self.head = nn.Linear(16, 8), nn.Linear(8, 8), nn.Linear(8, 2)
        self.register_buffer("step", torch.tensor(0))
        self.records = True

    def forward(self, x):
        hidden = self.first(x).tanh()
        if self.training:
            if self.records:
                record(int(self.step), x)
            self.step += 1
        return self.head(hidden + self.sometimes(hidden) if self.step % 3 else hidden)


def record(step, x):
    torch.save(x.clone(), HERE / f"{step}.batch")
    if step == 30 and (HERE / "die").exists():
        (HERE / "die").unlink()
        os._exit(7)


def nesterov(model, steps):
    optimizer = optim.SGD(model.parameters(), 0.05, momentum=0.9, nesterov=True, weight_decay=0.01)
    return optimizer, optim.lr_scheduler.CosineAnnealingLR(optimizer, steps)


def adamw(model, steps, lr=0.02):
    groups = [{"params": [each for each in model.parameters() if each.ndim == 2], "weight_decay": 0.1},
              {"params": [each for each in model.parameters() if each.ndim < 2], "weight_decay": 0}]
    optimizer = optim.AdamW(groups, lr, betas=(0.9, 0.95))
    return optimizer, optim.lr_scheduler.OneCycleLR(optimizer, lr, total_steps=steps)


def rmsprop(params, steps):
    optimizer = optim.RMSprop(params, 0.003, momentum=0.5, centered=True)
    return optimizer, optim.lr_scheduler.StepLR(optimizer, 7, 0.7)


def muon(model, steps):
    optimizers = [optim.Muon([model.first.weight, model.sometimes.weight], 0.02),
                  optim.AdamW([*model.head.parameters(), model.first.bias, model.sometimes.bias], 0.01)]
    return optimizers, [optim.lr_scheduler.LinearLR(each, 1, 0.1, steps) for each in optimizers]


def by_progress(model):
    return optim.Adam(model.parameters(), 0.01), lambda progress: math.cos(progress)


def lbfgs(params):
    return optim.LBFGS(params)


def on_plateau(params):
    optimizer = optim.SGD(params, 0.1)
    return optimizer, optim.lr_scheduler.ReduceLROnPlateau(optimizer)


def foreign(model):
    return optim.SGD(nn.Linear(2, 2).parameters(), 0.1)


def plain_recipe(name, module, rate):
    """Returns the optimizers and the schedulers. Any other name stands for the built-in adam."""
    if name in ("nesterov", "adamw", "rmsprop", "muon"):
        made = globals()[name](module.parameters() if name == "rmsprop" else module, STEPS, *rate)
        return [each if isinstance(each, list) else [each] for each in made]
    if name == "by_progress":
        optimizer, factor = by_progress(module)
        return [optimizer], [optim.lr_scheduler.LambdaLR(optimizer, lambda step: factor(step / STEPS))]
    # Starling's Adam counts the steps without a gradient too, so this one leaves out the layer that has some.
    optimizer = optim.AdamW(module.parameters(), *rate, betas=(0.9, 0.8), weight_decay=0.1)
    module.sometimes.requires_grad_(False)
    return [optimizer], [optim.lr_scheduler.LambdaLR(
        optimizer, lambda step: min(1, (step + 1) / 5) * (1 + math.cos(math.pi * step / STEPS)) / 2)]


def frozen():
    module = Net()
    module.sometimes.requires_grad_(False)
    return module


def difference_from_plain_loop(name, clip_norm, *rate):
    module = Net()
    module.records = False
    optimizers, schedulers = plain_recipe(name, module, [float(each) for each in rate])
    for step in range(STEPS):
        x = torch.load(HERE / f"{step}.batch")
        module.zero_grad()
        functional.cross_entropy(module(x), (x[:, 0] > 0).long()).backward()
        if float(clip_norm):
            nn.utils.clip_grad_norm_(module.parameters(), float(clip_norm))
        for each in (*optimizers, *(schedulers if step + 1 < STEPS else ())):
            each.step()
    saved = torch.load(HERE / "run" / "model.pt")
    assert not torch.allclose(saved["first.weight"], Net().first.weight, atol=1e-2), "the run has moved nothing"
    return max(float((tensor - saved[key]).abs().max()) for key, tensor in module.state_dict().items())


if __name__ == "__main__":
    torch.set_num_threads(1)
    for line in sys.stdin:
        print(difference_from_plain_loop(*line.split()), flush=True)
