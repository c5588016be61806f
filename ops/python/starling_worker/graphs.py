"""Replays the kernels of a training batch as a CUDA graph, which spares the time that Python takes to launch them."""
from __future__ import annotations

import collections
import importlib
from typing import Any, Callable, NamedTuple

import torch
from starling._generators import generator_states
from torch import Tensor
from torch.utils._pytree import tree_flatten, tree_unflatten

from . import Refusal
from .objective import Batch

# The first batches of a shape find out how to call the module and the loss, and show what they change.
_EAGER_BATCHES = 4
_MAX_GRAPHS, _MAX_COUNTED_SHAPES = 16, 1024

# Computes the gradient in place, and returns the loss and the trained tensors that have no gradient.
Gradient = Callable[[Batch], tuple[Tensor, list[int]]]


class _Graph(NamedTuple):
    graph: Any
    inputs: list[Tensor]
    loss: Tensor
    missing: list[int]


class CudaGraphs:
    """Keeps a graph for each shape of batch that recurs. One is replayed at a time, so all share their memory."""

    def __init__(self, name: str, theta: Tensor, gradient: Gradient) -> None:
        self._name, self._theta, self._gradient = name, theta, gradient
        self._graphs: dict[Any, _Graph] = {}
        self._seen: collections.Counter[Any] = collections.Counter()
        self._stream, self._pool = torch.cuda.Stream(), torch.cuda.graph_pool_handle()

    def train(self, batch: Batch) -> tuple[float, list[int]] | None:
        """Returns the loss and the result of the gradient function; None if the caller must compute the batch."""
        leaves, structure = tree_flatten(batch)
        tensors = [each for each in leaves if isinstance(each, Tensor)]
        shape = tuple((each.shape, each.dtype) if isinstance(each, Tensor) else repr(each) for each in leaves)
        if shape not in self._graphs:
            if len(self._seen) == _MAX_COUNTED_SHAPES:
                self._seen.clear()
            self._seen[shape] += 1
            # Unlabelled samples are left out by a mask, which gives each batch other shapes.
            if self._seen[shape] <= _EAGER_BATCHES or len(self._graphs) == _MAX_GRAPHS or batch.is_labelled is not None:
                return None
            self._graphs[shape] = self._capture(leaves, structure)
        graph = self._graphs[shape]
        for target, source in zip(graph.inputs, tensors):
            target.copy_(source)
        graph.graph.replay()
        return graph.loss.item(), graph.missing

    def _capture(self, leaves: list[Any], structure: Any) -> _Graph:
        """Leaves θ and the generators as they are."""
        importlib.import_module("numpy")
        fixed = [each.clone() if isinstance(each, Tensor) else each for each in leaves]
        theta, on_device, on_host = self._theta.clone(), torch.cuda.get_rng_state(), generator_states()
        graph = torch.cuda.CUDAGraph()
        # Libraries allocate a workspace at their first call on a stream, which a capture forbids.
        self._stream.wait_stream(torch.cuda.current_stream())
        with torch.cuda.stream(self._stream):
            self._gradient(tree_unflatten(fixed, structure))
        torch.cuda.synchronize()
        if generator_states() != on_host:
            raise Refusal(f"{self._name} draws random numbers on the CPU, which a CUDA graph would repeat: draw them"
                          " on the device, or remove the option cuda-graphs")
        try:
            with torch.cuda.graph(graph, self._pool, self._stream):
                loss, missing = self._gradient(tree_unflatten(fixed, structure))
        except RuntimeError as error:
            cause = str(error.__context__ or error).splitlines()[0]
            raise Refusal(f"{self._name} cannot run as a CUDA graph, as when it or its loss reads a value with item()"
                          f" or in an if: remove the option cuda-graphs ({cause})") from None
        self._theta.copy_(theta)
        torch.cuda.set_rng_state(on_device)
        return _Graph(graph, [each for each in fixed if isinstance(each, Tensor)], loss, missing)
