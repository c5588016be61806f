"""The callback for the Transformers Trainer, with a fake member."""
import pytest
import torch
from safetensors.torch import load_file
from transformers import Adafactor, EarlyStoppingCallback, Trainer, TrainerCallback, TrainingArguments

from starling import _shared_file as header
from starling.transformers import GossipCallback

from .conftest import claimed_by_another_member, is_consensus

pytestmark = [pytest.mark.usefixtures("place"), pytest.mark.filterwarnings("ignore")]
ROWS = [{"x": torch.tensor([float(x)]), "labels": torch.zeros(1)} for x in range(16)]
BY_SCORE = dict(metric_for_best_model="score", greater_is_better=True)


class Model(torch.nn.Module):

    def __init__(self):
        super().__init__()
        self.layer = torch.nn.Linear(1, 1)
        self.batches, self.evaluated_consensus = [], []

    def forward(self, x, labels):
        if self.training:
            self.batches.append(x.flatten().tolist())
        else:
            self.evaluated_consensus.append(is_consensus(self.parameters()))
        output = self.layer(x)
        return {"loss": (output - labels).square().mean(), "logits": output}


class Stream(torch.utils.data.IterableDataset):

    def __iter__(self):
        return iter(ROWS)


def make(folder, *callbacks, data=ROWS, gossip=None, **options):
    """An epoch has 8 batches. The score never improves after the first evaluation."""
    gossip = gossip or GossipCallback("test")
    args = TrainingArguments(str(folder), per_device_train_batch_size=2, use_cpu=True, report_to=[], disable_tqdm=True,
                             **{"num_train_epochs": 2, **options})
    return Trainer(Model(), args, train_dataset=data, eval_dataset=ROWS[:2], callbacks=[gossip, *callbacks],
                   compute_metrics=lambda _: {"score": 1.0}), gossip


def train(*args, resume=None, **options):
    trainer, gossip = make(*args, **options)
    trainer.train(resume)
    return trainer, gossip.member


def holds_consensus(folder, step):
    return is_consensus(load_file(folder / f"checkpoint-{step}" / "model.safetensors").values())


@pytest.mark.parametrize("options", [{}, {"train_sampling_strategy": "sequential"}, {"data": Stream()}])
def test_members_with_the_same_seed_share_out_each_pass(tmp_path, place, options):
    first = train(tmp_path, max_steps=16, **options)[0].model.batches
    place["rank"] = 1
    second = train(tmp_path, max_steps=16, **options)[0].model.batches
    assert len(first) == len(second) == 16
    for start in range(0, 16, 4):
        assert sorted(sum(first[start:start + 4] + second[start:start + 4], [])) == list(range(16))


@pytest.mark.parametrize("size, shard", [(1, True), (2, False)])
def test_a_member_alone_or_without_sharding_gets_the_bare_trainers_batches(tmp_path, place, size, shard):
    place["size"] = size
    bare, _ = make(tmp_path, gossip=TrainerCallback())
    bare.train()
    assert train(tmp_path, gossip=GossipCallback("test", shard=shard))[0].model.batches == bare.model.batches


@pytest.mark.parametrize("options, steps", [
    ({}, 16), ({"max_steps": 11, "save_steps": 5}, 11), ({"max_steps": 11, "save_strategy": "epoch"}, 11),
    ({"gradient_accumulation_steps": 3, "bf16": True, "save_total_limit": 1, "save_steps": 2}, 6)])
def test_the_final_checkpoint_and_evaluation_are_of_the_consensus(tmp_path, options, steps):
    trainer, member = train(tmp_path, eval_strategy="steps", eval_steps=100, **options)
    assert member.finishes == [steps] and member.has_left and holds_consensus(tmp_path, steps)
    assert trainer.model.evaluated_consensus == [True]


@pytest.mark.parametrize("strategy", ["steps", "epoch"])
@pytest.mark.parametrize("load_best", [False, True])
def test_early_stopping_saves_the_consensus_and_keeps_the_best_checkpoint(tmp_path, strategy, load_best):
    trainer, member = train(tmp_path, EarlyStoppingCallback(), num_train_epochs=9, eval_strategy=strategy, eval_steps=8,
                            save_strategy=strategy, save_steps=8, load_best_model_at_end=load_best, **BY_SCORE)
    assert member.finishes == [16] and holds_consensus(tmp_path, 16) and not holds_consensus(tmp_path, 8)
    assert is_consensus(trainer.model.parameters()) != load_best


def test_a_stop_after_the_last_save_still_saves_the_consensus(tmp_path):
    class Stop(TrainerCallback):
        def on_save(self, args, state, control, **_):
            control.should_training_stop = True
    _, member = train(tmp_path, Stop(), save_strategy="epoch")
    assert member.finishes == [8] and holds_consensus(tmp_path, 8)


def test_without_checkpoints_the_model_is_the_consensus(tmp_path):
    trainer, _ = train(tmp_path, save_strategy="no")
    assert is_consensus(trainer.model.parameters()) and not list(tmp_path.glob("checkpoint*"))


@pytest.mark.parametrize("restore_callbacks", [False, True])
def test_a_resumed_member_joins_with_its_state_and_continues_its_batches(tmp_path, restore_callbacks):
    whole, _ = train(tmp_path, save_steps=10)
    resumed, member = train(tmp_path, resume=str(tmp_path / "checkpoint-10"),
                            restore_callback_states_from_checkpoint=restore_callbacks)
    assert member.state == {"progress": 10} and member.had_optimizer_state and member.finishes == [16]
    assert resumed.model.batches == whole.model.batches[10:]


