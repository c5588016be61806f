"""Finds the optimizer inside wrappers, reads its state, and hooks its step."""
from __future__ import annotations

import contextlib
import functools
import sys
import types
from typing import Any, Callable, Iterator

# The attributes in which Accelerate, Lightning, Opacus and sharpness-aware optimizers keep the one that they wrap.
INNER_ATTRIBUTES = ("optimizer", "_optimizer", "original_optimizer", "base_optimizer")


def unwrapped_optimizers(given: Any) -> list[Any]:
    """Returns the distinct innermost optimizers of one optimizer, a list of them, or None.

    Only the innermost step changes the parameters: a wrapper skips it while gradients accumulate or overflow.
    """
    return list({id(layers[-1]): layers[-1] for layers in _layers(given)}.values())


def optimizers_and_wrappers(given: Any) -> list[Any]:
    """Returns the distinct optimizers, with their wrappers and all optimizers that they hold. Each may have state."""
    outer = [each for layers in _layers(given) for each in layers]
    held = [each for optimizer in outer for each in vars(optimizer).values() if hasattr(each, "param_groups")]
    return list({id(each): each for each in outer + held}.values())


def _layers(given: Any) -> Iterator[list[Any]]:
    """Yields each optimizer as a list from the outermost wrapper to the innermost optimizer."""
    for optimizer in [] if given is None else given if isinstance(given, (list, tuple)) else [given]:
        if not hasattr(optimizer, "param_groups"):
            raise TypeError(f"the optimizer is a {type(optimizer).__name__}, but must be a torch.optim.Optimizer")
        layers = [optimizer]
        while inner := [each for name in INNER_ATTRIBUTES
                        if hasattr(each := vars(layers[-1]).get(name), "param_groups") and each not in layers]:
            layers.append(inner[0])
        yield layers


def parameters_of(optimizer: Any) -> list[Any]:
    return [each for group in optimizer.param_groups for each in group["params"]]


def steps_in_state(optimizer: Any) -> int:
    """Returns the steps that the optimizer's state counts, or 1 for a state without a count, such as momentum."""
    states = [state for state in getattr(optimizer, "state", {}).values() if isinstance(state, dict) and state]
    return max((int(state.get("step", 1)) for state in states), default=0)


def is_capturing() -> bool:
    """Whether a CUDA graph is being captured, during which no value can be read from the GPU."""
    cuda = sys.modules["torch"].cuda
    return bool(cuda.is_initialized() and cuda.is_current_stream_capturing())


def _is_skipped(optimizer: Any) -> bool:
    """GradScaler calls a fused optimizer even after an overflow, and sets `found_inf` to make it change nothing."""
    found_inf = getattr(optimizer, "found_inf", None)
    return found_inf is not None and not is_capturing() and bool(found_inf)


@contextlib.contextmanager
def hooked(optimizer: Any, before: Callable[[], None], after: Callable[[], None]) -> Iterator[None]:
    """Calls `before` and `after` around each `optimizer.step()` within the block.

    A step that GradScaler skips calls only `after`, which must ignore a call without `before`.
    """
    if hasattr(optimizer, "_optimizer_step_pre_hooks"):
        with optimizer.register_step_pre_hook(lambda *_: None if _is_skipped(optimizer) else before()), \
                optimizer.register_step_post_hook(lambda *_: after()):
            yield
        return

    # PyTorch 1.13 has no step hooks.
    def around(step: Callable[[], Any]) -> Any:
        before()
        result = step()
        after()
        return result

    with wrapped(optimizer, "step", around):
        yield


@contextlib.contextmanager
def wrapped(optimizer: Any, name: str, around: Callable[[Callable[[], Any]], Any]) -> Iterator[None]:
    """Passes each call of the optimizer's method within the block to `around`, which must make it."""
    original, was_replaced = getattr(optimizer, name), name in vars(optimizer)
    active = [around]

    # Schedulers need `step` to be a bound method with the original's attributes.
    @functools.wraps(original)
    def call(_: Any, *args: Any, **kwargs: Any) -> Any:
        return active[0](lambda: original(*args, **kwargs)) if active else original(*args, **kwargs)

    setattr(optimizer, name, method := types.MethodType(call, optimizer))
    try:
        yield
    finally:
        # A scheduler may have wrapped the method since. It then stays in place, and only calls the original.
        active.clear()
        if vars(optimizer).get(name) is method:
            if was_replaced:
                setattr(optimizer, name, original)
            else:
                delattr(optimizer, name)
