"""Runs the examples for a few steps."""
import json
import pickle
import re
import runpy
import subprocess
import sys
from pathlib import Path
from pydoc_data.topics import topics

import numpy as np
import pytest
from support import TIMEOUT_SECONDS

import starling

EXAMPLES = Path(__file__).parents[1] / "examples"


@pytest.fixture
def example(monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(EXAMPLES.parent))

    def run(script, *arguments):
        return subprocess.run([sys.executable, EXAMPLES / script, *arguments], stdout=subprocess.PIPE, text=True,
                              check=True, timeout=2 * TIMEOUT_SECONDS).stdout
    return run


def test_the_gpt_learns(example, group):
    output = example("char_gpt.py", "--steps", "60", "--bind", group["bind"])
    # Guessing among the text's hundred characters gives ln 100 = 4.6.
    assert float(re.search(r"validation loss ([\d.]+), mean of 1 models", output)[1]) < 3.6


@pytest.mark.long
def test_the_resnet_learns(example, group):
    output = example("resnet.py", "--epochs", "1", "--bind", group["bind"])
    assert float(re.search(r"test accuracy ([\d.]+)", output)[1]) > 0.3


def test_the_gpt_2_of_several_authors_learns_and_is_plotted(example, tmp_path, monkeypatch):
    for package in ("transformers", "cloudpickle", "pandas"):
        pytest.importorskip(package)
    for name in ("execmodel", "specialnames", "types"):
        (tmp_path / f"{name}.txt").write_text(topics[name][:3000])
    monkeypatch.chdir(tmp_path)
    plot = Path(example("gpt2_authors.py", ".", "30", "1").split()[-1])
    # Guessing a byte has a perplexity of 256.
    assert (starling.Experiment(plot.parent).rows.mean_perplexity < 64).tolist() == [True, True]
    assert plot.exists()


def test_the_cifar_benchmark_prints_its_accuracy_beside_the_published_one(tmp_path, monkeypatch, capsys):
    cifar = pytest.importorskip("torchvision.datasets.cifar")
    pytest.importorskip("cloudpickle")
    folder, random = tmp_path / cifar.CIFAR10.base_folder, np.random.default_rng(1)
    folder.mkdir()
    for name, _ in cifar.CIFAR10.train_list + cifar.CIFAR10.test_list:
        batch = {"data": random.integers(256, size=(4, 3 * 32 * 32), dtype=np.uint8), "labels": [0, 1, 2, 3]}
        (folder / name).write_bytes(pickle.dumps(batch))
    (folder / "batches.meta").write_bytes(pickle.dumps({"label_names": list("abcdefghij")}))
    monkeypatch.setattr(cifar, "check_integrity", lambda *_: True)  # It knows only the real files' checksums.
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "argv", ["cifar10.py", ".", "--algorithm", "qg-dmsgd", "--alpha", "0.01", "--seed", "3",
                                      "--updates", "2", "--device", "cpu:0"])
    runpy.run_path(str(EXAMPLES / "cifar10.py"), run_name="__main__")
    summary, = (json.loads(file.read_text()) for file in tmp_path.glob("runs/*/summary.json"))
    expected = {"algorithm": "qg-dmsgd", "split": "equal-dirichlet:0.01", "seed": 3, "updatesPerLearner": 2,
                "learners": 16, "topology": "ring"}
    assert {key: summary["run"][key] for key in expected} == expected
    measured, published = capsys.readouterr().out.splitlines()
    assert measured.endswith(f"mean test accuracy {100 * summary['accuracy']['mean']:.1f} %")
    assert "61.5 ± 1.9 % (Ghaderyan and Werner, 2026)" in published


@pytest.mark.long
def test_the_comparison_runs_every_method_and_large_batch_equals_ddp(example):
    methods = ["ddp", "large-batch", "powersgd", "post-local,period=2", "diloco,period=2", "starling"]
    output = example("compare.py", "--steps", "30", "--width", "16", *methods)
    losses = {line["run"]: line["loss"] for line in map(json.loads, re.findall(r"(?m)^\{.*", output))}
    assert list(losses) == methods
    # The untrained model has 4.9, and DDP reaches 3.0. DiLoCo reaches 3.9 with so short a period.
    assert losses.pop("diloco,period=2") < 4.3
    assert max(losses.values()) < 3.5, losses
    # Both are rounded to four decimals, and sum the gradients in another order.
    assert losses["large-batch"] == pytest.approx(losses["ddp"], abs=0.001)


@pytest.mark.long
def test_the_restart_benchmark_compares_equal_tokens_after_the_same_kill(example):
    output = example("restart.py", "killed", "ddp", "--members", "2", "--kills", "1", "--steps", "60", "--width", "16",
                     "--checkpoint-steps", "10")
    killed, ddp = map(json.loads, re.findall(r"(?m)^\{.*", output))
    assert killed["kills"] == ddp["kills"] == 1 and max(killed["loss"], ddp["loss"]) < 3.6
    # A step of both processes reads 512 tokens.
    assert abs(killed["tokens"] - ddp["tokens"]) <= 256 and "DDP reached that loss in" in output
