"""Fixtures. The nodes are real: build Starling first, or set STARLING_HOME."""
import contextlib
import os
import secrets
import socket
import uuid

import pytest
import torch
from fake_node import FakeNode

import starling

torch.set_num_threads(1)
# The nodes of the tests are short-lived, and start faster without the optimizing compiler, and without
# relocating their class data archive.
os.environ.setdefault("STARLING_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
                      " -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0")
# Keeps the nodes from creating a token in the home directory.
os.environ["STARLING_TOKEN"] = secrets.token_hex(16)


def new_group():
    """Returns the arguments of `join` for a group that no other test run can meet."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{min(probe.getsockname()[1], 65000)}"
    return {"group": f"test-{uuid.uuid4().hex[:8]}", "bind": address, "nodes": [address]}


@pytest.fixture
def group():
    return new_group()


@pytest.fixture
def fake(monkeypatch):
    """Returns a `join` whose node is a FakeNode, and which returns the member and that node."""
    monkeypatch.setattr("starling._node.find_launcher", lambda: "starling")
    monkeypatch.setattr("starling._member.SILENT_SECONDS", 0.05)
    with contextlib.ExitStack() as cleanup:
        def join(*arguments, donor=None, refusal=None, **keywords):
            def start(*node_arguments):
                join.nodes.append(FakeNode(*node_arguments, donor, refusal))
                return join.nodes[-1]

            monkeypatch.setattr("starling._member.NodeProcess", start)
            member = starling.join(*arguments, **{"group": f"g{len(join.nodes)}", **keywords})
            return cleanup.enter_context(member), join.nodes[-1]

        join.nodes = []
        yield join
