"""Compares Starling with DDP, DDP with PowerSGD, post-local SGD and DiLoCo on the workloads of workloads.py.

    python compare.py --members 4 --steps 1500 --seeds 1,2,3 ddp,lr=0.02 diloco,lr=0.01,period=20 starling,lr=0.02

Each member is a process with one thread. The method large-batch computes DDP's updates in a single process, which
takes less CPU time, and under the method alone the members never communicate. Prints one JSON line per run.
Times exclude start-up and evaluation.
"""
import argparse
import contextlib
import ctypes
import json
import multiprocessing
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass, fields, replace
from pathlib import Path
from typing import Any, Callable, Iterator, Optional

import torch
import torch.distributed as dist
from torch import nn
from torch.distributed.algorithms.ddp_comm_hooks import post_localSGD_hook, powerSGD_hook
from torch.distributed.algorithms.model_averaging.utils import average_parameters
from torch.nn.utils import parameters_to_vector, vector_to_parameters

import starling
from char_gpt import create_optimizer, train_step
from workloads import NAMES, Workload, create_workload

METHODS = ("ddp", "large-batch", "powersgd", "post-local", "diloco", "alone", "starling")


@dataclass(frozen=True)
class Run:
    """A method and its hyperparameters, written METHOD,NAME=VALUE,... on the command line."""

    method: str
    lr: float = 0.02
    steps: int = 0  # per member; 0 stands for --steps
    sgd: int = 0  # 1 for SGD with a momentum of 0.9 instead of AdamW
    beta1: float = 0.9  # of AdamW
    decay: float = 0.1  # weight decay of AdamW
    clip: float = 1  # largest norm of a gradient; inf for no clipping
    period: int = 20  # steps between two averages of post-local SGD and DiLoCo
    outer_lr: float = 0.7  # DiLoCo's Nesterov optimizer, with the defaults of Douillard et al. (2023)
    outer_momentum: float = 0.9
    power_rank: int = 4  # rank of PowerSGD's approximation
    staleness: float = 0  # Starling's staleness target; 0 keeps the default
    pushes: float = 0  # Starling's most pushes per step; 0 keeps the default
    bits: int = 0  # Starling's bits per parameter; 0 keeps the default
    adam: int = 0  # 1 for Starling's adam_correction
    gain: int = 0  # 1 for Starling's outer_gain
    equal: int = 0  # 1 for Starling's equal_weight


@dataclass(frozen=True)
class Host:
    address: str
    namespace: Optional[str] = None


def parse_run(text: str) -> Run:
    method, *settings = text.split(",")
    types: dict[str, Any] = {field.name: field.type for field in fields(Run)[1:]}
    values = dict(setting.split("=") for setting in settings)
    if method not in METHODS or not values.keys() <= types.keys():
        raise argparse.ArgumentTypeError(f"'{text}' must be one of {METHODS} with settings among {tuple(types)}")
    return Run(method, **{name: types[name](value) for name, value in values.items()})


def free_address() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


@contextlib.contextmanager
def network(members: int, rate: Optional[str]) -> Iterator[list[Host]]:
    """Yields loopback addresses, or with a rate one network namespace per member behind a link of that rate."""
    if rate is None:
        yield [Host(free_address()) for _ in range(members)]
        return
    with contextlib.ExitStack() as cleanup:
        def execute(command: str) -> None:
            subprocess.run(command.split(), check=True)

        switch, *names = (f"starling-compare-{os.getpid()}-{index}" for index in range(members + 1))
        for name in (switch, *names):
            execute(f"ip netns add {name}")
            cleanup.callback(execute, f"ip netns delete {name}")
        execute(f"ip -n {switch} link add switch up type bridge")
        hosts = [Host(f"198.18.0.{index + 1}", name) for index, name in enumerate(names)]
        for index, (name, host) in enumerate(zip(names, hosts)):
            execute(f"ip -n {switch} link add port{index} up master switch type veth peer name eth0 netns {name}")
            execute(f"ip -n {name} address add {host.address}/24 dev eth0")
            execute(f"ip -n {name} link set eth0 up")
            execute(f"ip -n {name} link set lo up")
            if rate != "unlimited":
                execute(f"tc -n {name} qdisc add dev eth0 root tbf rate {rate} burst 128kb latency 50ms")
        yield hosts


