"""Runs a user's algorithm that asks for tensors in the worker of the model, where the learners' vectors are."""
from __future__ import annotations

import contextlib
import random
from typing import Any, Callable

import torch

from . import BaseSession, algorithm, code, describe, texts
from .vectors import Vectors


class HostedAlgorithm(algorithm.Session):
    """Java's calls arrive among the queued operations: `describe`, `bind`, and then those of the base class."""

    def __init__(self, model: BaseSession, vectors: Vectors, seed: Callable[[int], None],
                 undo: contextlib.ExitStack) -> None:
        """`seed` seeds the global generators."""
        super().__init__(model.channel)
        self._model = model
        self._vectors, self._seed, self._undo = vectors, seed, undo
        self._seeds: random.Random | None = None
        self._answer: bytes | None = None

    def call(self, method: bytes, argument: bytes) -> bytes:
        if self._seeds and method != b"answer":
            # The model's batches seed the same generators, and every evaluation with the same number.
            self._seed(self._seeds.getrandbits(63))
        result = getattr(self, method.decode())(argument)
        return result.encode() if isinstance(result, str) else result or b""

    def bind(self, argument: bytes) -> None:
        length, *addresses = map(int, texts(argument))
        self._tensors = [self._vectors.view(address, length) for address in addresses]

    def create(self, request: bytes) -> bytes:
        result = super().create(request)
        self._seeds = self._seeds or random.Random(random.getrandbits(64))
        return result

    def answer(self, argument: bytes) -> None:
        self._answer = argument

    def _loss(self, parameters: Any, samples: Any, has_gradient: bool) -> tuple[float, Any]:
        result = super()._loss(parameters, samples, has_gradient)
        if self._seeds:
            self._seed(self._seeds.getrandbits(63))
        return result

    def _load(self, path: str, name: str) -> Any:
        return code.load_beside(path, name, self._undo)

    def _vector(self, index: int, writable: bool = True) -> torch.Tensor:
        return self._tensors[index]

    def _receive_answer(self) -> bytes:
        """Serves the requests that precede the answer, such as those for the optimizer or a loss."""
        self._answer = None
        while True:
            try:
                method, argument = self.channel.receive()
                result = getattr(self._model, method)(argument)
            except Exception as error:
                self.channel.send(describe(error), failed=True)
                continue
            if self._answer is not None:
                # What the algorithm does next is the reply to this request.
                answer, self._answer = self._answer, None
                return answer
            self.channel.send(result)
            self._model._after_reply()
