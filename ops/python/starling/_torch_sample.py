"""A sample of PyTorch's weights."""
from __future__ import annotations

from typing import Sequence

from torch import Tensor

from ._sample import VALUES_PER_TENSOR, Sample


def sample_of(tensors: Sequence[Tensor]) -> Sample:
    views = [_first_values(tensor) for tensor in (tensors[0], tensors[-1])]
    return (HostSample if all(view.device.type == "cpu" for view in views) else DeviceSample)(views, tensors)


class HostSample(Sample):
    """Also watches the version counters of all tensors, because a sparse update can miss the sampled values."""

    def __init__(self, views: Sequence[Tensor], tensors: Sequence[Tensor]) -> None:
        super().__init__(views)
        self._tensors = tensors

    def fingerprint(self) -> object:
        return super().fingerprint(), _versions(self._tensors)


class DeviceSample(Sample):
    """Waits for the device only if a version counter has changed. A write through `.data` changes no counter."""

    def __init__(self, views: Sequence[Tensor], tensors: Sequence[Tensor]) -> None:
        super().__init__(views)
        self._tensors = tensors
        self._versions: list[int] = []

    def fingerprint(self) -> object:
        return _versions(self._tensors)

    def remember(self) -> None:
        self._versions = _versions((self._first, self._last))
        self._remembered = Sample([self._first.clone(), self._last.clone()])

    def overwritten(self) -> list[float] | None:
        if self._remembered is None or self._versions == _versions((self._first, self._last)):
            return None
        old = self._remembered.values()
        return None if old == self.values() else old


def _first_values(tensor: Tensor) -> Tensor:
    view = tensor.detach()
    view = view.view(-1) if view.is_contiguous() else view
    while view.ndim > 1:
        view = view[0]
    return view[:VALUES_PER_TENSOR]


def _versions(tensors: Sequence[Tensor]) -> list[int]:
    return [0 if tensor.is_inference() else tensor._version for tensor in tensors]
