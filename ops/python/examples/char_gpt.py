"""Trains a character-level GPT with Starling. Start two members on this machine, or one copy on each machine:

    starling-run --nproc 2 char_gpt.py
    python char_gpt.py --bind 10.0.0.1 --nodes 10.0.0.1 10.0.0.2

The default text is the language reference that ships with Python.
"""
import argparse
import math
from pathlib import Path
from pydoc_data.topics import topics
from typing import Any, Optional

import torch
import torch.nn.functional as F
from torch import Tensor, nn

import starling

CONTEXT = 32
BATCH_SIZE = 8
LEARNING_RATE = 0.01


class Layer(nn.Module):
    """A pre-norm transformer layer with causal self-attention."""

    def __init__(self, width: int) -> None:
        super().__init__()
        self.heads = max(2, width // 64)
        self.project_in = nn.Sequential(nn.LayerNorm(width), nn.Linear(width, 3 * width))
        self.project_out = nn.Linear(width, width)
        self.mlp = nn.Sequential(
            nn.LayerNorm(width), nn.Linear(width, 4 * width), nn.GELU(), nn.Linear(4 * width, width))

    def forward(self, x: Tensor, mask: Tensor) -> Tensor:
        query, key, value = self.project_in(x).unflatten(2, (3 * self.heads, -1)).transpose(1, 2).chunk(3, dim=1)
        attention = (query @ key.mT * key.shape[-1] ** -0.5 + mask).softmax(-1)
        x = x + self.project_out((attention @ value).transpose(1, 2).flatten(2))
        return x + self.mlp(x)


class Gpt(nn.Module):
    """Four layers and tied embeddings: 0.12 M parameters at width 48, and 7.1 M at width 384."""

    def __init__(self, vocabulary: int, width: int) -> None:
        super().__init__()
        self.tokens = nn.Embedding(vocabulary, width)
        self.positions = nn.Embedding(CONTEXT, width)
        self.layers = nn.ModuleList(Layer(width) for _ in range(4))
        self.norm = nn.LayerNorm(width)
        self.output = nn.Linear(width, vocabulary, bias=False)
        self.output.weight = self.tokens.weight
        for embedding in (self.tokens, self.positions):
            nn.init.normal_(embedding.weight, std=width ** -0.5)

    def forward(self, windows: Tensor) -> Tensor:
        """Returns the next-character loss of windows of shape (batch, CONTEXT + 1)."""
        x = self.tokens(windows[:, :-1]) + self.positions.weight
        mask = torch.full((CONTEXT, CONTEXT), -math.inf, dtype=x.dtype, device=x.device).triu(1)
        for layer in self.layers:
            x = layer(x, mask)
        return F.cross_entropy(self.output(self.norm(x)).flatten(0, 1), windows[:, 1:].flatten())


class Text:
    """All windows of a text. The last tenth is the validation set, of which 512 windows are used."""

    def __init__(self, file: Optional[Path]) -> None:
        content = file.read_bytes() if file else "".join(topics.values()).encode()
        alphabet, tokens = torch.frombuffer(bytearray(content), dtype=torch.uint8).unique(return_inverse=True)
        self.vocabulary = len(alphabet)
        self.training, held_out = (part.unfold(0, CONTEXT + 1, 1) for part in tokens.split(len(tokens) * 9 // 10))
        self.validation = held_out[torch.linspace(0, len(held_out) - 1, 512).long()]

    def sample(self, generator: torch.Generator) -> Tensor:
        return self.training[torch.randint(len(self.training), (BATCH_SIZE,), generator=generator)]

    def validation_loss(self, model: nn.Module) -> float:
        with torch.no_grad():
            return float(torch.stack([model(batch) for batch in self.validation.split(64)]).mean())


def create_optimizer(model: nn.Module) -> torch.optim.Optimizer:
    kernel: dict[str, Any] = {"fused": True} if torch.__version__ >= "2.4" else {}
    return torch.optim.AdamW(model.parameters(), betas=(0.9, 0.95), weight_decay=0.1, **kernel)


def train_step(model: nn.Module, optimizer: torch.optim.Optimizer, batch: Tensor, lr: float, done: float,
               max_norm: float = 1.0) -> Tensor:
    """Makes one step at the fraction `done` of the run: 5 % of warm-up, then cosine decay to lr / 10."""
    for group in optimizer.param_groups:
        group["lr"] = lr * min(1.0, 0.02 + 20 * done) * (0.1 + 0.9 * math.cos(math.pi / 2 * min(1.0, done)) ** 2)
    optimizer.zero_grad()
    loss = model(batch)
    loss.backward()
    nn.utils.clip_grad_norm_(model.parameters(), max_norm)
    optimizer.step()
    return loss


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bind", help="this machine's address")
    parser.add_argument("--nodes", nargs="+", help="the addresses of all machines")
    parser.add_argument("--members", type=int, help="members to wait for before the first step")
    parser.add_argument("--steps", type=int, default=1500, help="mean number of steps per member")
    parser.add_argument("--text", type=Path, help="text file to train on")
    parser.add_argument("--save", type=Path, help="file for the final weights")
    options = parser.parse_args()
    torch.set_num_threads(1)
    text = Text(options.text)
    model = Gpt(text.vocabulary, width=48)
    optimizer = create_optimizer(model)

    with starling.join(model, optimizer, group="char-gpt", nodes=options.nodes, bind=options.bind,
                       min_members=options.members, adam_correction=True) as gossip:
        generator = torch.Generator().manual_seed(gossip.seed())  # Each member draws other batches.
        while (progress := gossip.progress()) < options.steps:
            loss = train_step(model, optimizer, text.sample(generator), LEARNING_RATE, progress / options.steps)
            gossip.report_loss(loss)
            mean_loss = gossip.mean("loss", loss)
            if gossip.every(100) and gossip.is_saver:
                print(f"step {progress:.0f}: loss {mean_loss:.3f}, members {gossip.size}", flush=True)
        members = gossip.finish()
        if options.save and gossip.is_saver:
            torch.save(model.state_dict(), options.save)
    print(f"validation loss {text.validation_loss(model):.4f}, mean of {members} models")


if __name__ == "__main__":
    main()
