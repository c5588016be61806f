import json
import re
import sys
from pathlib import Path

import pytest

FIGURES = Path(__file__).resolve().parents[1]
ROOT = FIGURES.parents[2]
sys.path.insert(0, str(FIGURES))

import cells  # noqa: E402
import headline  # noqa: E402
import measurements  # noqa: E402
import tables  # noqa: E402
from processes import Failure, Session  # noqa: E402

MACHINE = {"processor": "2 cores", "system": "Linux", "java": "17", "torch": "2.10.0", "commit": "abc"}
OLD_ROW = "| [old](figures.md#throughput) | 1 |\n"
PERFORMANCE = f"Text\n\n{headline.MARKER}{headline.HEADER}{2 * OLD_ROW}\n| by hand | 2 |\n"


def result(*records, **machine):
    return {"records": list(records), "busyShare": 0.02, "machine": {**MACHINE, **machine}}


ALL_TAKEN = {name: result(*len(tables.LINKS) * [{}]) for name in measurements.MEASUREMENTS}


def ratio(contender, median):
    return {f"{contender}.ratio": median, f"{contender}.ratioMin": median - 0.1, f"{contender}.ratioMax": median + 0.2}


def text(name, results):
    return tables.markdown(getattr(tables, name)(results))


def lan_result(folder, notes, min_median_max="1.5,2,2.5"):
    """Returns what is saved of a run of `bench lan` that prints these notes below the contenders."""
    rows = "".join(f'"IID","{name}",{min_median_max},1,1,1\n' for name in notes)
    (folder / "bench.csv").write_text("case,contender,min,median,max,ratioMin,ratioMedian,ratioMax\n" + rows)
    lines = "".join(f"  {name}    2 (2 to 2)\n    {note}\n" for name, note in notes.items())
    (folder / "bench.txt").write_text("blas      OpenBLAS\nIID (seconds)\n" + lines)
    return result(*measurements.read_bench(folder))


def test_the_pages_show_the_saved_results():
    results = json.loads((FIGURES / "results.json").read_text(encoding="utf-8"))
    performance = (ROOT / "docs/performance.md").read_text(encoding="utf-8")
    page = (ROOT / "docs/figures.md").read_text(encoding="utf-8")
    assert performance == headline.with_rows(performance, results), "run: python3 ops/bench/figures --tables"
    assert page == tables.page(results), "run: python3 ops/bench/figures --tables"


def test_the_page_is_marked_as_generated_and_has_a_figure_of_each_measurement():
    page = tables.page(ALL_TAKEN)
    assert page.startswith("<!-- generated")
    cited = page[page.index("## Machine"):page.index("## Commands")]
    assert set(re.findall("`([a-z0-9-]+)`", cited)) - {"train", "tabular"} == set(measurements.MEASUREMENTS)


def test_a_measurement_without_a_result_has_only_its_command():
    page = tables.page({"lenet": result({"starling": 1500})})
    assert re.findall("^## (.*)", page, re.MULTILINE) == ["Machine", "Throughput", "Commands"]
    figures, commands = page.split("## Commands")
    assert "| 1,500 samples/s |" in figures and "`adamw`" not in figures and "`adamw`" in commands


def test_only_the_table_after_the_marker_changes():
    once = headline.with_rows(PERFORMANCE, ALL_TAKEN)
    assert once == PERFORMANCE.replace(2 * OLD_ROW, headline.rows(ALL_TAKEN))
    assert headline.with_rows(once, ALL_TAKEN) == once


def test_the_table_is_absent_without_results_and_returns_with_them():
    emptied = headline.with_rows(PERFORMANCE, {})
    assert emptied == PERFORMANCE.replace(headline.HEADER + 2 * OLD_ROW, "")
    assert headline.with_rows(emptied, ALL_TAKEN) == headline.with_rows(PERFORMANCE, ALL_TAKEN)


@pytest.mark.parametrize("blocks", [0, 2])
def test_the_page_on_performance_needs_one_marker(blocks):
    with pytest.raises(ValueError, match=f"but has {blocks}"):
        headline.with_rows(blocks * PERFORMANCE, {})


@pytest.mark.parametrize("least, most, expected", [
    (1.1, 2, "wins"), (0.5, 0.9, "**loses**"), (0.9, 2, "no clear lead"), (1, 1, "no clear lead"),
    (None, None, "unknown")])
def test_a_lead_is_clear_only_if_the_ranges_do_not_overlap(least, most, expected):
    record = {"starling, two machines.min": least, "starling, two machines.max": most}
    assert f"| one machine: 1 | {expected} |" in headline.rows({"scaling": result(record)})


