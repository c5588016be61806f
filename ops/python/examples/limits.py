"""Measures what the hook, failures and large models cost, with all members on this machine. Prints JSON lines.

    python limits.py overhead
    python limits.py staleness --members 8
    python limits.py failures
    python limits.py memory --millions 124
"""
import argparse
import contextlib
import json
import multiprocessing
import os
import signal
import statistics
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Callable, Iterator

import numpy as np
import torch
from torch import nn

import starling
from char_gpt import Gpt, Text, create_optimizer, train_step


def join_gpt(group: str) -> tuple[starling.Member, Callable[[], object]]:
    """Returns a member that trains the small GPT, and the function that makes one step."""
    text, generator = Text(None), torch.Generator().manual_seed(os.getpid())
    model = Gpt(text.vocabulary, width=48)
    optimizer = create_optimizer(model)
    gossip = starling.join(model, optimizer, group=group)
    return gossip, lambda: train_step(model, optimizer, text.sample(generator), 0.005, 0.5)


def peer(group: str) -> None:
    gossip, step = join_gpt(group)
    print(gossip.stats()["node_pid"], flush=True)
    parent = os.getppid()
    while os.getppid() == parent:
        step()


@contextlib.contextmanager
def started_peer(group: str) -> Iterator[Any]:
    with subprocess.Popen([sys.executable, __file__, "peer", "--group", group], stdout=subprocess.PIPE) as process:
        try:
            yield process
        finally:
            process.kill()


def failures(group: str) -> None:
    """Kills the peer's node, then the peer, and times this member's steps until the peer's pushes arrive again."""
    def observe(event: str) -> None:
        start, longest, received = time.monotonic(), 0.0, 0.0
        # Pushes of the first second may have been sent before the kill.
        while (now := time.monotonic()) < start + 1 or gossip.stats()["pushes_received"] < received + 3:
            if now < start + 1:
                received = gossip.stats()["pushes_received"]
            step()
            longest = max(longest, time.monotonic() - now)
        print(json.dumps({"event": event, "longest_step_seconds": longest, "back_seconds": now - start}), flush=True)

    with started_peer(group) as first:
        gossip, step = join_gpt(group)
        node = int(first.stdout.readline())
        observe("none")
        os.kill(node, signal.SIGKILL)
        observe("node killed")
    with started_peer(group):
        observe("trainer killed and started again")
    gossip.leave()


def in_processes(count: int, work: Callable[[int, Any], dict[str, float]]) -> dict[str, float]:
    """Runs work(rank, barrier) in forked processes, and returns the means of their results."""
    context = multiprocessing.get_context("fork")
    barrier, results = context.Barrier(count), context.Queue()

    def run(rank: int) -> None:
        torch.set_num_threads(1)  # LLVM's OpenMP forgets the parent's setting in a fork.
        results.put(work(rank, barrier))

    for rank in range(count):
        context.Process(target=run, args=(rank,), daemon=True).start()
    all_results = [results.get(timeout=600) for _ in range(count)]
    return {key: round(statistics.mean(result[key] for result in all_results), 4) for key in all_results[0]}


def create_trainer(kind: str, seed: int) -> tuple[nn.Module, torch.optim.Optimizer, Callable[[], object]]:
    """Returns the small GPT in a floating-point type, or a sparse embedding of 500,000 × 32, and its step."""
    generator = torch.Generator().manual_seed(seed)
    if kind != "sparse":
        text = Text(None)
        gpt = Gpt(text.vocabulary, width=48).to(getattr(torch, kind))
        adam = create_optimizer(gpt)
        return gpt, adam, lambda: train_step(gpt, adam, text.sample(generator), 0.005, 0.5)
    table = nn.Embedding(500_000, 32, sparse=True)
    optimizer = torch.optim.SparseAdam(list(table.parameters()))

    def step() -> None:
        optimizer.zero_grad()
        table(torch.randint(500_000, (256,), generator=generator)).square().mean().backward()
        optimizer.step()
    return table, optimizer, step


