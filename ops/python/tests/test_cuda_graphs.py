"""Runs with CUDA graphs beside the same runs without. Needs a GPU."""
import numpy as np
import pytest

import starling

torch = pytest.importorskip("torch")
pytest.importorskip("cloudpickle")
nn = torch.nn
pytestmark = pytest.mark.skipif(not torch.cuda.is_available(), reason="platform: needs a GPU")


def theta(folder, model, **options):
    x = torch.randn(600, 64, generator=torch.Generator().manual_seed(1))
    run = starling.simulate((x, x[:, :3].argmax(1)), model=model, device="cuda", learners=3, updates=20, lr=0.05,
                            no_baselines=True, output__report=False, out=folder / "run", **options)
    return np.load(run.model.path)


def convolutional():
    return nn.Sequential(nn.Unflatten(1, (1, 8, 8)), nn.Conv2d(1, 8, 3), nn.BatchNorm2d(8), nn.ReLU(), nn.Dropout(0.2),
                         nn.Flatten(), nn.Linear(288, 3))


class Recurrent(nn.Module):
    def __init__(self):
        super().__init__()
        self.lstm, self.head, self.unused = nn.LSTM(8, 16, batch_first=True), nn.Linear(16, 3), nn.Linear(2, 2)

    def forward(self, x):
        return self.head(self.lstm(x.view(-1, 8, 8))[0][:, -1])


@pytest.mark.parametrize("model, options", [
    (convolutional, {}), (convolutional, {"autocast": "bfloat16", "optimizer": torch.optim.AdamW, "personal": "6"}),
    (Recurrent, {"loss": nn.CrossEntropyLoss(label_smoothing=0.1), "steps__weight_decay": 0.1})])
def test_graphs_give_the_same_parameters(tmp_path, model, options):
    graphed, plain = (theta(tmp_path / str(each), model, cuda_graphs=each, **options) for each in (True, False))
    np.testing.assert_allclose(graphed, plain, atol=1e-5)


@pytest.mark.parametrize("extra, message", [
    (lambda module, x: x * (1 + np.random.rand() / 9 * module.training), "draws random numbers on the CPU"),
    (lambda module, x: x / x.abs().max().item(), "cannot run as a CUDA graph"),
    (lambda module, x: setattr(module, "calls", module.calls + 1) or x, "changes state outside its state_dict")])
def test_a_module_that_a_graph_cannot_repeat_is_refused(tmp_path, extra, message):
    class Unusual(nn.Linear):
        calls = 0

        def forward(self, x):
            return super().forward(extra(self, x))

    with pytest.raises(starling.StarlingError, match=message):
        theta(tmp_path, lambda: Unusual(64, 3), cuda_graphs=True)
