"""Modules for TorchParityTest, which trains a copy of this file on a table whose class is its first column's sign.

Each module records its training batches. As a script, this file repeats them in a plain PyTorch loop.
"""
import sys
from pathlib import Path

import numpy
import torch
from torch import nn
from torch.nn import functional

HERE = Path(__file__).parent
STEPS = 20


def recorded(make):
    def make_recorded():
        start, module, batches = torch.get_rng_state(), make(), []

        def record(_, inputs):
            if module.training:
                batches.append((torch.get_rng_state(), inputs[0].clone()))
                torch.save((start, batches[-STEPS:]), HERE / f"{make.__name__}.batches")

        module.register_forward_pre_hook(record)
        return module

    make_recorded.plain = make
    return make_recorded


def mlp(first, width=8):
    return nn.Sequential(first, nn.Tanh(), nn.Linear(width, 2))


class MaxNorm(nn.Linear):
    def forward(self, x):
        self.weight.data = self.weight.data.renorm(2, 0, 0.5)
        return super().forward(x)


class Clamped(nn.Linear):
    def forward(self, x):
        self.weight.data.clamp_(-0.1, 0.1)
        return super().forward(x)


@recorded
def assigned():
    return nn.Sequential(MaxNorm(16, 8), nn.Tanh(), Clamped(8, 2))


class Tied(nn.Module):
    def __init__(self):
        super().__init__()
        self.up, self.down, self.head = nn.Linear(16, 6), nn.Linear(6, 16), nn.Linear(16, 2)
        self.up.weight = nn.Parameter(self.down.weight.t())
        self.head.bias = nn.Parameter(self.down.bias[3:5])
        self.shortcut = self.down.weight.detach()[:, 0]

    def forward(self, x):
        return self.head(self.down(self.up(x).tanh()) + x * self.shortcut.clone())


@recorded
def tied():
    return Tied()


class Merging(nn.Linear):
    """Adds a low-rank update to its frozen weight for evaluation, as loralib does."""

    def __init__(self, inputs, outputs):
        super().__init__(inputs, outputs)
        self.weight.requires_grad, self.is_merged = False, False
        self.a, self.b = nn.Parameter(torch.randn(4, inputs) / 4), nn.Parameter(torch.randn(outputs, 4) / 4)

    def train(self, mode=True):
        if mode == self.is_merged:
            self.weight.data = self.weight.data + (-1 if mode else 1) * (self.b @ self.a).data
            self.is_merged = not mode
        return super().train(mode)

    def forward(self, x):
        return super().forward(x) + (0 if self.is_merged else x @ self.a.T @ self.b.T)


@recorded
def merging():
    return mlp(Merging(16, 8))


@recorded
def merged_on_arrival():
    return mlp(Merging(16, 8)).eval()


@recorded
def pruned():
    """The mask depends on the first weights, and only the hook has it."""
    layer = nn.Linear(16, 8)
    mask = layer.weight.abs() > 0.1
    layer.weight.data *= mask
    layer.weight.register_hook(lambda gradient: gradient * mask)
    return mlp(layer)


class Skipping(nn.Module):
    def __init__(self):
        super().__init__()
        self.fixed, self.sometimes, self.never, self.head = (nn.Linear(16, size) for size in (16, 16, 2, 2))

    def forward(self, x):
        with torch.no_grad():
            x = x + self.fixed(x)
        return self.head(x + self.sometimes(x) if not self.training or torch.rand(()) < 0.5 else x)


@recorded
def skipping():
    return Skipping()


class Observing(nn.Linear):
    def __init__(self):
        super().__init__(16, 2)
        self.register_buffer("lowest", torch.tensor(torch.inf))
        self.register_buffer("count", torch.tensor(2 ** 40))
        self.register_buffer("signs", torch.zeros(3, dtype=torch.bool))
        self.register_buffer("phase", torch.ones(2, dtype=torch.complex64))
        self.register_buffer("energy", torch.zeros(()))

    def forward(self, x):
        if self.training:
            self.lowest = torch.minimum(self.lowest, x.min())
            self.count += 1
            self.signs ^= x[0, :3] > 0
            self.phase *= 1j
            self.energy += 1e9
        return super().forward(x - self.lowest.clamp(max=0) / 4)


@recorded
def observing():
    return Observing()


@recorded
def reparametrized():
    first, second = nn.utils.spectral_norm(nn.Linear(16, 8)), nn.utils.parametrizations.weight_norm(nn.Linear(8, 8))
    return mlp(nn.Sequential(first, nn.BatchNorm1d(8, momentum=None), second))


@recorded
def scripted():
    return nn.Sequential(torch.jit.script(mlp(nn.Sequential(nn.Linear(16, 8), nn.BatchNorm1d(8)))))


@recorded
def one_probability():
    return nn.Sequential(nn.Linear(16, 1), nn.Sigmoid(), nn.Flatten(0))


