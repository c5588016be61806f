"""Lays the tensors of a module out in one vector θ, and makes them views of it. docs/formats.md has the layout."""
from __future__ import annotations

import contextlib
from typing import Any, Iterable, Iterator, NamedTuple

import torch
from starling._torch_tensors import Alias, Entry, find_aliases, is_dense, smallest_within
from torch import Tensor

from . import Refusal
from .instance import LOSS_PREFIX, Instance

_STATISTICS = {"running_mean": "MEAN", "running_var": "VARIANCE"}
# Every message carries θ, and larger tensors of other types are constant tables and masks.
MAX_ENCODED_BYTES = 1 << 20
# An encoded 16-bit word is exact in float32, and so small that no norm or distance of θ notices it.
_WORD_UNIT = 2.0 ** -40


class Part(NamedTuple):
    """A tensor in θ. `role` is a constant of Java's `TorchLayout.Role`, and `length` counts values of θ."""

    name: str
    tensor: Tensor
    role: str
    length: int

    def describe(self) -> str:
        suffix = str(_type_in_use(self.tensor)).removeprefix("torch.") if self.role == "ENCODED" else ""
        return f"{self.role} {self.length} {self.name}[{','.join(map(str, self.tensor.shape))}]{suffix}"


class ModuleTensors:
    """The tensors of one instance.

    Java writes θ before each call, so a call may change θ freely. `pull` precedes the user's code, and `collect` or
    `rebind` follows it.

    Attributes:
        unsaved: the entries of the `state_dict` that are too large to be encoded.
    """

    def __init__(self, instance: Instance, others: Iterable[Tensor], has_loss: bool, is_version_1: bool) -> None:
        """
        Args:
            others: further tensors of the instance, such as attributes, which may be views of its parameters.
            has_loss: whether θ has the parameters of the loss.
            is_version_1: whether θ has the layout of release 0.8, without shared memory and encoded tensors.
        """
        self._entries = instance.entries()
        by_identity: dict[int, Entry] = {}
        for entry in self._entries:
            by_identity.setdefault(id(entry.tensor), entry)
        first = list(by_identity.values())
        for entry in first:
            _require_supported(entry)
        persistent = instance.module.state_dict().keys()
        stored = [entry for entry in first if is_dense(entry.tensor) and (
            (has_loss and entry.tensor.requires_grad and entry.parameter is not None)
            if entry.name.startswith(LOSS_PREFIX) else entry.parameter is not None or entry.name in persistent)]
        roles = {id(entry.tensor): role for entry in stored if (role := _role(entry))}
        self._others = list(others)
        self._aliases = [] if is_version_1 else self._find_aliases(stored, roles, self._others)
        aliased = {id(alias.tensor) for alias in self._aliases}
        stored = [entry for entry in stored if id(entry.tensor) not in aliased]
        rest = [] if is_version_1 else [entry for entry in stored if id(entry.tensor) not in roles]
        encoded = smallest_within(rest, MAX_ENCODED_BYTES)
        self.unsaved = [entry for entry in rest if entry not in encoded]
        parts = [Part(entry.name, entry.tensor, roles[id(entry.tensor)], entry.tensor.numel())
                 for entry in sorted(stored, key=lambda each: each.parameter is None) if id(entry.tensor) in roles]
        parts += [Part(entry.name, entry.tensor, "ENCODED", -(-_bytes_in_use(entry.tensor) // 2)) for entry in encoded]
        self.parts = sorted(parts, key=lambda part: part.name.startswith(LOSS_PREFIX))
        if not any(part.role == "TRAINED" for part in self.parts):
            raise Refusal("the module has no parameter that requires a gradient")
        self.bound_ids = aliased | {id(part.tensor) for part in self.parts}
        self._names = {id(entry.tensor): entry.name for entry in first}
        self._originals = {id(tensor): (tensor, tensor.data) for tensor in (
            *(entry.tensor for entry in first), *(alias.tensor for alias in self._aliases))}

    @staticmethod
    def _find_aliases(stored: list[Entry], roles: dict[int, str], others: Iterable[Tensor]) -> list[Alias]:
        """Returns the tensors that lie in a part of θ. A trained tensor can only lie in another trained one."""
        candidates = sorted((entry.tensor for entry in stored if id(entry.tensor) in roles),
                            key=lambda tensor: (not tensor.requires_grad, not tensor.is_contiguous()))
        distinct = {id(tensor): tensor for tensor in (*candidates, *others)}
        return [alias for alias in find_aliases(list(distinct.values())) if id(alias.owner) in roles
                and (alias.owner.requires_grad or not alias.tensor.requires_grad)]

    def bind(self, theta: Tensor, gradient: Tensor, device: torch.device | None) -> None:
        """Java's vectors may be longer than the parts."""
        length = sum(part.length for part in self.parts)
        self.theta, self.gradient = theta[:length], gradient[:length]
        views, slopes = self._views(self.theta), self._views(self.gradient)
        self._words = []
        for part in self.parts:
            if part.role == "ENCODED":
                words, tensor = torch.zeros(part.length, dtype=torch.int16, device=device), part.tensor
                self._words.append((views[id(tensor)], words))
                content = words.view(torch.uint8)[:_bytes_in_use(tensor)]
                views[id(tensor)] = content.view(_type_in_use(tensor)).view(tensor.shape)
        for identity, (tensor, values) in self._originals.items():
            # Assigning to data keeps the tensor's identity, and so its hooks, its ties and its own version counter.
            tensor.data = views[identity] if identity in views else converted(values, device)
        move_attributes(self._others, device)
        self._bound = [(self._originals[identity][0], view) for identity, view in views.items()]
        self._tensors = [tensor for tensor, _ in self._bound]
        self._signature = self._current_signature()
        self._places: list[tuple[Any, str, Tensor]] = [
            (entry.module._buffers if entry.parameter is None else entry.module._parameters, entry.key, entry.tensor)
            for entry in self._entries if id(entry.tensor) in views]
        self._variances = [views[id(part.tensor)] for part in self.parts if part.role == "VARIANCE"]
        indices = {id(part.tensor): index for index, part in enumerate(self.parts) if part.role == "TRAINED"}
        self._slopes = [(index, self.parts[index].tensor, slopes[identity]) for identity, index in indices.items()]
        self._tied_slopes = [(indices[id(alias.owner)], alias.tensor, slopes[id(alias.tensor)])
                             for alias in self._aliases if alias.tensor.requires_grad and alias.tensor.is_leaf]
        self._frozen = [part.tensor for part in self.parts if part.role == "FROZEN"]
        self._untrained_slopes = [slopes[id(part.tensor)] for part in self.parts if part.role != "TRAINED"]

    def _views(self, vector: Tensor) -> dict[int, Tensor]:
        """Returns the place of each part and each alias in a vector, by the id of its tensor."""
        owners = {id(alias.owner) for alias in self._aliases}
        views = {}
        for part, piece in zip(self.parts, vector.split([part.length for part in self.parts])):
            values = self._originals[id(part.tensor)][1]
            views[id(part.tensor)] = (
                piece if part.role == "ENCODED"
                else piece.as_strided(values.shape, values.stride()) if id(part.tensor) in owners
                else piece.view(values.shape))
        return views | {id(alias.tensor): alias.view_of(views[id(alias.owner)]) for alias in self._aliases}

    def unbind(self) -> None:
        """Gives the module its own tensors back, unchanged."""
        for tensor, values in self._originals.values():
            tensor.data = values

    def initialise(self, other: Instance | None = None) -> None:
        """Sets θ to the first values of this instance, or to the values of another."""
        for part in self.parts:
            part.tensor.data.copy_(self._originals[id(part.tensor)][1])
        if other is not None:
            values = {entry.name: entry.tensor for entry in other.entries()}
            for part in self.parts:
                if part.name not in values or values[part.name].shape != part.tensor.shape:
                    raise Refusal(f"every call must make the same architecture, but {part.name} differs")
                part.tensor.data.copy_(values[part.name].data)
        self._push()

    def pull(self) -> None:
        """Takes θ as Java has written it."""
        # An algorithm that extrapolates can carry a falling variance below 0, whose root would make every output NaN.
        for variance in self._variances:
            variance.abs_()
        for piece, words in self._words:
            words.copy_(piece.div_(_WORD_UNIT).round_())

    def collect(self) -> list[int]:
        """Hands Java the gradient, and θ as the user's code has left it.

        Returns:
            the indices of the trained parts that have no gradient.
        """
        missing = []
        for index, tensor, slope in self._slopes:
            gradient, tensor.grad = tensor.grad, None
            if gradient is None:
                missing.append(index)
                slope.zero_()
            else:
                slope.copy_(gradient.to_dense() if gradient.is_sparse else gradient)
        for index, tensor, slope in self._tied_slopes:
            gradient, tensor.grad = tensor.grad, None
            if gradient is not None:
                missing = [each for each in missing if each != index]
                slope.add_(gradient.to_dense() if gradient.is_sparse else gradient)
        for slope in self._untrained_slopes:
            slope.zero_()
        for tensor in self._frozen:
            if tensor.grad is not None:
                raise Refusal(f"{self._names[id(tensor)]} was frozen when training began, and now has a gradient: let"
                              " it require one from the start, and use torch.no_grad() while it must not change")
        self._adopt_changes()
        self._push()
        return missing

    def slopes_in(self, vector: Tensor) -> list[tuple[int, Tensor, Tensor]]:
        """Returns the index, the tensor and the place in a vector of each trained part."""
        views = self._views(vector[:len(self.theta)])
        return [(index, tensor, views[id(tensor)]) for index, tensor, _ in self._slopes]

    @contextlib.contextmanager
    def with_gradients(self, slopes: list[tuple[int, Tensor, Tensor]], missing: Iterable[int]) -> Iterator[None]:
        """Sets `grad` for an optimizer, from the result of `slopes_in`, and takes over what that does to θ."""
        skipped = set(missing)
        for index, tensor, slope in slopes:
            tensor.grad = None if index in skipped else slope
        try:
            yield
        finally:
            for _, tensor, _ in slopes:
                tensor.grad = None
            self._adopt_changes()

    def rebind(self) -> None:
        """Makes the tensors views of θ again, after a call whose changes do not count."""
        for store, key, tensor in self._places:
            store[key] = tensor
        for tensor, view in self._bound:
            if tensor.is_leaf:
                tensor.grad = None
            tensor.data = view

    def _push(self) -> None:
        for piece, words in self._words:
            torch.mul(words, _WORD_UNIT, out=piece)

    def _current_signature(self) -> list[int]:
        return [*map(Tensor.data_ptr, self._tensors), *map(Tensor.numel, self._tensors)]

    def _adopt_changes(self) -> None:
        """Takes the values of tensors that were given other memory, or replaced, where most change in place."""
        if self._current_signature() != self._signature:
            self._require_ties()
            for tensor, view in self._bound:
                values, tensor.data = tensor.data, view
                if not self._adopt(tensor, values):
                    for store, key, _ in filter(lambda place: place[2] is tensor, self._places):
                        store[key] = values.clone()
            self._signature = self._current_signature()
        for store, key, tensor in self._places:
            if key not in store or store[key] is not tensor:
                if self._adopt(tensor, store[key] if key in store else None):
                    store[key] = tensor

    def _require_ties(self) -> None:
        """PyTorch would train the two apart from now on, but θ has one place for both."""
        for alias in self._aliases:
            tensor, owner = alias.tensor, alias.owner
            is_tied = tensor.data_ptr() == owner.data_ptr() + alias.offset * tensor.element_size()
            if not is_tied and tensor.requires_grad and id(tensor) in self._names:
                raise Refusal(f"{self._names[id(tensor)]} shares its memory with {self._names[id(owner)]}, but training"
                              " assigns to the data of one of them, which unties them in PyTorch: change it in place,"
                              " as with weight.data.copy_(values), or give each its own memory from the start")

    def _adopt(self, tensor: Tensor, values: Tensor | None) -> bool:
        """Returns False if an encoded tensor has another shape now, and so becomes a part of the learner's state."""
        if values is not None and values.shape == tensor.shape:
            if values.data_ptr() != tensor.data_ptr():
                tensor.data.copy_(values.data)
            return True
        if id(tensor) not in self._names or any(part.tensor is tensor for part in self.parts if part.role == "ENCODED"):
            return False
        raise Refusal(f"training changes the shape of {self._names[id(tensor)]} from {list(tensor.shape)} to"
                      f" {None if values is None else list(values.shape)}: call the module on a batch before you return"
                      " it, or register the buffer with persistent=False if it need not be saved")


def converted(values: Tensor, device: torch.device | None) -> Tensor:
    """Moves values to the device, and gives floats the type of θ."""
    return values.to(device or "cpu", _type_in_use(values))


def move_attributes(tensors: Iterable[Tensor], device: torch.device | None) -> None:
    """Moves what `module.to` leaves behind. A module that was on a GPU arrives with all its tensors on the CPU."""
    for tensor in tensors:
        if is_dense(tensor) and tensor.device != torch.device(device or "cpu"):
            tensor.data = tensor.data.to(device or "cpu")


def _type_in_use(tensor: Tensor) -> torch.dtype:
    return torch.float32 if tensor.is_floating_point() else tensor.dtype


def _bytes_in_use(tensor: Tensor) -> int:
    return tensor.numel() * (4 if tensor.is_floating_point() else tensor.element_size())


def _role(entry: Entry) -> str | None:
    """Returns None for a tensor whose values θ cannot hold as they are."""
    tensor = entry.tensor
    if not tensor.is_floating_point():
        return None
    if entry.parameter is not None:
        return "TRAINED" if tensor.requires_grad else "FROZEN"
    # Sums of the -inf or -1e9 of a mask, or of an observer's first bounds, would not stay finite.
    return _STATISTICS.get(entry.key, "BUFFER" if tensor.abs().max() < 1e4 else None)


def _require_supported(entry: Entry) -> None:
    if torch.nn.parameter.is_lazy(entry.tensor):
        raise Refusal(f"{entry.name} has no shape yet: call a lazy module on a batch before you return it")
    if entry.tensor.is_complex() and entry.tensor.requires_grad:
        raise Refusal(f"{entry.name} is complex: store it as real numbers, and use torch.view_as_complex")
