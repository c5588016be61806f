"""Runs the script and the commands of docs/tutorial-pytorch.md."""
import os
import re
import subprocess
import sys
from pathlib import Path

import torch
from support import TIMEOUT_SECONDS

SOURCE = Path(__file__).resolve().parents[1]


def test_two_members_end_with_one_model_and_resume_from_its_checkpoint(tmp_path, group):
    page = (SOURCE.parents[1] / "docs" / "tutorial-pytorch.md").read_text(encoding="utf-8")
    (tmp_path / "train.py").write_text(re.search(r"(?s)```python\n(.*?)```", page)[1])
    saved = []
    for command in re.findall(r"(?m)^starling-run (.*)", page):
        output = subprocess.run([sys.executable, "-m", "starling._run", "--bind", group["bind"], "--max-restarts", "0",
                                 *command.split()], cwd=tmp_path, env={**os.environ, "PYTHONPATH": str(SOURCE)},
                                stdout=subprocess.PIPE, text=True, check=True, timeout=TIMEOUT_SECONDS).stdout
        first, second = re.findall(r"accuracy ([\d.]+), mean of 2 models", output)
        # The majority class has a share of exp(-1/2) = 0.61.
        assert first == second and float(first) > 0.9
        saved.append(round(torch.load(tmp_path / "checkpoint.pt")["gossip"]["progress"]))
    resumed_at = min(map(int, re.findall(r"starting at step (\d+)", output)))
    assert len(saved) == 2 and 0 < saved[0] <= resumed_at
