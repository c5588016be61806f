import gzip
import json
import math
import sys
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

import beside_lightgbm as script  # noqa: E402
from beside_lightgbm import Failure, Result, Trial  # noqa: E402


def split(folder, text, *options):
    table = folder / "table.csv.gz"
    table.write_bytes(gzip.compress(text.encode()))
    return script.write_split(table, script.parse_arguments([str(table), *options]), folder)


def test_the_first_rows_with_a_target_train_and_keep_their_spelling(tmp_path):
    files = split(tmp_path, 'y,x\n1,007\n2,NA\n,lost\n3,"a\nb"\n4,\n5,last\n', "--target", "y")
    assert files.train.read_text() == 'x,y\n007,1\nNA,2\n"a\nb",3\n,4\n'
    assert files.test.read_text() == "x,y\nlast,5\n"


@pytest.mark.parametrize("targets, options, is_regression", [
    ("123", [], True), ("010", [], False), ("abc", [], False), ("123", ["--task", "classification"], False)])
def test_the_task_follows_the_target_unless_it_is_stated(tmp_path, targets, options, is_regression):
    assert split(tmp_path, "x,y\n" + "".join(f"0,{y}\n" for y in targets), *options).is_regression == is_regression


def test_shuffling_puts_both_classes_of_a_sorted_table_into_the_test_set(tmp_path):
    files = split(tmp_path, "x,y\n" + "0,a\n" * 50 + "0,b\n" * 50, "--shuffle")
    assert set(script.read(files.test).y) == {"a", "b"}


def test_an_unknown_target_and_a_single_row_are_refused(tmp_path):
    with pytest.raises(Failure, match="named z: choose one of x, y"):
        split(tmp_path, "x,y\n1,2\n", "--target", "z")
    with pytest.raises(Failure, match="too few rows"):
        split(tmp_path, "x,y\n1,2\n")


def test_the_losses_match_values_computed_by_hand():
    assert script.rmse([0, 0], [1, 7]) == 5
    assert script.log_loss([1.0, 2.0], [[0.5, 0.5], [0.125, 0.875]], ["2", "1"]) == pytest.approx(math.log(4))
    assert script.log_loss(["unseen"], [[0, 1]], ["a", "b"]) == pytest.approx(15 * math.log(10))


def test_several_seeds_give_medians_and_ranges():
    trials = [Trial("t", seed, Result(seed, 6, 3), Result(2, 4, 2)) for seed in (1, 2, 4)]
    assert script.table_row(trials) == (
        "| t | 2.000 | 2.000 | 1.000 (0.500 to 2.000) | 6.0 | 3.0 | 4.0 | 2.0 | 1.50 (1.50 to 1.50) |")
    assert "loss ratios: 1.000. Ratio of the total times: 1.50, or 3.00" in script.totals(trials)


def test_both_programs_learn_a_parquet_table_although_another_table_is_missing(tmp_path, capsys):
    random = np.random.default_rng(1)
    x, kind = random.normal(size=600), random.choice(["a", "b"], 600)
    pd.DataFrame({"x": x, "kind": kind, "y": x > (kind == "a")}).to_parquet(tmp_path / "t.parquet")
    options = "--seeds 3 -- --learners 1 --updates 500 --no-baselines --set output.report=false".split()

    assert script.main([f"{tmp_path}/no.csv", f"{tmp_path}/t.parquet", "--json", f"{tmp_path}/t.json", *options]) == 1

    printed = capsys.readouterr()
    assert "no.csv" in printed.err and "| t.parquet |" in printed.out, printed.err
    trial, = json.loads((tmp_path / "t.json").read_text())
    assert trial["seed"] == 3
    assert 0 < trial["starling"]["loss"] < 0.3 and 0 < trial["lightgbm"]["loss"] < 0.3