def overhead(group: str, members: int, seconds: float) -> None:
    """Times steps without Starling, and then in a group."""
    def repeat(step: Callable[[], object], barrier: Any, duration: float) -> tuple[int, float]:
        barrier.wait()
        steps, start = 0, time.monotonic()
        while (elapsed := time.monotonic() - start) < duration:
            step()
            steps += 1
        return steps, elapsed

    def work(rank: int, barrier: Any) -> dict[str, float]:
        model, optimizer, step = create_trainer(kind, rank)
        repeat(step, barrier, seconds / 10)
        bare_steps, bare_seconds = repeat(step, barrier, seconds / 3)
        with starling.join(model, optimizer, group=f"{group}-{kind}", min_members=members) as gossip:
            repeat(step, barrier, seconds / 3)  # The node's compiler warms up.
            before = gossip.stats()
            steps, elapsed = repeat(step, barrier, seconds)
            after = gossip.stats()
            barrier.wait()
        return {"bare_step_ms": 1000 * bare_seconds / bare_steps, "step_ms": 1000 * elapsed / steps,
                "hook_percent": 100 * (after["hook_seconds"] - before["hook_seconds"]) / elapsed,
                "pushes_per_step": (after["pushes_sent"] - before["pushes_sent"]) / steps}

    for kind in ("float32", "bfloat16", "sparse"):
        print(json.dumps({"model": kind, **in_processes(members, work)}), flush=True)


def staleness(group: str, members: int, target: float, seconds: float) -> None:
    """Averages the reported staleness of NumPy members with steps of 50 ms, over the last two thirds of the time."""
    def work(rank: int, barrier: Any) -> dict[str, float]:
        weights, random, samples = np.zeros(10_000, "float32"), np.random.default_rng(rank), []
        with starling.join(weights, group=group, min_members=members, staleness_target=target) as gossip:
            barrier.wait()
            start = time.monotonic()
            while time.monotonic() < start + seconds:
                time.sleep(random.uniform(0.04, 0.06))
                with gossip.step():
                    weights -= 0.05 * (weights - rank)
                samples.append(gossip.stats())
            barrier.wait()
        kept = samples[len(samples) // 3:]
        return {"staleness_steps": statistics.mean(sample["staleness_steps"] for sample in kept),
                "pushes_per_step": (kept[-1]["pushes_sent"] - kept[0]["pushes_sent"]) / len(kept)}

    print(json.dumps({"target": target, **in_processes(members, work)}), flush=True)


def resident_megabytes(pid: float) -> dict[str, int]:
    lines = Path(f"/proc/{int(pid)}/status").read_text().splitlines()
    return {line.split(":")[0]: int(line.split()[1]) * 1024 // 10 ** 6 for line in lines if line.startswith("Rss")}


def memory(group: str, millions: int) -> None:
    """Joins two models, shifts one by 1, and steps until the other has taken in a part of the shift everywhere."""
    models = [nn.ParameterList(torch.rand(1000, 1000) for _ in range(millions)) for _ in range(2)]
    members = []
    for model in models:
        start = time.monotonic()
        members.append(starling.join(model, group=group, replace=False))
        print(json.dumps({"join_seconds": time.monotonic() - start}), flush=True)
    print(json.dumps({"equal_after_join": all(map(torch.equal, *models))}), flush=True)
    corners = [tensor.data[-1, -1].item() for tensor in models[1]]
    for tensor in models[0]:
        tensor.data += 1
    start = time.monotonic()
    while any(tensor.data[-1, -1] < corner + 0.2 for tensor, corner in zip(models[1], corners)):
        for member in members:
            with member.step():
                time.sleep(0.2)
    print(json.dumps({
        "mix_seconds": time.monotonic() - start, "both_trainers": resident_megabytes(os.getpid()),
        "nodes": [resident_megabytes(member.stats()["node_pid"]) for member in members], **members[1].stats()}))
    for member in members:
        member.leave()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("measurement", choices=["overhead", "staleness", "failures", "memory", "peer"],
                        help="failures starts peer itself")
    parser.add_argument("--members", type=int, default=2, help="members of `overhead` and `staleness`")
    parser.add_argument("--seconds", type=float, default=15, help="duration of `overhead` and `staleness`")
    parser.add_argument("--target", type=float, default=4, help="target of `staleness`, in steps")
    parser.add_argument("--millions", type=int, default=124, help="parameters of the model of `memory`")
    parser.add_argument("--group", default=f"limits-{os.getpid()}")
    options = parser.parse_args()
    torch.set_num_threads(1)
    if options.measurement == "memory":
        memory(options.group, options.millions)
    elif options.measurement == "overhead":
        overhead(options.group, options.members, options.seconds)
    elif options.measurement == "staleness":
        staleness(options.group, options.members, options.target, options.seconds)
    else:
        (failures if options.measurement == "failures" else peer)(options.group)


if __name__ == "__main__":
    main()
