"""Moves Lightning's counters and schedulers to the group's step, as a checkpoint of that step would."""
from __future__ import annotations

import math
from typing import Any

from ._fit import Fit, quiet_schedulers, warn_of_schedule


class PendingSkip:
    """Skips once it is known how many steps a batch makes. Under manual optimization, only training shows that.

    The member then first trains up to its first step, and assumes that all batches make as many steps.
    """

    def __init__(self, trainer: Any, fit: Fit) -> None:
        self._fit, self._first_global_step, self._batches = fit, trainer.global_step, 0

    def on_batch_start(self, trainer: Any, module: Any) -> bool:
        """Returns whether the trainer is now at the group's step."""
        if module.automatic_optimization:
            _skip(trainer, module, self._fit, trainer.global_step, 1, 1)
        elif self._batches and (steps := self._fit.member.stats()["steps"]):
            _skip(trainer, module, self._fit, trainer.fit_loop.epoch_loop.total_batch_idx, steps / self._batches,
                  (trainer.global_step - self._first_global_step) / self._batches)
        else:
            self._batches += 1
            return False
        return True


def _skip(trainer: Any, module: Any, fit: Fit, own_step: int, member_steps: float, global_steps: float) -> None:
    """Makes the batch that is starting the first batch of the group's step.

    A step here is a batch, or several accumulated ones. It adds `member_steps` to the member's count, and
    `global_steps` to Lightning's, which includes the steps of all optimizers.
    """
    batches, accumulated = trainer.num_training_batches, trainer.accumulate_grad_batches
    epoch_steps = math.ceil(batches / accumulated) if math.isfinite(batches) else math.inf
    has_max_steps = trainer.max_steps >= 0 and global_steps > 0
    total_steps = min(math.ceil(trainer.max_steps / global_steps) if has_max_steps else math.inf,
                      trainer.max_epochs * epoch_steps if trainer.max_epochs > 0 else math.inf)
    if (group_step := fit.step_to_skip_to(own_step, total_steps, member_steps)) is None:
        return
    configs = [each for each in trainer.lr_scheduler_configs if module.automatic_optimization
               and not each.reduce_on_plateau and (each.interval == "step" or math.isfinite(batches))]
    if len(configs) < len(trainer.lr_scheduler_configs):
        warn_of_schedule("a scheduler that follows a metric, the module's own calls, or epochs of unknown length")
    elif total_steps == math.inf and trainer.max_epochs > 0:
        warn_of_schedule("epochs of unknown length")

    with quiet_schedulers():
        for step in range(own_step, group_step):
            epoch, index = int(step // epoch_steps), int(step % epoch_steps)
            ends_epoch = index + 1 == epoch_steps
            _set_steps(trainer, module, round((step + 1) * global_steps))
            for config in configs:
                count = min((index + 1) * accumulated, batches) if config.interval == "step" else epoch + 1
                if (config.interval == "step" or ends_epoch) and count % config.frequency == 0:
                    module.lr_scheduler_step(config.scheduler, None)
            if ends_epoch:
                _set_epoch(trainer, epoch + 1)
    trainer.fit_loop.epoch_loop._batches_that_stepped = group_step
    if math.isfinite(batches):
        _set_batch(trainer, int(group_step % epoch_steps) * accumulated)


def _set_steps(trainer: Any, module: Any, steps: int) -> None:
    loop = trainer.fit_loop.epoch_loop
    tracker = (loop.automatic_optimization.optim_progress.optimizer.step if module.automatic_optimization
               else loop.manual_optimization.optim_step_progress).total
    _advance(tracker, steps - tracker.completed)


def _set_epoch(trainer: Any, epoch: int) -> None:
    progress, skipped = trainer.fit_loop.epoch_progress, epoch - trainer.current_epoch
    _advance(progress.current, skipped)
    _advance(progress.total, skipped)


def _set_batch(trainer: Any, index: int) -> None:
    """The epoch ends after as many batches as it has left. They are the first ones of the loader."""
    progress, batches = trainer.fit_loop.epoch_loop.batch_progress, trainer.num_training_batches
    _advance(progress.current, index + 1 - progress.current.ready)
    _advance(progress.total, trainer.current_epoch * batches + index + 1 - progress.total.ready)
    progress.is_last_batch = index + 1 == batches
    fetcher = trainer.fit_loop._data_fetcher
    fetcher.fetched, fetcher.done = index + 1, progress.is_last_batch


def _advance(tracker: Any, count: int) -> None:
    for name in ("ready", "started", "processed", "completed"):
        if hasattr(tracker, name):
            setattr(tracker, name, getattr(tracker, name) + count)
