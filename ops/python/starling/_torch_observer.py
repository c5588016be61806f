"""Decides when the training of a PyTorch module is audited."""
from __future__ import annotations

import contextlib
from typing import Any, Sequence

from ._errors import StarlingError
from ._optimizers import is_capturing
from ._steps import Observer
from ._torch_audit import Audit
from ._torch_evaluation import EvaluationWeights
from ._torch_loaded import load_signs
from ._torch_parameters import TorchParameters
from ._torch_selection import Selection
from ._torch_wrappers import reshard

AUDIT_PERIOD_STEPS = 32


class TorchObserver(Observer):
    """Audits at `join`, at the first step and every 32nd, when a parameter group is added, and at the end."""

    def __init__(self, selection: Selection, parameters: TorchParameters, optimizers: Sequence[Any],
                 ranks: int) -> None:
        self.load_signs = load_signs(selection.trained)
        self._model = selection.model
        self._parameters = parameters
        self._optimizers = optimizers
        self._evaluation = EvaluationWeights(selection.trained, parameters.state_copies)
        self._audit = Audit(selection, optimizers, ranks)
        self._group_counts = [0] * len(optimizers)

    def watch(self, cleanup: contextlib.ExitStack) -> None:
        self._evaluation.watch(cleanup)

    def review(self, stepping: Any = None) -> None:
        self._group_counts = [len(optimizer.param_groups) for optimizer in self._optimizers]
        if self._audit.has_changed(stepping):
            self._audit.check(stepping)
            # Without all optimizers, no moment is known at which the other tensors have no backward pass pending.
            self._parameters.set_tracked(not self._audit.lacks_optimizers())
            if len(self._optimizers) > 1:
                self._parameters.set_owners(self._audit.owners())

    def before_step(self, optimizer: int) -> None:
        if is_capturing():
            raise StarlingError("optimizer.step() cannot be captured in a CUDA graph, because a replay would not "
                                "gossip: capture only the forward and the backward pass")
        self._parameters.note_step(optimizer)
        if self._evaluation.is_interrupted:
            self._evaluation.resume(self._optimizers[optimizer])
        if len(self._optimizers[optimizer].param_groups) != self._group_counts[optimizer]:
            self.review(self._optimizers[optimizer])

    def after_step(self, optimizer: Any, steps: int) -> None:
        self._audit.note_gradients(optimizer, steps)
        if steps & (steps - 1) == 0:  # An optimizer creates its state in its first steps: look at 1, 2, 4 and so on.
            self._parameters.state_copies.review(steps)
        if steps == 1 or steps % AUDIT_PERIOD_STEPS == 0:
            self._audit.check_ddp()
            self.review(optimizer)

    def before_mean(self) -> None:
        self._evaluation.install()

    def conclude(self, steps: int) -> None:
        reshard(self._model)
        self._audit.check(None)
        self._audit.check_hooks(steps)
        if steps:
            self._audit.report_unused(self._optimizers)
