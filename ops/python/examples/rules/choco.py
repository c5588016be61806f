"""CHOCO-SGD with top-k compression (Koloskova, Stich and Jaggi, 2019). A message has indices and values."""
import numpy

import starling


class Choco(starling.SynchronousAlgorithm):
    share = starling.Setting(0.05, "(0, 1]", "Share of the parameters that a message holds.")
    consensus_step = starling.Setting(0.2, "(0, 1]", "Step towards the neighbours' public models.")

    def __init__(self, context: starling.AlgorithmContext) -> None:
        self.on_membership_change()

    def on_membership_change(self) -> None:
        # What the neighbours know of this model, and the weighted mean of what is known of theirs.
        self.public, self.neighbours = self.context.new_vector(), self.context.new_vector()

    def make_message(self, model: numpy.ndarray) -> dict[str, numpy.ndarray]:
        change, k = model - self.public, max(1, round(self.share * len(model)))
        indices = numpy.argpartition(abs(change), -k)[-k:]
        return {"indices": indices.astype(numpy.int32), "values": change[indices]}

    def on_messages(self, model: numpy.ndarray, messages: list[starling.WeightedMessage]) -> None:
        own = messages[0].arrays
        self.public[own["indices"]] += own["values"]
        for _, weight, arrays in messages:
            self.neighbours[arrays["indices"]] += weight * arrays["values"]
        model += self.consensus_step * (self.neighbours - self.public)


if __name__ == "__main__":
    starling.simulate("fashion-mini", algorithm=Choco, topology="ring", updates=500)
