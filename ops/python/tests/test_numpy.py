"""NumPy members, the staleness bound, and the death of a trainer."""
import contextlib
import http.client
import os
import re
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import urlsplit

import numpy as np
import pytest
from support import has_ended, until

import starling
from starling import _shared_file as header

# Joins and never steps. The forked child stands for a DataLoader worker that outlives its parent.
PEER = """
import os, sys, numpy as np, starling
arrays = {"w": np.arange(6.0).reshape(2, 3), "b": np.ones(2, np.float32)}
gossip = starling.join(arrays, group=sys.argv[1], bind=sys.argv[2], nodes=[sys.argv[2]], directory=sys.argv[3])
assert "torch" not in sys.modules
if os.fork() == 0:
    os.read(int(sys.argv[4]), 1)
    os._exit(0)
print(gossip.stats()["node_pid"], flush=True)
sys.stdin.read()
"""


def test_a_member_waits_at_its_staleness_bound_until_the_idle_peer_is_killed(group, tmp_path):
    reader, writer = os.pipe()
    peer = subprocess.Popen(
        [sys.executable, "-c", PEER, group["group"], group["bind"], str(tmp_path), str(reader)], pass_fds=[reader],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, cwd=Path(starling.__file__).parents[1])
    try:
        peers_node = int(peer.stdout.readline())
        arrays = {"w": np.full((3, 2), np.nan).T, "b": np.full(2, np.inf, np.float32)}
        with ThreadPoolExecutor(1) as pool, starling.join(arrays, max_lead=5, **group) as gossip:
            assert arrays["w"].tolist() == [[0, 1, 2], [3, 4, 5]]
            assert arrays["b"].tolist() == [1, 1]

            def train():
                for _ in range(100):
                    with gossip.step():
                        arrays["b"] += 1

            # The node writes the bound after the size.
            until(lambda: gossip.size == 2 and gossip._words[header.STEP_LIMIT] < 100)
            training = pool.submit(train)
            until(lambda: gossip.stats()["steps"] >= 5)
            assert gossip.stats()["steps"] <= 6

            peer.send_signal(signal.SIGKILL)
            peer.wait()
            until(lambda: has_ended(peers_node))
            assert list(tmp_path.iterdir()) == []
            until(training.done)
            # The values are not exact, because the idle peer's node may have answered an exchange.
            assert (training.exception(), gossip.stats()["steps"]) == (None, 100)
            assert gossip.stats()["wait_seconds"] > 0
    finally:
        peer.kill()
        for descriptor in (reader, writer):
            os.close(descriptor)


def test_a_diverged_model_is_logged_once_and_is_no_consensus(group, capfd):
    with starling.join(np.full(3, np.nan), **group) as gossip:
        assert [gossip.finish(), gossip.finish()] == [0, 0]
    assert capfd.readouterr().err.count("has diverged by step 0") == 1


def test_the_live_page_and_the_metrics_show_a_member(group):
    def get(path):
        with contextlib.closing(http.client.HTTPConnection(urlsplit(gossip.web).netloc)) as connection:
            connection.request("GET", path)
            return connection.getresponse().read().decode()

    with starling.join(np.zeros(3), web=0, **group) as gossip:
        for _ in range(7):
            with gossip.step():
                pass
        assert "<html" in get("/")
        until(lambda: re.search(r"^starling_updates_total\S* 7(\.0)?$", get("/metrics"), re.MULTILINE))


@pytest.mark.parametrize("array", [np.zeros(3, int), [1.0], np.broadcast_to(np.zeros(1), 3)])
def test_an_array_that_cannot_be_mixed_in_place_is_refused_by_name(array):
    with pytest.raises(TypeError, match="'bias' must be a writable NumPy array"):
        starling.join({"bias": array}, group="g")
