"""The callback for Lightning, with a fake member."""
import csv
import os
import signal

import lightning.pytorch as pl
import pytest
import pytorch_lightning
import torch
from lightning.pytorch.callbacks import EarlyStopping, ModelCheckpoint, StochasticWeightAveraging, WeightAveraging
from lightning.pytorch.loggers import CSVLogger
from lightning.pytorch.plugins.environments import LightningEnvironment
from torch.utils.data import DataLoader

import starling
from starling.lightning import GossipCallback

from .conftest import claimed_by_another_member, is_consensus

pytestmark = [pytest.mark.usefixtures("place"), pytest.mark.filterwarnings("ignore")]
QUIET = dict(accelerator="cpu", logger=False, enable_progress_bar=False, enable_model_summary=False)


class Steps:
    """An epoch has 8 batches. The validation score never improves after the first."""

    def __init__(self, **loader_options):
        super().__init__()
        torch.manual_seed(0)
        self.layer = torch.nn.Linear(1, 2)
        self.loader_options = {"shuffle": True, **loader_options}
        self.batches, self.losses, self.validated_consensus = [], [], []

    def train_dataloader(self):
        return DataLoader(torch.arange(16.0), 2, **self.loader_options)

    def val_dataloader(self):
        return DataLoader(torch.arange(2.0), 2)

    def training_step(self, batch, index):
        self.batches.append(batch.tolist())
        loss = torch.nn.functional.dropout(self.layer(batch[:, None])).square().mean()
        self.losses.append(loss.item())
        return loss

    def validation_step(self, batch, index):
        self.validated_consensus.append(is_consensus(self.parameters()))
        self.log("score", 1.0)

    def configure_optimizers(self):
        return torch.optim.Adam(self.parameters(), 0.01)


class Module(Steps, pl.LightningModule):
    pass


def fit(*callbacks, module=None, resume=None, gossip=None, **options):
    module, gossip = module or Module(), gossip or GossipCallback("test")
    has_checkpoint = any(isinstance(each, ModelCheckpoint) for each in callbacks)
    trainer = pl.Trainer(callbacks=[gossip, *callbacks], enable_checkpointing=has_checkpoint, **{**QUIET, **options})
    trainer.fit(module, ckpt_path=resume)
    return module, gossip.member


def holds_consensus(path):
    return is_consensus(torch.load(path)["state_dict"].values())


@pytest.mark.parametrize("loader_options, options", [
    ({}, {}), ({"shuffle": False}, {}), ({"num_workers": 1, "persistent_workers": True}, {}),
    ({}, {"reload_dataloaders_every_n_epochs": 1})])
def test_members_with_the_same_seed_share_out_each_pass(place, loader_options, options):
    first, _ = fit(module=Module(**loader_options), max_epochs=2, **options)
    place["rank"] = 1
    second, _ = fit(module=Module(**loader_options), max_epochs=2, **options)
    assert len(first.batches) == len(second.batches) == 16
    for start in range(0, 16, 4):
        assert sorted(sum(first.batches[start:start + 4] + second.batches[start:start + 4], [])) == list(range(16))


@pytest.mark.parametrize("size, shard", [(1, True), (2, False)])
def test_a_member_alone_or_without_sharding_trains_as_the_bare_trainer(place, size, shard):
    place["size"] = size
    bare = Module()
    pl.Trainer(max_epochs=2, enable_checkpointing=False, **QUIET).fit(bare)
    assert fit(gossip=GossipCallback("test", shard=shard), max_epochs=2)[0].losses == bare.losses


@pytest.mark.parametrize("options, steps", [
    ({"max_epochs": 2}, 16), ({"max_steps": 11, "val_check_interval": 3}, 11),
    ({"max_epochs": 2, "accumulate_grad_batches": 3, "precision": "bf16-mixed"}, 6),
    ({"max_epochs": 2, "limit_train_batches": 3}, 6)])
