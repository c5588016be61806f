"""Gradient tracking: x ← W·(x − η·y) and y ← W·y + g − g_before, with two vectors in each message."""
from typing import Any

from numpy import ndarray

import starling


class GradientTracking(starling.SynchronousAlgorithm):
    def __init__(self, context: starling.AlgorithmContext) -> None:
        self.tracker, self.gradient, self.rate = context.new_vector(), context.new_vector(), 0.0

    def step(self, model: ndarray, gradient: ndarray, learning_rate: float, optimizer: Any) -> None:
        self.tracker += gradient - self.gradient
        self.gradient, self.rate = gradient.copy(), learning_rate

    def make_message(self, model: ndarray) -> dict[str, ndarray]:
        return {"model": model - self.rate * self.tracker, "tracker": self.tracker}

    def on_average(self, model: ndarray, average: dict[str, ndarray]) -> None:
        model[:], self.tracker, self.rate = average["model"], average["tracker"], 0.0

    def on_membership_change(self) -> None:
        self.tracker = self.gradient.copy()  # The trackers must sum to the gradients of those who are there.


if __name__ == "__main__":
    starling.simulate("fashion-mini", algorithm=GradientTracking, topology="ring", split="dirichlet:0.1", updates=500)
