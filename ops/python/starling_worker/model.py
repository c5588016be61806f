"""The role of Java's `TorchModel`: computes the losses, gradients and predictions of a user's module."""
from __future__ import annotations

import contextlib
import ctypes
import functools
import gc
import io
import math
import struct
import sys
import warnings
from typing import Any, Callable

from . import BaseSession, Channel, Refusal, code, remove_openmp_file, texts

try:
    import torch
except ModuleNotFoundError as missing:
    raise Refusal(f"{sys.executable} cannot import PyTorch ({missing}): install it, or set STARLING_PYTHON to a Python"
                  " that has it") from None

from . import device as devices
from .check import Check
from .dataset import Samples
from .instance import Instance, Recipe
from .metrics import MetricsPass
from .objective import Batch
from .optimizers import LearnerOptimizers
from .prefetch import Prefetcher, Reader
from .queued import QueuedTraining
from .replica import Repeat, Replica
from .vectors import UserFailure, Vectors

# The seed, the learner, the number of rows, and whether they have weights.
_REQUEST = struct.Struct(">QiIi")
_LOSS = struct.Struct(">d")
_DONE = b"\1"
_ROW_FEATURE = 1  # as in Java's DatasetReference

# A lane has one core.
torch.set_num_threads(1)
remove_openmp_file()
# Every batch frees its activations, which malloc would return to the kernel and then fault in again.
for _parameter, _bytes in ((-1, 1 << 30), (-3, 32 << 20)):  # M_TRIM_THRESHOLD, M_MMAP_THRESHOLD
    ctypes.CDLL(None).mallopt(_parameter, _bytes)
gc.freeze()
# PyTorch's losses only warn before they compare all pairs of samples.
warnings.filterwarnings("error", "Using a target size")


