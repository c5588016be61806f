"""Runs a user's algorithm that asks for tensors in the worker of the model, where the learners' vectors are."""
from __future__ import annotations

import contextlib
from typing import Any

import torch

from . import Channel, algorithm, code, describe, texts
from .vectors import UserFailure, Vectors


class HostedAlgorithm(algorithm.Session):
    """Java's calls arrive among the queued operations: `describe`, `bind`, and then those of the base class."""

    def __init__(self, channel: Channel, vectors: Vectors, undo: contextlib.ExitStack) -> None:
        super().__init__(channel)
        self._vectors, self._undo = vectors, undo
        self._answer: bytes | None = None

    def call(self, request: bytearray) -> bytes:
        method, _, argument = bytes(request).partition(b"\0")
        try:
            result = getattr(self, method.decode())(argument)
        except BaseException as error:
            raise UserFailure() from error
        return result.encode() if isinstance(result, str) else result or b""

    def bind(self, argument: bytes) -> None:
        length, *addresses = map(int, texts(argument))
        self._tensors = [self._vectors.view(address, length) for address in addresses]

    def answer(self, argument: bytes) -> None:
        self._answer = argument

    def _load(self, path: str, name: str) -> Any:
        return code.load_beside(path, name, self._undo)

    def _vector(self, index: int, writable: bool = True) -> torch.Tensor:
        return self._tensors[index].detach()

    def _receive_answer(self) -> bytes:
        """Runs the operations that precede the answer, such as those of the optimizer."""
        self._answer = None
        while True:
            try:
                result = self._vectors.run(self.channel.receive()[1])
            except Exception as error:
                self.channel.send(describe(error), failed=True)
                continue
            if self._answer is not None:
                # What the algorithm does next is the reply to this request.
                return self._answer
            self.channel.send(result)