def test_each_case_of_adamw_has_its_own_figures():
    results = {"adamw": result(*({"starling": 1000 * each, "PyTorch": 1000, **ratio("PyTorch", each)}
                                 for each in (0.5, 2, 3)))}
    table = text("throughput", results)
    assert ("128-5, batch size 256 (`adamw`) | 2,000 samples/s | PyTorch | 1,000 samples/s"
            " | 2.00 (1.90 to 2.20) |") in table
    wide, tabular = headline.rows(results).splitlines()[:2]
    assert "512" in wide and wide.endswith("| 500 | PyTorch: 1,000 | **loses** |")
    assert "tabular" in tabular and tabular.endswith("| 3,000 | PyTorch: 1,000 | wins |")


def test_a_ratio_has_its_range_or_is_not_measured():
    table = text("throughput", {"mlp-32": result(ratio("PyTorch", 2.8))})
    assert "| PyTorch | not measured | 2.80 (2.70 to 3.00) |" in table
    assert "| DL4J | not measured |" in table


def test_a_mean_with_a_missing_part_is_not_measured():
    assert "seeds | not measured |" in text("learning", {"default-run": result({"accuracy.min": 0.8}, {})})


def test_results_of_two_commits_do_not_pass_for_one_set():
    assert "builds measured | 2 |" in text("machine", {"a": result(), "b": result(commit="def"), "c": result()})


def test_the_page_names_the_release_of_each_result():
    page = tables.page({"lan-iid": result(release="0.7.0"), "scaling": result(release="0.6.0")})
    assert "| Starling | 0.7.0 for `lan-iid`; 0.6.0 for `scaling` |" in page
    assert "different machines" not in page


def test_the_page_says_which_results_come_from_another_machine():
    results = {"lan-iid": result(), "lan-skew": result(commit="def"), "scaling": result(processor="8 cores")}
    assert "| 2 cores for `lan-iid`, `lan-skew`; 8 cores for `scaling` |" in tables.page(results)
    assert "different machines" in tables.page(results)
    assert "different machines" not in tables.page({**results, "scaling": result()})


def test_one_learner_has_a_row_but_is_no_pytorch_method(tmp_path):
    notes = {name: "seed 1: 9.00 s and 300.0 MB" for name in ["starling", *tables.LAN_METHODS]}
    results = {"lan-iid": lan_result(tmp_path, {**notes, "one learner": "seed 1: 1.00 s and 0.1 MB"})}
    assert "| one Starling learner on one core | 1.0 s |" in text("lan", results)
    cells = "| DDP: 9.0 s (300 MB)<br>one machine: 1.0 s (100 kB) | no clear lead<br>**loses** |"
    assert cells in headline.rows(results)


def test_a_speed_up_has_its_times_its_range_and_the_tuned_values(tmp_path):
    note = ("seed 1: loss 0.3000 in 12 s, for which one learner needs 18 s; "
            "seed 2: loss 0.2000 in 12 s, for which one learner needs 30 s; "
            "learning rate 0.004, batch size 256, period 16")
    results = {"scaling": lan_result(tmp_path, {"post-local SGD": note})}
    assert "<br>post-local SGD: 2.00 |" in headline.rows(results)
    table = text("scaling", results)
    assert "two processes | 12.0 s | 24.0 s | 2.00 (1.50 to 2.50) | rate 0.004, batch 256, period 16 |" in table
    assert "1 Gbit/s | not measured |" in table


def test_the_range_of_a_speed_up_contains_its_median_although_the_printed_times_are_rounded(tmp_path):
    # From a run of `bench scaling --rounds 3`. The printed 18.3 s / 12 s would round to 1.53.
    note = "; ".join(f"seed {seed}: loss 0.3 in 12 s, for which one learner needs {seconds} s"
                     for seed, seconds in enumerate((18.8, 18.3, 18.3), 1))
    results = {"scaling": lan_result(tmp_path, {"starling": note}, "1.52200,1.52331,1.56556")}
    assert "| 18.3 s | 1.52 (1.52 to 1.57) |" in text("scaling", results)


def test_the_headline_shows_time_and_bytes_beside_a_faster_rival(tmp_path):
    notes = {name: "seed 1: 9.00 s and 300.0 MB" for name in ["starling", *tables.LAN_METHODS]}
    notes["starling"] = "seed 1: 4.00 s and 20.0 MB; seed 2: 3.00 s and 30.0 MB; seed 3: 1.00 s and 70.0 MB"
    notes["DDP PowerSGD"] = "seed 1: 2.00 s and 5.0 MB"
    results = {"lan-iid": lan_result(tmp_path, notes)}
    assert "| 3.0 s (30.0 MB) | DDP with the PowerSGD hook: 2.0 s (5.00 MB)<br>" in headline.rows(results)
    assert "| Starling | 3.0 s | 1.0 s to 4.0 s | 30.0 MB |" in text("lan", results)


