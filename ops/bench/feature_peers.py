"""What `features.py` times beside Starling: the programs that a user would otherwise write.

`python feature_peers.py FUNCTION ARGUMENT...` runs one as a process. Each imports its own libraries, so that such a
process pays for no others.
"""
from __future__ import annotations

import importlib
import pickle
import sys
from pathlib import Path
from typing import Any

TARGET = "label"
BATCH_ROWS = 32
IMAGES = Path("/usr/share/datasets/fashion-mnist")


def read(table: Any) -> Any:
    """Returns a DataFrame or a file as a DataFrame in which texts are categories."""
    import pandas as pd
    if isinstance(table, str):
        table = pd.read_csv(table) if table.endswith(".csv") else pd.read_parquet(table)
    return table.astype({name: "category" for name, kind in table.dtypes.items() if kind.kind == "O"})


def fit(table: Any, model_file: str = "lightgbm.pkl") -> Any:
    """Trains LightGBM with early stopping, on as many rows as Starling trains on."""
    import lightgbm
    from beside_lightgbm import LONGER_RUN, PATIENCE_ROUNDS
    x = read(table)
    y, first, last = x.pop(TARGET), len(x) * 7 // 10, len(x) * 8 // 10
    model = lightgbm.LGBMClassifier(verbose=-1, **LONGER_RUN)
    model.fit(x[:first], y[:first], eval_set=[(x[first:last], y[first:last])],
              callbacks=[lightgbm.early_stopping(PATIENCE_ROUNDS, verbose=False)])
    Path(model_file).write_bytes(pickle.dumps(model))
    return model


def predict(model_file: str, table: str) -> None:
    x = read(table)
    probabilities = pickle.loads(Path(model_file).read_bytes()).predict_proba(x.drop(columns=TARGET))
    x.assign(no=probabilities[:, 0], yes=probabilities[:, 1]).to_parquet("lightgbm.parquet")


def predict_rows(model_file: str, calls: str) -> None:
    """Predicts one row per call, without pandas."""
    import numpy as np
    booster = pickle.loads(Path(model_file).read_bytes()).booster_
    for call in range(int(calls)):
        booster.predict(np.full((1, booster.num_feature()), call % 7.0), num_threads=1)


def evaluate(model: Any, table: Any) -> None:
    from sklearn import metrics
    x = read(table)
    y = x.pop(TARGET) == "yes"
    scores = (pickle.loads(Path(model).read_bytes()) if isinstance(model, str) else model).predict_proba(x)[:, 1]
    for metric in metrics.log_loss, metrics.roc_auc_score, metrics.average_precision_score:
        metric(y, scores)
    metrics.classification_report(y, scores > 0.5, zero_division=0)


def first_step() -> None:
    """Makes one pass of a small MLP over the digits."""
    from sklearn import datasets, neural_network
    neural_network.MLPClassifier(64).partial_fit(*datasets.load_digits(return_X_y=True), classes=range(10))


def mlp(features: int, outputs: int) -> Any:
    from torch import nn
    return nn.Sequential(nn.Linear(features, 64), nn.ReLU(), nn.Linear(64, outputs))


def adamw(model: Any) -> Any:
    import torch
    return torch.optim.AdamW(model.parameters())


def margin(outputs: Any, targets: Any) -> Any:
    return outputs.gather(1, targets[:, None]).mean() - outputs.mean()


def gossip(table: Any, learners: Any, updates: Any, optimizer: str = "sgd") -> None:
    """Trains MLPs on a table's numeric columns in a PyTorch loop."""
    import torch
    rows = read(table)
    x = torch.tensor(rows.select_dtypes("number").fillna(0).to_numpy("float32"))
    y = torch.tensor(rows[TARGET].cat.codes.to_numpy("int64"))
    models = [mlp(x.shape[1], 2) for _ in range(int(learners))]
    _train(models, x, y, int(updates), list(map(adamw, models)) if optimizer == "adamw" else None)


def real_task(name: str) -> Any:
    sys.path.insert(0, str(Path(__file__).with_name("two_machines")))
    return importlib.import_module("tasks").TASKS[name]


def real_model(name: str, updates: Any) -> None:
    """Trains two models of a task of `two_machines`, and scores both."""
    import torch
    task = real_task(name)
    (x, y), _, test = task.read()
    models = [task.model().to(memory_format=torch.channels_last) for _ in range(2)]
    _train(models, x, y, int(updates), [task.optimizer(model, task.rates[0]) for model in models], task.batch)
    for model in models:
        importlib.import_module("tasks").score(model, test)


def lenet5(learners: str, updates: str) -> None:
    import gzip
    import torch
    from torch import nn
    x, y = (torch.frombuffer(bytearray(gzip.decompress((IMAGES / f"train-{kind}-ubyte.gz").read_bytes())),
                             dtype=torch.uint8, offset=offset)
            for kind, offset in (("images-idx3", 16), ("labels-idx1", 8)))
    models = [nn.Sequential(
        nn.Conv2d(1, 6, 5, padding=2), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(6, 16, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Flatten(), nn.Linear(400, 120), nn.ReLU(), nn.Linear(120, 84), nn.ReLU(), nn.Linear(84, 10))
        for _ in range(int(learners))]
    _train(models, x.view(-1, 1, 28, 28) / 255, y.long(), int(updates))


def _train(models: list[Any], x: Any, y: Any, updates: int, optimizers: list[Any] | None = None,
           batch_rows: int = BATCH_ROWS) -> None:
    """The models take turns on one core: each makes a step, by default of SGD, and is averaged with its neighbour."""
    import torch
    torch.set_num_threads(1)
    weights = [list(model.parameters()) for model in models]
    for _ in range(updates):
        for index, model in enumerate(models):
            rows = torch.randint(len(x), (batch_rows,))
            gradients = torch.autograd.grad(torch.nn.functional.cross_entropy(model(x[rows]), y[rows]), weights[index])
            with torch.no_grad():
                if optimizers is None:
                    torch._foreach_add_(weights[index], gradients, alpha=-0.01)
                else:
                    for weight, gradient in zip(weights[index], gradients):
                        weight.grad = gradient
                    optimizers[index].step()
                for own, other in zip(weights[index], weights[index - 1]):
                    own.lerp_(other, 0.5)


def plots(count: Any) -> None:
    """Draws curves with a band as SVG and PNG, at the size of a report's plots."""
    from matplotlib.figure import Figure
    for _ in range(int(count)):
        figure = Figure(figsize=(9, 5), dpi=200)
        axes = figure.subplots()
        axes.fill_between(range(50), range(50), range(9, 59), label="all learners")
        axes.plot(range(5, 55), label="median")
        axes.legend()
        figure.savefig("matplotlib.svg")
        figure.savefig("matplotlib.png")


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
