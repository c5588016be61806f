"""Gossip training with PyTorch Lightning. The manual is docs/frameworks.md.

    trainer = Trainer(devices=1, callbacks=[starling.lightning.GossipCallback(group="resnet")])
"""
from __future__ import annotations

import contextlib
import importlib
import os
import signal
from typing import Any, Mapping

import torch

from ._fit import Fit, check_options, require_single_process, warn_of_shared_gpu
from ._job_record import FOLDER_VARIABLE
from ._lightning_skip import PendingSkip
from ._log import LOG
from ._member import Member

__all__ = ["GossipCallback"]


def _installed_packages() -> list[Any]:
    """Lightning has two import names with separate classes, and a trainer accepts only its own package's callbacks."""
    packages, failure = [], None
    for name in ("lightning.pytorch", "pytorch_lightning"):
        try:
            packages.append(importlib.import_module(name))
        except ImportError as error:
            failure = failure or error
    if not packages:
        raise ImportError("starling.lightning needs Lightning: pip install lightning") from failure
    return packages


def _callback_classes(*names: str) -> tuple[type, ...]:
    return tuple(getattr(package.callbacks, name) for package in _PACKAGES for name in names
                 if hasattr(package.callbacks, name))


_PACKAGES = _installed_packages()
_Callback: Any = type("Callback", _callback_classes("Callback"), {})


class GossipCallback(_Callback):
    """Makes the process a member of a group during `Trainer.fit`.

    The callback joins when training starts, gives each member other batches, keeps the member's state in Lightning's
    checkpoints, logs staleness and traffic, and ends with the members' mean in the model and the final checkpoint.
    It logs `gossip/size`, `gossip/progress`, `gossip/staleness_steps`, `gossip/bytes_sent` and `gossip/bytes_received`
    at the trainer's own interval, and leaves the group when training ends or fails.

    Gradient accumulation and autocast need no setting. Sharding follows the members as they come and go, and with equal
    seeds the members together see each example once per pass. Members that share an output folder lock the file
    `.starling.lock` in it, and each sets its `dirpath` to the folder that it has taken.
    A member that joins a running group, as after a restart, skips to the group's step, epoch and learning rate.
    The callback works with the packages `lightning` and `pytorch_lightning`.

    Args:
        group: the group's name. It is required unless the launcher provides one, as for `starling.join`.
        shard: whether each member takes other batches of the training loaders. Pass False if each has its own data.
        finish_timeout: the longest wait in seconds for the other members at the end; by default unlimited.
        **options: further keywords of `starling.join`, such as `nodes`, `bind` and `min_members`.

    Attributes:
        member: the member of the current or latest `fit`, or None before the first.

    The final mean:
        At `max_steps` or the last epoch, the mean precedes the last validation and the last checkpoint.
        With early stopping, each member decides for itself and waits for the others. The last checkpoint is then
            saved again.
        With `ModelCheckpoint` without `monitor`, and with `save_last`, the last file holds the mean, also between two
            saving intervals. With `monitor`, a file keeps the weights that earned its score, which may be one member's.
        With `WeightAveraging` or `StochasticWeightAveraging`, the result is the mean of the members' averaged weights.
            A member pauses during validation.
    """

    def __init__(self, group: str | None = None, *, shard: bool = True, finish_timeout: float | None = None,
                 **options: Any) -> None:
        check_options(finish_timeout, options)
        self.member: Member | None = None
        self._shard, self._finish_timeout, self._options = shard, finish_timeout, {"group": group, **options}
        self._fit: Fit | None = None
        self._state: dict[str, Any] = {}
        self._pause = contextlib.ExitStack()
        self._skip: PendingSkip | None = None
        self._requested_folders: dict[str, str] = {}

    def state_dict(self) -> dict[str, Any]:
        return dict(self._fit.member.state_dict()) if self._fit else self._state

    def load_state_dict(self, state_dict: dict[str, Any]) -> None:
        self._state = state_dict

    def setup(self, trainer: Any, pl_module: Any, stage: str) -> None:
        if stage != "fit":
            return
        require_single_process(trainer.world_size, "pass devices=1 and num_nodes=1, under Slurm also "
                               "plugins=LightningEnvironment(), and start the script once for each")
        if trainer.strategy.root_device.type == "cuda":
            warn_of_shared_gpu(trainer.strategy.root_device.index, torch.cuda.device_count())
        if trainer.loggers and (rank := _PACKAGES[0].utilities.rank_zero_only.rank):
            LOG.warning("starling: this member's loggers write nothing, because Lightning has read the rank %d from "
                        "RANK or Slurm's variables. To log on every member, leave out --first-rank, or set "
                        "lightning.pytorch.utilities.rank_zero_only.rank = 0 before the loggers are created", rank)
        # The consensus must follow other callbacks' changes to the weights, and precede the checkpoints.
        checkpoint = _callback_classes("Checkpoint")
        trainer.callbacks = sorted(trainer.callbacks, key=lambda each: (isinstance(each, checkpoint), each is self))

    def on_train_start(self, trainer: Any, pl_module: Any) -> None:
        """Joins. This is the first hook after Lightning has restored the optimizers."""
        state = self._state if trainer.global_step else None
        fit = self._fit = Fit(pl_module, list(trainer.optimizers), state or None, self._finish_timeout, self._options)
        self.member, self._skip = fit.member, PendingSkip(trainer, fit)
        for checkpoint in _model_checkpoints(trainer):
            self._claim_folder(fit, checkpoint)
        # Lightning does not call on_train_epoch_start for an epoch that it resumes.
        self.on_train_epoch_start(trainer, pl_module)

    def _claim_folder(self, fit: Fit, checkpoint: Any) -> None:
        requested = self._requested_folders.get(checkpoint.dirpath, checkpoint.dirpath)
        folder = fit.claim(str(requested))
        if folder != str(checkpoint.dirpath):
            self._requested_folders[folder] = requested
            checkpoint.dirpath = folder
            # A resumed callback lists the files of the member that wrote the checkpoint, which may delete them.
            checkpoint.best_k_models, checkpoint.best_model_score = {}, None
            checkpoint.best_model_path = checkpoint.kth_best_model_path = checkpoint.last_model_path = ""

    def on_train_epoch_start(self, trainer: Any, pl_module: Any) -> None:
        loop = trainer.fit_loop
        if self._fit and self._shard and self._fit.sharding.apply(list(loop._combined_loader.flattened)):
            # Lightning has made the iterators already. Making them again must not shift the script's random numbers.
            with _PACKAGES[0].utilities.seed.isolate_rng():
                iter(loop._data_fetcher)

    def on_train_batch_start(self, trainer: Any, pl_module: Any, batch: Any, batch_idx: int) -> None:
        """Skips ahead. Before the first batch, Lightning would still reset or restore its counters."""
        if self._skip and self._skip.on_batch_start(trainer, pl_module):
            self._skip = None

    def on_train_batch_end(self, trainer: Any, pl_module: Any, outputs: Any, batch: Any, batch_idx: int) -> None:
        if not self._fit:
            return
        self._fit.sharding.refresh()
        if trainer._logger_connector.should_update_logs:
            pl_module.log_dict(self._fit.metrics(), on_step=True, on_epoch=False, batch_size=1)
            if isinstance(outputs, Mapping) and outputs.get("loss") is not None:
                # Lightning has divided the loss by the number of accumulated batches.
                self._fit.member.report_loss(outputs["loss"].mean() * trainer.accumulate_grad_batches)
        # Finishing now lets the last validation score the consensus. Averaged weights arrive only in on_train_end,
        # and only there can a checkpoint be replaced that an earlier batch of this step has saved.
        if _is_last_batch(trainer) and not _weight_averagers(trainer) and not any(
                each._last_global_step_saved == trainer.global_step for each in _model_checkpoints(trainer)):
            self._fit.finish(trainer.global_step)

    def on_validation_start(self, trainer: Any, pl_module: Any) -> None:
        """Pauses, because callbacks swap averaged weights in for validation."""
        if self._fit:
            self._pause.enter_context(self._fit.member._paused())

    def on_validation_end(self, trainer: Any, pl_module: Any) -> None:
        self._pause.close()

    def on_train_end(self, trainer: Any, pl_module: Any) -> None:
        if not self._fit:
            return
        is_new = self._fit.finish(trainer.global_step)
        for averager in _weight_averagers(trainer):
            # WeightAveraging saves its own copy of the weights in place of the module's.
            if hasattr(averager._average_model, "module"):
                averager._average_model.module.load_state_dict(pl_module.state_dict())
        for checkpoint in _model_checkpoints(trainer):
            if is_new or checkpoint._last_global_step_saved != trainer.global_step:
                _save_final(trainer, checkpoint)
        self._leave()

    def on_exception(self, trainer: Any, pl_module: Any, exception: BaseException) -> None:
        # Lightning answers SIGTERM with the exit code 0, which starling-run would take for the end of training.
        if isinstance(exception, SystemExit) and trainer.received_sigterm and FOLDER_VARIABLE in os.environ:
            exception.code = exception.code or 128 + signal.SIGTERM
        self._leave()

    def teardown(self, trainer: Any, pl_module: Any, stage: str) -> None:
        if stage == "fit":
            self._leave()

    def _leave(self) -> None:
        if self._fit:
            with self._fit.cleanup:
                self._pause.close()
                self._state, self._fit, self._skip = self.state_dict(), None, None


