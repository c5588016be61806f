"""The benchmark on two machines, with real namespaces, nodes and ranks."""
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

pytest.importorskip("torch")
SCRIPT = Path(__file__).parents[1] / "two_machines"


def benchmark(*words):
    return subprocess.run([sys.executable, "-B", SCRIPT, *map(str, words)], capture_output=True, text=True)


@pytest.mark.skipif(os.geteuid() != 0 or not shutil.which("tc") or len(os.sched_getaffinity(0)) < 2,
                    reason="platform: needs root, iproute2 and two cores")
def test_a_second_call_prints_the_saved_results_without_training(tmp_path):
    words = ("--tasks gpt --conditions killed --methods starling local-sgd --seconds 6 --seeds 1 --rates 0.002 --out"
             .split())
    first = benchmark(*words, tmp_path)
    assert first.returncode == 0, first.stderr
    saved = (tmp_path / "results.jsonl").read_text()
    second = benchmark(*words, tmp_path)

    # An untrained model has the loss ln 256 = 5.5.
    assert [json.loads(line)["scores"]["loss"] < 5 for line in saved.splitlines()] == [True, True]
    assert second.stdout == first.stdout and (tmp_path / "results.jsonl").read_text() == saved
    assert "starling-bench" not in subprocess.run(["ip", "netns"], capture_output=True, text=True).stdout


def test_no_seeds_are_refused():
    done = benchmark("--seeds", 0)

    assert done.returncode == 2 and "must be above 0" in done.stderr
