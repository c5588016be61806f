"""Compares CHOCO-SGD with two baselines over three seeds, and leaves a figure and a table for a paper."""
from choco import Choco

import starling

if __name__ == "__main__":
    result = starling.experiment(
        data="fashion-mini", model="mlp:64", split="dirichlet:0.5", learners=8, topology="ring", updates=600,
        arms=[{"label": "CHOCO, top 5 %", "algorithm": Choco}, {"label": "D-SGD", "algorithm": "dsgd"},
              {"label": "Gossip", "algorithm": "gossip"}],
        claim="Compression saves most of the traffic.", refuted_by="An accuracy far below that of D-SGD.",
        engine="learners", measure=["mean-accuracy", "megabytes"], seeds=3, out="runs/choco",
        sweep={"measuring.evaluation": "20ms"})
    print(f"The figure is {result.directory}/choco-curves-megabytes.pdf, and the table results.tex beside it")
