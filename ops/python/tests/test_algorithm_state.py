"""The state of a user's algorithm in a checkpoint."""
import collections
import os
import pickle
import random

import numpy
import pytest
import torch

from starling._algorithm_state import from_bytes, to_bytes


def copied(state):
    return from_bytes(to_bytes(state))


def test_containers_and_numbers_keep_their_types():
    state = [None, True, 2 ** 70, 1.5, 1j, "é", b"x", (1,), {2}, {3: "a"}, slice(1, 2), range(3), numpy.float32(0.1),
             numpy.bool_(True), collections.deque([1], maxlen=2), collections.Counter("aa"),
             collections.OrderedDict(a=1), collections.defaultdict(list, a=[1])]
    assert repr(copied(state)) == repr(state)


def test_views_still_share_the_memory_of_their_array():
    vector = numpy.arange(8, dtype=numpy.float32)
    whole, again, layer, backwards = copied([vector, vector, vector[2:].reshape(2, 3).T, vector[::-2]])
    whole += 1
    assert again is whole and whole.dtype == numpy.float32
    assert layer.tolist() == [[3, 6], [4, 7], [5, 8]] and backwards.tolist() == [8, 6, 4, 2]


def test_generators_and_tensors_go_on_as_they_would_have():
    generators = [numpy.random.default_rng(1), numpy.random.RandomState(1), random.Random(1)]
    assert [each.random() for each in copied(generators)] == [each.random() for each in generators]
    assert torch.equal(copied(torch.arange(3)), torch.arange(3))


@pytest.mark.parametrize("value", [os.getcwd, object(), numpy.array([object()])])
def test_what_needs_code_is_neither_saved_nor_loaded(value):
    with pytest.raises(TypeError, match="override save"):
        to_bytes({"a": value})
    with pytest.raises(pickle.UnpicklingError, match="not allowed"):
        from_bytes(pickle.dumps({"a": value}))
