"""Sweeps the staleness target of a small GPT-2 with a learner per author. Pass a folder with a text file for each."""
import math
import sys
from pathlib import Path
from typing import Any

import torch
from transformers import GPT2Config, GPT2LMHeadModel, get_cosine_schedule_with_warmup

import starling

CONTEXT = 64  # bytes, which are the tokens


def read(folder: str) -> list[dict[str, Any]]:
    texts = {file.stem: list(file.read_bytes()) for file in sorted(Path(folder).glob("*.txt"))}
    return [{"input_ids": text[end - CONTEXT:end], "labels": text[end - CONTEXT:end], "author": author}
            for author, text in texts.items() for end in range(CONTEXT, len(text) + 1, CONTEXT)]


def gpt2() -> torch.nn.Module:
    return GPT2LMHeadModel(GPT2Config(vocab_size=256, n_positions=CONTEXT, n_embd=64, n_layer=2, n_head=2,
                                      bos_token_id=0, eos_token_id=0, attn_pdrop=0, use_cache=False))


def adamw(model: torch.nn.Module, steps: int, lr: float = 0.003) -> tuple[Any, Any]:
    groups = [{"params": [each for each in model.parameters() if each.ndim >= 2], "weight_decay": 0.1},
              {"params": [each for each in model.parameters() if each.ndim < 2], "weight_decay": 0}]
    optimizer = torch.optim.AdamW(groups, lr, betas=(0.9, 0.95))
    return optimizer, get_cosine_schedule_with_warmup(optimizer, steps // 10, steps)


if __name__ == "__main__":
    updates, seeds = map(int, sys.argv[2:] or (500, 3))
    starling.experiment(
        data=read(sys.argv[1]), split="by:author", model=gpt2, optimizer=adamw, out="runs/gpt2-authors",
        claim="Staleness raises the perplexity.", refuted_by="Equal perplexities at all targets.", engine="learners",
        metrics={"perplexity:min": lambda loss: math.exp(loss)}, measure=["mean-perplexity", "staleness"],
        against="staleness", seeds=seeds,
        sweep={"gossip.staleness-target": [1, 4], "run.updates": updates, "algorithm.name": "anchored-gossip",
               "steps": {"batch": 8, "clip-norm": 1}})
    print("The plot is runs/gpt2-authors/gpt2-authors.png")
