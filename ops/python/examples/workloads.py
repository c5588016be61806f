"""The models and data on which compare.py compares the methods. A model maps a batch to its loss."""
import copy
import math
from pathlib import Path
from typing import Any, Optional, Protocol

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from char_gpt import Gpt, Text, create_optimizer, train_step
from resnet import create_resnet, stripes

NAMES = ("gpt", "lora", "resnet", "class-sets")


class Workload(Protocol):
    def create_model(self) -> nn.Module:
        ...

    def sample(self, generator: torch.Generator, rank: int) -> Tensor:
        """Returns one batch of the member with this rank."""

    def evaluate(self, model: nn.Module) -> dict[str, Any]:
        """Returns the validation `loss`, and further figures."""


class Pretraining:
    """The GPT of char_gpt.py, from random weights."""

    def __init__(self, file: Optional[Path], width: int) -> None:
        self.text, self.width = Text(file), width

    def create_model(self) -> nn.Module:
        return Gpt(self.text.vocabulary, self.width)

    def sample(self, generator: torch.Generator, rank: int) -> Tensor:
        return self.text.sample(generator)

    def evaluate(self, model: nn.Module) -> dict[str, Any]:
        return {"loss": self.text.validation_loss(model)}


class LowRankAdapter(nn.Module):
    """A frozen linear layer plus a trained product of rank 4 (LoRA; Hu et al. 2021)."""

    def __init__(self, frozen: nn.Linear) -> None:
        super().__init__()
        self.frozen = frozen
        self.down = nn.Linear(frozen.in_features, 4, bias=False)
        self.up = nn.Linear(4, frozen.out_features, bias=False)
        nn.init.zeros_(self.up.weight)

    def forward(self, x: Tensor) -> Tensor:
        return self.frozen(x) + self.up(self.down(x))


class FineTuning(Pretraining):
    """Adapts that GPT to the text with LoRA, after it has learned the text backwards."""

    def __init__(self, file: Optional[Path], width: int, steps: int) -> None:
        super().__init__(file, width)
        torch.manual_seed(0)
        self.base = super().create_model()
        optimizer, generator = create_optimizer(self.base), torch.Generator().manual_seed(0)
        for step in range(steps):
            train_step(self.base, optimizer, self.text.sample(generator).flip(1), 0.01, step / steps)
        self.base.zero_grad(set_to_none=True)
        self.base.requires_grad_(False)

    def create_model(self) -> nn.Module:
        model = copy.deepcopy(self.base)
        for parent in list(model.get_submodule("layers").modules()):
            for name, child in list(parent.named_children()):
                if isinstance(child, nn.Linear):
                    setattr(parent, name, LowRankAdapter(child))
        return model


class Classifier(nn.Module):
    """Takes rows of 16 × 16 pixels followed by the label."""

    def __init__(self, network: nn.Module) -> None:
        super().__init__()
        self.network = network

    def logits(self, rows: Tensor) -> Tensor:
        return self.network(rows[:, :-1].reshape(-1, 1, 16, 16))

    def forward(self, rows: Tensor) -> Tensor:
        return F.cross_entropy(self.logits(rows), rows[:, -1].long())


class Images:
    """The stripes of resnet.py, with more noise.

    With class sets, the member of rank r sees only the classes c with c mod members = r, and the model is an MLP,
    because the statistics of BatchNorm would differ between the members. Otherwise the model is the ResNet.
    """

    CLASSES = 12
    NOISE = 2.5

    def __init__(self, members: int, has_class_sets: bool) -> None:
        self.sets = members if has_class_sets else 1
        self.has_class_sets = has_class_sets
        training, self.validation = self._rows(120_000, seed=1), self._rows(12_000, seed=2)
        self.shards = [training[training[:, -1] % self.sets == index] for index in range(self.sets)]

    def _rows(self, count: int, seed: int) -> Tensor:
        images, labels = stripes(count, seed, self.CLASSES, self.NOISE)
        return torch.cat([images.flatten(1) / math.hypot(1, self.NOISE), labels[:, None]], dim=1)

    def create_model(self) -> nn.Module:
        if self.has_class_sets:
            return Classifier(nn.Sequential(nn.Flatten(), nn.Linear(256, 128), nn.ReLU(), nn.Linear(128, self.CLASSES)))
        return Classifier(create_resnet(self.CLASSES))

    def sample(self, generator: torch.Generator, rank: int) -> Tensor:
        shard = self.shards[rank % self.sets]
        return shard[torch.randint(len(shard), (16,), generator=generator)]

    def evaluate(self, model: Any) -> dict[str, Any]:
        labels = self.validation[:, -1].long()
        with torch.no_grad():
            logits = model.eval().logits(self.validation)
        is_right = (logits.argmax(1) == labels).float()
        return {"loss": F.cross_entropy(logits, labels).item(),
                "accuracies": [round(100 * is_right[labels % self.sets == index].mean().item(), 1)
                               for index in range(self.sets)]}


def create_workload(name: str, text: Optional[Path], width: int, members: int, steps: int) -> Workload:
    if name == "gpt":
        return Pretraining(text, width)
    if name == "lora":
        return FineTuning(text, width, 2 * steps)
    return Images(members, has_class_sets=name == "class-sets")