def enter(namespace: str) -> None:
    with open(f"/run/netns/{namespace}") as file:
        if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0) != 0:
            raise OSError(ctypes.get_errno(), f"cannot enter the network namespace {namespace}")


def diloco(model: nn.Module, run: Run) -> Callable[[int], None]:
    """Returns DiLoCo's outer step, which treats the members' mean change as a gradient."""
    shared = parameters_to_vector(model.parameters()).detach()
    outer = torch.optim.SGD([shared], run.outer_lr, run.outer_momentum, nesterov=True)

    def after_step(steps: int) -> None:
        if steps % run.period == 0 or steps == run.steps:
            shared.grad = (shared - parameters_to_vector(model.parameters()).detach()) / dist.get_world_size()
            dist.all_reduce(shared.grad)
            outer.step()
            vector_to_parameters(shared.clone(), model.parameters())
    return after_step


def post_local(wrapped: Any, run: Run) -> Callable[[int], None]:
    """Runs DDP for the first quarter of the steps, then averages the models once per period."""
    warm_up = run.steps // 4
    state = post_localSGD_hook.PostLocalSGDState(None, None, warm_up, post_local_gradient_allreduce=False)
    wrapped.register_comm_hook(state, post_localSGD_hook.post_localSGD_hook)

    def after_step(steps: int) -> None:
        if steps > warm_up and (steps % run.period == 0 or steps == run.steps):
            average_parameters(wrapped.parameters(), wrapped.process_group)
    return after_step


def synchronize(model: nn.Module, run: Run) -> tuple[nn.Module, Callable[[int], None]]:
    """Returns the module to train under a synchronous method, and the function to call after each step."""
    if run.method == "alone":
        return model, lambda steps: None
    if run.method == "diloco":
        return model, diloco(model, run)
    # One bucket: with several, PowerSGD's chained all-reduce calls can interleave under gloo.
    wrapped: Any = nn.parallel.DistributedDataParallel(model, bucket_cap_mb=1024 if run.method == "powersgd" else 25)
    if run.method == "post-local":
        return wrapped, post_local(wrapped, run)
    if run.method == "powersgd":
        state = powerSGD_hook.PowerSGDState(None, run.power_rank, start_powerSGD_iter=2)
        wrapped.register_comm_hook(state, powerSGD_hook.powerSGD_hook)
    return wrapped, lambda steps: None


def train(rank: int, hosts: list[Host], run: Run, seed: int, workload: Workload, options: argparse.Namespace,
          folder: Path, barrier: Any) -> None:
    """Runs one member, and writes its result into the folder."""
    torch.set_num_threads(1)  # LLVM's OpenMP forgets the parent's setting in a fork.
    host = hosts[rank]
    if host.namespace:
        enter(host.namespace)
    torch.manual_seed(seed)
    model = workload.create_model()
    optimizer = torch.optim.SGD(model.parameters(), run.lr, 0.9) if run.sgd else create_optimizer(model)
    if not run.sgd:
        optimizer.param_groups[0].update(betas=(run.beta1, optimizer.defaults["betas"][1]), weight_decay=run.decay)
    shards = range(options.members) if run.method == "large-batch" else [rank]
    generators = [torch.Generator().manual_seed(1000 * seed + shard) for shard in shards]
    slowdown = options.straggler if rank == len(hosts) - 1 else 1

    def step(module: nn.Module, progress: float) -> None:
        start = time.thread_time()
        batch = torch.cat([workload.sample(generator, shard) for shard, generator in zip(shards, generators)])
        train_step(module, optimizer, batch, run.lr, progress / run.steps, run.clip)
        spent = time.thread_time() - start
        if (rest := slowdown * max(spent, options.step_ms / 1000) - spent) > 0:
            time.sleep(rest)

    steps = 0
    if run.method == "starling":
        with starling.join(model, optimizer, group=folder.name, nodes=[each.address for each in hosts],
                           bind=host.address, min_members=len(hosts), pushes_per_step=run.pushes or None,
                           bits=run.bits or None, staleness_target=run.staleness or None,
                           adam_correction=bool(run.adam), equal_weight=bool(run.equal),
                           outer_gain=bool(run.gain)) as gossip:
            barrier.wait()
            start, bytes_before = time.monotonic(), gossip.stats()["bytes_sent"]
            # The members share the steps, so the group reads as many tokens as under the other methods.
            while gossip.progress() < run.steps:
                step(model, gossip.progress())
                steps += 1
            trained_seconds, stats = time.monotonic() - start, gossip.stats()
            gossip.finish()
            seconds = time.monotonic() - start
        parameters = sum(each.numel() for each in model.parameters() if each.requires_grad)
        result = {"seconds": seconds, "seconds_before_finish": trained_seconds, **stats,
                  "sent_bits_per_parameter": 8 * (stats["bytes_sent"] - bytes_before) / parameters}
    else:
        os.environ["GLOO_SOCKET_IFNAME"] = "eth0" if host.namespace else "lo"
        dist.init_process_group("gloo", f"file://{folder}/store", rank=rank, world_size=len(hosts))
        module, after_step = synchronize(model, run)
        barrier.wait()
        start = time.monotonic()
        while steps < run.steps:
            step(module, steps)
            steps += 1
            after_step(steps)
        result = {"seconds": time.monotonic() - start}
        barrier.wait()
    scores = workload.evaluate(model) if rank == 0 else {}
    (folder / f"{rank}.json").write_text(json.dumps({"steps": steps, "scores": scores, **result}))


