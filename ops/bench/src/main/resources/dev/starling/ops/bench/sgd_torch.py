"""PyTorch's side of `starling bench sgd`: reads "SECONDS" lines, answers samples per second on one thread.

Arguments: the model as `--model` takes it, "sgd" or "adamw", batch size, features, classes, samples.
"""
import sys
import time

import torch
import torch.nn as nn
import torch.nn.functional as F


class NumberEmbedding(nn.Module):
    """The piecewise-linear embeddings of docs/tabular.md, for all columns in one pass."""

    BINS, WIDTH = 512, 4

    def __init__(self, sample: torch.Tensor) -> None:
        super().__init__()
        columns = sample.shape[1]
        self.knots = torch.quantile(sample, torch.linspace(0, 1, self.BINS + 1), dim=0).T.contiguous()
        self.linear = (self.knots / (1 + self.knots ** 2 / 9).sqrt()).unsqueeze(2)
        self.offsets = torch.arange(columns).unsqueeze(1) * (self.BINS + 1)
        self.slopes = nn.Parameter(torch.eye(1, self.WIDTH).repeat(columns, 1, 1))
        self.increments = nn.Parameter(torch.zeros(columns, self.BINS + 1, self.WIDTH))

    def forward(self, rows: torch.Tensor) -> torch.Tensor:
        sums = self.increments.cumsum(1)
        table = (self.linear * self.slopes + 2 / self.BINS ** 0.5 * (sums - sums.mean(1, keepdim=True))).flatten(0, 1)
        columns = rows.T.contiguous()
        lower = (torch.searchsorted(self.knots, columns) - 1).clamp(0, self.BINS - 1)
        left, right = self.knots.gather(1, lower), self.knots.gather(1, lower + 1)
        weights = ((columns - left) / (right - left)).clamp(0, 1).T.reshape(-1, 1)
        entries = (lower + self.offsets).T.flatten()
        return table.index_select(0, entries).lerp(table.index_select(0, entries + 1), weights).view(len(rows), -1)


def adamw(network: nn.Module) -> torch.optim.Optimizer:
    fused: dict = {"fused": True}
    try:
        return torch.optim.AdamW(network.parameters(), **fused)
    except (TypeError, RuntimeError):
        # PyTorch has a fused AdamW for CPUs from version 2.4 on.
        return torch.optim.AdamW(network.parameters())


kind, _, widths = sys.argv[1].partition(":")
is_adamw = sys.argv[2] == "adamw"
batch, features, classes, samples = (int(word) for word in sys.argv[3:7])
torch.set_num_threads(1)
# Starling flushes its optimizer's subnormal numbers too.
torch.set_flush_denormal(True)
torch.manual_seed(1)
if is_adamw:
    x = torch.randn(samples, features)
    y = (x[:, :classes].abs() + torch.randn(samples, classes)).argmax(1)
else:
    x = torch.rand(samples, features) * (torch.rand(samples, features) < 0.5)
    y = torch.randint(0, classes, (samples,))
model: nn.Module
if kind == "lenet":
    model = nn.Sequential(
        nn.Unflatten(1, (1, 28, 28)),
        nn.Conv2d(1, 20, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Conv2d(20, 50, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Flatten(), nn.Linear(800, 500), nn.ReLU(), nn.Linear(500, classes),
    )
else:
    layers: list[nn.Module] = [NumberEmbedding(x[:20_000])] if kind == "tabular" else []
    inputs = features * NumberEmbedding.WIDTH if layers else features
    for width in map(int, filter(None, widths.split(","))):
        layers.append(nn.Linear(inputs, width))
        layers += [nn.SiLU(), nn.Dropout(0.1)] if kind == "tabular" else [nn.ReLU()]
        inputs = width
    model = nn.Sequential(*layers, nn.Linear(inputs, classes)) if layers else nn.Linear(inputs, classes)
optimizer = adamw(model) if is_adamw else torch.optim.SGD(model.parameters(), 0.1)

remark = ", not fused" if is_adamw and not optimizer.defaults.get("fused") else ""
print(f"= ready torch {torch.__version__}{remark}", flush=True)
order, at = torch.randperm(samples), 0
for line in sys.stdin:
    begun = time.perf_counter()
    end = begun + float(line)
    done = 0
    while time.perf_counter() < end:
        if at + batch > samples:
            order, at = torch.randperm(samples), 0
        rows = order[at:at + batch]
        at += batch
        optimizer.zero_grad()
        F.cross_entropy(model(x[rows]), y[rows]).backward()
        optimizer.step()
        done += batch
    print("=", done / (time.perf_counter() - begun), flush=True)
