"""Sweeps the staleness target of a GRU under latency, loss and churn. An optional argument sets the number of seeds."""
import sys

import torch
from numpy import ndarray

import starling


class RowGru(torch.nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.gru, self.head = torch.nn.GRU(8, 32, batch_first=True), torch.nn.Linear(32, 10)

    def forward(self, pixels: torch.Tensor) -> torch.Tensor:
        return self.head(self.gru(pixels.reshape(-1, 8, 8))[1][0])  # reads a digit as a sequence of 8 rows


class AgeWeighted(starling.GossipAlgorithm):
    decay = starling.Setting(0.5, "[0, inf)", "A received model has the weight 0.5 / (1 + age)^decay.")

    def on_message(self, model: ndarray, message: ndarray, sender: int, age: float) -> None:
        model += 0.5 / (1 + age) ** self.decay * (message - model)


if __name__ == "__main__":
    summary = starling.experiment(
        data="digits", split="dirichlet:0.1", model=RowGru, algorithm=AgeWeighted, out="runs/staleness-sweep",
        claim="Staleness affects accuracy.", refuted_by="Equal accuracy at all targets.", engine="learners",
        measure=["mean-accuracy", "staleness"], against="staleness", seeds=int(sys.argv[1]) if sys.argv[1:] else 5,
        sweep={"gossip.staleness-target": [1, 2, 4, 8], "run": {"learners": 8, "updates": 0, "seconds": 30},
               "clock": {"kind": "paced", "update-rate": 10}, "steps": {"optimizer": "adam", "size": 0.01},
               "network": {"latency": "lognormal:0.05,0.5", "loss": 0.2},
               "churn": {"mean-up": "40s", "mean-down": "2s"}}).summary
    means, errors = (summary.pivot(index="gossip_staleness_target", columns="figure", values=column)
                     for column in ("mean", "standard_error"))
    axes = means.plot("staleness", "mean-accuracy", yerr=errors["mean-accuracy"].to_numpy(), marker="o", legend=False,
                      xlabel="measured staleness (updates)", ylabel="mean test accuracy (%), ± standard error")
    axes.figure.savefig("staleness-sweep.png", dpi=200)
