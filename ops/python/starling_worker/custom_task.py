"""Computes the loss of a custom task, whose samples have any form. docs/own-models-reference.md has the rules."""
from __future__ import annotations

import inspect
from typing import Any, Mapping, Sequence

import torch
from torch import Tensor
from torch.utils._pytree import tree_flatten
from torch.utils.data import default_collate

from . import Refusal
from .instance import Instance


def collate(samples: Sequence[Any]) -> Any:
    """Like `default_collate`, which would transpose the lists of numbers that a tokenizer returns."""
    try:
        return default_collate(list(map(_with_tensors, samples)))
    except RuntimeError as error:
        raise Refusal(f"the samples make no batch ({error}): pass a collate_fn that pads them") from None


def _with_tensors(sample: Any) -> Any:
    if isinstance(sample, Mapping):
        return {key: _with_tensors(value) for key, value in sample.items()}
    if _are_numbers(sample):
        return torch.tensor(sample)
    return list(map(_with_tensors, sample)) if type(sample) in (tuple, list) else sample


def _are_numbers(value: Any) -> bool:
    return isinstance(value, list) and bool(value) and (all(isinstance(each, (int, float)) for each in value)
                                                        or all(map(_are_numbers, value)))


class CustomTask:
    """Calls one instance on collated batches."""

    def __init__(self, name: str, instance: Instance) -> None:
        self._name, self._instance = name, instance
        # What torch.compile returns takes any arguments.
        self._signature = inspect.signature(getattr(instance.module, "_orig_mod", instance.module).forward)

    def loss(self, batch: Any) -> tuple[Any, Tensor]:
        """Returns the module's output, and the mean loss."""
        own_loss = self._instance.loss
        if isinstance(batch, Mapping):
            keywords = self._keywords(batch)
            output, target = self._call([] if keywords else [batch], keywords), batch
        else:
            parts = batch if isinstance(batch, (tuple, list)) else [batch]
            output, target = self._call(parts if own_loss is None else parts[:-1] or parts, {}), parts[-1]
        if own_loss is None:
            return output, self._loss_in(output)
        loss = own_loss(output, target)
        if not isinstance(loss, Tensor):
            raise Refusal(f"the loss must return a tensor, but returned {type(loss).__name__}")
        return output, loss.mean()

    def metric_arguments(self, output: Any, batch: Any) -> tuple[Any, Any]:
        """Returns the output without a loss that the module has computed, and the target."""
        if isinstance(output, Mapping):
            rest = [output["logits"]] if "logits" in output else [output[key] for key in output if key != "loss"]
        else:
            rest = list(output) if isinstance(output, (tuple, list)) else [output]
            rest = rest[1:] if self._instance.loss is None else rest
        if not rest:
            raise Refusal(f"{self._name} returns only its loss, but a metric needs its output: return (loss, output),"
                          " or give the metric no parameter but loss")
        if isinstance(batch, Mapping):
            return rest[0], batch["labels"] if "labels" in batch else {
                key: value for key, value in batch.items() if isinstance(value, Tensor)}
        return rest[0], batch[-1] if isinstance(batch, (tuple, list)) else batch

    def _keywords(self, batch: Mapping[str, Any]) -> dict[str, Any]:
        """Texts, such as the name of a client, reach only a parameter of their name."""
        declared = self._signature.parameters
        takes_more = any(each.kind is each.VAR_KEYWORD for each in declared.values())
        return {key: value for key, value in batch.items()
                if key in declared or takes_more and not isinstance(next(iter(tree_flatten(value)[0]), None), str)}

    def _call(self, inputs: Sequence[Any], keywords: Mapping[str, Any]) -> Any:
        try:
            self._signature.bind(*inputs, **keywords)
        except TypeError as error:
            given = f"the keys {', '.join(keywords)}" if keywords else f"{len(inputs)} arguments"
            hint = "" if keywords or self._instance.loss is not None else (
                ". Without 'loss', it gets the target too, and must return the loss. For classes, a sample needs one"
                " label, such as the argmax of a one-hot vector")
            raise Refusal(f"{self._name} cannot be called with {given} of a batch: {error}{hint}") from None
        return self._instance(*inputs, **keywords)

    def _loss_in(self, output: Any) -> Tensor:
        named = output.get("loss") if isinstance(output, Mapping) else getattr(output, "loss", None)
        if isinstance(named, Tensor):
            return named.mean()
        first = output[0] if isinstance(output, (tuple, list)) and output else output
        if isinstance(first, Tensor) and not first.ndim:
            return first
        raise Refusal(f"the samples have no single label, and {self._name} returns no loss: pass 'loss', or return a"
                      " scalar or a dict with the key 'loss'. A model of Transformers does so if the samples have"
                      " 'labels'")
