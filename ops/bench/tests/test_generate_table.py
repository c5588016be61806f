import sys
from pathlib import Path

import pandas as pd
import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

import generate_table as script  # noqa: E402


def test_the_table_has_twenty_numbers_three_categories_and_the_target_last(tmp_path):
    assert script.main([str(tmp_path / "table.parquet"), "--rows", "20000"]) == 0
    table = pd.read_parquet(tmp_path / "table.parquet")
    assert table.shape == (20000, 24)
    assert table.select_dtypes("number").shape[1] == 20
    assert list(table.iloc[:, 20:].nunique()) == [5, 50, 500, 2]
    assert table.columns[-1] == "label"


def test_the_seed_alone_decides_the_table():
    assert script.generate(100, seed=1).equals(script.generate(100, seed=1))
    assert not script.generate(100, seed=1).equals(script.generate(100, seed=2))


def test_an_existing_file_is_kept(tmp_path, capsys):
    file = tmp_path / "table.parquet"
    file.write_text("mine")
    assert script.main([str(file), "--rows", "1"]) == 1
    assert file.read_text() == "mine"
    assert "table.parquet: File exists" in capsys.readouterr().err


def test_a_table_without_rows_is_refused(tmp_path):
    with pytest.raises(SystemExit, match="2"):
        script.main([str(tmp_path / "table.parquet"), "--rows", "0"])
    assert not any(tmp_path.iterdir())