class Ensemble(nn.Linear):
    def forward(self, x):
        return super().forward(x).view(-1, 3, 2).softmax(2).mean(1)


@recorded
def mean_probabilities():
    return Ensemble(16, 6)


@recorded
def small_logits():
    layer = nn.Linear(16, 2)
    nn.init.zeros_(layer.weight), nn.init.constant_(layer.bias, 0.5)
    return layer


@recorded
def more_outputs():
    return nn.Linear(16, 5)


class Adapted(nn.Module):
    """Turns the 16 features into an image, or into tokens."""

    def __init__(self, net, takes_tokens=False):
        super().__init__()
        self.net, self.takes_tokens = net, takes_tokens

    def forward(self, x):
        if self.takes_tokens:
            return self.net(input_ids=(x * 4 + 16).long().clamp(1, 31))
        return self.net(functional.interpolate(x.view(-1, 1, 4, 4), size=16, mode="bilinear").repeat(1, 3, 1, 1))


@recorded
def regnet():
    """At a kink of ReLU, a rounding error changes the gradient, also between two layouts in plain PyTorch."""
    from torchvision.models import regnet
    blocks = regnet.BlockParams([1, 1], [16, 32], [8, 8], [1.0, 1.0], [2, 1])
    return Adapted(regnet.RegNet(blocks, num_classes=2, stem_width=8, activation=lambda inplace: nn.SiLU()))


@recorded
def convnext():
    from torchvision.models import convnext
    blocks = [convnext.CNBlockConfig(16, 32, 2), convnext.CNBlockConfig(32, None, 2)]
    return Adapted(convnext.ConvNeXt(blocks, stochastic_depth_prob=0.2, num_classes=2))


@recorded
def vision_transformer():
    from torchvision.models import VisionTransformer
    return Adapted(VisionTransformer(16, 4, 2, 2, 16, 32, num_classes=2))


def pretrained(kind, **sizes):
    """Returns the model in evaluation mode, as `from_pretrained` does."""
    import transformers
    config = transformers.AutoConfig.for_model(kind, vocab_size=32, pad_token_id=0, bos_token_id=1, eos_token_id=1,
                                               **sizes)
    return transformers.AutoModelForSequenceClassification.from_config(config).eval()


BERT = {"hidden_size": 16, "num_hidden_layers": 2, "num_attention_heads": 2, "intermediate_size": 32}


@recorded
def bert():
    return Adapted(pretrained("bert", **BERT), takes_tokens=True)


@recorded
def gpt2():
    return Adapted(pretrained("gpt2", n_embd=16, n_layer=2, n_head=2, n_positions=16), takes_tokens=True)


@recorded
def lora():
    import peft
    config = peft.LoraConfig(task_type="SEQ_CLS", r=2, lora_dropout=0.1)
    return Adapted(peft.get_peft_model(pretrained("bert", **BERT), config), takes_tokens=True)


def loss_of(module, name, x):
    output, labels = module(x), (x[:, 0] > 0).long()
    if name == "one_probability":
        return functional.binary_cross_entropy(output, labels.float())
    if name == "mean_probabilities":
        return functional.nll_loss(output.log(), labels)
    return functional.cross_entropy(getattr(output, "logits", output), labels)


def difference_from_plain_loop(name, rate, momentum, decay):
    """Returns the largest difference between the run's model.pt and the module of a plain loop."""
    start, batches = torch.load(HERE / f"{name}.batches", weights_only=False)
    torch.set_rng_state(start)
    module = globals()[name].plain()
    first_mode, first = module.training, {key: value.clone() for key, value in module.state_dict().items()}
    optimizer = torch.optim.SGD(module.train().parameters(), float(rate), float(momentum), weight_decay=float(decay))
    for state, x in batches:
        torch.set_rng_state(state)
        optimizer.zero_grad()
        loss_of(module, name, x).backward()
        optimizer.step()
    plain, saved = module.train(first_mode).state_dict(), torch.load(HERE / name / "model.pt")
    assert len(batches) == STEPS and plain.keys() == saved.keys()
    assert any(not torch.allclose(plain[key], first[key], atol=1e-3) for key in plain), "the loop has moved nothing"
    return max(float((plain[key] - saved[key]).abs().max() if plain[key].is_floating_point()
                     else (plain[key] != saved[key]).any()) for key in plain)


def loss_of_saved(name, table):
    """Returns the loss of the run's model.pt in a new module."""
    module = globals()[name].plain()
    module.load_state_dict(torch.load(HERE / name / "model.pt"))
    rows = torch.tensor(numpy.loadtxt(table, delimiter=",", skiprows=1)[:, :16], dtype=torch.float32)
    with torch.no_grad():
        return float(loss_of(module.eval(), name, rows))


if __name__ == "__main__":
    torch.set_num_threads(1)
    for line in sys.stdin:
        function, *arguments = line.split()
        print(globals()[function](*arguments), flush=True)
