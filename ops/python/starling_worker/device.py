"""Chooses the device of a session, and makes its kernels repeatable."""
from __future__ import annotations

import contextlib
import errno
import importlib
import itertools
import os
import socket
import sys

import torch

from . import Refusal


def choose(name: str, has_learners: bool, undo: contextlib.ExitStack) -> torch.device | None:
    """Returns None for the CPU. Only learners insist on their device, so that any machine can submit and predict."""
    try:
        device = torch.device(name)
    except RuntimeError:
        raise Refusal(f"device={name} is no device of PyTorch: write cpu, cuda or cuda:N") from None
    if device.type == "cpu":
        return None
    backend = getattr(torch, device.type, None)
    count = backend.device_count() if backend and backend.is_available() else 0
    index = device.index
    if (index or 0) >= count:
        if has_learners:
            raise Refusal(f"device={name} is missing: PyTorch {torch.__version__} in {sys.executable} finds {count}"
                          f" devices of the type {device.type}. Choose one that exists, or device=cpu")
        if not count:
            return None
        index = 0
    elif index is None:
        index = take_turn(undo) % count if has_learners else 0
    # What the user's code moves to "cuda" must follow.
    getattr(torch, device.type).set_device(index)
    return torch.device(device.type, index)


def take_turn(undo: contextlib.ExitStack) -> int:
    """Returns the lowest number that no other worker of this user holds. Linux frees it if the process dies."""
    held = undo.enter_context(socket.socket(socket.AF_UNIX))
    for turn in itertools.count():
        try:
            held.bind(f"\0starling-device-{os.getuid()}-{turn}")
            break
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
    return turn


def prefer_deterministic_kernels(undo: contextlib.ExitStack) -> None:
    """PyTorch then warns of each operation that has no such kernel. Call it before the first use of the device."""
    os.environ.setdefault("CUBLAS_WORKSPACE_CONFIG", ":4096:8")
    undo.callback(torch.use_deterministic_algorithms, torch.are_deterministic_algorithms_enabled(),
                  warn_only=torch.is_deterministic_algorithms_warn_only_enabled())
    torch.use_deterministic_algorithms(True, warn_only=True)
    if torch.__version__ >= "2.2":
        # Only a program that reads uninitialized memory needs this kernel for each new tensor.
        setattr(importlib.import_module("torch.utils.deterministic"), "fill_uninitialized_memory", False)
