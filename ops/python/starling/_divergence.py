"""The trainer's part in telling a diverged model from a loaded one, and in recovering from it."""
from __future__ import annotations

import contextlib
import functools
import logging
from typing import Any, Callable, Sequence

from ._log import LOG

# The keys under which PyTorch's optimizers keep sums of gradients.
MOMENTS = ("momentum_buffer", "exp_avg", "exp_avg_sq", "max_exp_avg_sq", "exp_inf", "square_avg", "grad_avg",
           "acc_delta", "sum", "row_var", "col_var", "variance")


def forget_gradients(optimizers: Sequence[Any]) -> None:
    """Zeroes the gradients and the moments that diverged weights have caused. Other state is kept."""
    for optimizer in optimizers:
        for parameter in (each for group in optimizer.param_groups for each in group["params"]):
            if parameter.grad is not None:
                parameter.grad.detach().zero_()
        for state in (each for each in getattr(optimizer, "state", {}).values() if isinstance(each, dict)):
            moments = [state[key] for key in MOMENTS if hasattr(state.get(key), "zero_")]
            for moment in moments:
                moment.detach().zero_()
            if moments and "exp_avg" in state and "step" in state:
                state["step"] *= 0  # Adam's bias correction must begin again too.


class Resets:
    """Keeps the gradients of diverged weights from the healthy model that has replaced them."""

    def __init__(self) -> None:
        self.count = 0
        # The optimizers that have not stepped since. Their backward pass may have begun with the diverged weights.
        self.behind: set[int] = set()

    def before_step(self, count: int, optimizers: Sequence[Any], stepping: int | None) -> bool:
        """Takes the node's count of resets, and returns whether it has changed."""
        is_new, self.count = count != self.count, count
        if is_new:
            self.behind = set(range(len(optimizers)))
            forget_gradients(optimizers)
        elif stepping is not None and stepping in self.behind:
            forget_gradients([optimizers[stepping]])
        self.behind -= {stepping}
        return is_new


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
