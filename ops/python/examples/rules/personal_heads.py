"""A shared body with personal heads (Arivazhagan et al., 2019), on a changing directed graph and with churn."""
from collections import OrderedDict

import networkx
from numpy import ndarray
from torch import nn

import starling


class SharedBody(starling.AsynchronousAlgorithm):
    def select_peers(self, update: int) -> list[int]:
        return self.context.random_neighbours(1, update)

    def make_message(self, model: ndarray, peer: int) -> dict[str, ndarray]:
        return {name: tensor for name, tensor in self.context.named(model).items() if not name.startswith("head.")}

    def on_message(self, model: ndarray, message: dict[str, ndarray], sender: int, staleness: int) -> None:
        own = self.context.named(model)
        for name in message:
            own[name] += 0.5 * (message[name] - own[name])


def network() -> nn.Module:
    return nn.Sequential(OrderedDict(body=nn.Linear(196, 64), relu=nn.ReLU(), head=nn.Linear(64, 10)))


SETTING = dict(model=network, split="equal-dirichlet:0.3", data__evaluation="own", seconds=30, update_rate=10, lr=0.1,
               topology=lambda seconds: networkx.gnp_random_graph(32, 0.1, seed=int(seconds), directed=True),
               churn__events="10s leave 1; 12s leave 2; 20s join 1; 24s join 2")

if __name__ == "__main__":
    starling.simulate("fashion-mini", algorithm=SharedBody, **SETTING)