@pytest.mark.parametrize("saving", [{}, {"every_n_train_steps": 5}, {"save_last": "link"}])
def test_the_final_checkpoint_is_the_consensus(tmp_path, options, steps, saving):
    checkpoint = ModelCheckpoint(tmp_path, **{"save_last": True, **saving})
    module, member = fit(checkpoint, **options)
    assert member.finishes == [steps] and member.has_left and is_consensus(module.parameters())
    assert [holds_consensus(path) for path in tmp_path.glob("*.ckpt")] == [True, True]
    assert torch.load(checkpoint.best_model_path)["global_step"] == steps


def test_manual_optimization_may_end_with_a_batch_that_does_not_step(tmp_path):
    class Manual(Module):
        def training_step(self, batch, index):
            self.manual_backward(super().training_step(batch, index))
            if index % 2 == 0:
                self.optimizers().step()
    module, checkpoint = Manual(), ModelCheckpoint(tmp_path, every_n_train_steps=2)
    module.automatic_optimization = False
    assert fit(checkpoint, module=module, max_epochs=1)[1].finishes == [4]
    assert holds_consensus(checkpoint.best_model_path)


def test_the_last_validation_scores_the_consensus():
    assert fit(max_epochs=2, num_sanity_val_steps=0)[0].validated_consensus == [False, True]


def test_early_stopping_saves_the_consensus_and_keeps_the_best_checkpoint(tmp_path):
    best, newest = ModelCheckpoint(tmp_path / "a", monitor="score", save_last=True), ModelCheckpoint(tmp_path / "b")
    _, member = fit(EarlyStopping("score", patience=1), best, newest, max_epochs=9)
    assert member.finishes == [16]
    assert holds_consensus(best.last_model_path) and not holds_consensus(best.best_model_path)
    assert [holds_consensus(path) for path in (tmp_path / "b").glob("*.ckpt")] == [True]


@pytest.mark.parametrize("averaging", [WeightAveraging, lambda: StochasticWeightAveraging(0.01, 1)])
def test_the_consensus_is_taken_of_the_averaged_weights(tmp_path, averaging):
    checkpoint = ModelCheckpoint(tmp_path)
    module, member = fit(averaging(), checkpoint, max_epochs=3)
    assert member.finishes == [24] and is_consensus(module.parameters()) and holds_consensus(checkpoint.best_model_path)


def test_the_member_is_paused_during_validation_only():
    gossip, seen = GossipCallback("test"), set()
    watch = pl.callbacks.LambdaCallback(
        on_validation_epoch_start=lambda *_: seen.add(("validation", gossip.member.is_paused)),
        on_train_batch_start=lambda *_: seen.add(("training", gossip.member.is_paused)))
    fit(watch, gossip=gossip, max_epochs=2, num_sanity_val_steps=0)
    assert seen == {("validation", True), ("training", False)}


def test_a_resumed_member_joins_with_its_state_and_is_sharded(tmp_path, place):
    fit(ModelCheckpoint(tmp_path, "{step}", every_n_train_steps=10, save_top_k=-1), max_steps=14)
    place["rank"] = 1
    module, member = fit(module=Module(shuffle=False), resume=tmp_path / "step=10.ckpt", max_steps=14)
    assert member.state == {"progress": 10} and member.had_optimizer_state and member.finishes == [14]
    assert module.batches[:2] == [[2, 3], [6, 7]]


class Scheduled(Module):
    """Records the position and the learning rate of each batch."""

    def __init__(self, interval="step", frequency=1):
        super().__init__()
        self.schedule, self.positions = {"interval": interval, "frequency": frequency}, []

    def training_step(self, batch, index):
        self.positions.append((self.global_step, self.current_epoch, self.optimizers().param_groups[0]["lr"]))
        return super().training_step(batch, index)

    def configure_optimizers(self):
        optimizer = super().configure_optimizers()
        return [optimizer], [{"scheduler": torch.optim.lr_scheduler.ExponentialLR(optimizer, 0.9), **self.schedule}]


