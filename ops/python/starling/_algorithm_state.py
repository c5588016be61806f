"""The state of a user's algorithm as bytes: a pickle that can name only the types and functions in `ALLOWED`.

Checkpoints hold these names and the arguments of these functions, so both must stay readable. NumPy's own pickles are
not used: they differ between its versions, and can hold any object.
"""
from __future__ import annotations

import collections
import io
import pickle
import random
import sys
from typing import Any

import numpy


def _array(npy: bytes) -> numpy.ndarray:
    return numpy.load(io.BytesIO(npy), allow_pickle=False)


def _scalar(array: numpy.ndarray) -> Any:
    return array[()]


def _view(base: numpy.ndarray, offset: int, shape: tuple[int, ...], strides: tuple[int, ...]) -> numpy.ndarray:
    return numpy.ndarray(shape, base.dtype, base, offset, strides)


def _tensor(array: numpy.ndarray, device: str) -> Any:
    import torch
    return torch.from_numpy(array).to(device)


def _generator(state: dict[str, Any]) -> numpy.random.Generator:
    kinds: dict[str, Any] = {kind.__name__: kind for kind in numpy.random.BitGenerator.__subclasses__()}
    bits = kinds[state["bit_generator"]]()
    bits.state = state
    return numpy.random.Generator(bits)


def _random_state(state: Any) -> numpy.random.RandomState:
    restored = numpy.random.RandomState(_generator(state).bit_generator)
    restored.set_state(state)
    return restored


ALLOWED: tuple[Any, ...] = (
    bool, int, float, complex, list, dict, set, slice, range, collections.Counter, collections.OrderedDict,
    collections.defaultdict, collections.deque, random.Random,
    _array, _scalar, _view, _tensor, _generator, _random_state)


class _Writer(pickle.Pickler):
    def reducer_override(self, value: Any) -> Any:
        if type(value) is numpy.ndarray and not value.dtype.hasobject:
            base = value.base
            # A view, such as a layer of a vector, must still share its memory after the restore.
            if type(base) is numpy.ndarray and base.flags.c_contiguous and base.dtype == value.dtype and value.size:
                return _view, (base, value.ctypes.data - base.ctypes.data, value.shape, value.strides)
            npy = io.BytesIO()
            numpy.save(npy, value, allow_pickle=False)
            return _array, (npy.getvalue(),)
        if isinstance(value, numpy.generic):
            return _scalar, (numpy.asarray(value),)
        if type(value) is numpy.random.Generator:
            return _generator, (value.bit_generator.state,)
        if type(value) is numpy.random.RandomState:
            return _random_state, (value.get_state(legacy=False),)
        if "torch" in sys.modules and type(value) is sys.modules["torch"].Tensor:
            # After a move, the learner's device may have another number.
            is_current = value.device == value.new_empty(0, device=value.device.type).device
            return _tensor, (value.detach().cpu().numpy(), value.device.type if is_current else str(value.device))
        if any(value is each or type(value) is each for each in ALLOWED):
            return NotImplemented
        raise TypeError(f"a checkpoint cannot hold {value!r:.80}; keep only numbers, text, containers, arrays, tensors "
                        "and random generators in the algorithm's attributes, or override save() and restore()")


class _Reader(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        for each in ALLOWED:
            if (each.__module__, each.__name__) == (module, name):
                return each
        raise pickle.UnpicklingError(f"the algorithm's saved state names {module}.{name}, which is not allowed")


def to_bytes(state: Any) -> bytes:
    data = io.BytesIO()
    _Writer(data, protocol=5).dump(state)
    return data.getvalue()


def from_bytes(data: bytes) -> Any:
    return _Reader(io.BytesIO(data)).load()
