"""A sample of PyTorch's weights."""
from __future__ import annotations

from statistics import median_low
from typing import Sequence

from torch import Tensor

from ._sample import Sample


class TorchSample(Sample):
    """Adds the median version counter of the tensors to the fingerprint, and leaves out values that are on a GPU.

    An optimizer writes most tensors. A forward pass may write a few, as that of an embedding with `max_norm` does.
    """

    def __init__(self, tensors: Sequence[Tensor]) -> None:
        super().__init__([tensors[0].detach(), tensors[-1].detach()])
        self._tensors = tensors

    def fingerprint(self) -> object:
        versions = [0 if tensor.is_inference() else tensor._version for tensor in self._tensors]
        is_on_cpu = all(view.device.type == "cpu" for view in self._views)
        return median_low(versions), is_on_cpu and super().fingerprint()
