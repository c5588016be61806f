"""One algorithm for NumPy arrays and for tensors, which the Java tests run with their vectors in the worker."""
import starling


class OnArrays(starling.GossipAlgorithm):
    def __init__(self, context):
        self.earlier = context.new_vector()

    def step(self, model, gradient, learning_rate, optimizer):
        optimizer.step(model, gradient + self.earlier / len(self.context.neighbours()), learning_rate)
        self.keep(gradient)

    def keep(self, gradient):
        self.earlier = gradient.copy()

    def on_message(self, model, message, sender, age):
        model += (message - model) / (2 + age)


class OnTensors(OnArrays):
    tensors = True

    def write_message(self, model, message, peer):
        message.clamp_(-100, 100)

    def keep(self, gradient):
        self.earlier = gradient.detach()
