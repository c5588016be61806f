"""Trains the GPT of char_gpt.py with DDP or FSDP2 inside each machine, and gossip between the machines.

Run the same command on each machine, with its own address as --bind:

    torchrun --standalone --nproc-per-node 2 several_gpus.py --parallel fsdp2 \\
        --bind 10.0.0.1 --nodes 10.0.0.1 10.0.0.2 --machines 2

Each machine has its own torchrun, so a failure ends only that machine. This script uses the CPU and gloo.
"""
import argparse
import hashlib
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist
from torch import nn

import starling
from char_gpt import Gpt, Text, create_optimizer, train_step


def parallelize(model: Gpt, kind: str) -> nn.Module:
    if kind == "ddp":
        return nn.parallel.DistributedDataParallel(model)
    import torch.distributed.fsdp
    fsdp: Any = torch.distributed.fsdp
    from torch.distributed.device_mesh import init_device_mesh
    mesh = init_device_mesh("cpu", (dist.get_world_size(),))  # The default mesh would take a GPU if there is one.
    for module in (*model.layers, model):
        fsdp.fully_shard(module, mesh=mesh)
    return model


def digest(model: nn.Module) -> str:
    """Returns a hash of the weights, which under FSDP2 all ranks must gather together."""
    tensors: list[Any] = list(model.state_dict().values())
    whole = [each.full_tensor() if hasattr(each, "full_tensor") else each for each in tensors]
    return hashlib.sha256(repr([each.tolist() for each in whole]).encode()).hexdigest()[:12]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--parallel", choices=["ddp", "fsdp2"], default="ddp", help="the method inside a machine")
    parser.add_argument("--bind", help="this machine's address")
    parser.add_argument("--nodes", nargs="+", help="the addresses of all machines")
    parser.add_argument("--machines", type=int, default=1, help="machines to wait for before the first step")
    parser.add_argument("--steps", type=int, default=500, help="mean number of steps per rank")
    parser.add_argument("--text", type=Path, help="text file to train on")
    options = parser.parse_args()
    torch.set_num_threads(1)
    dist.init_process_group("gloo")
    torch.manual_seed(0)  # Unlike DDP, fully_shard does not copy the weights of rank 0.
    text = Text(options.text)
    model = parallelize(Gpt(text.vocabulary, width=48), options.parallel)
    optimizer = create_optimizer(model)

    with starling.join(model, optimizer, process_group=dist.group.WORLD, group="several-gpus", nodes=options.nodes,
                       bind=options.bind, min_members=options.machines, adam_correction=True) as gossip:
        generator = torch.Generator().manual_seed(gossip.seed())
        while (progress := gossip.progress()) < options.steps:
            loss = train_step(model, optimizer, text.sample(generator), 0.01, progress / options.steps)
            if gossip.every(100):
                mean = gossip.mean("loss", loss)
                if dist.get_rank() == 0:
                    print(f"step {progress:.0f}: loss {mean:.3f}, machines {gossip.size}", flush=True)
        machines = gossip.finish()
    weights = digest(model)
    print(f"rank {dist.get_rank()}: validation loss {text.validation_loss(model):.4f}, weights {weights}, "
          f"{gossip.stats()['steps']} steps, mean of {machines} machines\n", end="", flush=True)
    dist.destroy_process_group()


if __name__ == "__main__":
    main()
