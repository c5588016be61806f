import json
import re
import sys
from pathlib import Path

import pytest

FIGURES = Path(__file__).resolve().parents[1]
ROOT = FIGURES.parents[2]
sys.path.insert(0, str(FIGURES))

import cells  # noqa: E402
import measurements  # noqa: E402
import tables  # noqa: E402
from processes import Failure, Session  # noqa: E402

MACHINE = {"processor": "2 cores", "system": "Linux", "java": "17", "torch": "2.10.0", "commit": "abc"}
PAGES = [ROOT / "README.md", ROOT / "docs/performance.md"]


def result(*records, **machine):
    return {"records": list(records), "busyShare": 0.02, "machine": {**MACHINE, **machine}}


def ratio(contender, median):
    return {f"{contender}.ratio": median, f"{contender}.ratioMin": median - 0.1, f"{contender}.ratioMax": median + 0.2}


def page(name, content=""):
    return f"before\n<!-- figures: {name} -->\n{content}<!-- end of figures -->\nafter\n"


def text(name, results):
    return tables.rewrite(page(name), results)


@pytest.mark.parametrize("file", PAGES, ids=lambda file: file.name)
def test_the_pages_show_the_saved_results(file):
    results = json.loads((FIGURES / "results.json").read_text(encoding="utf-8"))
    written = file.read_text(encoding="utf-8")
    assert written == tables.rewrite(written, results), "run: python3 ops/bench/figures --tables"


def test_each_table_stands_once_and_each_measurement_has_a_figure():
    written = "".join(file.read_text(encoding="utf-8") for file in PAGES)
    assert sorted(re.findall("<!-- figures: (.*) -->", written)) == sorted(tables.TABLES)
    cited = "".join(text(name, {}) for name in tables.TABLES if name != "commands")
    assert set(re.findall("`([a-z0-9-]+)`", cited)) - {"train"} == set(measurements.MEASUREMENTS)


def test_only_the_text_between_the_markers_changes():
    results = {"lenet": result(ratio("PyTorch", 0.9))}
    once = tables.rewrite(page("headline", "| old | 1 |\n"), results)
    assert once.startswith("before\n<!-- figures: headline -->\n\n| Measurement | Result |\n|---|---|\n")
    assert once.endswith("|\n\n<!-- end of figures -->\nafter\n")
    assert "| LeNet | 0.900 |" in once and "old" not in once
    assert tables.rewrite(once, results) == once


def test_an_unknown_or_unclosed_table_is_refused():
    with pytest.raises(ValueError, match='no table "sped"'):
        text("sped", {})
    with pytest.raises(ValueError, match='"speed" lacks'):
        tables.rewrite("<!-- figures: speed -->\nprose\n" + page("lan"), {})


def test_a_target_is_met_missed_or_left_open():
    table = text("comparisons", {"mlp-32": result(ratio("PyTorch", 2.8)), "lenet": result(ratio("PyTorch", 0.99))})
    assert "| PyTorch | 2.80 (2.70 to 3.00) | ≥ 2.8: met |" in table
    assert "| PyTorch | 0.990 (0.890 to 1.19) | ≥ 1: **missed** |" in table
    assert "| DL4J | not measured | ≥ 5 | `mlp-32` |" in table


def test_a_sum_or_mean_with_a_missing_part_is_not_measured():
    phases = dict(zip(tables.RECOVERY, (1.0, 0.5, 2.0)))
    assert "learners | 3.5 s |" in text("headline", {"killed": result(phases)})
    del phases[tables.RECOVERY[2]]
    assert "learners | not measured |" in text("headline", {"killed": result(phases)})
    assert "seeds | not measured |" in text("learning", {"default-run": result({"accuracy.min": 0.8}, {})})


def test_results_of_two_commits_do_not_pass_for_one_set():
    assert "| Commit | abc; def |" in text("machine", {"a": result(), "b": result(commit="def"), "c": result()})


def test_a_run_that_timed_out_misses_its_target(tmp_path):
    rows = [f'"IID","{name}",40,1,1,1\n' for name in ["starling", *tables.LAN_METHODS]]
    (tmp_path / "bench.csv").write_text("case,contender,median,ratioMin,ratioMedian,ratioMax\n" + "".join(rows))
    (tmp_path / "bench.txt").write_text(
        "blas      OpenBLAS\n  starling    40 (40 to 40)\n    seed 1: more than 40 s\n"
        "  DDP fp16    40 (40 to 40)\n    seed 1: 40 s\n")
    table = text("lan", {"lan-iid": result(*measurements.read_bench(tmp_path))})
    assert "| Starling | more than 40.0 s | not measured |" in table
    assert "| DDP with the fp16 hook | 40.0 s |" in table
    assert "method's | timed out |" in table


def test_each_link_gets_the_figures_from_its_own_notes(tmp_path):
    (tmp_path / "bench.csv").write_text(
        "case,contender,median,ratioMin,ratioMedian,ratioMax\n"
        "plaintext,starling,6e8,1,1,1\nplaintext,plain TCP,1e9,0.5,0.6,0.7\n"
        "encrypted,starling,4e8,1,1,1\nencrypted,plain TCP,1e9,0.3,0.4,0.5\n")
    (tmp_path / "bench.txt").write_text(
        "blas      OpenBLAS\nplaintext (bytes of model/s)\n  starling    600 M\n"
        "    2.5 CPU seconds per GB; age of a frame: median 3.1 ms, 99th percentile 12 ms\n"
        "  plain TCP    1 G\n    1.5 CPU seconds per GB\n"
        "encrypted (bytes of model/s)\n  starling    400 M\n    4 CPU seconds per GB\n"
        "  plain TCP    1 G\n    1.6 CPU seconds per GB\n")
    table = text("links", {"links": result(*measurements.read_bench(tmp_path))})
    assert "| 600 MB/s | 1.00 GB/s | 0.600 (0.500 to 0.700) | 2.50 / 1.50 | 3.10 / 12.0 ms |" in table
    assert "certificates | 400 MB/s | 1.00 GB/s | 0.400 (0.300 to 0.500) | 4.00 / 1.60 | – |" in table
    assert "| 100 Mbit/s | not measured |" in table


@pytest.mark.parametrize("form, value, expected", [
    (cells.count, 202_345, "202,000"), (cells.count, 999_600, "1.00 million"), (cells.digits, 0, "0"),
    (cells.size, 999_600, "1.00 MB"), (cells.size, 160.4, "160 bytes"), (cells.bandwidth, 3.274e9, "3.27 GB/s")])
def test_figures_have_three_significant_digits(form, value, expected):
    assert form(value) == expected


def test_a_failed_command_is_reported_with_its_exit_code(tmp_path):
    with pytest.raises(Failure, match="exit code 3"):
        Session(Path("/bin/sh"), tmp_path, 600).run("-c 'exit 3'")


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_a_timeout_ends_the_command_and_its_children(tmp_path):
    session = Session(Path("/bin/sh"), tmp_path, 0)
    program = session.start("-c 'sleep 600 & wait'")
    with pytest.raises(Failure, match="timed out"):
        session.finish(program)
    assert program.is_alive()
    session.close()
    assert not program.is_alive()
