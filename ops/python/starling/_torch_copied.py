"""Carries a tensor of any type through θ without loss, for the copy at `join`."""
from __future__ import annotations

from typing import Any

import torch
from torch import Tensor

from ._torch_selection import Entry, type_name

PIECES = 1 << 16


class CopiedTensor:
    """Encodes a tensor as a flag followed by its bytes, two per value, as signed multiples of 2⁻¹⁶.

    All values are finite, also for a mask that holds infinities. The flag is 0 if the tensor no longer has the shape
    that it had at `join`, as a cache that has grown. A newcomer then keeps its own.
    """

    def __init__(self, entry: Entry) -> None:
        tensor = entry.tensor
        self.entry = entry
        self._shape, self._dtype = tensor.shape, tensor.dtype
        self._byte_count = tensor.numel() * tensor.element_size()
        self.length = 1 + (self._byte_count + 1) // 2
        self._description = f"{type_name(tensor)} {list(tensor.shape)}"
        self._received: Tensor | None = None

    def describe(self) -> dict[str, Any]:
        return {"name": self.entry.name, "shape": [self.length], "type": self._description}

    def read(self, start: int, values: Tensor) -> None:
        """Writes the encoding from index `start` on to `values`, which hold zeros and may extend into the padding."""
        content = self._bytes()
        if content is None:
            return
        if start == 0:
            values[0] = 1
            start, values = 1, values[1:]
        part = content[2 * (start - 1):2 * (start - 1 + len(values))]
        if len(part):
            pieces = torch.zeros((len(part) + 1) // 2, dtype=torch.int16, device="cpu")
            pieces.view(torch.uint8)[:len(part)] = part
            values[:len(pieces)].copy_(pieces).div_(PIECES)

    def receive(self, start: int, values: Tensor) -> None:
        """Collects a peer's encoding from index `start` on."""
        if self._received is None:
            self._received = torch.zeros(self.length, dtype=torch.int16, device="cpu")
        part = self._received[start:start + len(values)]
        part.copy_((values[:len(part)] * PIECES).round_().clamp_(-PIECES // 2, PIECES // 2 - 1))

    def adopt(self) -> bool:
        """Replaces the tensor's content with what was received. Returns whether the content has changed."""
        received, self._received, own = self._received, None, self._bytes()
        if received is None or own is None or not received[0]:
            return False
        content = received[1:].view(torch.uint8)[:self._byte_count].clone().to(own.device)
        if torch.equal(content, own):
            return False
        new, tensor = content.view(self._dtype).view(self._shape), self.entry.tensor
        if self.entry.parameter is None and (tensor.is_inference() or 0 in tensor.stride()):
            setattr(self.entry.module, self.entry.key, new)  # Such a buffer cannot be written in place.
        else:
            tensor.detach().copy_(new)
        return True

    def _bytes(self) -> Tensor | None:
        tensor = getattr(self.entry.module, self.entry.key, None)
        if not isinstance(tensor, Tensor) or tensor.shape != self._shape:
            return None
        flat = tensor.detach().to(self._dtype).resolve_conj().contiguous()
        return flat.as_strided([flat.numel()], [1]).view(torch.uint8)
