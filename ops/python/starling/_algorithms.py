"""The base classes of a user's algorithm. They mirror the Java package `dev.starling.algorithm.custom`."""
from __future__ import annotations

import math
from abc import ABC, abstractmethod
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Callable, Iterable, Mapping, NamedTuple, Protocol

if TYPE_CHECKING:
    from numpy import ndarray


class Setting:
    """Declares a hyperparameter of an algorithm, as an attribute of its class.

    `mixing_weight = Setting(0.5)` is the key `mixing-weight` of `algorithm`, read as `self.mixing_weight`.

    Args:
        default: an int for a setting that takes only integers, and otherwise a float.
        interval: the valid values, such as `"(0, 1]"`.
        help: a sentence for `starling algorithms`.
    """

    def __init__(self, default: float, interval: str = "(-inf, inf)", help: str = "") -> None:
        if isinstance(default, bool) or not isinstance(default, (int, float)) or not math.isfinite(default):
            raise TypeError(f"the default of a Setting must be an int or a finite float, was {default!r}")
        self.default, self.interval, self.help = default, interval, help

    def __get__(self, algorithm: Algorithm | None, owner: type) -> Any:
        return self if algorithm is None else algorithm.context._settings[self]


class Metric:
    """Declares a quantity that an algorithm records, as an attribute of its class.

    `message_age = Metric("age")` lets an experiment measure `message-age`. The result is the mean of the values that
    all learners record after the burn-in. The metric also has a curve, with the mean since the previous evaluation.

    Args:
        title: the label of an axis, with the unit.
    """

    def __init__(self, title: str) -> None:
        self.title = title


class Optimizer(Protocol):
    def step(self, model: ndarray, gradient: ndarray, learning_rate: float) -> None: ...


class WeightedMessage(NamedTuple):
    """A message of a synchronous round.

    Attributes:
        sender: the learner that has made it.
        weight: the sender's entry in this learner's row of the mixing matrix, which sums to 1.
        arrays: what the sender's `make_message` has returned.
    """

    sender: int
    weight: float
    arrays: dict[str, ndarray]


@dataclass(eq=False)
class AlgorithmContext:
    """The run as one learner's algorithm sees it, in `self.context`.

    Attributes:
        learner, learners: this learner's number from 0, and the number of learners.
        seed: the run's seed, which all learners share. Derive all randomness from it, as in
            `numpy.random.default_rng([context.seed, context.learner])`.
        parameters: the length of the model.
        samples: the number of this learner's training samples.
        layers: a slice of the model for each layer.
        tensors, shapes: the slice of the model and the shape of each tensor, by its name and in the model's order.
        loss: the loss of the latest mini-batch; NaN before the first.
        seconds: the time since the run began, which in a simulation is virtual.
        message_age: in `on_message`, the updates per learner by which this model is ahead of the message; else NaN.
    """

    learner: int
    learners: int
    seed: int
    parameters: int
    samples: int
    layers: list[slice] = field(repr=False)
    tensors: dict[str, slice] = field(repr=False)
    shapes: dict[str, tuple[int, ...]] = field(repr=False)
    _settings: Mapping[Setting, float] = field(repr=False)
    _neighbours: Callable[[], list[int]] = field(repr=False)
    _draw: Callable[[int, int], list[int]] = field(repr=False)
    _record: Callable[[Metric, float], None] = field(repr=False)
    _new_vector: Callable[[], ndarray] = field(repr=False)
    _loss: Callable[[ndarray, Iterable[int] | None, bool], tuple[float, Any]] = field(repr=False)
    loss: float = math.nan
    seconds: float = 0.0
    message_age: float = math.nan

    def neighbours(self) -> list[int]:
        """Returns this learner's neighbours in the run's topology."""
        return self._neighbours()

    def random_neighbours(self, count: int, update: int) -> list[int]:
        """Draws up to `count` distinct neighbours. The result depends only on the seed, the learner and `update`."""
        if count < 0:
            raise ValueError(f"cannot draw {count} neighbours")
        return self._draw(min(count, self.learners), update)

    def new_vector(self) -> ndarray:
        """Returns float32 zeros as long as the model: an array, or a tensor on the model's device."""
        return self._new_vector()

    def named(self, vector: ndarray) -> dict[str, ndarray]:
        """Returns views of the tensors in a model or a gradient, by name and in their shapes."""
        return {name: vector[part].reshape(self.shapes[name]) for name, part in self.tensors.items()}

    def loss_at(self, parameters: ndarray, samples: Iterable[int] | None = None) -> float:
        """Returns the mean loss of any parameters on this learner's data, as an evaluation computes it.

        Args:
            samples: numbers below `context.samples`; by default the latest mini-batch.
        """
        return self._loss(parameters, samples, False)[0]

    def loss_and_gradient_at(self, parameters: ndarray, samples: Iterable[int] | None = None) -> tuple[float, ndarray]:
        """Like `loss_at`, but returns the training loss and its gradient.

        The latest mini-batch keeps its dropout masks and its augmentation.
        """
        return self._loss(parameters, samples, True)

    def record(self, metric: Metric, value: float) -> None:
        """Records one value of a metric of the class. NaN is skipped."""
        self._record(metric, float(value))


