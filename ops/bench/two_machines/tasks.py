"""The models, data and optimizers of the benchmark, which Starling and its peers share."""
from __future__ import annotations

import gzip
import math
import os
from pathlib import Path
from typing import Any, Callable, NamedTuple

import torch
import torch.nn.functional as F
from torch import Tensor, nn

FASHION_MNIST = Path("/usr/share/datasets/fashion-mnist")
CONTEXT = 64

# The inputs and the targets.
Set = tuple[Tensor, Tensor]


class Task(NamedTuple):
    """
    Attributes:
        read: returns the training, validation and test sets.
        optimizer: gets the model and the learning rate.
        rates: the learning rates that each method may try.
        options: tell Starling the same loss and optimizer.
    """

    model: Callable[[], nn.Module]
    read: Callable[[], tuple[Set, Set, Set]]
    optimizer: Callable[[nn.Module, float], torch.optim.Optimizer]
    batch: int
    rates: tuple[float, ...]
    options: dict[str, Any]


def convolution(inputs: int, outputs: int, size: int = 3, stride: int = 1, padding: int = 1) -> nn.Module:
    return nn.Sequential(nn.Conv2d(inputs, outputs, size, stride, padding, bias=False), nn.BatchNorm2d(outputs))


class ResidualBlock(nn.Module):
    def __init__(self, inputs: int, outputs: int) -> None:
        super().__init__()
        stride = outputs // inputs
        self.branch = nn.Sequential(convolution(inputs, outputs, 3, stride), nn.ReLU(), convolution(outputs, outputs))
        self.shortcut = convolution(inputs, outputs, 1, stride, 0) if stride > 1 else nn.Identity()

    def forward(self, x: Tensor) -> Tensor:
        return F.relu(self.branch(x) + self.shortcut(x))


def resnet20() -> nn.Module:
    """He et al., 2016. The first layer pads the images to the 32 × 32 pixels of CIFAR-10."""
    widths = [16, 16, 16, 16, 32, 32, 32, 64, 64, 64]
    return nn.Sequential(convolution(1, 16, padding=3), nn.ReLU(), *map(ResidualBlock, widths, widths[1:]),
                         nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(64, 10))


def read_images() -> tuple[Set, Set, Set]:
    def read(name: str, header_bytes: int) -> Tensor:
        content = bytearray(gzip.decompress((FASHION_MNIST / f"{name}-ubyte.gz").read_bytes()))
        return torch.frombuffer(content, dtype=torch.uint8, offset=header_bytes)

    (x, y), test = ((read(f"{part}-images-idx3", 16).view(-1, 1, 28, 28) / 127.5 - 1,
                     read(f"{part}-labels-idx1", 8).long()) for part in ("train", "t10k"))
    return (x[2000:], y[2000:]), (x[:2000], y[:2000]), test


class Gpt(nn.Module):
    """Four layers of width 128 over bytes: 0.87 million parameters."""

    def __init__(self) -> None:
        super().__init__()
        self.tokens, self.positions = nn.Embedding(256, 128), nn.Parameter(0.02 * torch.randn(CONTEXT, 128))
        nn.init.normal_(self.tokens.weight, std=0.02)
        self.layers = nn.ModuleList(
            nn.TransformerEncoderLayer(128, 4, 512, 0.0, "gelu", batch_first=True, norm_first=True) for _ in range(4))
        self.head = nn.Sequential(nn.LayerNorm(128), nn.Linear(128, 256))

    def forward(self, tokens: Tensor) -> Tensor:
        """Returns logits of the shape [batch, 256, CONTEXT], as `cross_entropy` takes them."""
        x, mask = self.tokens(tokens) + self.positions, torch.full((CONTEXT, CONTEXT), -math.inf).triu(1)
        for layer in self.layers:
            x = layer(x, mask, is_causal=True)
        return self.head(x).mT


def read_text() -> tuple[Set, Set, Set]:
    """The text is the source of Python's standard library."""
    text = bytearray(b"".join(file.read_bytes() for file in sorted(Path(os.__file__).parent.glob("*.py"))))
    rows = torch.frombuffer(text, dtype=torch.uint8).unfold(0, CONTEXT + 1, CONTEXT).long()
    rows = rows[torch.randperm(len(rows), generator=torch.Generator().manual_seed(0))]
    train, validation, test = ((each[:, :-1].clone(), each[:, 1:].clone())
                               for each in rows.split([len(rows) - 1500, 500, 1000]))
    return train, validation, test


def sgd(model: nn.Module, lr: float) -> torch.optim.Optimizer:
    return torch.optim.SGD(model.parameters(), lr, momentum=0.9)


def adamw(model: nn.Module, lr: float) -> torch.optim.Optimizer:
    return torch.optim.AdamW(model.parameters(), lr, betas=(0.9, 0.95), weight_decay=0.1)


TASKS = {
    "resnet20": Task(resnet20, read_images, sgd, 32, (0.00625, 0.0125, 0.025), {"optimizer": "momentum"}),
    "gpt": Task(Gpt, read_text, adamw, 16, (0.001, 0.002, 0.004),
                {"optimizer": adamw, "loss": F.cross_entropy, "task": "custom", "step_schedule": "cosine"}),
}


def score(model: nn.Module, samples: Set) -> dict[str, float]:
    """Returns the mean loss and the accuracy."""
    with torch.no_grad():
        logits = torch.cat([model.eval()(each) for each in samples[0].split(100)])
    return {"loss": F.cross_entropy(logits, samples[1]).item(),
            "accuracy": (logits.argmax(1) == samples[1]).float().mean().item()}
