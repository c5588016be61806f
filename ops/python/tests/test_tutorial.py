"""Runs the script and the commands of docs/tutorial-pytorch.md, and the Python lines of README.md."""
import os
import re
import subprocess
import sys
from pathlib import Path

import torch
from support import TIMEOUT_SECONDS

SOURCE = Path(__file__).resolve().parents[1]
MODEL = """import os, starling, torch
model = torch.nn.Linear(2, 1)
optimizer = torch.optim.SGD(model.parameters(), lr=0.05)
"""
LOOP = """for x in torch.randn(200, 16, 2):
    optimizer.zero_grad()
    (model(x)[:, 0] - x.sum(1) - torch.randn(16) / 10).square().mean().backward()
    optimizer.step()"""
SAVE = "torch.save(model.weight.data, os.environ['STARLING_LOCAL_RANK'] + '.pt')"


def starling_run(arguments, directory, group):
    return subprocess.run([sys.executable, "-m", "starling._run", "--bind", group["bind"], "--max-restarts", "0",
                           *arguments.split()], cwd=directory, env={**os.environ, "PYTHONPATH": str(SOURCE)},
                          stdout=subprocess.PIPE, text=True, check=True, timeout=TIMEOUT_SECONDS).stdout


def test_the_lines_of_the_readme_give_two_processes_the_same_trained_model(tmp_path, group):
    readme = (SOURCE.parents[1] / "README.md").read_text(encoding="utf-8")
    [lines] = (block for block in re.findall(r"(?s)```python\n(.*?)```", readme) if "starling.join" in block)
    (tmp_path / "train.py").write_text(MODEL + lines.replace("...", LOOP) + SAVE)
    starling_run("--nproc 2 train.py", tmp_path, group)
    first, second = (torch.load(tmp_path / f"{rank}.pt") for rank in range(2))
    assert torch.equal(first, second)
    # The target is the sum of the inputs.
    assert torch.allclose(first, torch.ones(1, 2), atol=0.1)


def test_two_members_end_with_one_model_and_resume_from_its_checkpoint(tmp_path, group):
    page = (SOURCE.parents[1] / "docs" / "tutorial-pytorch.md").read_text(encoding="utf-8")
    (tmp_path / "train.py").write_text(re.search(r"(?s)```python\n(.*?)```", page)[1])
    saved = []
    for command in re.findall(r"(?m)^starling-run (.*)", page):
        output = starling_run(command, tmp_path, group)
        first, second = re.findall(r"accuracy ([\d.]+), mean of 2 models", output)
        # The majority class has a share of exp(-1/2) = 0.61.
        assert first == second and float(first) > 0.9
        saved.append(round(torch.load(tmp_path / "checkpoint.pt")["gossip"]["progress"]))
    resumed_at = min(map(int, re.findall(r"starting at step (\d+)", output)))
    assert len(saved) == 2 and 0 < saved[0] <= resumed_at
