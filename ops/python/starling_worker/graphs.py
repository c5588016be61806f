"""Replays the kernels of a training batch as a CUDA graph, which spares the time that Python takes to launch them."""
from __future__ import annotations

import collections
import importlib
from typing import Any, Callable, NamedTuple

import torch
from starling._generators import generator_states
from torch import Tensor, nn
from torch.utils._pytree import tree_flatten, tree_unflatten

from . import Refusal
from .objective import Batch
from .replica import Replica
from .streams import MAX_STREAMS, OverlappedVectors, has_room

# The first batches of a shape find out how to call the module and the loss, and show what they change.
_EAGER_BATCHES = 4
_MAX_SHAPES, _MAX_COUNTED_SHAPES = 16, 1024

# Gets the loss, θ, the gradient and the learning rate. Returns the loss to report, and whether the batch counts.
Guard = Callable[[Tensor, Tensor, Tensor, Tensor], tuple[Tensor, Tensor]]


class _Graph(NamedTuple):
    graph: Any
    inputs: list[Tensor]
    loss: Tensor
    counts: Tensor
    missing: list[int]


class _Slot:
    """What one running batch needs for itself. Its graphs, one for each shape, share their memory."""

    def __init__(self, theta: Tensor) -> None:
        self.stream, self.pool = torch.cuda.Stream(), torch.cuda.graph_pool_handle()
        self.generator = torch.Generator(theta.device)
        self.theta, self.gradient, self.rate = theta.clone(), torch.zeros_like(theta), theta.new_zeros(())
        self.graphs: dict[Any, _Graph] = {}
        # The default stream must not reuse their memory before they have been copied.
        self.inputs: list[Tensor] = []

    def memory_bytes(self) -> int:
        return 8 * len(self.theta) + sum(each["total_size"] for each in torch.cuda.memory_snapshot()
                                         if tuple(each["segment_pool_id"]) == tuple(self.pool))


class CudaGraphs:
    """Replays a batch whose shape recurs, in a slot that no other learner's batch is using."""

    def __init__(self, replica: Replica, vectors: OverlappedVectors, results: list[int], length: int) -> None:
        """`results` are the addresses of the θ and the gradient that the replica is bound to."""
        self._replica, self._vectors, self._results, self._length = replica, vectors, results, length
        for address in results:
            vectors.fix(address)
        self._slots = [_Slot(vectors.view(results[0], length))]
        self._zero = self._slots[0].rate.clone()
        self._shapes: set[Any] = set()
        self._seen: collections.Counter[Any] = collections.Counter()
        # cuDNN has one random state for the dropout of all recurrent layers.
        self._may_grow = not any(isinstance(each, nn.RNNBase) and each.dropout
                                 for each in replica.instance.module.modules())

    def train(self, address: int, batch: Batch, rate: float, guard: Guard) -> tuple[Tensor, list[int]] | None:
        """Starts a batch at the θ of an address. Returns None if the caller must compute it.

        Returns:
            the guard's loss, which is valid on the current stream, and the trained tensors that have no gradient.
        """
        self._replica.require_no_other_state()
        leaves, structure = tree_flatten(batch)
        shape = tuple((each.shape, each.dtype) if isinstance(each, Tensor) else repr(each) for each in leaves)
        # Unlabelled samples are left out by a mask, which gives each batch other shapes.
        if batch.is_labelled is not None or not self._recurs(shape):
            return None
        slot, vectors = self._free_slot(), self._vectors
        if shape not in slot.graphs:
            slot.graphs[shape] = self._capture(slot, leaves, structure, guard)
        graph = slot.graphs[shape]
        slot.inputs = [each for each in leaves if isinstance(each, Tensor)]
        slot.generator.manual_seed(torch.cuda.initial_seed())
        vectors.begin_batch(slot.stream, address, self._results)
        start, theta, gradient = (vectors.view(each, self._length) for each in (address, *self._results))
        slot.theta.copy_(start)
        slot.rate.fill_(rate)
        for target, source in zip(graph.inputs, slot.inputs):
            target.copy_(source)
        graph.graph.replay()
        torch.where(graph.counts, slot.theta, start, out=theta)
        torch.where(graph.counts, slot.gradient, self._zero, out=gradient)
        return graph.loss, graph.missing

    def _recurs(self, shape: Any) -> bool:
        if shape not in self._shapes and len(self._shapes) < _MAX_SHAPES:
            if len(self._seen) == _MAX_COUNTED_SHAPES:
                self._seen.clear()
            self._seen[shape] += 1
            if self._seen[shape] > _EAGER_BATCHES:
                self._shapes.add(shape)
        return shape in self._shapes

    def _free_slot(self) -> _Slot:
        busy = self._vectors.busy_streams()
        if len(busy) == len(self._slots):
            self._may_grow = (self._may_grow and len(busy) < MAX_STREAMS
                              and has_room(self._slots[0].memory_bytes()))
            if self._may_grow:
                self._vectors.settle()
                self._slots.append(_Slot(self._slots[0].theta))
                return self._slots[-1]
            self._vectors.join_oldest()
            del busy[0]
        taken = set(map(id, busy))
        return next(slot for slot in self._slots if id(slot.stream) not in taken)

    def _capture(self, slot: _Slot, leaves: list[Any], structure: Any, guard: Guard) -> _Graph:
        importlib.import_module("numpy")
        self._vectors.settle()
        fixed = [each.clone() if isinstance(each, Tensor) else each for each in leaves]
        name, on_host, graph = self._replica.recipe.name, generator_states(), torch.cuda.CUDAGraph()

        def compute() -> tuple[Tensor, Tensor, list[int]]:
            loss, missing = self._replica.gradient_at(slot.theta, slot.gradient, tree_unflatten(fixed, structure))
            return (*guard(loss, slot.theta, slot.gradient, slot.rate), missing)

        # A graph reads its seed from the memory of the generator that it was captured with.
        generator: Any = torch.cuda.default_generators[slot.theta.device.index]
        shared = generator.graphsafe_get_state()
        generator.graphsafe_set_state(slot.generator)
        try:
            # Libraries allocate a workspace at their first call on a stream, which a capture forbids.
            torch.cuda.synchronize()
            with torch.cuda.stream(slot.stream):
                compute()
            if generator_states() != on_host:
                raise Refusal(f"{name} draws random numbers on the CPU, which a CUDA graph would repeat: draw them on"
                              " the device, or remove the option cuda-graphs")
            try:
                # Another thread may be waiting for the loss of an earlier batch.
                with torch.cuda.graph(graph, slot.pool, slot.stream,
                                      capture_error_mode="thread_local"):  # type: ignore[call-arg]
                    results = compute()
            except RuntimeError as error:
                cause = str(error.__context__ or error).splitlines()[0]
                raise Refusal(f"{name} cannot run as a CUDA graph, as when it or its loss reads a value with item() or"
                              f" in an if: remove the option cuda-graphs ({cause})") from None
        finally:
            generator.graphsafe_set_state(shared)
        return _Graph(graph, [each for each in fixed if isinstance(each, Tensor)], *results)
