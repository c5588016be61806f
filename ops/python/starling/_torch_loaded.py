"""Tells weights that were loaded or trained before `join` from freshly initialized ones.

A tensor's version counts its in-place writes, of which the constructor of a layer makes one. A script's own
initialization makes a second one, but leaves biases and gains constant.
"""
from __future__ import annotations

from typing import Sequence

from ._origin import LoadSigns
from ._torch_tensors import Entry


def load_signs(trained: Sequence[Entry]) -> LoadSigns:
    """Counts tensors, because all members may load a backbone, and one of them the whole model."""
    is_all_loaded = (any(_writes(entry) > 1 for entry in trained) and all(map(_is_overwritten, trained))
                     and not any(map(_is_initial_constant, trained)))
    return LoadSigns(len(trained) if is_all_loaded else sum(map(_is_loaded_vector, trained)),
                     sum(map(_writes, trained)))


def _is_loaded_vector(entry: Entry) -> bool:
    """A normalization layer begins constant, so it shows also a load that replaces tensors or writes to `.data`."""
    if type(entry.module).__name__.rstrip("123d").endswith("Norm"):
        # DCGAN draws the gains at random, but not the biases.
        tells = entry.key == ("weight" if getattr(entry.module, "bias", None) is None else "bias")
    else:
        tells = entry.key == "bias" and _writes(entry) > 1
    return tells and entry.memory.numel() > 1 and bool(entry.memory.min() < entry.memory.max())


def _writes(entry: Entry) -> int:
    return 0 if entry.tensor.is_inference() else entry.tensor._version


def _is_overwritten(entry: Entry) -> bool:
    return _writes(entry) > hasattr(entry.module, "reset_parameters")


def _is_initial_constant(entry: Entry) -> bool:
    """Any tensor may begin at 0, but only a gain begins at 1."""
    return bool((entry.memory == 0).all() or entry.memory.ndim <= 1 and (entry.memory == 1).all())