@pytest.mark.parametrize("schedule, options, group_step", [
    ({}, {"max_steps": 21}, 13), ({"interval": "epoch"}, {"max_epochs": 3}, 15),
    ({"frequency": 3}, {"max_epochs": 3}, 16), ({}, {"max_epochs": 4, "accumulate_grad_batches": 3}, 7)])
@pytest.mark.parametrize("saved_epochs", [0, 1])
def test_a_restarted_member_continues_at_the_groups_step_epoch_and_rate(
        tmp_path, place, schedule, options, group_step, saved_epochs):
    checkpoint = ModelCheckpoint(tmp_path, "{epoch}", save_top_k=-1)
    peer, peers_member = fit(checkpoint, module=Scheduled(**schedule), **options)
    place["group_step"] = group_step
    restarted, member = fit(module=Scheduled(**schedule), resume=tmp_path / "epoch=0.ckpt" if saved_epochs else None,
                            **options)
    assert restarted.positions == [position for position in peer.positions if position[0] >= group_step]
    assert member.finishes == peers_member.finishes
    assert restarted.validated_consensus[-1] == peer.validated_consensus[-1]


@pytest.mark.parametrize("length", [{"max_epochs": 3}, {"max_steps": 24 * 6}])
def test_a_late_member_skips_by_batches_if_a_batch_makes_several_steps(place, length):
    class Gan(Module):
        def configure_optimizers(self):
            return [torch.optim.SGD([each], 0.001) for each in self.parameters()]

        def training_step(self, batch, index):
            self.manual_backward(super().training_step(batch, index))
            critic, generator = self.optimizers()
            for optimizer in [critic] * 5 + [generator]:
                optimizer.step()
    module, place["group_step"] = Gan(), 10 * 5
    module.automatic_optimization = False
    assert fit(module=module, **length)[1].finishes == [24 * 5] and len(module.batches) == 14


@pytest.mark.parametrize("rank", [0, 1])
def test_a_member_whose_rank_silences_the_loggers_says_so(monkeypatch, tmp_path, caplog, rank):
    monkeypatch.setattr(pl.utilities.rank_zero_only, "rank", rank)
    fit(logger=CSVLogger(tmp_path, "", ""), log_every_n_steps=1, max_steps=2)
    assert ("loggers write nothing" in caplog.text) == bool(rank) != (tmp_path / "metrics.csv").exists()


def test_a_member_that_joins_after_the_last_step_makes_one_and_finishes(place):
    place["group_step"] = 30
    module, member = fit(module=Scheduled(), max_epochs=2)
    assert [position[:2] for position in module.positions] == [(15, 1)] and len(member.finishes) == 1


def test_a_restarted_member_says_that_it_cannot_advance_a_scheduler_that_follows_a_metric(place, caplog):
    class Plateau(Module):
        def configure_optimizers(self):
            optimizer = super().configure_optimizers()
            return [optimizer], [{"scheduler": torch.optim.lr_scheduler.ReduceLROnPlateau(optimizer),
                                  "monitor": "score"}]
    place["group_step"] = 12
    assert len(fit(module=Plateau(), max_epochs=2)[0].batches) == 4
    assert "cannot advance a scheduler that follows a metric" in caplog.text


@pytest.mark.parametrize("variables, code", [({"STARLING_JOB_FOLDER": "job"}, 143), ({}, None)])
def test_sigterm_is_a_failure_under_starling_run(monkeypatch, variables, code):
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    terminate = pl.callbacks.LambdaCallback(on_train_batch_end=lambda *_: os.kill(os.getpid(), signal.SIGTERM))
    with pytest.raises(SystemExit) as exit:
        fit(terminate, max_epochs=2)
    assert exit.value.code == code


def test_each_task_of_slurm_is_a_member_with_the_plugin_that_the_manual_names(monkeypatch):
    for name, value in {"NTASKS": "2", "PROCID": "1", "LOCALID": "1", "JOB_NAME": "train"}.items():
        monkeypatch.setenv(f"SLURM_{name}", value)
    assert fit(plugins=LightningEnvironment(), devices=1, max_steps=2)[1].finishes == [2]


