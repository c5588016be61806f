"""The supervisor, with shell commands in place of nodes."""
import signal
import tempfile

from support import until

from starling import _node

JOINS = """echo '{"event": "joined", "address": "again"}'; exec cat >/dev/null"""


def test_a_restarted_node_that_hangs_before_it_reads_its_layout_is_killed(monkeypatch, caplog):
    monkeypatch.setattr(_node, "START_SECONDS", 0.1)
    scripts = iter(["exit 1", "exec sleep 600"])
    larger_than_a_pipe = {"tensors": ["x" * 200_000]}
    nodes = []
    with tempfile.TemporaryFile() as file:
        def start():
            nodes.append(_node.NodeProcess(["sh", "-c", next(scripts, JOINS)], file, larger_than_a_pipe))
            return nodes[-1]

        supervisor = _node.Supervisor(start(), {}, start, lambda: 0)
        try:
            until(lambda: supervisor.joined.get("address") == "again")
        finally:
            supervisor.stop()
    assert nodes[1].process.returncode == -signal.SIGKILL
    assert "it hung for 0.1 s while starting" in caplog.text
