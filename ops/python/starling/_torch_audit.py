"""Warns of training that does not match what the member shares."""
from __future__ import annotations

import gc
from typing import Any, Iterable, Sequence

import torch
from torch import Tensor, nn

from ._log import LOG, listed
from ._optimizers import parameters_of
from ._torch_selection import Selection
from ._torch_tensors import entries, named_modules

# A parameter, such as a rarely chosen expert, may go without a gradient for a while.
UNUSED_AFTER_STEPS = 256


class Audit:
    """Compares the optimizers' parameters with the shared ones. Each tensor is reported once for each reason."""

    def __init__(self, selection: Selection, optimizers: Sequence[Any], ranks: int) -> None:
        """`ranks` is the number of processes that act as this member."""
        self._selection = selection
        self._ranks = ranks
        self._optimizers = optimizers
        self._shared = {id(entry.tensor): entry for entry in selection.trained}
        # These include excluded parameters, and those that lie in the memory of a shared one.
        self._known = {id(each): each for each in selection.model.parameters() if each.requires_grad}
        self._unused = dict(self._shared)
        self._reported: set[tuple[str, str]] = set()
        self._modules = list(selection.model.modules())
        self._signatures: dict[int, list[int]] = {}
        self._has_looked_for_ddp = False

    def has_changed(self, stepping: Any) -> bool:
        """Returns whether other tensors are trained than at this optimizer's last call. It is cheaper than `check`."""
        signature = [id(each) * each.requires_grad for module in self._modules
                     for each in module._parameters.values() if each is not None]
        signature += [len(module._modules.items()) for module in self._modules]
        for optimizer in self._optimizers:
            signature += map(id, parameters_of(optimizer))
        previous, self._signatures[id(stepping)] = self._signatures.get(id(stepping)), signature
        return signature != previous

    def check(self, stepping: Any) -> None:
        """Names the tensors that are trained but not shared, and those that are shared but frozen or in no optimizer.

        With several optimizers, a tensor may be frozen except around its own optimizer's step, as in a GAN. So only
        the tensors of `stepping`, the optimizer that steps or None, then count as frozen.
        """
        names: dict[int, str] = {}
        candidates: dict[int, Tensor] = {}
        excluded = set()
        for entry in entries(self._selection.model):
            if entry.parameter is not None:
                names.setdefault(id(entry.parameter), entry.name)
                candidates[id(entry.parameter)] = entry.parameter
                if self._selection.exclusion.matches(entry.name):
                    excluded.add(id(entry.parameter))
        self._warn("are shared but no longer part of the model: load a checkpoint before join, or without assign=True",
                   (entry.name for key, entry in self._shared.items() if key not in names))
        optimized, may_be_frozen = set(), set()
        for optimizer in self._optimizers:
            for number, group in enumerate(optimizer.param_groups):
                for index, each in enumerate(group["params"]):
                    names.setdefault(id(each), f"param_groups[{number}][{index}] of shape {list(each.shape)}")
                    candidates[id(each)] = each
                    optimized.add(id(each))
                    if optimizer is not stepping and len(self._optimizers) > 1:
                        may_be_frozen.add(id(each))
        self._warn("are trained but not shared, so the members' models drift apart. Only parameters of the model that "
                   "require a gradient at join are shared: leave, and join a new group",
                   (names[key] for key, each in candidates.items()
                    if each.requires_grad and each.numel() and key not in self._known and key not in excluded))
        self._warn("are shared but never trained, because they are frozen or in no optimizer that join was given: "
                   "pass all optimizers, or freeze them before join",
                   (entry.name for key, entry in self._shared.items()
                    if not (entry.tensor.requires_grad or key in may_be_frozen)
                    or (self._optimizers and key not in optimized)))

    def lacks_optimizers(self) -> bool:
        """Returns whether `join` was given optimizers, but none for some shared parameter."""
        optimized = {id(each) for optimizer in self._optimizers for each in parameters_of(optimizer)}
        return bool(self._optimizers) and not optimized.issuperset(self._shared)

    def note_gradients(self, optimizer: Any, steps: int) -> None:
        """Notes which parameters are in use, after each of the optimizer's steps. Soon none is left to look at."""
        if self._unused and optimizer is not None:
            self._unused = {key: entry for key, entry in self._unused.items() if entry.tensor.grad is None}
            if steps == UNUSED_AFTER_STEPS:
                self.report_unused([optimizer])

    def report_unused(self, optimizers: Sequence[Any]) -> None:
        unused = [self._unused.pop(id(each)) for optimizer in optimizers for each in parameters_of(optimizer)
                  if id(each) in self._unused]
        self._warn("are shared but never trained, because no step has seen a gradient for them: if they are unused, "
                   "freeze them before join", (entry.name for entry in unused if entry.tensor.requires_grad))

    def check_hooks(self, steps: int) -> None:
        """Reports a model that was trained by steps that the member did not see."""
        if steps == 0:
            self._warn("have gradients, but the member has seen no step, so it has not gossiped: pass join the "
                       "optimizer that steps, or wrap each update in step()",
                       (entry.name for entry in self._shared.values() if entry.tensor.grad is not None))

    def check_ddp(self) -> None:
        """Looks once for a wrapper, which Accelerate may add after `join`. Only the garbage collector knows of that."""
        if self._has_looked_for_ddp or not torch.distributed.is_available() or not torch.distributed.is_initialized():
            return
        self._has_looked_for_ddp = True
        for wrapper in gc.get_objects():
            if issubclass(type(wrapper), nn.parallel.DistributedDataParallel) and hasattr(wrapper, "reducer"):
                size = wrapper.process_group.size()
                if size > self._ranks and any(id(each) in self._shared for each in wrapper.parameters()):
                    LOG.warning(
                        "starling: the model is wrapped in DistributedDataParallel across %d processes, but this "
                        "member has %d. So gossip drives the replicas apart, each step waits for all of them, and one "
                        "failure stops all. Remove the wrapper, or keep it inside each machine and pass its "
                        "process_group to join on every rank. Under torchrun, Accelerate and the Transformers Trainer "
                        "add the wrapper themselves: use starling-run instead", size, self._ranks)
                    return

    def owners(self) -> list[frozenset[int]]:
        """Returns, for each mixed tensor, the indices of the optimizers that train it.

        A tensor without an optimizer, such as a running mean, belongs to those of the nearest module that has some.
        """
        members = [{id(each) for each in parameters_of(optimizer)} for optimizer in self._optimizers]
        modules = dict(named_modules(self._selection.model))

        def of(tensors: Iterable[Tensor]) -> frozenset[int]:
            identities = set(map(id, tensors))
            return frozenset(index for index, each in enumerate(members) if not identities.isdisjoint(each))

        result = []
        for entry in [*self._selection.trained, *self._selection.statistics]:
            owners, path = of([entry.tensor]), entry.name.split(".")
            while not owners and path:
                path.pop()
                if (module := modules.get("".join(f"{name}." for name in path))) is not None:
                    owners = of(module.parameters())
            result.append(owners)
        return result

    def _warn(self, reason: str, names: Iterable[str]) -> None:
        if new := [name for name in names if (reason, name) not in self._reported]:
            self._reported.update((reason, name) for name in new)
            LOG.warning("starling: the parameters %s %s", listed(new), reason)
