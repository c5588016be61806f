"""Two real members with the same script, seed and output folder."""
import json
import subprocess
import sys
from pathlib import Path

import pytest
from support import TIMEOUT_SECONDS

HERE = Path(__file__).parent


@pytest.mark.long
def test_two_members_train_on_other_batches_and_save_the_same_model(tmp_path, group, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(HERE.parents[1]))
    members = [subprocess.Popen([sys.executable, HERE / "member.py", tmp_path, name, json.dumps(group)])
               for name in "ab"]
    try:
        assert [member.wait(3 * TIMEOUT_SECONDS) for member in members] == [0, 0]
    finally:
        for member in members:
            member.kill()
    first, second = (json.loads((tmp_path / f"{name}.json").read_text()) for name in "ab")
    assert list(first) == ["with_lightning", "with_transformers", "with_accelerate"]
    for name, ours in first.items():
        theirs = second[name]
        assert ours["steps"] == theirs["steps"] == 40, name
        assert len(ours["examples"]) >= 160 and not set(ours["examples"]) & set(theirs["examples"]), name
        assert ours["weights"] == theirs["weights"], name
        assert ours["folder"] != theirs["folder"], name
        assert ours["state"]["progress"] > 0, name
