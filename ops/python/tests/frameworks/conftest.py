"""A fake member for the callbacks' own logic. test_pair.py has real members."""
import contextlib
import importlib.util
import subprocess
import sys

import pytest
import torch

import starling._join

MISSING = [name for name in ("lightning", "transformers", "accelerate", "peft") if not importlib.util.find_spec(name)]
CONSENSUS = 0.125


class SkippedModule(pytest.Module):
    def collect(self):
        pytest.skip(f"needs {', '.join(MISSING)}")


def pytest_pycollect_makemodule(module_path, parent):
    """Without the frameworks, reports each module as skipped instead of importing it."""
    if MISSING and module_path.name.startswith("test_"):
        return SkippedModule.from_parent(parent, path=module_path)


class FakeMember:
    """A member whose consensus has the value CONSENSUS everywhere."""

    def __init__(self, model, optimizer, rank, size, state=None, group_step=0, **options):
        self.model, self.rank, self.size, self.state, self.options = model, rank, size, state, options
        optimizer = optimizer[0] if isinstance(optimizer, list) else optimizer.optimizer
        self.had_optimizer_state = bool(optimizer.state)
        self.steps, self.group_step = group_step or (state["progress"] if state else 0), group_step
        self.first_step = self.steps
        self.finishes, self.losses, self.is_paused, self.has_left = [], [], False, False
        optimizer.register_step_post_hook(self._count)

    def _count(self, *_):
        self.steps += 1

    def _has_overtaken_state(self):
        return self.group_step > 0

    def progress(self):
        return self.steps

    def state_dict(self):
        return {"progress": self.steps}

    def stats(self):
        return {"size": self.size, "progress": self.steps, "staleness_steps": 1.5, "bytes_sent": 100 * self.steps,
                "bytes_received": 90 * self.steps, "steps": self.steps - self.first_step}

    def report_loss(self, loss):
        self.losses.append(float(loss))

    @contextlib.contextmanager
    def _paused(self):
        self.is_paused = True
        yield
        self.is_paused = False

    def finish(self, timeout):
        assert not self.is_paused and not self.has_left
        self.finishes.append(self.steps)
        for parameter in self.model.parameters():
            if parameter.requires_grad:
                parameter.data.fill_(CONSENSUS)
        return self.size

    def leave(self):
        self.has_left = True


def is_consensus(tensors):
    tensors = list(tensors)
    return bool(tensors) and all(torch.all(tensor == CONSENSUS) for tensor in tensors)


@pytest.fixture
def place(monkeypatch):
    """Replaces `join`. The result holds the next member's rank and size, and may get its `group_step`."""
    place = {"rank": 0, "size": 2}
    monkeypatch.setattr(starling._join, "join", lambda *args, **options: FakeMember(*args, **place, **options))
    return place


@contextlib.contextmanager
def claimed_by_another_member(folder):
    folder.mkdir(exist_ok=True)
    script = "import fcntl, sys; f = open(sys.argv[1], 'ab'); fcntl.lockf(f, fcntl.LOCK_EX, 1); print(); input()"
    with subprocess.Popen([sys.executable, "-u", "-c", script, folder / ".starling.lock"],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as other:
        other.stdout.readline()
        try:
            yield
        finally:
            other.communicate(b"\n")
