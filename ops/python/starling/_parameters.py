"""The interface between a member and the library that holds its parameters."""
from __future__ import annotations

from typing import Any, Protocol

from ._shared_file import SharedFile


class Parameters(Protocol):
    """A model's tensors, and their float32 image θ in the shared file."""

    def layout(self) -> dict[str, Any]:
        """Describes the shared and the frozen tensors, which must be the same on all members."""

    def attach(self, file: SharedFile) -> None:
        """Places the tensors in θ, or mirrors them there."""

    def publish(self) -> None:
        """Copies the mirrored tensors to θ."""

    def mix(self, inbox: int) -> None:
        """Sets θ ← (1 − W)·θ + W·M with the inbox's mean M and per-block weights W, and updates mirrored tensors."""

    def detach(self) -> None:
        """Gives the tensors private memory again, and drops all references to the file."""
