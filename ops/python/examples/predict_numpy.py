"""Computes a prediction of a saved MLP or linear model with NumPy alone. For the model tabular, use model.onnx.

The arguments are the run directory and the unscaled features of one row, in the order of `features` in model.json.
A categorical column has one feature per category. For a blue tree of height 2.9 in the tutorial's table:

    python predict_numpy.py runs/plants 2.9 1 0 0
"""
from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Callable, Sequence

import numpy as np

ACTIVATIONS: dict[str, Callable[[np.ndarray], np.ndarray]] = {
    "linear": lambda z: z,
    "relu": lambda z: np.maximum(z, 0),
    "tanh": np.tanh,
    "sigmoid": lambda z: 1 / (1 + np.exp([z[0], -z[0]])),  # both classes, from one output
    "softmax": lambda z: np.exp(z - z.max()) / np.exp(z - z.max()).sum(),
}


def predict(directory: Path, features: Sequence[float]) -> dict[str, float] | float:
    """Returns the probability of each class, or the predicted number."""
    model = json.loads((directory / "model.json").read_text(encoding="utf-8"))
    theta = np.load(directory / "model.npy")
    x = np.array(features, float)
    scales = [scale for column in model["features"] for scale in column["scales"]]
    for i, scale in enumerate(scales):
        if "asinh" in scale:
            x[i] = np.arcsinh((x[i] - scale["asinh"]["median"]) / scale["asinh"]["spread"])
        x[i] = (x[i] - scale["mean"]) / (scale["deviation"] or np.inf)
    for layer in model["layers"]:
        rows, columns, w, b = (layer[key] for key in ("inputs", "outputs", "weights", "biases"))
        x = x @ theta[w:w + rows * columns].reshape(rows, columns) + theta[b:b + columns]
        x = ACTIVATIONS[layer["activation"]](x)
    target = model["target"]
    if "classes" in target:
        return dict(zip(target["classes"], x.tolist()))
    return float(x[0] * target["deviation"] + target["mean"])


if __name__ == "__main__":
    print(predict(Path(sys.argv[1]), [float(word) for word in sys.argv[2:]]))
