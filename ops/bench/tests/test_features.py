"""The benchmark of the features, with the real launcher."""
import subprocess
import sys
from pathlib import Path

SCRIPT = Path(__file__).parents[1] / "features.py"


def features(*words):
    return subprocess.run([sys.executable, "-B", SCRIPT, *words], capture_output=True, text=True)


def test_the_selected_rows_are_timed_and_the_worst_comes_first():
    done = features("predict 100 rows, Python, small", "evaluate, Python, small")

    assert done.returncode == 0, done.stderr
    rows = [line.split("|") for line in done.stdout.splitlines()[2:]]
    assert len(rows) == 2 and float(rows[0][5]) >= float(rows[1][5]) > 0


def test_a_pattern_without_a_row_is_refused():
    done = features("nothing")

    assert done.returncode == 2 and "see --list" in done.stderr
