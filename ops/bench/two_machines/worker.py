"""One process of a run: a rank of a peer, or Starling's submitter. Takes the run as JSON.

The model goes to a file, so that all methods are scored by the same code, outside the timed part. For that, call it
again with `validation` or `test` as a second argument.
"""
from __future__ import annotations

import json
import math
import os
import sys
import time
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist
import torch.nn.functional as F
from tasks import TASKS, Task, score
from torch import nn

LOCAL_STEPS = 32


def average(model: nn.Module) -> None:
    """Averages the parameters and the running statistics in one message."""
    tensors = [each for each in model.state_dict().values() if each.is_floating_point()]
    flat = torch.cat([each.flatten() for each in tensors]) / dist.get_world_size()
    dist.all_reduce(flat)
    for tensor, values in zip(tensors, flat.split([each.numel() for each in tensors])):
        tensor.copy_(values.view(tensor.shape))


def train_peer(task: Task, method: str, rate: float, seconds: float, seed: int) -> tuple[nn.Module, int]:
    """Trains with a cosine schedule over the time, and returns the model and the samples of all ranks."""
    ranks, rank = int(os.environ["WORLD_SIZE"]), int(os.environ["RANK"])
    torch.manual_seed(seed)
    model = task.model().to(memory_format=torch.channels_last)  # type: ignore[call-overload]
    optimizer, (x, y) = task.optimizer(model, rate), task.read()[0]
    rows = torch.randperm(len(x))[rank::ranks]
    batches = (batch for _ in iter(int, 1) for batch in rows[torch.randperm(len(rows))].split(task.batch))
    if ranks > 1:
        dist.init_process_group("gloo")
    trained = nn.parallel.DistributedDataParallel(model) if method == "ddp" else model
    period = LOCAL_STEPS if method == "local-sgd" else 1
    print("clocks start", file=sys.stderr, flush=True)  # as in the log of a node
    # Rank 0 tells the others its clock when they communicate anyway.
    start, steps, progress, per_step = time.monotonic(), 0, torch.zeros(1), 0.0
    while (left := 1 - progress.item()) > per_step / 2:
        count = min(period, max(1, round(left / per_step))) if per_step else 1
        for _ in range(count):
            # The ranks of DDP must agree on the rate.
            share = progress.item() if period == 1 else min(1.0, (time.monotonic() - start) / seconds)
            optimizer.param_groups[0]["lr"] = rate * (1 + math.cos(math.pi * share)) / 2
            batch = next(batches)
            optimizer.zero_grad()
            F.cross_entropy(trained(x[batch]), y[batch]).backward()
            optimizer.step()
        if method == "local-sgd":
            average(model)
        steps += count
        progress[0] = (time.monotonic() - start) / seconds
        if ranks > 1:
            dist.broadcast(progress, 0)
        per_step = progress.item() / steps
    return model, steps * task.batch * ranks


def train_starling(task: Task, run: dict[str, Any]) -> tuple[nn.Module, int]:
    """Uses the defaults, apart from the task's optimizer and the rate."""
    import starling
    train, validation, test = task.read()
    result = starling.train(
        train, validation=validation, test=tuple(each[:100] for each in test), model=task.model, cluster=run["cluster"],
        learners=2, split="iid", batch=task.batch, lr=run["rate"], seconds=run["seconds"], seed=run["seed"],
        no_baselines=True, output__report=False, out=Path(run["folder"], "run"), **task.options)
    model = task.model()
    model.load_state_dict(result.model.state_dict())
    return model, round(result.summary["updates"]["epochs"] * len(train[0]))


def main() -> None:
    run = json.loads(sys.argv[1])
    task, file = TASKS[run["task"]], Path(run["folder"], "model.pt")
    torch.set_num_threads(1)
    if len(sys.argv) > 2:
        torch.set_num_threads(2)
        model = task.model().to(memory_format=torch.channels_last)  # type: ignore[call-overload]
        weights, samples = torch.load(file)
        model.load_state_dict(weights)
        print(json.dumps({"samples": samples, **score(model, task.read()[1 if sys.argv[2] == "validation" else 2])}))
        return
    model, samples = (train_starling(task, run) if run["method"] == "starling"
                      else train_peer(task, run["method"], run["rate"], run["seconds"], run["seed"]))
    if os.environ.get("RANK", "0") == "0":
        torch.save((model.state_dict(), samples), file)


if __name__ == "__main__":
    main()
