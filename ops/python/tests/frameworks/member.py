"""One of the two members of test_pair.py: trains with each framework in turn, and saves what it saw."""
import json
import sys
from pathlib import Path

import lightning.pytorch as pl
import torch
from accelerate import Accelerator
from peft import LoraConfig, get_peft_model
from safetensors.torch import load_file
from torch.utils.data import DataLoader
from transformers import LlamaConfig, LlamaForCausalLM, Trainer, TrainingArguments

import starling

STEPS = 40


def with_lightning(folder, options, batches):
    class Module(pl.LightningModule):
        def __init__(self):
            super().__init__()
            self.layers = torch.nn.Sequential(torch.nn.Linear(1, 8), torch.nn.BatchNorm1d(8), torch.nn.Linear(8, 1))

        def training_step(self, batch, index):
            batches.extend(batch.tolist())
            return (self.layers(batch[:, None] / 400) - 1).square().mean()

        def configure_optimizers(self):
            return torch.optim.Adam(self.parameters(), 0.01)

    gossip, checkpoint = starling.lightning.GossipCallback(**options), pl.callbacks.ModelCheckpoint(folder)
    pl.Trainer(accelerator="cpu", max_steps=STEPS, accumulate_grad_batches=2, precision="bf16-mixed", logger=False,
               enable_progress_bar=False, callbacks=[gossip, checkpoint]
               ).fit(Module(), DataLoader(torch.arange(400.0), 2, shuffle=True))
    saved = torch.load(checkpoint.best_model_path)
    return gossip.member, checkpoint.dirpath, saved["state_dict"], saved["callbacks"]["GossipCallback"]


def with_transformers(folder, options, batches):
    def collate(rows):
        batches.extend(rows)
        tokens = torch.tensor([[row % 20, row // 20, row % 7] for row in rows])
        return {"input_ids": tokens, "labels": tokens}

    config = LlamaConfig(vocab_size=20, hidden_size=16, intermediate_size=32, num_hidden_layers=1,
                         num_attention_heads=2)
    model = get_peft_model(LlamaForCausalLM(config), LoraConfig(r=2, task_type="CAUSAL_LM"))
    gossip = starling.transformers.GossipCallback(**options)
    args = TrainingArguments(folder, max_steps=STEPS, per_device_train_batch_size=4, learning_rate=0.01, use_cpu=True,
                             report_to=[], disable_tqdm=True, remove_unused_columns=False)
    Trainer(model, args, train_dataset=list(range(400)), data_collator=collate, callbacks=[gossip]).train()
    saved = Path(args.output_dir, f"checkpoint-{STEPS}")
    state = json.loads((saved / "trainer_state.json").read_text())["stateful_callbacks"]["starling"]
    return gossip.member, args.output_dir, load_file(saved / "adapter_model.safetensors"), state


def with_accelerate(folder, options, batches):
    """The recipe of docs/frameworks.md."""
    accelerator = Accelerator(cpu=True, gradient_accumulation_steps=2)
    model, dataset = torch.nn.Linear(1, 1), torch.arange(8.0 * STEPS)
    model, optimizer = accelerator.prepare(model, torch.optim.Adam(model.parameters(), 0.01))
    with starling.join(model, optimizer, **options) as gossip:
        loader = accelerator.prepare(DataLoader(dataset, 2, sampler=starling.GossipSampler(dataset, gossip)))
        for batch in loader:
            batches.extend(batch.tolist())
            with accelerator.accumulate(model):
                accelerator.backward((model(batch[:, None] / 400) - 1).square().mean())
                optimizer.step()
                optimizer.zero_grad()
        gossip.finish()
        folder = f"{folder}-{gossip.address}"
        accelerator.save_state(folder)
        torch.save(gossip.state_dict(), f"{folder}/member.pt")
    return gossip, folder, load_file(f"{folder}/model.safetensors"), torch.load(f"{folder}/member.pt")


def main(folder, name, group):
    torch.set_num_threads(1)
    results = {}
    for train in with_lightning, with_transformers, with_accelerate:
        torch.manual_seed(0)
        batches, options = [], {**group, "group": f"{group['group']}-{train.__name__}", "min_members": 2}
        member, saved_in, weights, state = train(f"{folder}/{train.__name__}", options, batches)
        results[train.__name__] = {
            "examples": batches, "steps": member.stats()["steps"], "folder": saved_in, "state": state,
            # A member that catches up copies its peer's count of batches, and counts on from there.
            "weights": {key: value.tolist() for key, value in weights.items() if "num_batches_tracked" not in key}}
    Path(folder, f"{name}.json").write_text(json.dumps(results))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], json.loads(sys.argv[3]))