def measure(run: Run, seed: int, workload: Workload, options: argparse.Namespace) -> dict[str, Any]:
    context = multiprocessing.get_context("fork")
    processes = 1 if run.method == "large-batch" else options.members
    with tempfile.TemporaryDirectory() as folder, network(processes, options.rate) as hosts:
        shared = (hosts, run, seed, workload, options, Path(folder), context.Barrier(len(hosts)))
        members = [context.Process(target=train, args=(rank, *shared), daemon=True) for rank in range(len(hosts))]
        for member in members:
            member.start()
        while any(member.is_alive() for member in members) and not any(member.exitcode for member in members):
            time.sleep(0.2)
        if any(member.exitcode for member in members):
            raise SystemExit(f"a member of {run} failed")
        results = [json.loads(Path(folder, f"{rank}.json").read_text()) for rank in range(len(hosts))]
    scores = [result.pop("scores") for result in results][0]
    summary = {**scores, "loss": round(scores["loss"], 4), "seconds": round(max(r["seconds"] for r in results), 1)}
    if run.method == "starling":
        sent_bits = sum(result["sent_bits_per_parameter"] for result in results)
        summary["bits_per_parameter_and_step"] = round(sent_bits / sum(result["steps"] for result in results), 2)
    return {**summary, "members": results}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("runs", nargs="+", metavar="METHOD[,NAME=VALUE...]", help=f"a method: {', '.join(METHODS)}")
    parser.add_argument("--workload", choices=NAMES, default="gpt")
    parser.add_argument("--members", type=int, default=2)
    parser.add_argument("--steps", type=int, default=500, help="steps per member")
    parser.add_argument("--width", type=int, default=48, help="48 gives 0.12 M parameters, 384 gives 7.1 M")
    parser.add_argument("--seeds", type=lambda text: [int(seed) for seed in text.split(",")], default=[1])
    parser.add_argument("--straggler", type=float, default=1, help="makes the last member this many times slower")
    parser.add_argument("--step-ms", type=float, default=0, help="stretches shorter steps to this length by sleeping")
    parser.add_argument("--rate", help="rate of each link, such as 100mbit or unlimited; needs root and iproute2")
    parser.add_argument("--text", type=Path, help="text file to train on")
    options = parser.parse_args()
    try:
        runs = [parse_run(text) for text in options.runs]
    except (ValueError, argparse.ArgumentTypeError) as error:
        parser.error(str(error))
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))  # An exit removes the namespaces.
    torch.set_num_threads(1)
    workload = create_workload(options.workload, options.text, options.width, options.members, options.steps)
    create_optimizer(nn.Linear(1, 1)).step()  # PyTorch imports much on the first step: once here, not in each member.
    for seed in options.seeds:
        for name, run in zip(options.runs, runs):
            result = measure(replace(run, steps=run.steps or options.steps), seed, workload, options)
            print(json.dumps({"run": name, "seed": seed, **result}), flush=True)


if __name__ == "__main__":
    main()