class Session(BaseSession):
    """Java calls `build`, shares the memory, calls `bind`, and then the other methods in any order.

    `train` and `predict` return nothing if Java must write θ and the batch again, and repeat the call. With any device
    but the CPU, θ and the gradient are among the `Vectors`, and Java trains through `queue`.
    """

    def __init__(self, channel: Channel) -> None:
        super().__init__(channel)
        self._undo = contextlib.ExitStack()
        self._samples: Samples | None = None
        self._prefetcher = Prefetcher(self._open_reader)
        self._undo.callback(lambda: self._prefetcher.close())
        self._has_trained = False
        self._metrics: MetricsPass | None = None

    def build(self, argument: bytes) -> str:
        """Makes the module, and returns a line for each tensor in θ."""
        self._path, name, query, features, classes, seed, version, has_loss, has_learners = texts(argument)
        options = dict(option.split("=", 1) for option in query.split("&") if option)
        self._shape = [int(size) for size in options.get("shape", features).split("x")]
        if math.prod(self._shape) != int(features):
            raise Refusal(f"shape={options['shape']} does not fit the {features} features of a sample")
        if options.get("device", "cpu") != "cpu":
            devices.prefer_deterministic_kernels(self._undo)
        device = devices.choose(options.get("device", "cpu"), has_learners == "true", self._undo)
        self._vectors = Vectors(device, self._train_queued, self._call_queued)
        autocast = getattr(torch, options["autocast"]) if "autocast" in options else None
        wants_graphs = options.get("cuda-graphs") == "on" and has_learners == "true"
        self._recipe = Recipe(name, options.get("loss"), int(features), int(classes), device, autocast, wants_graphs)
        self._seed, self._optimizer_name = int(seed), options.get("optimizer")
        # What the file draws at its top level must not depend on the run that loads it first.
        self._recipe.seed(0)
        instance = self._make(self._seed)
        # The user's file stays loaded, and its modules may serve the next run.
        self._undo.callback(instance.restore_modes)
        self._replica = Replica(self._recipe, instance, has_loss == "true", version == "1")
        self._undo.callback(self._replica.close)
        return "\n".join(part.describe() for part in self._replica.tensors.parts)

    def _make(self, seed: int) -> Instance:
        return Instance(self._recipe, functools.partial(code.load, self._path), seed)

    def bind(self, argument: bytes) -> None:
        """The argument has the length and the addresses of the vectors, unless they are shared: θ, the gradient, and
        one for the user's optimizer if there is any.
        """
        *vectors, inputs, targets, self._weights, predictions = (
            torch.frombuffer(memory, dtype=torch.float32) for memory in self.shared)
        if argument:
            length, *addresses = map(int, texts(argument))
            vectors = [self._vectors.view(address, length) for address in addresses]
        self._theta, gradient, *self._direction = vectors
        features = inputs.view(-1, *self._shape)
        # Slicing takes a twentieth of a small model's step. The user's code gets aliases, which it may reshape.
        self._rows = functools.lru_cache(4)(lambda rows: (features[:rows], targets[:rows]))
        self._predictions = predictions.view(-1, max(1, self._recipe.classes))
        self._replica.bind(self._theta, gradient)
        self._queued = QueuedTraining(self._replica, self._vectors, self._theta, self._step_on)

    def _close(self) -> None:
        self._undo.close()

    def initialise(self, seed: bytes) -> None:
        self._replica.tensors.initialise()
        if int(seed) != self._seed:
            # The new module may share tensors with this one, such as a pretrained part, or may be this one.
            self._replica.tensors.initialise(self._make(int(seed)))
            self._replica.discard_changes()

    def open_dataset(self, argument: bytes) -> None:
        """Takes the samples of the following batches from a file, or from Java if the argument is empty."""
        path, *rest = texts(argument)
        self._open_samples = functools.partial(Samples, path, rest[:1] == ["true"], rest[1:])
        self._samples = self._open_samples() if path else None
        self._prefetcher.close()
        self._prefetcher = Prefetcher(self._open_reader)

    def _open_reader(self) -> Reader:
        return self._open_samples().collated

    def train(self, request: bytes) -> bytes | None:
        """Returns the loss, and the indices of the trained tensors that have no gradient."""
        seed, learner, rows, is_weighted = _REQUEST.unpack(request)
        try:
            loss, missing = self._replica.train(learner, seed, lambda: self._batch(rows, is_weighted))
        except Repeat:
            return None
        self._has_trained = True
        self._note_missing(learner, missing)
        return _reply(loss, missing)

    def queue(self, operations: bytes) -> bytes | None:
        return self._vectors.run(operations)

    def _call_queued(self, request: bytearray) -> bytes:
        method, _, argument = bytes(request).partition(b"\0")
        try:
            return self.optimizer(argument) if method == b"optimizer" else self._algorithm.call(method, argument)
        except BaseException as error:
            raise UserFailure() from error

    @functools.cached_property
    def _algorithm(self) -> Any:
        # Only such a run needs NumPy.
        from .hosted_algorithm import HostedAlgorithm
        return HostedAlgorithm(self, self._vectors, self._recipe.seed, self._undo)

    def _train_queued(self, address: int, request: bytearray) -> bytes:
        return _reply(*self._queued.train(address, request))

    def _step_on(self, request: bytearray) -> tuple[int, float, list[int]]:
        """The inputs, the targets and the weights follow the request, since Java is already at a later batch. Then may
        come the seed and the row numbers of the learner's next batch.
        """
        seed, learner, rows, is_weighted = _REQUEST.unpack_from(request)
        start = _REQUEST.size
        for memory, values in zip(self.shared, (rows * self._recipe.features, rows, rows)):
            memory[:4 * values] = memoryview(request)[start:start + 4 * values]
            start += 4 * values
        read_ahead = functools.partial(self._prefetcher.take, learner, seed)
        result = self._replica.train(learner, seed, lambda: self._batch(rows, is_weighted, read_ahead))
        if start < len(request) and self._samples is not None and self._samples.trains_on_dataset:
            next_seed, *next_rows = struct.unpack_from(f"=Q{rows}i", request, start)
            self._prefetcher.start(learner, next_seed, next_rows)
        self._note_missing(learner, result[1])
        return learner, *result

    def _note_missing(self, learner: int, missing: list[int]) -> None:
        if self._optimizer_name:
            self._optimizers.missing[learner] = missing

    def optimizer(self, request: bytes) -> bytes:
        return self._optimizers.call(request)

    @functools.cached_property
    def _optimizers(self) -> LearnerOptimizers:
        """A saved model predicts without them."""
        name = str(self._optimizer_name)
        return LearnerOptimizers(name, code.defined(name), self._replica, *self._direction)

    def _after_reply(self) -> None:
        if self._has_trained:
            self._replica.end_batch()

    def predict(self, request: bytes) -> bytes | None:
        """Also writes the targets that came with the inputs, because a Dataset may draw them."""
        rows = _REQUEST.unpack(request)[2]
        try:
            predictions, batch = self._replica.predict(lambda: self._batch(rows, False), self._metrics)
        except Repeat:
            return None
        self._predictions[:rows].copy_(predictions)
        self._rows(rows)[1].copy_(batch.targets)
        return _DONE

    def begin_metrics(self, names: bytes) -> None:
        """Lets the following calls of `predict` feed these metrics."""
        self._metrics = MetricsPass({name: code.defined(name) for name in texts(names)}, self._recipe.device)

    def end_metrics(self, request: bytes) -> bytes | None:
        """Gets the set's rows and its loss. Returns nothing if a worker that has died saw some of the rows."""
        rows, loss = struct.unpack(">id", request)
        metrics, self._metrics = self._metrics, None
        if metrics is None or metrics.rows != rows:
            return None
        self._recipe.seed(0)
        with torch.no_grad():
            return b"".join(map(_LOSS.pack, metrics.values(loss)))

    def state_dict(self, _: bytes) -> bytes:
        file = io.BytesIO()
        torch.save(self._replica.state_dict(), file)
        return file.getvalue()

    def check_training(self, request: bytes) -> bytes:
        self._check(request).training(self._samples)
        return _DONE

    def check_export(self, request: bytes) -> bytes:
        """The path of model.pt follows the request."""
        self._check(request).export(request[_REQUEST.size:].decode())
        return _DONE

    def _check(self, request: bytes) -> Check:
        seed, _, rows, is_weighted = _REQUEST.unpack_from(request)
        self._recipe.seed(seed)
        return Check(self._replica, self._theta, self._batch(rows, is_weighted), self._independent_instance)

    def _independent_instance(self) -> Instance:
        """Runs the file again if its objects are in use, such as a module or a pretrained part."""
        taken = {id(entry.tensor) for entry in self._replica.instance.entries()}
        instance = self._make(self._seed)
        if taken.isdisjoint(id(entry.tensor) for entry in instance.entries()):
            return instance
        self._replica.discard_changes()
        self._recipe.seed(0)
        with code.unloaded():
            instance = self._make(self._seed)
        if not taken.isdisjoint(id(entry.tensor) for entry in instance.entries()):
            raise Refusal("it shares tensors with the first")
        return instance

    def _batch(self, rows: int, is_weighted: bool, read_ahead: Callable[[list[int]], Any] = lambda _: None) -> Batch:
        features, targets = self._rows(rows)
        weights, device = self._weights[:rows] if is_weighted else None, self._recipe.device
        if device is not None:
            targets, weights = targets.to(device), None if weights is None else weights.to(device)
        if self._samples is not None:
            return self._samples.batch(features[:, _ROW_FEATURE].long(), targets, weights, device, read_ahead)
        return Batch((features.detach() if device is None else features.to(device),), targets, weights)


def _reply(loss: float, missing: list[int]) -> bytes:
    return _LOSS.pack(loss) + struct.pack(f">{len(missing)}i", *missing) if missing else _LOSS.pack(loss)
