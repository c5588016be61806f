"""Trains a small ResNet with Starling, each member on its own shard. Start one copy on each machine:

    python resnet.py --bind 10.0.0.1 --nodes 10.0.0.1 10.0.0.2 --members 2

The images are generated: noisy stripes, whose direction is the class.
"""
import argparse
import math

import torch
import torch.nn.functional as F
from torch import Tensor, nn
from torch.utils.data import DataLoader, TensorDataset

import starling

CLASSES = 10


def stripes(count: int, seed: int, classes: int = CLASSES, noise: float = 1.5) -> tuple[Tensor, Tensor]:
    """Returns images of shape (count, 1, 16, 16) and their labels."""
    generator = torch.Generator().manual_seed(seed)
    labels = torch.randint(classes, (count,), generator=generator)
    angle = (math.pi / classes * labels).view(-1, 1, 1, 1)
    phase = 2 * math.pi * torch.rand(angle.shape, generator=generator)
    axis = torch.arange(16.0)
    waves = torch.sin(angle.cos() * axis + angle.sin() * axis[:, None] + phase)
    return waves + noise * torch.randn(waves.shape, generator=generator), labels


def convolution(inputs: int, outputs: int, stride: int = 1) -> nn.Module:
    return nn.Sequential(nn.Conv2d(inputs, outputs, 3, stride, padding=1, bias=False), nn.BatchNorm2d(outputs))


class ResidualBlock(nn.Module):
    def __init__(self, channels: int) -> None:
        super().__init__()
        self.branch = nn.Sequential(convolution(channels, channels), nn.ReLU(), convolution(channels, channels))

    def forward(self, x: Tensor) -> Tensor:
        return F.relu(x + self.branch(x))


def create_resnet(classes: int) -> nn.Module:
    return nn.Sequential(
        convolution(1, 16, stride=2), nn.ReLU(), ResidualBlock(16),
        convolution(16, 32, stride=2), nn.ReLU(), ResidualBlock(32),
        nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(32, classes))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bind", help="this machine's address")
    parser.add_argument("--nodes", nargs="+", help="the addresses of all machines")
    parser.add_argument("--members", type=int, help="members to wait for before the first step")
    parser.add_argument("--epochs", type=int, default=4)
    options = parser.parse_args()
    torch.set_num_threads(1)
    torch.manual_seed(0)
    images, labels = stripes(4096, seed=1)
    test_images, test_labels = stripes(512, seed=2)
    model = create_resnet(CLASSES)
    optimizer = torch.optim.SGD(model.parameters(), lr=0.05, momentum=0.9)

    with starling.join(model, optimizer, group="resnet", nodes=options.nodes, bind=options.bind,
                       min_members=options.members) as gossip:
        for epoch in range(options.epochs):
            shard = slice(gossip.rank, None, gossip.size)  # Read for each epoch, because members come and go.
            for x, y in DataLoader(TensorDataset(images[shard], labels[shard]), batch_size=32, shuffle=True):
                optimizer.zero_grad()
                loss = F.cross_entropy(model(x), y)
                loss.backward()
                optimizer.step()
            print(f"epoch {epoch + 1}: loss {loss.item():.3f}, members {gossip.size}", flush=True)
        members = gossip.finish()
    with torch.no_grad():
        accuracy = (model.eval()(test_images).argmax(1) == test_labels).float().mean()
    print(f"test accuracy {accuracy:.4f}, mean of {members} models")


if __name__ == "__main__":
    main()
