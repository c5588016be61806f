"""One rank of PyTorch's side of `starling bench lan` and `starling bench scaling`.

Prints "ready", reads a time limit in seconds, and trains until standard input closes. Rank 0 prints
the seconds until the target accuracy, or the limit if it is not reached by then. Without
--accuracy, the ranks train for the whole time and print the test loss.
"""
import argparse
import json
import math
import os
import sys
import threading
import time
from pathlib import Path
from typing import Any, Iterator, Optional

import numpy as np
import torch
import torch.distributed as dist
import torch.nn as nn
import torch.nn.functional as F
from torch.distributed.algorithms.ddp_comm_hooks import default_hooks, post_localSGD_hook, powerSGD_hook
from torch.distributed.algorithms.model_averaging.averagers import PeriodicModelAverager
from torch.distributed.algorithms.model_averaging.utils import average_parameters
from torch.nn.parallel import DistributedDataParallel

CLASSES = 10
# Steps of plain DDP before PowerSGD or local SGD starts; the least that PowerSGD accepts.
WARM_UP_STEPS = 2


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--method", choices=["ddp", "fp16", "powersgd", "post-local"], required=True)
    parser.add_argument("--setting", type=int, required=True, help="rank of PowerSGD, or period of local SGD")
    parser.add_argument("--data", type=Path, required=True, help="folder that LanData has written")
    parser.add_argument("--rendezvous", required=True, help="URL at which the ranks meet")
    parser.add_argument("--interface", required=True, help="network interface for Gloo")
    parser.add_argument("--hidden", required=True, help="widths of the hidden layers, separated by commas")
    parser.add_argument("--lr", type=float, required=True)
    parser.add_argument("--lr-warmup-steps", type=int, default=1, help="linear warm-up of the cosine schedule")
    for name in ("rank", "ranks", "batch", "seed"):
        parser.add_argument("--" + name, type=int, required=True)
    for name in ("accuracy", "evaluation-seconds", "weight-decay"):
        parser.add_argument("--" + name, type=float)
    return parser.parse_args()


def read_samples(file: Path) -> tuple[torch.Tensor, torch.Tensor]:
    """Returns features and labels. The file has little-endian floats: the row width, then the rows, label last."""
    values = torch.from_numpy(np.fromfile(file, dtype="<f4"))
    rows = values[1:].view(-1, int(values[0]))
    return rows[:, :-1], rows[:, -1].long()


def build_model(features: int, hidden: str, classes: int) -> nn.Module:
    """Returns an MLP with Starling's initialization: He for the hidden layers, Glorot for the output."""
    widths = [features, *map(int, hidden.split(",")), classes]
    *inner, last = [nn.Linear(inputs, outputs) for inputs, outputs in zip(widths, widths[1:])]
    modules: list[nn.Module] = []
    for layer in inner:
        nn.init.kaiming_uniform_(layer.weight, nonlinearity="relu")
        nn.init.zeros_(layer.bias)
        modules += [layer, nn.ReLU()]
    nn.init.xavier_uniform_(last.weight)
    nn.init.zeros_(last.bias)
    return nn.Sequential(*modules, last)


def register_hook(model: DistributedDataParallel, method: str, setting: int) -> Optional[PeriodicModelAverager]:
    """Installs the method's communication hook, and returns its model averager if it has one."""
    # The type stub of PyTorch 1.13 lacks this method.
    register = getattr(model, "register_comm_hook")
    if method == "fp16":
        register(None, default_hooks.fp16_compress_hook)
    elif method == "powersgd":
        compression = powerSGD_hook.PowerSGDState(None, setting, start_powerSGD_iter=WARM_UP_STEPS)
        register(compression, powerSGD_hook.powerSGD_hook)
    elif method == "post-local":
        local = post_localSGD_hook.PostLocalSGDState(None, None, WARM_UP_STEPS, post_local_gradient_allreduce=False)
        register(local, post_localSGD_hook.post_localSGD_hook)
        return PeriodicModelAverager(period=setting, warmup_steps=WARM_UP_STEPS)
    return None


