"""Sweeps the staleness target for AgeWeighted.java and for anchored-gossip, and draws staleness-sweep.png.

Needs a JDK, pandas, Matplotlib, and the unpacked archive in STARLING_HOME. An optional argument sets the seeds.
"""
import os
import subprocess
import sys
from pathlib import Path

import matplotlib.pyplot as plt

import starling

library = Path(os.environ.get("STARLING_HOME") or sys.exit("set STARLING_HOME to the unpacked archive"), "lib", "*")
subprocess.run(["javac", "-cp", library, "-d", "my-classes", Path(__file__).with_name("AgeWeighted.java")], check=True)
os.environ["STARLING_CLASSPATH"] = os.path.abspath("my-classes")

results = starling.experiment(
    out="runs/staleness-sweep", engine="learners", seeds=int(sys.argv[1]) if sys.argv[1:] else 10,
    claim="At equal staleness, AgeWeighted is as accurate as anchored-gossip.",
    refuted_by="A lower accuracy of the worst learner, beyond the confidence intervals.",
    measure=["worst-accuracy", "staleness", "mixing-weight"], against="staleness",  # the class records mixing-weight
    sweep={"gossip.staleness-target": [1, 4, 16],
           "run": {"learners": 8, "model": "mlp:32", "updates": 2000},
           "data": {"source": "synthetic:teacher", "split": "dirichlet:0.1"},
           "clock": {"kind": "paced", "update-rate": 20},
           "steps.size": 0.1},  # one learning rate for both arms
    arms=[{"label": "AgeWeighted", "algorithm.name": "class:AgeWeighted"},
          {"label": "anchored-gossip", "algorithm.name": "anchored-gossip"}])

for arm, points in results.summary.groupby("arm"):
    staleness, accuracy = (points[points["figure"] == name] for name in ("staleness", "worst-accuracy"))
    plt.errorbar(staleness["mean"], accuracy["mean"], accuracy["standard_error"], marker="o", capsize=3, label=arm)
plt.xscale("log", base=2)
plt.xlabel("measured staleness (updates)")
plt.ylabel("test accuracy of the worst learner (%), ± standard error")
plt.legend()
plt.savefig("staleness-sweep.png", dpi=200)
