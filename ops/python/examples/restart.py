"""Kills processes that train the GPT of char_gpt.py, and compares Starling's recovery with DDP's under torchrun.

    python restart.py killed undisturbed ddp --seeds 1,2,3

killed       Members under starling-run. At random steps a random member gets SIGKILL, and is restarted.
undisturbed  The same without kills, on as many tokens as `killed` has read.
ddp          DDP under torchrun --max-restarts on as many tokens, with the same kills at the same shares of the run.

All parts save checkpoints equally often, and resume from them. Each prints a JSON line, and a summary per seed follows.
To run the parts one by one, give each the same --results file, and begin with `killed`. Times count from the start of
the launcher to the saving of a model, and losses are computed afterwards from the saved files.
"""
from __future__ import annotations

import argparse
import json
import os
import random
import signal
import socket
import subprocess
import sys
import tempfile
import time
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist

import starling
from char_gpt import BATCH_SIZE, CONTEXT, LEARNING_RATE, Gpt, Text, create_optimizer, train_step

PARTS = ("killed", "undisturbed", "ddp")
# The shares of the run between which the kills fall.
FIRST_KILL, LAST_KILL = 0.1, 0.9


@dataclass(frozen=True)
class Run:
    """What the processes of one part need to know. `kills` holds pairs of a local rank and a share of the run."""

    part: str
    seed: int
    steps: int
    width: int
    checkpoint_steps: int
    text: str | None
    kills: list[tuple[int, float]]
    outer_gain: bool


