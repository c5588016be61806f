"""Fixtures. The nodes are real: build Starling first, or set STARLING_HOME."""
import os
import socket
import uuid

import pytest
import torch

torch.set_num_threads(1)
# The nodes of the tests are short-lived, and start faster without the optimizing compiler.
os.environ.setdefault("STARLING_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")


def new_group():
    """Returns the arguments of `join` for a group that no other test run can meet."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{min(probe.getsockname()[1], 65000)}"
    return {"group": f"test-{uuid.uuid4().hex[:8]}", "bind": address, "nodes": [address]}


@pytest.fixture
def group():
    return new_group()
