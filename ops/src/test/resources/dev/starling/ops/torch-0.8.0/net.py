"""The code of the model beside it, which release 0.8.0 has trained on rows.csv."""
from torch import nn


def make(features):
    up, down = nn.Linear(features, 3), nn.Linear(3, features)
    down.weight = nn.Parameter(up.weight.t())
    return nn.Sequential(up, nn.BatchNorm1d(3), down, nn.Linear(features, 1), nn.Sigmoid())