class Algorithm(ABC):
    """The methods that the three kinds of algorithm share; subclass one of those.

    Every learner has its own instance, whose constructor takes the `AlgorithmContext`. Models, messages and gradients
    are flat float32 arrays. Change them in place, and copy any that you keep beyond the call. A class that defines
    `make_message` instead gets each message as a dict of arrays, which it may keep.

    Attributes:
        tensors: set it to True in the class to get PyTorch tensors on the model's device instead of NumPy arrays.
    """

    context: AlgorithmContext
    tensors = False

    def __init__(self, context: AlgorithmContext) -> None:
        self.context = context

    def step(self, model: ndarray, gradient: ndarray, learning_rate: float, optimizer: Optimizer) -> None:
        """Applies a mini-batch's gradient. The default is `optimizer.step(model, gradient, learning_rate)`."""
        optimizer.step(model, gradient, learning_rate)

    def evaluated_model(self, model: ndarray) -> ndarray:
        """Returns the vector that is evaluated and saved. Runs after each update and message, on a read-only model."""
        return model

    def save(self) -> Any:
        """Returns the state for a checkpoint or a move. The default is a dict of the instance's attributes.

        The state may hold numbers, text, the built-in containers and those of `collections`, arrays, tensors and
        random generators. Other objects are refused, because loading them would run code.
        """
        return {name: value for name, value in vars(self).items() if value is not self.context}

    def restore(self, state: Any) -> None:
        """Takes what `save` has returned."""
        vars(self).update(state)

    def reset(self) -> None:
        """Runs when the learner starts again from its peers' models. The default runs the constructor again."""
        context = self.context
        vars(self).clear()
        self.context = context
        type(self).__init__(self, context)


class GossipAlgorithm(Algorithm):
    """An algorithm that sends at random times to one random neighbour, as often as the staleness target requires.

    A message may be lost or late. It is never delivered twice, in part, or after a newer one from the same sender.
    """

    @abstractmethod
    def on_message(self, model: ndarray, message: Any, sender: int, age: float) -> None:
        """Mixes a message into the model. `age` is the context's `message_age`."""

    def write_message(self, model: ndarray, message: ndarray, peer: int) -> None:
        """Changes the message for a peer, which begins as a copy of the model. May change the model too."""

    def make_message(self, model: ndarray, peer: int) -> Mapping[str, Any]:
        """Replaces `write_message`: returns numbers and arrays of any shape and numeric type by name, 1 GiB at most."""
        return {"model": model}

    def after_update(self, model: ndarray, update: int) -> None:
        """Runs after each update, which count from 1. May change the model."""


class AsynchronousAlgorithm(Algorithm):
    """An algorithm that sends after each update, and waits for no peer. Messages may be lost or late."""

    @abstractmethod
    def select_peers(self, update: int) -> Iterable[int]:
        """Returns the neighbours that get a message after an update."""

    @abstractmethod
    def on_message(self, model: ndarray, message: Any, sender: int, staleness: int) -> None:
        """Mixes a message into the model. `staleness` counts the sender's later updates that are known here."""

    def write_message(self, model: ndarray, message: ndarray, peer: int) -> None:
        """Changes the message for a peer when it leaves, as in a `GossipAlgorithm`."""

    def make_message(self, model: ndarray, peer: int) -> Mapping[str, Any]:
        """Replaces `write_message` with named arrays, as in a `GossipAlgorithm`."""
        return {"model": model}

    def after_update(self, model: ndarray, update: int) -> None:
        """Runs after each update, before `select_peers`. May change the model."""


class SynchronousAlgorithm(Algorithm):
    """An algorithm in rounds: a learner writes a message, and waits for the weighted average with its neighbours'.

    With no method overridden, this is decentralized SGD.
    """

    def sync_period(self) -> int:
        """Returns the updates between two averages: constant, and equal on all learners. The default is 1."""
        return 1

    def averages_globally(self, round: int) -> bool:
        """Returns whether an average, counted from 0, is over all learners. They must all give the same answer."""
        return False

    def write_message(self, model: ndarray, message: ndarray) -> None:
        """Changes the vector to be averaged, which begins as a copy of the model. The model is read-only."""

    def on_average(self, model: ndarray, average: Any) -> None:
        """Applies the average, which is a dict after `make_message`. The default is `model[:] = average`."""
        model[:] = average

    def make_message(self, model: ndarray) -> Mapping[str, Any]:
        """Replaces `write_message` with named arrays, as in a `GossipAlgorithm`. The default is `{"model": model}`.

        Such a class works on any graph, and cannot average globally.
        """
        return {"model": model}

    def on_messages(self, model: ndarray, messages: list[WeightedMessage]) -> None:
        """Gets the learner's own message, and then each neighbour's. The default gives `on_average` their mean."""
        names = messages[0].arrays
        self.on_average(model, {name: sum(each.weight * each.arrays[name] for each in messages) for name in names})

    def on_membership_change(self) -> None:
        """Runs when a learner has come or gone, or the run is resumed. Some may have missed the latest round."""