def _is_last_batch(trainer: Any) -> bool:
    is_last_epoch = trainer.current_epoch + 1 == trainer.max_epochs
    ends_epoch = trainer.is_last_batch or trainer.fit_loop.batch_idx + 1 == trainer.num_training_batches
    return bool(0 <= trainer.max_steps <= trainer.global_step or is_last_epoch and ends_epoch)


def _weight_averagers(trainer: Any) -> list[Any]:
    classes = _callback_classes("WeightAveraging", "StochasticWeightAveraging")
    return [each for each in trainer.callbacks if isinstance(each, classes)]


def _model_checkpoints(trainer: Any) -> list[Any]:
    classes = _callback_classes("ModelCheckpoint")
    return [] if trainer.fast_dev_run else [each for each in trainer.callbacks if isinstance(each, classes)]


def _save_final(trainer: Any, checkpoint: Any) -> None:
    """Writes the newest checkpoint and `last.ckpt`. A monitored checkpoint keeps the weights that earned its score."""
    metrics = checkpoint._monitor_candidates(trainer)
    if checkpoint.monitor is None:
        if checkpoint.best_model_path and checkpoint._last_global_step_saved == trainer.global_step:
            checkpoint._save_checkpoint(trainer, checkpoint.best_model_path)
        else:
            checkpoint._save_topk_checkpoint(trainer, metrics)
    checkpoint._save_last_checkpoint(trainer, metrics)
