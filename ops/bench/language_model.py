"""Compares the perplexity of eight learners with that of one PyTorch loop that has their total batch.

    python ops/bench/language_model.py [--steps 1000] [--batch 8] [--rates 0.006 0.012 0.024] [METHOD...]

The model and the optimizer are those of examples/gpt2_authors.py, and the text is the source of Python's standard
library. All methods train on equally many tokens. Each gets the rate with its best validation perplexity.
"""
import argparse
import math
import os
import runpy
import tempfile
from pathlib import Path
from typing import Any

import torch
from torch import Tensor

import starling

EXAMPLE = runpy.run_path(str(Path(__file__).parents[1] / "python" / "examples" / "gpt2_authors.py"))
LEARNERS, HELD_OUT = 8, 512
METHODS: dict[str, dict[str, Any]] = {"loop": {}, "default": {}, "diloco": {"algorithm": "diloco"},
                                      "gossip": {"algorithm": "gossip"},
                                      "stale-exchange": {"staleness_target": 1}}


def read() -> list[Tensor]:
    """Returns the training, validation and test sequences."""
    text = b"".join(file.read_bytes() for file in sorted(Path(os.__file__).parent.glob("*.py")))
    rows = torch.frombuffer(bytearray(text), dtype=torch.uint8).unfold(0, EXAMPLE["CONTEXT"], EXAMPLE["CONTEXT"]).long()
    rows = rows[torch.randperm(len(rows), generator=torch.Generator().manual_seed(0))]
    return list(rows.split([len(rows) - 2 * HELD_OUT, HELD_OUT, HELD_OUT]))


def bigram(train: Tensor, test: Tensor) -> float:
    counts = torch.bincount((256 * train[:, :-1] + train[:, 1:]).flatten(), minlength=256 * 256).view(256, 256) + 0.01
    return math.exp(-(counts / counts.sum(1, keepdim=True))[test[:, :-1], test[:, 1:]].log().mean())


def loop(train: Tensor, steps: int, batch: int, rate: float, seed: int) -> torch.nn.Module:
    torch.manual_seed(seed)
    model = EXAMPLE["gpt2"]()
    optimizer, scheduler = EXAMPLE["adamw"](model, steps, rate)
    epochs = -(-steps * batch // len(train))
    for rows in torch.cat([torch.randperm(len(train)) for _ in range(epochs)]).split(batch)[:steps]:
        model(train[rows], labels=train[rows]).loss.backward()
        torch.nn.utils.clip_grad_norm_(model.parameters(), 1)
        optimizer.step()
        scheduler.step()
        optimizer.zero_grad()
    return model


def learners(sets: list[Tensor], steps: int, batch: int, rate: float, seed: int,
             options: dict[str, Any]) -> torch.nn.Module:
    train, validation, test = ([{"input_ids": row, "labels": row} for row in each.tolist()] for each in sets)
    model = EXAMPLE["gpt2"]()
    with tempfile.TemporaryDirectory() as folder:
        run = starling.simulate(
            train, validation=validation, test=test, model=EXAMPLE["gpt2"], optimizer=EXAMPLE["adamw"], lr=rate,
            learners=LEARNERS, batch=batch, updates=steps, seed=seed, steps__clip_norm=1, no_baselines=True, quiet=True,
            measuring__evaluation="1h", output__report=False, out=f"{folder}/run", **options)
        model.load_state_dict(run.model.state_dict())
    return model


def perplexity(model: torch.nn.Module, rows: Tensor) -> float:
    with torch.no_grad():
        return math.exp(model.eval()(rows, labels=rows).loss)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("methods", nargs="*", metavar="METHOD", help=f"of {', '.join(METHODS)} (default: all)")
    parser.add_argument("--steps", type=int, default=1000, help="of each learner (default: %(default)s)")
    parser.add_argument("--batch", type=int, default=8, help="of each learner (default: %(default)s)")
    parser.add_argument("--rates", type=float, nargs="+", default=[0.006, 0.012, 0.024], help="default: %(default)s")
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    given = parser.parse_args()
    if unknown := set(given.methods) - set(METHODS):
        parser.error(f"unknown methods {sorted(unknown)}: choose from {', '.join(METHODS)}")
    torch.set_num_threads(1)
    sets = read()
    print(f"bigram: test perplexity {bigram(sets[0], sets[2]):.3f}", flush=True)
    for method in given.methods or METHODS:
        results = []
        for rate in given.rates:
            model = (loop(sets[0], given.steps, LEARNERS * given.batch, rate, given.seed) if method == "loop"
                     else learners(sets, given.steps, given.batch, rate, given.seed, METHODS[method]))
            results.append((perplexity(model, sets[1]), perplexity(model, sets[2]), rate))
            print(f"  {method}, rate {rate:g}: validation perplexity {results[-1][0]:.3f}", flush=True)
        print(f"{method}: test perplexity {min(results)[1]:.3f} at the rate {min(results)[2]:g}", flush=True)


if __name__ == "__main__":
    main()
