"""The other end of Java's `Device`: holds the learners' vectors, and runs the operations that Java queues on them."""
from __future__ import annotations

import functools
import struct
from typing import Any, Callable, Sequence

import torch
from torch import Tensor

from . import Refusal

_HEAD = struct.Struct("=ii")
_NUMBER = struct.Struct("=d")
_OFFSET_BITS = 32

Ranges = Sequence[tuple[int, int]]


def _clamp(a: Tensor, b: Tensor, x: Tensor) -> None:
    x.clamp_(torch.minimum(a, b), torch.maximum(a, b))


def _adam(theta: Tensor, gradient: Tensor, mean: Tensor, square: Tensor, mean_decay: float, new_in_mean: float,
          square_decay: float, new_in_square: float, keep: float, size: float, root_factor: float,
          epsilon: float) -> None:
    """Java's `AdamKernel.step`."""
    mean.mul_(mean_decay).add_(gradient, alpha=new_in_mean)
    square.mul_(square_decay).addcmul_(gradient, gradient, value=new_in_square)
    (theta if keep == 1 else theta.mul_(keep)).addcdiv_(mean, square.sqrt().mul_(root_factor).add_(epsilon),
                                                        value=-size)


# In the order of Java's DeviceQueue.Operation: the numbers of addresses and of floats, and what to do with them. A name
# stands for a method of Vectors.
_OPERATIONS: list[tuple[int, int, Any]] = [
    (1, 0, "_allocate"),
    (1, 0, "_free"),
    (1, 0, "_write"),
    (1, 0, "_read"),
    (1, 1, Tensor.fill_),
    (2, 0, lambda x, y: y.copy_(x)),
    (1, 1, Tensor.mul_),
    (2, 1, lambda x, y, a: y.add_(x, alpha=a)),
    (2, 1, lambda x, y, w: y.lerp_(x, w)),
    (3, 0, _clamp),
    (4, 8, _adam),
    (2, 0, "_dot"),
    (1, 0, "_absolute_sum"),
    (0, 0, "_select"),
    (1, 0, "_train"),
    (0, 0, "_call"),
    (1, 1, "_clip"),
]
_ARGUMENTS = [struct.Struct(f"={addresses}q{floats}f") for addresses, floats, _ in _OPERATIONS]


class UserFailure(Exception):
    """The user's code has raised the cause of this, and the vectors are still intact."""


class Vectors:
    """An address has the number of a vector in its upper half, and an offset in values in the lower.

    Attributes:
        masks: by learner, the offsets and lengths of the tensors with a gradient. Under the negative number are those
            of the others.
    """

    def __init__(self, device: torch.device | None, train: Callable[[int, bytearray], bytes],
                 call: Callable[[bytearray], bytes]) -> None:
        """Both functions return the reply.

        Args:
            train: gets the address of θ and a batch.
            call: gets a request for a user's algorithm or optimizer, and may call `run` again.
        """
        self.masks: dict[int, Ranges] = {}
        self._device, self._train_at, self._call_user = device, train, call
        self._vectors: dict[int, Tensor] = {}
        self._mask: Ranges | None = None
        self._is_broken = False
        # Slicing takes as long as an operation on a GPU.
        self._cached_view = functools.lru_cache(4096)(self._new_view)
        self._request, self._at = memoryview(b""), 0

    def view(self, address: int, count: int) -> Tensor:
        """A negative number is that of a scratch vector, which each write replaces."""
        return self._new_view(address, count) if address < 0 else self._cached_view(address, count)

    def _new_view(self, address: int, count: int) -> Tensor:
        number, offset = divmod(address, 1 << _OFFSET_BITS)
        return self._vectors[number][offset:offset + count]

    def run(self, request: bytes) -> bytes | None:
        """Returns the result of the last operation, which is the only one that may have any."""
        if self._is_broken:
            raise Refusal("an earlier operation on the device has failed")
        self._request, self._at = memoryview(request), 0
        result = None
        try:
            while result is None and self._at < len(request):
                result = self._run_next()
        except UserFailure as failure:
            raise failure.__cause__ or failure from None
        except BaseException:
            self._is_broken = True
            raise
        return result

    def _run_next(self) -> bytes | None:
        code, count = _HEAD.unpack_from(self._request, self._at)
        arguments = _ARGUMENTS[code].unpack_from(self._request, self._at + _HEAD.size)
        self._at += _HEAD.size + _ARGUMENTS[code].size
        addresses, _, action = _OPERATIONS[code]
        if isinstance(action, str):
            return getattr(self, action)(count, *arguments)
        for offset, length in ((0, count),) if self._mask is None else self._mask:
            action(*[self.view(each + offset, length) for each in arguments[:addresses]], *arguments[addresses:])
        return None

    def _payload(self, size: int) -> bytearray:
        self._at += size
        return bytearray(self._request[self._at - size:self._at])

    def _allocate(self, count: int, address: int) -> None:
        try:
            self._vectors[address >> _OFFSET_BITS] = torch.zeros(count, dtype=torch.float32, device=self._device)
        except RuntimeError as error:
            held = sum(map(len, self._vectors.values()))
            raise Refusal(f"the device {self._device or 'cpu'} has no room for another vector of {4 * count >> 20} MiB"
                          f" beside the learners' {4 * held >> 20} MiB: use fewer learners on it, or an algorithm or"
                          f" optimizer with less state ({str(error).splitlines()[0]})") from None

    def _free(self, _: int, address: int) -> None:
        del self._vectors[address >> _OFFSET_BITS]
        self._cached_view.cache_clear()

    def _write(self, count: int, address: int) -> None:
        values = torch.frombuffer(self._payload(4 * count), dtype=torch.float32) if count else torch.empty(0)
        if address < 0:
            self._vectors[address >> _OFFSET_BITS] = values.to(self._device or "cpu")
        else:
            self.view(address, count).copy_(values)

    def _read(self, count: int, address: int) -> bytearray:
        values = bytearray(4 * count)
        torch.frombuffer(values, dtype=torch.float32).copy_(self.view(address, count))
        return values

    def _dot(self, count: int, x: int, y: int) -> bytes:
        return _NUMBER.pack(self.view(x, count).dot(self.view(y, count)).item())

    def _absolute_sum(self, count: int, x: int) -> bytes:
        return _NUMBER.pack(self.view(x, count).abs().sum().item())

    def _select(self, learner: int) -> None:
        """A learner without a batch in this process, as after a resume, has all gradients."""
        self._mask = self.masks.get(learner, None if learner >= 0 else ())

    def _train(self, size: int, address: int) -> bytes:
        return self._train_at(address, self._payload(size))

    def _call(self, size: int) -> bytes:
        return self._call_user(self._payload(size))

    def _clip(self, count: int, address: int, max_norm: float) -> None:
        x = self.view(address, count)
        x.mul_((max_norm / (x.norm() + 1e-6)).clamp_(max=1))
