"""Seeds the global random generators of Python, NumPy and PyTorch's CPU, from which modules and Datasets draw."""
from __future__ import annotations

import contextlib
import random
import sys
from typing import Any, Iterator


def seed_generators(seed: int) -> None:
    """Needs PyTorch to be imported."""
    sys.modules["torch"].default_generator.manual_seed(seed)
    random.seed(seed)
    if "numpy" in sys.modules:
        sys.modules["numpy"].random.seed(seed % 2 ** 32)


def generator_states() -> tuple[Any, ...]:
    """Returns a value that changes with every draw. Needs PyTorch and NumPy to be imported."""
    _, keys, *position = sys.modules["numpy"].random.get_state()
    return random.getstate(), keys.tobytes(), position, sys.modules["torch"].get_rng_state().numpy().tobytes()


@contextlib.contextmanager
def preserved_generators() -> Iterator[None]:
    """Leaves the generators as they were. Needs PyTorch and NumPy to be imported."""
    numpy, torch = sys.modules["numpy"], sys.modules["torch"]
    states = random.getstate(), numpy.random.get_state(), torch.get_rng_state()
    try:
        yield
    finally:
        random.setstate(states[0])
        numpy.random.set_state(states[1])
        torch.set_rng_state(states[2])