def draw_kills(seed: int, count: int, members: int) -> list[tuple[int, float]]:
    """Draws one kill in each equal part of the run. The last victims are spared, because they may still be down."""
    draws = random.Random(seed)
    kills: list[tuple[int, float]] = []
    for index in range(count):
        spared = [rank for rank, _ in kills[-(members // 2):]]
        victim = draws.choice([rank for rank in range(members) if rank not in spared])
        kills.append((victim, FIRST_KILL + (LAST_KILL - FIRST_KILL) * (index + draws.random()) / count))
    return kills


class Worker:
    """One life of one process. It leaves its checkpoints and its number of steps in the folder."""

    def __init__(self, folder: Path, rank: int) -> None:
        self.folder, self.run = folder, Run(**json.loads((folder / "run.json").read_text()))
        self.text = Text(Path(self.run.text) if self.run.text else None)
        torch.manual_seed(self.run.seed)
        self.model = Gpt(self.text.vocabulary, self.run.width)
        self.optimizer = create_optimizer(self.model)
        self.generator = torch.Generator()
        self.saved: dict[str, Any] = {}
        if (folder / "last.pt").exists():
            self.saved = torch.load(folder / "last.pt")
            self.model.load_state_dict(self.saved["model"])
            self.optimizer.load_state_dict(self.saved["optimizer"])
        self._kills = [(share, folder / f"kill-{index}") for index, (victim, share) in enumerate(self.run.kills)
                       if victim == rank and not (folder / f"kill-{index}").exists()]
        self._steps = 0

    def step(self, module: torch.nn.Module, progress: float) -> None:
        if self._kills and progress >= self._kills[0][0] * self.run.steps:
            self._kills[0][1].touch()
            self.note_steps()
            os.kill(os.getpid(), signal.SIGKILL)
        train_step(module, self.optimizer, self.text.sample(self.generator), LEARNING_RATE, progress / self.run.steps)
        self._steps += 1

    def note_steps(self) -> None:
        (self.folder / f"steps-{os.getpid()}").write_text(str(self._steps))

    def save(self, name: str, **state: Any) -> None:
        """Replaces the last checkpoint atomically, and keeps it under `name` too."""
        draft = self.folder / f"draft-{os.getpid()}"
        torch.save({"model": self.model.state_dict(), "optimizer": self.optimizer.state_dict(), "time": time.time(),
                    **state}, draft)
        if not (self.folder / name).exists():
            os.link(draft, self.folder / name)
        draft.replace(self.folder / "last.pt")


def train_with_starling(folder: Path) -> None:
    worker = Worker(folder, int(os.environ["STARLING_LOCAL_RANK"]))
    with starling.join(worker.model, worker.optimizer, group=folder.name, adam_correction=not worker.run.outer_gain,
                       outer_gain=worker.run.outer_gain, state=worker.saved.get("gossip")) as gossip:
        worker.generator.manual_seed(gossip.seed(worker.run.seed))
        while (progress := gossip.progress()) < worker.run.steps:
            worker.step(worker.model, progress)
            if gossip.every(worker.run.checkpoint_steps) and gossip.is_saver:
                worker.save(f"step-{progress:.0f}.pt", gossip=gossip.state_dict())
        worker.note_steps()
        gossip.finish()
        if gossip.is_saver:
            worker.save("final.pt", gossip=gossip.state_dict())


def train_with_ddp(folder: Path) -> None:
    rank = int(os.environ["RANK"])
    # A store per attempt, because gloo would find the addresses of the dead processes in torchrun's.
    dist.init_process_group("gloo", f"file://{folder}/store-{os.environ['TORCHELASTIC_RESTART_COUNT']}", rank=rank,
                            world_size=int(os.environ["WORLD_SIZE"]))
    worker = Worker(folder, rank)
    wrapped = torch.nn.parallel.DistributedDataParallel(worker.model)
    first = worker.saved.get("step", 0)
    worker.generator.manual_seed(random.Random(f"{worker.run.seed} {rank} {first}").getrandbits(32))
    for step in range(first, worker.run.steps):
        worker.step(wrapped, step)
        if rank == 0 and (step + 1) % worker.run.checkpoint_steps == 0:
            worker.save(f"step-{step + 1}.pt", step=step + 1)
    if rank == 0:
        worker.save("final.pt", step=worker.run.steps)
    dist.destroy_process_group()


def launcher(run: Run, members: int) -> list[str]:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = min(probe.getsockname()[1], 65000)
    if run.part == "ddp":
        return ["torch.distributed.run", f"--nproc_per_node={members}", f"--max_restarts={len(run.kills)}",
                "--monitor_interval=0.1", "--master_addr=127.0.0.1", f"--master_port={port}"]
    return ["starling._run", f"--nproc={members}", f"--max-restarts={len(run.kills)}", f"--bind=127.0.0.1:{port}"]


def measure(run: Run, members: int, text: Text) -> dict[str, Any]:
    """Runs a part. Under DDP, `tokens` leaves out the steps that a restart has repeated."""
    with tempfile.TemporaryDirectory(prefix="restart") as name:
        folder = Path(name)
        (folder / "run.json").write_text(json.dumps(asdict(run)))
        start = time.time()
        job = subprocess.run([sys.executable, "-m", *launcher(run, members), __file__, "--worker", name],
                             env={**os.environ, "OMP_NUM_THREADS": "1", "GLOO_SOCKET_IFNAME": "lo"},
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if job.returncode or not (folder / "final.pt").exists():
            raise SystemExit(f"{job.stdout}\nthe part '{run.part}' ended with the code {job.returncode}")
        model = Gpt(text.vocabulary, run.width)

        def score(path: Path) -> tuple[float, float]:
            saved = torch.load(path)
            model.load_state_dict(saved["model"])
            return round(saved["time"] - start, 1), round(text.validation_loss(model), 4)

        seconds, loss = score(folder / "final.pt")
        late = [path for path in folder.glob("step-*.pt") if 2 * int(path.stem[5:]) > run.steps]
        steps = run.steps * members if run.part == "ddp" else sum(
            int(path.read_text()) for path in folder.glob("steps-*"))
        return {"part": run.part, "seed": run.seed, "steps": run.steps, "tokens": steps * BATCH_SIZE * CONTEXT,
                "kills": len(list(folder.glob("kill-*"))), "resets": job.stdout.count("had diverged"),
                "seconds": seconds, "loss": loss, "curve": sorted([*map(score, late), (seconds, loss)])}


def summary(seed: int, results: dict[str, Any]) -> str:
    """Compares the other parts with `killed`. A time to a loss is that of the first checkpoint that reaches it."""
    killed = results["killed"]

    def time_to_loss(part: str) -> str:
        times = [seconds for seconds, loss in results[part]["curve"] if loss <= killed["loss"]]
        return f"{times[0]} s" if times else f"more than {results[part]['seconds']} s"

    text = f"seed {seed}: after {killed['kills']} kills Starling saved a loss of {killed['loss']}"
    text += f", reached in {time_to_loss('killed')}"
    if "undisturbed" in results:
        gap = killed["loss"] - results["undisturbed"]["loss"]
        text += f"; undisturbed {results['undisturbed']['loss']}, a gap of {gap:+.4f}"
    if "ddp" in results:
        text += f"; DDP reached that loss in {time_to_loss('ddp')}, and ended with {results['ddp']['loss']}"
    return text


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="+", choices=PARTS)
    parser.add_argument("--seeds", type=lambda text: [int(seed) for seed in text.split(",")], default=[1])
    parser.add_argument("--members", type=int, default=4)
    parser.add_argument("--kills", type=int, default=5)
    parser.add_argument("--steps", type=int, default=1600, help="the progress at which `killed` ends")
    parser.add_argument("--checkpoint-steps", type=int, default=50)
    parser.add_argument("--width", type=int, default=48, help="48 gives 0.12 M parameters")
    parser.add_argument("--text", help="text file to train on")
    parser.add_argument("--outer-gain", action="store_true", help="outer_gain in place of adam_correction")
    parser.add_argument("--results", type=Path, help="file that collects the JSON lines of all parts")
    options = parser.parse_args()
    if options.members < 2:
        parser.error(f"--members is {options.members}, but must be at least 2, so that one survives a kill")
    text = Text(Path(options.text) if options.text else None)
    lines = options.results.read_text().splitlines() if options.results and options.results.exists() else []
    for seed in options.seeds:
        results = {each["part"]: each for each in map(json.loads, lines) if each["seed"] == seed}
        for part in sorted(options.parts, key=PARTS.index):
            steps = options.steps
            if part != "killed" and "killed" in results:
                steps = round(results["killed"]["tokens"] / (options.members * BATCH_SIZE * CONTEXT))
            kills = [] if part == "undisturbed" else draw_kills(seed, options.kills, options.members)
            run = Run(part, seed, steps, options.width, options.checkpoint_steps, options.text, kills,
                      options.outer_gain)
            results[part] = measure(run, options.members, text)
            print(line := json.dumps(results[part]), flush=True)
            if options.results:
                with options.results.open("a") as file:
                    print(line, file=file)
        if "killed" in results:
            print(summary(seed, results), flush=True)


if __name__ == "__main__":
    torch.set_num_threads(1)
    if sys.argv[1:2] == ["--worker"]:
        (train_with_starling if "STARLING_JOB_FOLDER" in os.environ else train_with_ddp)(Path(sys.argv[2]))
    else:
        main()
