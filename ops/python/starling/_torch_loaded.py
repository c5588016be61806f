"""Tells weights that were loaded or trained before `join` from freshly initialized ones."""
from __future__ import annotations

from typing import Sequence

from ._torch_selection import Entry


def look_loaded(trained: Sequence[Entry]) -> bool:
    """Returns whether all tensors were overwritten after their construction, and not by an initialization.

    A tensor's version counts its in-place writes, of which the constructor of a layer makes one. A script's own
    initialization makes a second one, but leaves some bias at 0 or some gain at 1.
    """
    versions = [0 if entry.tensor.is_inference() else entry.tensor._version for entry in trained]
    return (max(versions, default=0) > 1
            and all(version > hasattr(entry.module, "reset_parameters") for version, entry in zip(versions, trained))
            and not any((entry.memory == value).all() for entry in trained for value in (0, 1)))
