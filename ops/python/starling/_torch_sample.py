"""A sample of PyTorch's weights."""
from __future__ import annotations

from typing import Sequence

from torch import Tensor

from ._sample import Sample


class TorchSample(Sample):
    """Adds the version counters of all tensors to the fingerprint, and leaves out values that are on a GPU."""

    def __init__(self, tensors: Sequence[Tensor]) -> None:
        super().__init__([tensors[0].detach(), tensors[-1].detach()])
        self._tensors = tensors

    def fingerprint(self) -> object:
        versions = [0 if tensor.is_inference() else tensor._version for tensor in self._tensors]
        return versions, all(view.device.type == "cpu" for view in self._views) and super().fingerprint()
