import json
import math
import os
import sys
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

import sites_beside_lightgbm as script  # noqa: E402
from beside_lightgbm import predict_with_lightgbm, read  # noqa: E402
from sites_beside_lightgbm import Score  # noqa: E402


def table(folder, owners, targets=None):
    file = folder / "table.csv"
    rows = range(len(owners))
    pd.DataFrame({"who": owners, "x": rows, "y": targets or [row % 2 for row in rows]}).to_csv(file, index=False)
    return str(file)


def write_tables(folder, *columns):
    (folder / "work").mkdir()
    return script.write_tables(script.parse_arguments([table(folder, *columns), "--owner", "who"]), folder / "work")


def test_each_owners_first_rows_train_and_the_pooled_rows_are_interleaved(tmp_path):
    pooled, (a, b) = write_tables(tmp_path, ["a"] * 25 + [""] * 5 + ["b"] * 50)

    assert list(read(a.split.train).x) == list(range(20))
    assert list(read(b.split.test).x) == list(read(pooled.test).x[b.test_rows]) == list(range(70, 80))
    assert list(read(pooled.train).x[-3:]) == [19, 68, 69]


def test_an_owners_name_never_becomes_a_path(tmp_path):
    names = ["..", "../up", "/New York", "NA", "new york", "東京"]

    _, owners = write_tables(tmp_path, names * 25)

    assert [each.name for each in owners] == names
    assert [str(each.folder.relative_to(tmp_path / "work")) for each in owners] == [
        "site1", "site2-up", "site3-new-york", "site4-na", "site5-new-york", "site6"]


def test_lightgbm_copes_with_an_owner_that_lacks_a_class(tmp_path):
    _, (constant, late) = write_tables(tmp_path, list("a" * 25 + "b" * 25), list("p" * 24 + "q" + "pq" * 9 + "r" * 7))

    assert predict_with_lightgbm(constant.split, None)[0].loss(unknown=0.1) == pytest.approx(math.log(10) / 5)
    assert predict_with_lightgbm(late.split, None)[0].loss() == pytest.approx(math.log(10), rel=0.01)


@pytest.mark.parametrize("owners, options, message", [
    ("ab" * 25, ["--owner", "z"], "no column is named z: choose one of who, x, y"),
    ("ab" * 25, ["--target", "z"], "no column is named z"),
    ("ab" * 25, ["--owner", "y"], "y is both the owner and the target"),
    ("ab" * 25, ["--only", "a", "c"], "no row with a target has the owner 'c'"),
    ("ab" * 25, ["--owner", "x"], "x names 50 owners"),
    ("ab" * 25, ["--json", "no/such/folder.json"], "--json must name a file in an existing directory"),
    ("ab" * 25, ["--keep", "."], "--keep must name a new directory"),
    ("ab" * 25, ["--starling", "no/such/launcher"], "--starling must name Starling's launcher"),
    ("", [], "at least two owners, but has 0"),
    ("a" * 50, [], "at least two owners, but has 1"),
    ("ab" * 24 + "a", [], "the owner 'b' has 19 training rows, but a site needs 20")])
def test_bad_input_is_refused_with_its_reason(tmp_path, capsys, owners, options, message):
    assert script.main([table(tmp_path, list(owners)), "--owner", "who", *options]) == 1
    assert message in capsys.readouterr().err


def test_a_missing_lightgbm_is_named(tmp_path, capsys, monkeypatch):
    monkeypatch.setitem(sys.modules, "lightgbm", None)
    assert script.main([table(tmp_path, list("ab" * 25)), "--owner", "who"]) == 1
    assert "pip install lightgbm" in capsys.readouterr().err


def test_a_failed_run_is_reported_and_leaves_no_site_running(tmp_path, capsys):
    launcher = tmp_path / "starling"
    launcher.write_text(f"""#!/bin/sh
        [ $1 = node ] || {{ echo refused >&2; exit 2; }}
        echo $$ >>'{tmp_path}/pids'; echo listens on nowhere/tcp; exec sleep 600""")
    launcher.chmod(0o755)

    assert script.main([table(tmp_path, list("ab" * 25)), "--owner", "who", "--starling", str(launcher)]) == 1

    assert "starling train exited with code 2: refused" in capsys.readouterr().err
    first, second = map(int, (tmp_path / "pids").read_text().split())
    for pid in (first, second):
        with pytest.raises(ProcessLookupError):
            os.kill(pid, 0)


def test_the_loss_in_all_weights_the_owners_by_their_test_rows():
    scores = [Score("a|\n", 8, 3, dict(zip(script.MODELS, (1, 1, 0.5, 2))), "gained", "shared"),
              Score("b", 4, 1, dict(zip(script.MODELS, (1, 5, 6.5, 2))))]

    assert script.overall(scores, True).losses["own_lightgbm"] == pytest.approx(math.sqrt(7))
    text = script.as_text(scores, False)
    assert r"| a\|? | 8 | 3 | 1.000 | 1.000 | 0.5000 | 2.000 | gained | shared |" in text
    assert "| all | 12 | 4 | 1.000 | 2.000 | 2.000 | 2.000 |" in text
    assert "for 1 of 2 owners, and the personal model for 1." in text


def test_two_real_sites_and_lightgbm_learn_a_parquet_table(tmp_path, capsys):
    random = np.random.default_rng(1)
    x, who = random.normal(size=1200), random.choice([7, 12], 1200)
    pd.DataFrame({"y": 3 * x + (who == 7), "x": x, "who": who}).to_parquet(tmp_path / "t.parquet")
    options = f"--owner who --target y --json {tmp_path}/t.json --timeout 600 -- --updates 300".split()

    assert script.main([f"{tmp_path}/t.parquet", *options]) == 0, capsys.readouterr().err

    results = json.loads((tmp_path / "t.json").read_text())
    assert results["loss"] == "rmse" and results["all"]["train_rows"] + results["all"]["test_rows"] == 1200
    assert [each["owner"] for each in results["owners"]] == ["12", "7"]
    for each in results["owners"]:
        assert each["verdict"] and each["personal_model"]
        # A constant prediction has an RMSE of 3.
        assert all(0 < loss < 0.6 for loss in each["losses"].values()), each
