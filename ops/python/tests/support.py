"""Models and waiting, shared by the tests."""
import time

import torch
from torch import nn

import starling

TIMEOUT_SECONDS = 120


class Mixed(nn.Module):
    """Has a tensor of each kind that the package handles in its own way."""

    def __init__(self, seed):
        super().__init__()
        torch.manual_seed(0)
        self.frozen = nn.Linear(8, 8).requires_grad_(False)
        torch.manual_seed(seed)
        self.lora_down, self.lora_up = nn.Linear(8, 2, bias=False), nn.Linear(2, 8, bias=False)
        self.embedding, self.head = nn.Embedding(5, 8), nn.Linear(8, 5, bias=False)
        self.head.weight = self.embedding.weight
        self.convolution = nn.Conv2d(2, 2, 3, padding=1).to(memory_format=torch.channels_last)
        self.norm = nn.BatchNorm1d(8)
        self.gain = nn.Parameter(torch.rand(8).bfloat16())
        self.scalar = nn.Parameter(torch.rand(()))
        self.empty = nn.Parameter(torch.zeros(0))
        self.matrix = nn.Parameter(torch.randn(8, 8) / 8)
        self.transposed = nn.Parameter(self.matrix.data.t())
        self.register_buffer("mask", torch.tensor([0.0, -torch.inf]))

    def forward(self, tokens):
        x = self.embedding(tokens)
        x = self.frozen(x) + self.lora_up(self.lora_down(x))
        x = self.convolution(x.view(-1, 2, 2, 2)).flatten(1)
        return self.head(self.norm(x) * self.gain.float() @ self.matrix @ self.transposed * self.scalar)


class Trainer:
    """A training loop with gradient accumulation and a scheduler, which knows nothing of Starling."""

    def __init__(self, seed, lr=0.01):
        self.model = Mixed(seed)
        self.optimizer = torch.optim.AdamW(self.model.parameters(), lr)
        self.scheduler = torch.optim.lr_scheduler.ExponentialLR(self.optimizer, 0.999)
        self.generator = torch.Generator().manual_seed(seed)

    def step(self):
        self.optimizer.zero_grad()
        for _ in range(2):
            tokens = torch.randint(5, (16,), generator=self.generator)
            nn.functional.cross_entropy(self.model(tokens), (tokens + 1) % 5).backward()
        self.optimizer.step()
        self.scheduler.step()


def differing(first, second):
    """Returns the names of the entries in which two models' state_dicts differ."""
    ours, theirs = first.state_dict(), second.state_dict()
    return {name for name in ours if not torch.equal(ours[name], theirs[name])}


def until(condition, *actions):
    """Repeats the actions until the condition holds. The pause leaves the processor to the nodes."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        for action in actions:
            action()
        time.sleep(0.01)


def join_until_refused(*arguments, **keywords):
    """On an overloaded machine, a search may end before any member has answered. The joiner is then alone."""
    def join():
        with starling.join(*arguments, replace=False, **keywords) as member:
            assert member.size == 1

    until(lambda: False, join)


def has_ended(pid):
    try:
        with open(f"/proc/{pid}/stat") as stat:
            return stat.read().rpartition(")")[2].split()[0] == "Z"
    except (FileNotFoundError, ProcessLookupError):
        return True


def warnings_in(caplog):
    return "\n".join(record.getMessage() for record in caplog.records if record.levelname == "WARNING")