def seconds_to_accuracy(options: argparse.Namespace, limit_seconds: float) -> float:
    """Returns the seconds to the target accuracy on rank 0; does not return on other ranks."""
    x, y = read_samples(options.data / f"train-{options.rank}.f32")
    validation_x, validation_y = read_samples(options.data / "held-out.f32")
    torch.manual_seed(options.seed * options.ranks + options.rank)
    module = build_model(x.shape[1], options.hidden, CLASSES)
    model = DistributedDataParallel(module)
    averager = register_hook(model, options.method, options.setting)
    # Every sample has the same weight in the objective, as in Starling, although partitions differ in size.
    total = torch.tensor(float(len(y)))
    dist.all_reduce(total)
    weight = len(y) * options.ranks / total.item()
    optimizer = torch.optim.SGD(model.parameters(), options.lr)

    dist.barrier()
    start = time.perf_counter()
    evaluated_seconds = 0.0
    step = 0
    while True:
        for rows in torch.randperm(len(y)).split(options.batch):
            optimizer.zero_grad()
            (weight * F.cross_entropy(model(x[rows]), y[rows])).backward()
            optimizer.step()
            if averager is not None:
                averager.average_parameters(model.parameters())
            # Only a model that all ranks share is evaluated.
            is_shared = averager is None or (step - WARM_UP_STEPS) % options.setting == 0
            step += 1
            seconds = time.perf_counter() - start
            if options.rank == 0 and is_shared and seconds - evaluated_seconds >= options.evaluation_seconds:
                evaluated_seconds = seconds
                with torch.no_grad():
                    correct = int((module(validation_x).argmax(1) == validation_y).sum())
                if correct / len(validation_y) >= options.accuracy or seconds >= limit_seconds:
                    return min(seconds, limit_seconds)


def endless_batches(samples: int, batch: int) -> Iterator[torch.Tensor]:
    while True:
        yield from torch.randperm(samples).split(batch)


def loss_after(options: argparse.Namespace, seconds: float) -> float:
    """Trains with AdamW and a cosine schedule, on several ranks by post-local SGD, and returns the test loss."""
    x, y = read_samples(options.data / f"train-{options.rank}.f32")
    test_x, test_y = read_samples(options.data / "held-out.f32")
    torch.manual_seed(options.seed * options.ranks + options.rank)
    # Adam's moments of inactive units decay to denormal numbers, which are slow.
    torch.set_flush_denormal(True)
    module = build_model(x.shape[1], options.hidden, int(test_y.max()) + 1)
    # Local steps bypass this wrapper, which would copy every gradient.
    synchronous = DistributedDataParallel(module) if options.ranks > 1 else module
    has_fused_kernel = tuple(map(int, torch.__version__.split(".")[:2])) >= (2, 4)
    kernel: dict[str, Any] = {"fused": True} if has_fused_kernel else {}
    optimizer = torch.optim.AdamW(module.parameters(), options.lr, weight_decay=options.weight_decay, **kernel)
    batches = enumerate(endless_batches(len(y), options.batch), 1)
    dist.barrier()
    start = time.perf_counter()

    def progress() -> float:
        return min(1.0, (time.perf_counter() - start) / seconds)

    def step(model: nn.Module) -> None:
        number, rows = next(batches)
        rate = options.lr * min(1.0, number / options.lr_warmup_steps)
        optimizer.param_groups[0]["lr"] = rate * (1 + math.cos(math.pi * progress())) / 2
        optimizer.zero_grad(set_to_none=True)
        F.cross_entropy(model(x[rows]), y[rows]).backward()
        optimizer.step()

    for _ in range(WARM_UP_STEPS):
        step(synchronous)
    finished = torch.zeros(1)
    while not finished.item():
        for _ in range(options.setting):
            if progress() < 1:
                step(module)
        finished.fill_(float(progress() >= 1))
        if options.ranks > 1:
            world: Any = dist.group.WORLD
            average_parameters(module.parameters(), world)
            # All ranks must stop after the same average.
            dist.all_reduce(finished)
    with torch.no_grad():
        return float(F.cross_entropy(module(test_x), test_y))


def exit_with_input() -> None:
    sys.stdin.read()
    os._exit(0)


def main() -> None:
    print("= ready torch", torch.__version__, flush=True)
    limit = sys.stdin.readline()
    if not limit:
        return
    options = parse_arguments()
    watcher = threading.Thread(target=exit_with_input, daemon=True)
    watcher.start()
    torch.set_num_threads(1)
    os.environ["GLOO_SOCKET_IFNAME"] = options.interface
    dist.init_process_group("gloo", options.rendezvous, rank=options.rank, world_size=options.ranks)
    train = loss_after if options.accuracy is None else seconds_to_accuracy
    # The json module spells NaN and Infinity as Java does.
    print("=", json.dumps(train(options, float(limit))), flush=True)
    watcher.join()


if __name__ == "__main__":
    main()
