"""Asynchronous gossip training for your own PyTorch or NumPy training loop.

    gossip = starling.join(model, optimizer, group="gpt", nodes=["10.0.0.1", "10.0.0.2"], bind="10.0.0.1")
    ...  # the training loop, unchanged
    gossip.finish()

The package starts a Starling node beside the training process, and passes it parts of the model through memory.
The network protocol and the algorithm are in the node. The manual is docs/pytorch.md.

`train`, `local`, `simulate` and `experiment` run the commands of these names for a script; see docs/extending.md.
"""
import importlib
from types import ModuleType

from ._algorithms import (Algorithm, AlgorithmContext, AsynchronousAlgorithm, GossipAlgorithm, Metric, Setting,
                          SynchronousAlgorithm, WeightedMessage)
from ._errors import StarlingError
from ._join import join
from ._member import Member
from ._results import Experiment, Model, Run
from ._sampler import GossipSampler
from ._scripts import experiment, fetch, local, simulate, train

__all__ = ["Experiment", "GossipSampler", "Member", "Model", "Run", "StarlingError", "experiment", "fetch", "join",
           "local", "simulate", "train"]
__all__ += ["Algorithm", "AlgorithmContext", "AsynchronousAlgorithm", "GossipAlgorithm", "Metric", "Setting",
            "SynchronousAlgorithm", "WeightedMessage"]


def __getattr__(name: str) -> ModuleType:
    """Imports a framework's integration on first use, so that the frameworks stay optional."""
    if name in ("lightning", "transformers"):
        return importlib.import_module(f".{name}", __name__)
    raise AttributeError(f"module 'starling' has no attribute '{name}'")
