"""Kills all members of a Lightning or Transformers job in mid-run, and restarts them from their checkpoints.

    python restart.py lightning transformers --seeds 1,2,3

Two members train a small Llama on the bytes of Python's reference manual: all of it with Lightning, and LoRA adapters
with the Transformers Trainer. For each seed the script prints the validation loss of an undisturbed run, of the
checkpoint from which the killed run resumes, and of that run at its end. It needs lightning, transformers and peft.
"""
from __future__ import annotations

import argparse
import contextlib
import json
import logging
import multiprocessing
import os
import signal
import tempfile
import uuid
import warnings
from pathlib import Path
from pydoc_data.topics import topics
from typing import Any, Callable

import lightning.pytorch as pl
import torch
import transformers
from peft import LoraConfig, get_peft_model
from torch.utils.data import DataLoader

import starling.lightning
import starling.transformers

MEMBERS, BATCH_SIZE, CONTEXT, LEARNING_RATE = 2, 8, 32, 0.005
TEXT = torch.tensor(list("".join(topics.values()).encode("ascii", "ignore")))
ROWS = [{"input_ids": row, "labels": row} for row in TEXT[:len(TEXT) // CONTEXT * CONTEXT].view(-1, CONTEXT)]
TRAINING_SET: Any = [row for index, row in enumerate(ROWS) if index % 50]
VALIDATION_SET = torch.utils.data.default_collate(ROWS[::50])

# Receives the model and the number of steps made, before each step.
Observer = Callable[[Any, int], None]


def llama() -> Any:
    return transformers.LlamaForCausalLM(transformers.LlamaConfig(
        vocab_size=128, hidden_size=48, intermediate_size=96, num_hidden_layers=1, num_attention_heads=2))


def validation_loss(model: Any) -> float:
    with torch.no_grad():
        return round(model(**VALIDATION_SET).loss.item(), 3)


def train_with_lightning(folder: str, group: str, seed: int, steps: int, observe: Observer) -> Any:
    class Module(pl.LightningModule):
        def __init__(self) -> None:
            super().__init__()
            self.model = llama()

        def training_step(self, batch: Any, index: int) -> Any:
            observe(self.model, self.global_step)
            return self.model(**batch).loss

        def configure_optimizers(self) -> Any:
            optimizer = torch.optim.AdamW(self.parameters(), LEARNING_RATE)
            schedule = torch.optim.lr_scheduler.LinearLR(optimizer, 1, 0, steps)
            return [optimizer], [{"scheduler": schedule, "interval": "step"}]

    module = Module()
    checkpoint = pl.callbacks.ModelCheckpoint(folder, every_n_train_steps=steps // 4, save_last=True)
    trainer = pl.Trainer(
        accelerator="cpu", max_steps=steps, logger=False, enable_progress_bar=False, enable_model_summary=False,
        callbacks=[checkpoint, starling.lightning.GossipCallback(group, min_members=MEMBERS)])
    trainer.fit(module, DataLoader(TRAINING_SET, BATCH_SIZE, shuffle=True), ckpt_path="last")
    return module.model


def train_with_transformers(folder: str, group: str, seed: int, steps: int, observe: Observer) -> Any:
    class Observe(transformers.TrainerCallback):
        def on_step_begin(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
            observe(kwargs["model"], state.global_step)

    model = get_peft_model(llama(), LoraConfig(r=8, lora_alpha=16, target_modules=r".*(_proj|lm_head)"))
    args = transformers.TrainingArguments(
        folder, max_steps=steps, save_steps=steps // 4, per_device_train_batch_size=BATCH_SIZE, seed=seed,
        learning_rate=LEARNING_RATE, use_cpu=True, report_to=[], disable_tqdm=True, remove_unused_columns=False)
    trainer = transformers.Trainer(model, args, train_dataset=TRAINING_SET, callbacks=[
        Observe(), starling.transformers.GossipCallback(group, min_members=MEMBERS)])
    trainer.remove_callback(transformers.PrinterCallback)
    trainer.train(transformers.trainer_utils.get_last_checkpoint(folder))
    return model


def member(framework: str, folder: str, group: str, seed: int, steps: int, kill: Any) -> None:
    result: dict[str, float] = {}

    def observe(model: Any, step: int) -> None:
        if not result:
            result.update(first_step=step, first_loss=validation_loss(model))
        if kill and step == steps * 7 // 8:
            kill.wait()
            os.kill(os.getpid(), signal.SIGKILL)

    torch.manual_seed(seed)
    train = train_with_lightning if framework == "lightning" else train_with_transformers
    loss = validation_loss(train(folder, group, seed, steps, observe))
    Path(folder, f"result-{os.getpid()}.json").write_text(json.dumps({**result, "loss": loss}))


def run(framework: str, folder: str, seed: int, steps: int, is_killed: bool = False) -> dict[str, float]:
    """Runs the members to their end. They are forked, because importing the frameworks takes longer than training."""
    context = multiprocessing.get_context("fork")
    arguments = (framework, folder, uuid.uuid4().hex, seed, steps, context.Barrier(MEMBERS) if is_killed else None)
    processes = [context.Process(target=member, args=arguments) for _ in range(MEMBERS)]
    with contextlib.ExitStack() as cleanup:
        for process in processes:
            process.start()
            cleanup.callback(process.kill)
        for process in processes:
            process.join()
            if process.exitcode != (-signal.SIGKILL if is_killed else 0):
                raise SystemExit(f"a member ended with the code {process.exitcode}")
    results = [json.loads(path.read_text()) for path in Path(folder).glob("result-*.json")]
    if len({result["loss"] for result in results}) > 1:
        raise SystemExit(f"the members ended with different models: {results}")
    return results[0] if results else {}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("frameworks", nargs="+", choices=["lightning", "transformers"])
    parser.add_argument("--seeds", default="1,2,3", help="comma-separated seeds (default: %(default)s)")
    parser.add_argument("--steps", type=int, default=240, help="steps of each member (default: %(default)s)")
    options = parser.parse_args()
    if options.steps < 16:
        parser.error(f"--steps is {options.steps}, but must be at least 16")
    torch.set_num_threads(1)
    warnings.simplefilter("ignore")
    logging.disable(logging.INFO)
    for framework in options.frameworks:
        for seed in map(int, options.seeds.split(",")):
            with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as second:
                undisturbed = run(framework, first, seed, options.steps)
                run(framework, second, seed, options.steps, is_killed=True)
                resumed = run(framework, second, seed, options.steps)
            print(f"{framework}, seed {seed}: untrained {undisturbed['first_loss']}, undisturbed {undisturbed['loss']};"
                  f" resumed at step {resumed['first_step']} with {resumed['first_loss']}, ended with"
                  f" {resumed['loss']}", flush=True)


if __name__ == "__main__":
    main()