def test_a_second_fit_continues_the_state_only_if_the_trainer_continues():
    module, gossip = Module(), GossipCallback("test")
    trainer = pl.Trainer(callbacks=[gossip], max_epochs=1, enable_checkpointing=False, **QUIET)
    trainer.fit(module)
    trainer.fit_loop.max_epochs = 2
    trainer.fit(module)
    assert gossip.member.state == {"progress": 8}
    assert fit(gossip=gossip, max_epochs=1)[1].state is None


def test_a_second_member_in_a_folder_leaves_the_first_ones_checkpoints_alone(tmp_path):
    fit(ModelCheckpoint(tmp_path, monitor="score", save_last=True), max_epochs=1)
    before = {path: path.read_bytes() for path in tmp_path.glob("*.ckpt")}
    checkpoint = ModelCheckpoint(tmp_path, monitor="score", save_last=True)
    with claimed_by_another_member(tmp_path):
        _, member = fit(checkpoint, resume="last", max_epochs=2)
    assert member.state == {"progress": 8}
    assert {path: path.read_bytes() for path in tmp_path.glob("*.ckpt")} == before
    assert checkpoint.best_model_path.startswith(str(tmp_path / "member-1"))
    assert holds_consensus(tmp_path / "member-1" / "last.ckpt")


def test_staleness_and_traffic_reach_the_logger(tmp_path):
    module, member = fit(logger=CSVLogger(tmp_path, "", ""), log_every_n_steps=2, accumulate_grad_batches=2,
                         max_epochs=1)
    with open(tmp_path / "metrics.csv") as file:
        rows = [row for row in csv.DictReader(file) if row["gossip/size"]]
    assert [(row["step"], row["gossip/staleness_steps"], row["gossip/bytes_sent"]) for row in rows] == [
        ("1", "1.5", "200.0"), ("3", "1.5", "400.0")]
    assert member.losses[-1] == pytest.approx(module.losses[-1])


@pytest.mark.parametrize("hook", ["on_train_batch_start", "on_validation_batch_start"])
def test_an_error_leaves_the_group_and_restores_the_loader(hook):
    gossip, loader = GossipCallback("test"), DataLoader(torch.arange(4.0))
    sampler, module = loader.batch_sampler, Module()
    module.train_dataloader = lambda: loader
    with pytest.raises(ZeroDivisionError):
        fit(pl.callbacks.LambdaCallback(**{hook: lambda *_: 1 / 0}), module=module, gossip=gossip,
            num_sanity_val_steps=0, max_epochs=2)
    assert gossip.member.has_left and not gossip.member.finishes and loader.batch_sampler is sampler


def test_validation_alone_does_not_join():
    gossip = GossipCallback("test")
    pl.Trainer(callbacks=[gossip], **QUIET).validate(Module(), verbose=False)
    assert gossip.member is None


def test_the_package_pytorch_lightning_takes_the_same_callback(tmp_path):
    class Legacy(Steps, pytorch_lightning.LightningModule):
        pass
    gossip, checkpoint = GossipCallback("test", min_members=2), pytorch_lightning.callbacks.ModelCheckpoint(tmp_path)
    stopping = pytorch_lightning.callbacks.EarlyStopping("score", patience=1)
    pytorch_lightning.Trainer(callbacks=[gossip, checkpoint, stopping], max_epochs=9, **QUIET).fit(Legacy())
    assert gossip.member.options == {"group": "test", "min_members": 2} and holds_consensus(checkpoint.best_model_path)


def test_bad_arguments_and_ddp_are_refused():
    with pytest.raises(ValueError, match="finish_timeout is '5'"):
        GossipCallback("test", finish_timeout="5")
    with pytest.raises(TypeError, match="takes no 'state'"):
        GossipCallback("test", state={})
    with pytest.raises(starling.StarlingError, match="2 processes.*devices=1"):
        GossipCallback("test").setup(pl.Trainer(devices=2, strategy="ddp", **QUIET), Module(), "fit")