def test_a_checkpoint_from_before_the_callback_is_resumed(tmp_path):
    make(tmp_path, gossip=TrainerCallback(), max_steps=3)[0].train()
    _, member = train(tmp_path, resume=True)
    assert member.state is None and member.had_optimizer_state and holds_consensus(tmp_path, 16)


def test_a_second_member_in_a_folder_leaves_the_first_ones_checkpoints_alone(tmp_path):
    options = dict(eval_strategy="epoch", save_strategy="epoch", save_total_limit=1, load_best_model_at_end=True)
    train(tmp_path, num_train_epochs=1, **options, **BY_SCORE)
    with claimed_by_another_member(tmp_path):
        trainer, member = train(tmp_path, resume=True, **options, **BY_SCORE)
    assert member.state == {"progress": 8}
    assert [path.name for path in tmp_path.glob("checkpoint*")] == ["checkpoint-8"]
    assert trainer.state.best_model_checkpoint == str(tmp_path / "member-1" / "checkpoint-16")


def test_staleness_and_traffic_reach_the_history_and_earlier_callbacks(tmp_path):
    seen = []

    class Reporter(TrainerCallback):
        def on_log(self, args, state, control, logs, **_):
            seen.append(logs.get("gossip/bytes_sent"))
    trainer, gossip = make(tmp_path, logging_steps=8)
    trainer.callback_handler.callbacks.insert(1, Reporter())
    trainer.train()
    assert seen == [800, 1600, None]
    assert trainer.state.log_history[0]["gossip/staleness_steps"] == 1.5
    assert gossip.member.losses == [entry["loss"] for entry in trainer.state.log_history[:2]]


def test_an_error_leaves_the_group(tmp_path):
    class Fail(TrainerCallback):
        def on_step_begin(self, *args, **_):
            raise KeyboardInterrupt
    trainer, gossip = make(tmp_path, Fail())
    with pytest.raises(KeyboardInterrupt):
        trainer.train()
    assert gossip.member.has_left and not gossip.member.finishes


def test_the_callback_can_be_added_later_and_evaluation_alone_does_not_join(tmp_path):
    trainer, gossip = make(tmp_path, gossip=TrainerCallback())[0], GossipCallback("test")
    trainer.add_callback(gossip)
    trainer.evaluate()
    assert gossip.member is None
    trainer.train()
    assert gossip.member.has_left and holds_consensus(tmp_path, 16)


@pytest.mark.parametrize("options", [{"max_steps": 21}, {"num_train_epochs": 4, "gradient_accumulation_steps": 2}])
@pytest.mark.parametrize("is_resumed", [False, True])
def test_a_restarted_member_continues_at_the_groups_step_epoch_and_rate(tmp_path, place, options, is_resumed):
    def positions(trainer):
        return [(row["step"], round(row["epoch"], 6), row["learning_rate"])
                for row in trainer.state.log_history if "loss" in row and row["step"] > 13]

    options = {"logging_steps": 1, "warmup_steps": 4, "save_steps": 5, **options}
    peer, peers_member = train(tmp_path / "peer", **options)
    place["group_step"] = 13
    restarted, member = train(tmp_path, resume=str(tmp_path / "peer/checkpoint-5") if is_resumed else None, **options)
    assert positions(restarted) == positions(peer)
    assert len(restarted.model.batches) == len(positions(peer)) * restarted.args.gradient_accumulation_steps
    assert member.finishes == peers_member.finishes and holds_consensus(tmp_path, peer.state.global_step)


@pytest.mark.parametrize("rank, gpus, warns", [("1", 4, True), ("0", 4, False), ("1", 1, False)])
def test_members_that_would_all_take_the_first_gpu_are_told(tmp_path, monkeypatch, caplog, rank, gpus, warns):
    monkeypatch.setenv("STARLING_LOCAL_RANK", rank)
    monkeypatch.setenv("STARLING_LOCAL_SIZE", "2")
    pretend = type("Pretend", (TrainerCallback,), {"on_train_begin": lambda _, args, *__, **___: setattr(
        args, "_n_gpu", gpus)})()
    trainer, _ = make(tmp_path, max_steps=1)
    trainer.callback_handler.callbacks.insert(0, pretend)
    trainer.train()
    assert ("starling-run --gpus 0,1" in caplog.text) == warns


@pytest.mark.parametrize("settings", [{}, {"lr": 0.01, "relative_step": False, "scale_parameter": False, "beta1": 0.9}])
def test_one_reset_repairs_adafactor_and_the_gain_divides_its_decay(fake, settings):
    model = torch.nn.Linear(2, 2)
    optimizer = Adafactor(model.parameters(), weight_decay=4, **settings)
    _, node = fake(model, optimizer, outer_gain=True)
    node.words[header.RANK_SIZE], node.doubles[header.PROGRESS] = 4, 600

    def step(value):
        model(torch.full((2,), value)).square().sum().backward()
        optimizer.step()
        optimizer.zero_grad()
        return torch.nn.utils.parameters_to_vector(model.parameters())

    assert step(torch.nan).isnan().all() and step(1.0).isnan().all()
    node.assign(0, [1] * node.length)
    node.words[header.RESETS] += 1
    assert step(1.0).tolist() == pytest.approx([0.99] * 6)
    assert all(0.9 < value < 0.98 for value in step(1.0))