def test_the_headline_names_no_fastest_rival_unless_all_were_measured(tmp_path):
    notes = {name: "seed 1: 9.00 s and 300.0 MB" for name in ("starling", "DDP")}
    row = headline.lan({"lan-iid": lan_result(tmp_path, notes)}, "lan-iid", list(tables.LAN_METHODS))
    assert row[2:] == ["9.0 s (300 MB)", "not measured", "unknown"]


def test_the_run_with_the_straggler_counts_and_a_timeout_gives_no_winner(tmp_path):
    notes = {"starling": "seed 1: 2.00 s and 1.0 MB, then more than 40.00 s and 8.0 MB",
             "DDP": "seed 1: 1.00 s and 2.0 MB, then 5.00 s and 3.0 MB",
             "post-local SGD": "seed 1: 0.50 s and 1.0 MB, then 6.00 s and 1.0 MB"}
    table = headline.rows({"lan-straggler": lan_result(tmp_path, notes)})
    assert "| 40.0 s (a run timed out) (8.00 MB) | DDP: 5.0 s (3.00 MB) | unknown |" in table


def test_the_cost_of_a_straggler_has_its_range(tmp_path):
    notes = {"starling": "seed 1: 1.00 s and 1.0 MB, then 2.00 s and 2.0 MB"}
    assert "| Starling | 2.00 (1.50 to 2.50) |" in text("straggler", {"lan-straggler": lan_result(tmp_path, notes)})


def test_each_task_has_one_row_in_the_performance():
    tasks = [row.split("|")[1] for row in headline.rows(ALL_TAKEN).splitlines()]
    assert len(tasks) == len(set(tasks)) == 8


def test_each_link_gets_the_figures_from_its_own_notes(tmp_path):
    (tmp_path / "bench.csv").write_text(
        "case,contender,min,median,max,ratioMin,ratioMedian,ratioMax\n"
        "plaintext,starling,6e8,6e8,6e8,1,1,1\nplaintext,plain TCP,1e9,1e9,1e9,0.5,0.6,0.7\n"
        "encrypted,starling,4e8,4e8,4e8,1,1,1\nencrypted,plain TCP,1e9,1e9,1e9,0.3,0.4,0.5\n")
    (tmp_path / "bench.txt").write_text(
        "blas      OpenBLAS\nplaintext (bytes of model/s)\n  starling    600 M\n"
        "    2.5 CPU seconds per GB; age of a frame: median 3.1 ms, 99th percentile 12 ms\n"
        "  plain TCP    1 G\n    1.5 CPU seconds per GB\n"
        "encrypted (bytes of model/s)\n  starling    400 M\n    4 CPU seconds per GB\n"
        "  plain TCP    1 G\n    1.6 CPU seconds per GB\n")
    table = text("links", {"links": result(*measurements.read_bench(tmp_path))})
    assert "| 600 MB/s | 1.00 GB/s | 0.600 (0.500 to 0.700) | 2.50 / 1.50 | 3.10 / 12.0 ms |" in table
    assert "sealed as by default | 400 MB/s | 1.00 GB/s | 0.400 (0.300 to 0.500) | 4.00 / 1.60 | – |" in table
    assert "| 100 Mbit/s | not measured |" in table


@pytest.mark.parametrize("form, value, expected", [
    (cells.count, 202_345, "202,000"), (cells.count, 999_600, "1.00 million"), (cells.digits, 0, "0"),
    (cells.size, 999_600, "1.00 MB"), (cells.size, 160.4, "160 bytes"), (cells.bandwidth, 3.274e9, "3.27 GB/s")])
def test_figures_have_three_significant_digits(form, value, expected):
    assert form(value) == expected


def test_a_failed_command_is_reported_with_its_exit_code(tmp_path):
    with pytest.raises(Failure, match="exit code 3"):
        Session(Path("/bin/sh"), tmp_path, 600).run("-c 'exit 3'")


@pytest.mark.skipif(sys.platform != "linux", reason="platform: reads /proc")
def test_a_timeout_ends_the_command_and_its_children(tmp_path):
    session = Session(Path("/bin/sh"), tmp_path, 0)
    program = session.start("-c 'sleep 600 & wait'")
    with pytest.raises(Failure, match="timed out"):
        session.finish(program)
    assert program.is_alive()
    session.close()
    assert not program.is_alive()
