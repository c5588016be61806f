"""Carries a tensor of any type through θ without loss, so that it comes with a peer's model."""
from __future__ import annotations

import zlib
from typing import Any

import torch
from torch import Tensor

from ._torch_selection import type_name
from ._torch_tensors import Entry

PIECES = 1 << 16
FLAG_BYTES = 4
HEAD_BYTES = FLAG_BYTES + 4


class CopiedTensor:
    """Encodes a tensor as a flag, a CRC-32 and its bytes, two per value, as signed multiples of 2⁻¹⁶.

    All values are finite, also for a mask that holds infinities. The flag is 0 if the tensor no longer has the shape
    that it had at `join`, as a cache that has grown; the receiver then keeps its own. The checksum keeps a
    trained model from adopting a mixture of several encodings, which means nothing.
    """

    def __init__(self, entry: Entry) -> None:
        tensor = entry.tensor
        self.entry = entry
        self._shape, self._dtype = tensor.shape, tensor.dtype
        self._byte_count = tensor.numel() * tensor.element_size()
        self._length = (HEAD_BYTES + self._byte_count + 1) // 2
        self._description = f"{type_name(tensor)} {list(tensor.shape)}"
        # Each is held only from a tensor's first fragment to its last.
        self._outgoing: bytearray | None = None
        self._incoming: bytearray | None = None

    def describe(self) -> dict[str, Any]:
        return {"name": self.entry.name, "shape": [self._length], "type": self._description}

    def read(self, start: int, values: Tensor) -> None:
        """Writes the encoding from index `start` on to `values`, which may extend into the padding."""
        if start >= self._length:
            return
        if start == 0 or self._outgoing is None:
            self._outgoing = self._encode()
        pieces = torch.frombuffer(self._outgoing, dtype=torch.int16)[start:start + len(values)]
        values[:len(pieces)].copy_(pieces).div_(PIECES)
        if start + len(values) >= self._length:
            self._outgoing = None

    def receive(self, start: int, values: Tensor, may_be_mean: bool) -> bool:
        """Collects an encoding, and adopts it with its last fragment. Returns whether the tensor has changed."""
        if start >= self._length:
            return False
        encoded = self._incoming = self._incoming or bytearray(2 * self._length)
        pieces = torch.frombuffer(encoded, dtype=torch.int16)[start:start + len(values)]
        pieces.copy_((values[:len(pieces)] * PIECES).round_())
        if start + len(values) < self._length:
            return False
        self._incoming = None
        if not encoded[0] or (may_be_mean and encoded[FLAG_BYTES:HEAD_BYTES] != _checksum(encoded)):
            return False
        own = self._encode()
        if not own[0] or own == encoded:
            return False
        self._adopt(self._content(encoded).clone().view(self._dtype).view(self._shape))
        return True

    def _adopt(self, new: Tensor) -> None:
        tensor = self.entry.tensor
        if self.entry.parameter is None and (tensor.is_inference() or 0 in tensor.stride()):
            setattr(self.entry.module, self.entry.key, new.to(tensor))  # Such a buffer cannot be written in place.
        else:
            tensor.detach().copy_(new)

    def _encode(self) -> bytearray:
        encoded = bytearray(2 * self._length)
        tensor = getattr(self.entry.module, self.entry.key, None)
        if isinstance(tensor, Tensor) and tensor.shape == self._shape:
            dense = tensor.detach().to(self._dtype).resolve_conj().contiguous()
            self._content(encoded).copy_(dense.as_strided([dense.numel()], [1]).view(torch.uint8))
            encoded[0] = 1
            encoded[FLAG_BYTES:HEAD_BYTES] = _checksum(encoded)
        return encoded

    def _content(self, encoded: bytearray) -> Tensor:
        return torch.frombuffer(encoded, dtype=torch.uint8, count=self._byte_count, offset=HEAD_BYTES)


def _checksum(encoded: bytearray) -> bytes:
    return zlib.crc32(memoryview(encoded)[HEAD_BYTES:]).to_bytes(4, "little")
