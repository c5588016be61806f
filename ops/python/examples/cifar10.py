"""Simulates the CIFAR-10 benchmark of decentralized learning: ResNet-20 on a ring of 16 learners with label skew.

    python cifar10.py ~/data --algorithm qg-dmsgd --alpha 0.1 --device cuda

The setup is that of Aketi et al., "Global Update Tracking", NeurIPS 2023. The published accuracies are from Ghaderyan
and Werner, "DPA: Decentralized Primal Averaging with Quasi-Global Momentum for Highly Heterogeneous Data",
NeurIPS 2026. The data set is by Krizhevsky, Nair and Hinton. The script needs torchvision and cloudpickle.
"""
import argparse
from pathlib import Path
from typing import Any

import torch
import torch.nn.functional as F
from torch import Tensor, nn
from torchvision import datasets, transforms

import starling

UPDATES = 19_600  # 200 epochs of 98 batches
GROUPS = 8
# Mean test accuracy in %, by algorithm and alpha. DPA is the paper's best method.
PUBLISHED = {
    "dsgd": {0.1: "57.7 ± 3.1", 0.01: "29.8 ± 4.6"},
    "gradient-tracking": {0.1: "69.9 ± 2.7", 0.01: "58.4 ± 0.8"},
    "qg-dmsgd": {0.1: "81.7 ± 1.6", 0.01: "61.5 ± 1.9"},
    "DPA": {0.1: "86.7 ± 1.1", 0.01: "82.0 ± 1.5"},
}
SETTINGS: dict[str, dict[str, Any]] = {
    "dsgd": {},
    "gradient-tracking": {},
    # The rule that the benchmark's code has under this name.
    "qg-dmsgd": {"algorithm.momentum": 0.9, "algorithm.heavy-ball": 1},
    # Two pushes per update, as many models as dsgd sends on a ring.
    "anchored-gossip": {"clock.kind": "paced", "clock.update-rate": 20, "gossip.capacity": "fixed", "gossip.rate": 40},
}


class EvoNorm(nn.Module):
    """EvoNorm-S0 (Liu et al., 2020) with a hard sigmoid and no learned gate. It is also the activation."""

    def __init__(self, channels: int) -> None:
        super().__init__()
        self.weight = nn.Parameter(torch.ones(channels, 1, 1))
        self.bias = nn.Parameter(torch.zeros(channels, 1, 1))

    def forward(self, x: Tensor) -> Tensor:
        groups = x.reshape(len(x), GROUPS, -1)
        normalized = F.hardswish(groups) * (groups.var(2, unbiased=False, keepdim=True) + 1e-5).rsqrt()
        return normalized.view_as(x) * self.weight + self.bias


def convolution(inputs: int, outputs: int, size: int = 3, stride: int = 1) -> nn.Module:
    layer = nn.Conv2d(inputs, outputs, size, stride, padding=size // 2, bias=False)
    nn.init.kaiming_normal_(layer.weight, mode="fan_out")
    return nn.Sequential(layer, EvoNorm(outputs))


class ResidualBlock(nn.Module):
    def __init__(self, inputs: int, outputs: int, stride: int = 1) -> None:
        super().__init__()
        self.branch = nn.Sequential(convolution(inputs, outputs, stride=stride), convolution(outputs, outputs))
        self.shortcut = convolution(inputs, outputs, size=1, stride=stride) if stride > 1 else nn.Identity()

    def forward(self, x: Tensor) -> Tensor:
        return self.shortcut(x) + self.branch(x)


def create_resnet20() -> nn.Module:
    return nn.Sequential(
        convolution(3, 16),
        ResidualBlock(16, 16), ResidualBlock(16, 16), ResidualBlock(16, 16),
        ResidualBlock(16, 32, stride=2), ResidualBlock(32, 32), ResidualBlock(32, 32),
        ResidualBlock(32, 64, stride=2), ResidualBlock(64, 64), ResidualBlock(64, 64),
        nn.AvgPool2d(8), nn.Flatten(), nn.Linear(64, 10))


def read_cifar10(folder: Path) -> tuple[datasets.CIFAR10, datasets.CIFAR10]:
    """Returns the augmented training set and the test set."""
    augment = [transforms.RandomHorizontalFlip(), transforms.RandomCrop(32, padding=4)]
    scale = [transforms.ToTensor(), transforms.Normalize((0.4914, 0.4822, 0.4465), (0.2023, 0.1994, 0.2010))]
    return (datasets.CIFAR10(str(folder), train=True, transform=transforms.Compose(augment + scale)),
            datasets.CIFAR10(str(folder), train=False, transform=transforms.Compose(scale)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="the folder that contains cifar-10-batches-py")
    parser.add_argument("--algorithm", choices=list(SETTINGS), default="anchored-gossip", help="default: %(default)s")
    parser.add_argument("--alpha", type=float, choices=[0.1, 0.01], default=0.1,
                        help="concentration of the Dirichlet partitions (default: %(default)s)")
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    parser.add_argument("--updates", type=int, default=UPDATES, help="steps per learner (default: %(default)s)")
    parser.add_argument("--device", default="cuda", help="PyTorch's device (default: %(default)s)")
    options = parser.parse_args()
    try:
        train, test = read_cifar10(options.folder)
    except RuntimeError:
        parser.error(f"{options.folder} has no intact cifar-10-batches-py: unpack {datasets.CIFAR10.url} there")

    run = starling.simulate(
        train, test=test, validation="none", model=create_resnet20, device=options.device,
        algorithm=options.algorithm, learners=16, topology="ring", split=f"equal-dirichlet:{options.alpha}",
        seed=options.seed, updates=options.updates, batch=32, optimizer="sgd", lr=0.1, step_schedule="multistep",
        steps__milestones=[0.5, 0.75], steps__gamma=0.1, steps__weight_decay=0, steps__objective="per-learner",
        no_baselines=True, set=SETTINGS[options.algorithm])

    reference = options.algorithm if options.algorithm in PUBLISHED else "DPA"
    print(f"{options.algorithm}, alpha {options.alpha}, seed {options.seed}, {options.updates} updates: "
          f"mean test accuracy {100 * run.summary['accuracy']['mean']:.1f} %")
    print(f"published for {reference}, {UPDATES} updates: {PUBLISHED[reference][options.alpha]} % "
          "(Ghaderyan and Werner, 2026)")


if __name__ == "__main__":
    main()
