"""Peers are chosen by the loss of their models on one's own data (Listo Zec et al., 2022). Needs scikit-learn."""
import numpy
from sklearn.datasets import load_digits

import starling


class SimilarPeers(starling.AsynchronousAlgorithm):
    own_cluster = starling.Metric("share of the chosen peers that have the same rotation")

    def __init__(self, context: starling.AlgorithmContext) -> None:
        self.random = numpy.random.default_rng([context.seed, context.learner])
        self.losses = dict.fromkeys(context.neighbours(), 0.0)  # An unknown peer looks best, and so is tried.

    def select_peers(self, update: int) -> list[int]:
        if update % 10:
            return []
        peer = min(self.losses, key=lambda each: self.losses[each] - 0.3 * self.random.gumbel())
        self.context.record(self.own_cluster, peer % 2 == self.context.learner % 2)
        self.losses[peer] = self.losses[peer] or 1.0
        return [peer]

    def on_message(self, model: numpy.ndarray, message: numpy.ndarray, sender: int, staleness: int) -> None:
        self.losses[sender] = self.context.loss_at(message, range(self.context.samples))
        if self.losses[sender] <= numpy.median(list(self.losses.values())):
            model += 0.5 * (message - model)


def rotated_digits(learners: int) -> dict[str, object]:
    images, labels = load_digits().images / 16, load_digits().target
    images[1::2] = numpy.rot90(images[1::2], 2, (1, 2))  # Odd learners have the odd rows, which are upside down.
    rows = [range(learner, len(labels), learners) for learner in range(learners)]
    return dict(data=(images.reshape(-1, 64), labels), split=rows)


if __name__ == "__main__":
    starling.simulate(**rotated_digits(8), algorithm=SimilarPeers, model="mlp:32", updates=1000,
                      data__evaluation="own")
