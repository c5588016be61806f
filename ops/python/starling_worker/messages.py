"""Encodes the named arrays of a user's algorithm. Java's `Message` describes the format, and checks what arrives."""
from __future__ import annotations

import math
import struct
import sys
from typing import Any, Mapping

import numpy

from . import Refusal

MAX_BYTES = 1 << 30
_HEADER = struct.Struct("<ii")
_ARRAY = struct.Struct("<cBBB")
_LONGEST_ELEMENT = {"b": 1, "i": 8, "u": 8, "f": 8, "c": 16}
_BFLOAT16 = "h"


def encode(arrays: Any, method: str) -> bytes:
    """`arrays` is what the user's `method` has returned."""
    if not isinstance(arrays, Mapping):
        raise Refusal(f"{method} must return a dict of arrays, as in {{'model': model}}, not {type(arrays).__name__}")
    parts: list[Any] = []
    for name, value in arrays.items():
        if not isinstance(name, str) or len(name.encode()) > 255:
            raise Refusal(f"{method} has returned the name {name!r}, but a name is a string of at most 255 bytes")
        kind, array = _as_array(value)
        if array.itemsize > _LONGEST_ELEMENT.get(array.dtype.kind, 0) or array.ndim > 32:
            raise Refusal(f"{method} has returned {name!r} with the dtype {array.dtype}, but a message holds only"
                          " numbers and arrays of numbers")
        head = _ARRAY.pack(kind.encode(), array.itemsize, array.ndim, len(name.encode()))
        parts += [head + name.encode() + struct.pack(f"<{array.ndim}i", *array.shape), array]
    size = _HEADER.size + sum(len(part) if isinstance(part, bytes) else part.nbytes for part in parts)
    if size > MAX_BYTES:
        raise Refusal(f"{method} has returned {size:,} bytes, but a message may have 1 GiB")
    parts[1::2] = [numpy.ascontiguousarray(each, each.dtype.newbyteorder("<")).ravel() for each in parts[1::2]]
    return b"".join([_HEADER.pack(math.ceil(size / 4), len(arrays)), *parts, bytes(-size % 4)])


def _as_array(value: Any) -> tuple[str, numpy.ndarray]:
    torch = sys.modules.get("torch")
    if torch and isinstance(value, torch.Tensor):
        value = value.detach().cpu()
        if value.dtype == torch.bfloat16:
            return _BFLOAT16, value.view(torch.int16).numpy()
    array = numpy.asarray(value)
    return array.dtype.kind, array


def decode(data: bytes, start: int, device: Any = None) -> tuple[dict[str, Any], int]:
    """Returns copies of the arrays, as tensors if there is a device, and the end of the message."""
    words, count = _HEADER.unpack_from(data, start)
    at, arrays = start + _HEADER.size, {}
    for _ in range(count):
        kind, size, rank, name_bytes = _ARRAY.unpack_from(data, at)
        at += _ARRAY.size + name_bytes
        name, shape = data[at - name_bytes:at].decode(), struct.unpack_from(f"<{rank}i", data, at)
        is_bfloat16 = kind.decode() == _BFLOAT16
        dtype = "<i2" if is_bfloat16 else f"<{kind.decode()}{size}"
        array = numpy.frombuffer(data, dtype, math.prod(shape), at + 4 * rank).reshape(shape).copy()
        at += 4 * rank + array.nbytes
        arrays[name] = array
        if device is not None or is_bfloat16:
            torch = sys.modules["torch"]
            tensor = torch.from_numpy(array).to(device or "cpu")
            arrays[name] = tensor.view(torch.bfloat16) if is_bfloat16 else tensor
    return arrays, start + 4 * words
