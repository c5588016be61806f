"""Measures what failures and large models cost, with two members on this machine. Prints JSON lines.

    python limits.py failures
    python limits.py memory --millions 124
"""
import argparse
import contextlib
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Callable, Iterator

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
    parser.add_argument("measurement", choices=["failures", "memory", "peer"], help="failures starts peer itself")
    parser.add_argument("--millions", type=int, default=124, help="parameters of the model of `memory`")
    parser.add_argument("--group", default=f"limits-{os.getpid()}")
    options = parser.parse_args()
    torch.set_num_threads(1)
    if options.measurement == "memory":
        memory(options.group, options.millions)
    else:
        (failures if options.measurement == "failures" else peer)(options.group)


if __name__ == "__main__":
    main()
