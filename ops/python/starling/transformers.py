"""Gossip training with the Trainer of Hugging Face Transformers. The manual is docs/frameworks.md.

    trainer = Trainer(model, args, callbacks=[starling.transformers.GossipCallback(group="lora")], ...)
"""
from __future__ import annotations

import functools
import inspect
import math
import os
from typing import Any, Callable

try:
    from transformers import Trainer, TrainerCallback
    from transformers.trainer_utils import has_length
except ImportError as error:
    raise ImportError("starling.transformers needs Transformers: pip install 'transformers[torch]'") from error

from ._errors import StarlingError
from ._fit import Fit, check_options, quiet_schedulers, require_single_process, warn_of_schedule, warn_of_shared_gpu
from ._loaders import replaced
from ._member import Member

__all__ = ["GossipCallback"]

# The member's key among the callback states of trainer_state.json. Under the class's name,
# restore_callback_states_from_checkpoint would replace the callback, and so lose this process's options.
STATE_KEY = "starling"


class GossipCallback(TrainerCallback):
    """Makes the process a member of a group during `Trainer.train`.

    The callback joins when training starts, gives each member other batches, keeps the member's state in the Trainer's
    checkpoints, logs staleness and traffic, and ends with the members' mean in the model and the final checkpoint.
    It logs `gossip/size`, `gossip/progress`, `gossip/staleness_steps`, `gossip/bytes_sent` and `gossip/bytes_received`
    at the trainer's own interval, and leaves the group when training ends or fails.

    Gradient accumulation and autocast need no setting. Sharding follows the members as they come and go, and with equal
    seeds the members together see each example once per pass. Members that share an output folder lock the file
    `.starling.lock` in it, and each sets its `output_dir` to the folder that it has taken.
    A member that joins a running group, as after a restart, skips to the group's step, epoch and learning rate.

    Args:
        group: the group's name. It is required unless the launcher provides one, as for `starling.join`.
        shard: whether each member takes other batches of the training set. Pass False if each has its own data.
        finish_timeout: the longest wait in seconds for the other members at the end; by default unlimited.
        **options: further keywords of `starling.join`, such as `nodes`, `bind` and `min_members`.

    Attributes:
        member: the member of the current or latest `train`, or None before the first.

    The final mean:
        At `max_steps` or the last epoch, the mean precedes the last evaluation and the last checkpoint.
        With early stopping, each member decides for itself and waits for the others. The last checkpoint is then
            saved again.
        With `save_strategy="best"`, a checkpoint keeps the weights that earned its score, which may be one member's.
        With `load_best_model_at_end`, each member ends with its own best checkpoint, so their models may differ.
    """

    def __init__(self, group: str | None = None, *, shard: bool = True, finish_timeout: float | None = None,
                 **options: Any) -> None:
        check_options(finish_timeout, options)
        self.member: Member | None = None
        self._shard, self._finish_timeout, self._options = shard, finish_timeout, {"group": group, **options}
        self._fit: Fit | None = None
        self._skipped_epochs = 0.0
        self._requested_folders: dict[str, str] = {}

    def on_init_end(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        """Wraps `train`, because the Trainer has no event for an exception."""
        trainer = _calling_trainer()
        trainer.train = functools.update_wrapper(functools.partial(self._train, trainer.train), trainer.train)

    def _train(self, train: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        try:
            return train(*args, **kwargs)
        finally:
            self._leave()

    def on_train_begin(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        """Joins. The Trainer has restored the model and the optimizer by now."""
        require_single_process(args.world_size, "start the script with python or starling-run instead of torchrun")
        warn_of_shared_gpu(args.device.index, args.n_gpu)
        self._leave()  # auto_find_batch_size begins again after running out of memory.
        trainer = _calling_trainer()
        fit = self._fit = Fit(kwargs["model"], kwargs["optimizer"], state.stateful_callbacks.get(STATE_KEY),
                              self._finish_timeout, self._options)
        self.member = fit.member
        self._skip_to_group(fit, trainer, args, state, kwargs["train_dataloader"])
        if self._shard:
            loader = kwargs["train_dataloader"]
            fit.sharding.apply([getattr(loader, "base_dataloader", loader)])
        self._claim_folder(fit, args, state)
        # on_log would be too late: the log history and the reporting callbacks come first.
        fit.cleanup.enter_context(replaced(trainer, "log", functools.partial(_log, fit, trainer.log)))
        # As the last callback, this one sees whether another has stopped the training.
        handler = trainer.callback_handler
        handler.callbacks = sorted(handler.callbacks, key=lambda each: each is self)

    def _skip_to_group(self, fit: Fit, trainer: Any, args: Any, state: Any, loader: Any) -> None:
        """The Trainer stops at `max_steps`, which it also derives from a number of epochs."""
        self._skipped_epochs = 0.0
        if (step := fit.step_to_skip_to(state.global_step, state.max_steps)) is None:
            return
        skipped = step - state.global_step
        state.global_step = trainer._globalstep_last_logged = step
        if has_length(loader):
            self._skipped_epochs = skipped / math.ceil(len(loader) / args.gradient_accumulation_steps)
        if "metrics" in inspect.signature(trainer.lr_scheduler.step).parameters:
            warn_of_schedule("a scheduler that follows a metric")
            return
        with quiet_schedulers():
            for _ in range(skipped):
                trainer.lr_scheduler.step()

    def _claim_folder(self, fit: Fit, args: Any, state: Any) -> None:
        requested = self._requested_folders.get(args.output_dir, args.output_dir)
        folder = fit.claim(os.fspath(requested))
        if folder != os.fspath(args.output_dir):
            self._requested_folders[folder] = requested
            args.output_dir = folder
            best = state.best_model_checkpoint
            if best and os.path.realpath(os.path.dirname(best)) != os.path.realpath(folder):
                # The best checkpoint so far belongs to another member, which may delete it.
                state.best_metric = state.best_global_step = state.best_model_checkpoint = None

    def on_step_end(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        state.epoch += self._skipped_epochs
        self._before_save(args, state, control)

    def on_evaluate(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        self._before_save(args, state, control)

    def on_epoch_end(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        self._before_save(args, state, control)

    def _before_save(self, args: Any, state: Any, control: Any) -> None:
        """Handles each event that a checkpoint can follow."""
        if not self._fit:
            return
        self._fit.sharding.refresh()
        # The strategy "epoch" saves after the last step anyway.
        if control.should_training_stop and self._fit.finish(state.global_step) and args.save_strategy == "steps":
            control.should_save = True
        state.stateful_callbacks[STATE_KEY] = self._fit.member.state_dict()

    def on_train_end(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        has_loaded_best = args.load_best_model_at_end and state.best_model_checkpoint
        if self._fit and not has_loaded_best and self._fit.finish(state.global_step):
            # The data ended before max_steps, or a callback stopped the training after the last event above.
            if args.save_strategy in ("steps", "epoch"):
                state.stateful_callbacks[STATE_KEY] = self._fit.member.state_dict()
                trainer = _calling_trainer()
                trainer._save_checkpoint(trainer.model, trainer._trial)
        self._leave()

    def _leave(self) -> None:
        fit, self._fit = self._fit, None
        if fit:
            fit.cleanup.close()


def _log(fit: Fit, log: Callable[..., None], logs: dict[str, float], *args: Any, **kwargs: Any) -> None:
    if "loss" in logs:
        fit.member.report_loss(logs["loss"])
        logs.update(fit.metrics())
    log(logs, *args, **kwargs)


def _calling_trainer() -> Any:
    """Returns the Trainer that sent the current event. Transformers does not pass it to callbacks."""
    frame = inspect.currentframe()
    while frame:
        if isinstance(frame.f_locals.get("self"), Trainer):
            return frame.f_locals["self"]
        frame = frame.f_back
    raise StarlingError("GossipCallback was called outside a transformers.Trainer; use starling.join in other loops")
