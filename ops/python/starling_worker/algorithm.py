"""Runs the instances of a user's algorithm for the learners of one thread. Java's `PythonAlgorithm` calls it."""
from __future__ import annotations

import functools
import gc
import importlib
import inspect
import itertools
import json
import math
import operator
import os
import random
import struct
import sys
import weakref
from types import SimpleNamespace
from typing import Any, Callable

from . import BaseSession, Channel, Refusal, code, texts

# Every thread of learners has a worker, and a sum must not depend on the number of cores.
os.environ.update(OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1", MKL_NUM_THREADS="1")

try:
    import numpy
except ModuleNotFoundError:
    raise Refusal(f"{sys.executable} has no NumPy: install it, or set STARLING_PYTHON to another Python") from None
from starling import _algorithm_state, _algorithms  # noqa: E402
from starling._algorithms import Algorithm, AlgorithmContext, Metric, Setting, WeightedMessage  # noqa: E402

from . import messages  # noqa: E402

_KINDS = {"GOSSIP": _algorithms.GossipAlgorithm, "ASYNCHRONOUS": _algorithms.AsynchronousAlgorithm,
          "SYNCHRONOUS": _algorithms.SynchronousAlgorithm}
_REQUEST = struct.Struct(">qddd")
_SENDER = struct.Struct(">id")
_DONE, _STEP, _DRAW, _NEIGHBOURS, _LOSS = range(5)
_MODEL, _OPERAND, _SPARE_MODEL, _SPARE_OPERAND = range(4)


def _declared(rule: type, kind: type) -> dict[str, Any]:
    """Returns the settings or the metrics of a class, by their names in Starling."""
    return {name.lower().replace("_", "-"): value for name, value in inspect.getmembers(rule)
            if isinstance(value, kind)}


def _remote(method: Callable[..., bytes | None]) -> Callable[[Session, bytes], bytes]:
    """Passes a method the learner's instance and the rest of the request, and adds the metrics to its result."""
    @functools.wraps(method)
    def call(self: Session, request: bytes) -> bytes:
        key, seconds, loss, age = _REQUEST.unpack_from(request)
        rule, context = self._instances[key]
        context.seconds, context.loss, context.message_age = seconds, loss, age
        return self._done(method(self, rule, request[_REQUEST.size:]))
    return call


class Session(BaseSession):
    def __init__(self, channel: Channel) -> None:
        super().__init__(channel)
        self._instances: dict[int, tuple[Any, AlgorithmContext]] = {}
        self._records: list[bytes] = []
        self._lent: list[weakref.ref[Any]] = []

    def describe(self, request: bytes) -> str:
        """Loads the class, and returns records of fields: its kind, own methods, settings, metrics and files."""
        path, name = texts(request)
        rule = self._class = self._load(path, name)
        kinds = [kind for kind, base in _KINDS.items() if isinstance(rule, type) and issubclass(rule, base)]
        if len(kinds) != 1:
            raise Refusal(f"{name} must be a subclass of exactly one of starling.GossipAlgorithm, "
                          "starling.AsynchronousAlgorithm and starling.SynchronousAlgorithm")
        if inspect.isabstract(rule):
            raise Refusal(f"{name} must define {' and '.join(sorted(rule.__abstractmethods__))}")
        self._settings, metrics = _declared(rule, Setting), _declared(rule, Metric)
        self._metrics = {metric: index for index, metric in enumerate(metrics.values())}
        base = _KINDS[kinds[0]]
        lines: list[list[Any]] = [[kinds[0]]]
        own = [each for each, default in inspect.getmembers(base, inspect.isfunction)
               if getattr(rule, each) is not default]
        _require_one_kind_of_message(name, set(own), base)
        lines += [["method", each] for each in own]
        lines += [["method", "tensors"]] if rule.tensors else []
        lines += [["int" if isinstance(each.default, int) else "double", key, each.default, each.interval, each.help]
                  for key, each in self._settings.items()]
        lines += [["metric", key, each.title] for key, each in metrics.items()]
        lines += [["file", each] for each in code.loaded_files()]
        return "\x1e".join("\x1f".join(map(str, line)) for line in lines)

    def _load(self, path: str, name: str) -> Any:
        return code.load(path, name)

    def create(self, request: bytes) -> bytes:
        key, learner, learners, seed, parameters, samples, layers, tensors, *settings = texts(request)
        given = dict(each.split("=") for each in settings)
        values = {each: (int if isinstance(each.default, int) else float)(float(given.get(name, each.default)))
                  for name, each in self._settings.items()}
        if not self._instances:
            if self._class.tensors:
                importlib.import_module("torch")
            _seed_generators(f"{seed} {learner}")
        ends = list(map(int, layers.split()))
        self._parameters = int(parameters)
        context = AlgorithmContext(int(learner), int(learners), int(seed) % 2 ** 64, self._parameters, int(samples),
                                   list(map(slice, [0, *ends], ends)), *_slices_and_shapes(tensors), values,
                                   self._neighbours, self._draw, self._record, self._new_vector, self._loss)
        # The context is there even if the constructor does not call that of its base class.
        rule = self._class.__new__(self._class)
        rule.context = context
        rule.__init__(context)
        self._instances[int(key)] = rule, context
        return self._done(None)

    def remove(self, key: bytes) -> None:
        del self._instances[int(key)]

    @_remote
    def step(self, rule: Algorithm, request: bytes) -> None:
        self._lend(rule.step, (True, True), *struct.unpack(">d", request), SimpleNamespace(step=self._step))

    @_remote
    def on_message(self, rule: Any, request: bytes) -> None:
        sender, age = _SENDER.unpack(request)
        self._lend(rule.on_message, (True, True), sender, age if isinstance(rule, _KINDS["GOSSIP"]) else int(age))

    @_remote
    def on_arrays(self, rule: Any, request: bytes) -> None:
        (sender, age, arrays), = self._messages(request)
        self._lend(rule.on_message, (True,), arrays, sender, age if isinstance(rule, _KINDS["GOSSIP"]) else int(age))

    @_remote
    def on_messages(self, rule: Any, request: bytes) -> None:
        self._lend(rule.on_messages, (True,), self._messages(request))

    @_remote
    def make_message(self, rule: Any, request: bytes) -> bytes | None:
        peer = struct.unpack(">i", request) if request else ()
        return self._lend(rule.make_message, (bool(peer),), *peer,
                          take=lambda arrays: messages.encode(arrays, _name(rule.make_message)))

    @_remote
    def evaluated_model(self, rule: Algorithm, request: bytes) -> None:
        self._lend(rule.evaluated_model, (False,),
                   take=lambda chosen: self._put(_OPERAND, chosen, f"{_name(rule.evaluated_model)} must return"))

    @_remote
    def on_membership_change(self, rule: Any, request: bytes) -> None:
        rule.on_membership_change()

    @_remote
    def write_message(self, rule: Any, request: bytes) -> None:
        self._vector(_OPERAND)[:] = self._vector(_MODEL)
        peer = struct.unpack(">i", request) if request else ()
        self._lend(rule.write_message, (bool(peer), True), *peer)

    @_remote
    def after_update(self, rule: Any, request: bytes) -> None:
        self._lend(rule.after_update, (True,), *struct.unpack(">q", request))

    @_remote
    def on_average(self, rule: Any, request: bytes) -> None:
        self._lend(rule.on_average, (True, False))

    @_remote
    def select_peers(self, rule: Any, request: bytes) -> bytes:
        peers = rule.select_peers(*struct.unpack(">q", request))
        try:
            iterator = iter(peers)
        except TypeError:
            raise Refusal(f"{_name(rule.select_peers)} must return a list of learners, not {peers!r}") from None
        return b"".join(_integer(rule.select_peers, peer) for peer in iterator)

    @_remote
    def sync_period(self, rule: Any, request: bytes) -> bytes:
        return _integer(rule.sync_period, rule.sync_period())

    @_remote
    def averages_globally(self, rule: Any, request: bytes) -> bytes:
        return struct.pack(">?", rule.averages_globally(*struct.unpack(">q", request)))

    @_remote
    def save(self, rule: Algorithm, request: bytes) -> bytes:
        state = _algorithm_state.to_bytes(rule.save())
        return state + bytes(-len(state) % 8)  # A checkpoint holds longs, and a pickle marks its own end.

    @_remote
    def restore(self, rule: Algorithm, request: bytes) -> None:
        rule.restore(_algorithm_state.from_bytes(request))

    @_remote
    def reset(self, rule: Algorithm, request: bytes) -> None:
        rule.reset()

    def _new_vector(self) -> Any:
        if self._class.tensors:
            return self._vector(_MODEL).new_zeros(self._parameters)
        return numpy.zeros(self._parameters, numpy.float32)

    def _vector(self, index: int, writable: bool = True) -> Any:
        if self._class.tensors:
            torch = importlib.import_module("torch")
            return torch.frombuffer(self.shared[index], dtype=torch.float32, count=self._parameters)
        vector = numpy.frombuffer(self.shared[index], numpy.float32, self._parameters)
        vector.flags.writeable = writable
        return vector

    def _put(self, index: int, values: Any, subject: str) -> None:
        if getattr(values, "shape", None) != (self._parameters,):
            raise Refusal(f"{subject} an array of shape ({self._parameters},), like the model, not"
                          f" {getattr(values, 'shape', type(values).__name__)}")
        self._vector(index)[:] = values.detach() if hasattr(values, "detach") else values

    def _messages(self, request: bytes) -> list[WeightedMessage]:
        device = self._vector(_MODEL).device if self._class.tensors else None
        at, result = 0, []
        while at < len(request):
            sender, weight = _SENDER.unpack_from(request, at)
            arrays, at = messages.decode(request, at + _SENDER.size, device)
            result.append(WeightedMessage(sender, weight, arrays))
        return result

    def _lend(self, method: Callable[..., Any], writable: tuple[bool, ...], *rest: Any,
              take: Callable[[Any], bytes | None] | None = None) -> bytes | None:
        """Calls a method with views of the first vectors. Refuses two mistakes that would silently train otherwise.

        `take` converts the method's result, which may refer to the views.
        """
        # Nothing shows who keeps an alias of a tensor, so tensors are copies.
        are_copies = self._class.tensors
        views = [self._vector(*each).clone() if are_copies else self._vector(*each) for each in enumerate(writable)]
        lent = self._lent = [] if are_copies else [weakref.ref(view) for view in views]
        result = method(*views, *rest)
        taken = take(result) if take else None
        if not take and isinstance(result, type(views[0])) and not any(result is view for view in views):
            raise Refusal(f"{_name(method)} has returned an array, but must change its arguments in place, as in "
                          "model += change or model[:] = values")
        for index in range(len(views) if are_copies else 0):
            if writable[index]:
                self._vector(index).copy_(views[index].detach())
        del views, result
        # A slice or a tensor of a view keeps the view alive too, but so does garbage.
        if _any_alive(lent):
            gc.collect()
            if _any_alive(lent):
                raise Refusal(f"{_name(method)} has kept an array that is valid only during the call; keep a copy, as "
                              "in self.last = message.copy()")
        return taken

    def _done(self, result: bytes | None) -> bytes:
        records, self._records = self._records, []
        return b"".join([struct.pack(">bi", _DONE, len(records)), *records, result or b""])

    def _record(self, metric: Metric, value: float) -> None:
        if not isinstance(metric, Metric) or metric not in self._metrics:
            raise TypeError(f"record needs a starling.Metric that is an attribute of the class, not {metric!r}")
        self._records.append(struct.pack(">id", self._metrics[metric], value))

    def _ask(self, question: bytes) -> list[int]:
        """Lets Java do something in the middle of a call."""
        self.channel.send(question)
        return [number for number, in struct.iter_unpack(">i", self._receive_answer())]

    def _receive_answer(self) -> bytes:
        return self.channel.receive()[1]

    def _neighbours(self) -> list[int]:
        return self._ask(struct.pack(">b", _NEIGHBOURS))

    def _draw(self, count: int, update: int) -> list[int]:
        return self._ask(struct.pack(">biq", _DRAW, count, update))

    def _loss(self, parameters: Any, samples: Any, has_gradient: bool) -> tuple[float, Any]:
        numbers = [] if samples is None else list(map(operator.index, samples))
        if samples is not None and not numbers:
            raise ValueError("a loss needs at least one sample, or samples=None for the latest mini-batch")
        self._put(_SPARE_MODEL, parameters, "a loss needs")
        self.channel.send(struct.pack(f">b?{len(numbers)}i", _LOSS, has_gradient, *numbers))
        loss, = struct.unpack(">d", self._receive_answer())
        return loss, self._vector(_SPARE_OPERAND) * 1 if has_gradient else None

    def _step(self, model: numpy.ndarray, gradient: numpy.ndarray, learning_rate: float) -> None:
        """Runs the learner's optimizer, which is in Java. Arrays that Java cannot see go through the spare vectors."""
        if not model.shape == gradient.shape == (self._parameters,) or learning_rate < 0:
            raise ValueError(f"optimizer.step needs two arrays of shape ({self._parameters},) and a learning rate of "
                             f"at least 0, not {model.shape}, {gradient.shape} and {learning_rate}")
        indices = [_MODEL, _OPERAND]
        for own, array, spare in ((_MODEL, model, _SPARE_MODEL), (_OPERAND, gradient, _SPARE_OPERAND)):
            if not self._lent or array is not self._lent[own]():
                self._vector(spare)[:] = array
                indices[own] = spare
        self._ask(struct.pack(">bbbd", _STEP, *indices, learning_rate))
        if indices[_MODEL] == _SPARE_MODEL:
            model[:] = self._vector(_SPARE_MODEL)


def _require_one_kind_of_message(name: str, own: set[str], base: type) -> None:
    """`own` has the methods that the class overrides."""
    if "write_message" in own and own & {"make_message", "on_messages"}:
        raise Refusal(f"{name} defines write_message, which is for one vector, beside a method for named arrays;"
                      " return that vector from make_message")
    if base is _KINDS["SYNCHRONOUS"] and "make_message" in own and not own & {"on_messages", "on_average"}:
        raise Refusal(f"{name} defines make_message, so it must define on_messages or on_average")


def _slices_and_shapes(tensors: str) -> tuple[dict[str, slice], dict[str, tuple[int, ...]]]:
    """Parses records such as `[10, 64]fc.weight`."""
    records = (each.partition("]") for each in tensors.split("\x1e"))
    shapes = {name: tuple(json.loads(shape + "]")) for shape, _, name in records}
    ends = list(itertools.accumulate(map(math.prod, shapes.values())))
    return dict(zip(shapes, map(slice, [0, *ends], ends))), shapes


def _seed_generators(seed: str) -> None:
    """Lets a simulation repeat if the algorithm draws from the global generators."""
    random.seed(seed)
    numpy.random.seed(random.getrandbits(32))
    if "torch" in sys.modules:
        sys.modules["torch"].manual_seed(random.getrandbits(32))


def _any_alive(views: list[weakref.ref[Any]]) -> bool:
    return any(view() is not None for view in views)


def _name(method: Any) -> str:
    return str(getattr(method, "__qualname__", method))


def _integer(method: Any, value: Any) -> bytes:
    try:
        return struct.pack(">i", operator.index(value))
    except (TypeError, struct.error):
        raise Refusal(f"{_name(method)} has returned {value!r} where an integer belongs") from None
