"""The trainer's part in telling a diverged model from a loaded one, and in recovering from it."""
from __future__ import annotations

import contextlib
import functools
import logging
import math
from typing import Any, Callable, Sequence

from ._errors import StarlingError
from ._log import LOG
from ._optimizers import optimizers_and_wrappers, parameters_of

# The keys under which the optimizers of PyTorch and Transformers keep sums of gradients.
MOMENTS = ("momentum_buffer", "exp_avg", "exp_avg_sq", "max_exp_avg_sq", "exp_inf", "square_avg", "grad_avg",
           "acc_delta", "sum", "row_var", "col_var", "variance", "exp_avg_sq_row", "exp_avg_sq_col")
# One failure proves nothing: a node that falls silent during a reset lets the trainer step with half of the model.
MAX_FAILED_RESETS = 3


class Resets:
    """Keeps the gradients of diverged weights from the healthy model that has replaced them."""

    def __init__(self, optimizers: Sequence[Any] = ()) -> None:
        self.count = 0
        # The optimizers that have not stepped since. Their backward pass may have begun with the diverged weights.
        self.behind: set[int] = set()
        self._optimizers = optimizers
        # The optimizers that are known to create missing state in a step.
        self._lazy = {id(each) for each in optimizers_and_wrappers(optimizers) if not any(_states_of(each))}
        self._recovering: int | None = None
        self._was_repaired = True
        self._failures = [0] * len(optimizers)

    def before_step(self, count: int, stepping: int | None) -> bool:
        """Takes the node's count of resets, and returns whether it has changed."""
        is_new, self.count = count != self.count, count
        if is_new:
            self.behind = set(range(len(self._optimizers)))
            self._forget_gradients(self._optimizers)
        elif stepping is not None and stepping in self.behind:
            self._forget_gradients([self._optimizers[stepping]])
        self._recovering = stepping if stepping in self.behind else None
        self._was_repaired = self._recovering is None or _is_finite(self._trained(self._recovering))
        self.behind -= {stepping}
        return is_new

    def after_step(self) -> None:
        """Raises an error if an optimizer's first step after a reset keeps spoiling the weights."""
        index, self._recovering = self._recovering, None
        if index is None:
            return
        parameters = self._trained(index)
        # Only a closure computes gradients within this step.
        is_bad_batch = self._was_repaired and not _is_finite([each.grad for each in parameters])
        has_failed = not _is_finite(parameters) and not is_bad_batch
        self._failures[index] = self._failures[index] + 1 if has_failed else 0
        if self._failures[index] >= MAX_FAILED_RESETS:
            raise StarlingError(
                f"this member cannot recover from its divergence: {MAX_FAILED_RESETS} times in a row it took a healthy "
                f"model, and after the next step of {type(self._optimizers[index]).__name__} a parameter held NaN or "
                "infinity that the batch had not caused. The optimizer keeps such values outside its state, or "
                "the parameter is not shared. Restart the script, which then takes the group's model")

    def _trained(self, index: int) -> list[Any]:
        """A frozen parameter, such as an attention mask, may hold infinities on purpose."""
        return [each for each in parameters_of(self._optimizers[index]) if each.requires_grad]

    def _forget_gradients(self, optimizers: Sequence[Any]) -> None:
        """Zeroes the gradients and the moments. Other state is kept if it is finite."""
        for optimizer in optimizers_and_wrappers(optimizers):
            for parameter in parameters_of(optimizer):
                if parameter.grad is not None:
                    parameter.grad.detach().zero_()
            for state in _states_of(optimizer):
                spoiled = [key for key in state if key not in MOMENTS and not _is_finite(state[key])]
                if spoiled and id(optimizer) in self._lazy:
                    state.clear()
                else:
                    _zero(state, [*MOMENTS, *spoiled])


def _zero(state: dict[Any, Any], keys: Sequence[Any]) -> None:
    moments = [state[key] for key in keys if hasattr(state.get(key), "zero_")]
    for moment in moments:
        moment.detach().zero_()
    if moments and "exp_avg" in state and "step" in state:
        state["step"] *= 0  # Adam's bias correction must begin again too.


def _states_of(optimizer: Any) -> list[dict[Any, Any]]:
    return [each for each in getattr(optimizer, "state", {}).values() if isinstance(each, dict)]


def _is_finite(value: Any) -> bool:
    """Looks only at this process's shard of a DTensor, because the other ranks do not take part."""
    if isinstance(value, (list, tuple, dict)):
        return all(map(_is_finite, value.values() if isinstance(value, dict) else value))
    if hasattr(value, "isfinite"):
        local = getattr(value, "_local_tensor", value)
        return bool((local._values() if local.is_sparse else local).isfinite().all())
    return not isinstance(value, float) or math.isfinite(value)


class _LoadHook:
    """A hook of `load_state_dict`."""

    def __init__(self, on_load: Callable[[], None]) -> None:
        self._on_load = on_load

    def __call__(self, *_: Any) -> None:
        self._on_load()

    def __reduce__(self) -> Any:
        """A copied or pickled module gets a hook that does nothing, and that loads without this package."""
        return functools.partial, (LOG.log, logging.NOTSET, "%s %s")


def watch_loads(model: Any, before: Callable[[], None], after: Callable[[], None],
                cleanup: contextlib.ExitStack) -> None:
    """Calls the functions when `load_state_dict` reaches a trained part of a PyTorch module, until `cleanup`."""
    for module in model.modules() if hasattr(model, "modules") else []:
        if any(parameter.requires_grad for parameter in module.parameters(recurse=False)):
            with contextlib.suppress(RuntimeError):  # A scripted module takes no hooks.
                cleanup.enter_context(module.register_load_state_dict_post_hook(_LoadHook(after)))
                cleanup.enter_context(module._register_load_state_dict_pre_hook(_LoadHook(before)))
