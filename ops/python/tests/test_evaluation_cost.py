"""Counts the rows that a module predicts, with real runs."""
import collections

import pytest

import starling

torch = pytest.importorskip("torch")
pytest.importorskip("cloudpickle")

TRAIN, VALIDATION, TEST = range(3)
ROWS = {TRAIN: 500, VALIDATION: 3000, TEST: 2000}


def rows_of(kind):
    """The last feature names the set."""
    x = torch.randn(ROWS[kind], 4, generator=torch.Generator().manual_seed(kind))
    x[:, -1] = kind
    return x, x[:, :3].argmax(1)


def counted_run(folder, call, **options):
    log = folder / "rows.txt"

    class Counting(torch.nn.Linear):
        def forward(self, x):
            if not self.training:
                with log.open("a") as file:
                    file.write(f"{int(x[0, -1])} {len(x)}\n")
            return super().forward(x[:, :3])

    run = call(rows_of(TRAIN), validation=rows_of(VALIDATION), test=rows_of(TEST), model=lambda: Counting(3, 3),
               updates=30, split="iid", no_baselines=True, measuring__evaluation="auto", out=folder / "run", **options)
    counts = collections.Counter()
    for kind, rows in (map(int, line.split()) for line in log.read_text().splitlines()):
        counts[kind] += rows
    return run, counts


@pytest.mark.parametrize("call", [starling.simulate, starling.train, starling.local])
def test_each_model_predicts_the_test_set_once_and_the_saved_one_has_the_exact_scores(tmp_path, call):
    run, counts = counted_run(tmp_path, call, learners=2, algorithm="gossip")

    # The check of model.pt predicts a few batches more.
    assert counts[TEST] // ROWS[TEST] == 2
    module = torch.nn.Linear(3, 3)
    module.load_state_dict(run.model.state_dict())
    x, y = rows_of(TEST)
    loss = torch.nn.functional.cross_entropy(module(x[:, :3]), y).item()
    assert run.summary["metrics"]["logLoss"] == pytest.approx(loss, rel=1e-5)
    assert (run.directory / "report.html").exists()


def test_equal_models_are_scored_once(tmp_path):
    run, counts = counted_run(tmp_path, starling.simulate, learners=4, algorithm="psgd")

    assert run.summary["loss"]["min"] == run.summary["loss"]["max"]
    assert counts[TEST] // ROWS[TEST] == 1
