"""Builds the measured rows of docs/performance.md: task, measure, Starling, the rival, and Starling's outcome."""
from __future__ import annotations

import re

from cells import NOT_MEASURED, Figure, Measured, Results, count, size
from tables import (ADAMW_CASES, LAN_CASES, LAN_METHODS, LENET, ONE_LEARNER, OWN, TORCH, Table, markdown_row,
                    time_to_accuracy)

# The least and the greatest value over the seeds or rounds.
Range = tuple[Figure, Figure]

ONE: Range = (Figure(1), Figure(1))
UNKNOWN = "unknown"
MARKER = "<!-- ops/bench/figures generates a table of its saved comparisons here -->\n"
HEADER = "\n| Task | Measure | Starling | Compared with | Outcome |\n|---|---|---|---|---|\n"
GENERATED_TABLE = re.compile(rf"{re.escape(MARKER)}(?:{re.escape(HEADER)}(?:\|.*\n)*)?")


def range_of(it: Measured, least: str, most: str) -> Range:
    return it.mean(least), it.mean(most)


def outcome(higher_if_won: Range, lower_if_won: Range) -> str:
    """Names a winner only if the ranges do not overlap."""
    ends = [end.value for end in (*higher_if_won, *lower_if_won) if end.value is not None]
    if len(ends) < 4:
        return UNKNOWN
    least, most, other_least, other_most = ends
    return "wins" if least > other_most else "**loses**" if most < other_least else "no clear lead"


def link(title: str, section: str) -> str:
    return f"[{title}](figures.md#{section})"


def scaling(results: Results) -> Table:
    it = Measured.of(results, "scaling")

    def spread(contender: str) -> Range:
        return range_of(it, f"{contender}.min", f"{contender}.max")

    def row(setup: str, own: str, rival: str, rivals_range: Range) -> list[str]:
        return [link(f"MLP, IID, {setup}", "speed-up-over-one-learner"), "speed-up over one learner",
                it.mean(own).text(), rival, outcome(spread(own), rivals_range)]

    rivals = {"one PyTorch process": "PyTorch on one core", "post-local SGD": "post-local SGD"}
    return it.if_taken(row("two machines", "starling, two machines", "one machine: 1", ONE),
                       *(row("two cores", OWN, f"{label}: {it.mean(each).text()}", spread(each))
                         for each, label in rivals.items()))


def throughput(it: Measured, title: str) -> Table:
    return it.if_taken([link(title, "throughput"), "samples/s on one core", it.mean(OWN).text(count),
                        f"{TORCH}: {it.mean(TORCH).text(count)}",
                        outcome(range_of(it, f"{TORCH}.ratioMin", f"{TORCH}.ratioMax"), ONE)])


def lan(results: Results, name: str, rivals: list[str]) -> list[str]:
    """Compares Starling with the fastest of the rivals."""
    it = Measured.of(results, name)

    def cost(contender: str) -> str:
        sent = it.mean(f"{contender}.bytes")
        return time_to_accuracy(it, contender) + (f" ({sent.text(size)})" if sent.value else "")

    def spread(contender: str) -> Range:
        return range_of(it, f"{contender}.secondsMin", f"{contender}.secondsMax")

    own = [link(f"Three machines, {LAN_CASES[name][0]}", "time-to-accuracy"), "time to accuracy (traffic)", cost(OWN)]
    times = {each: time for each in rivals if (time := it.mean(f"{each}.seconds").value) is not None}
    # A missing rival might have been the fastest.
    if len(times) < len(rivals):
        return [*own, NOT_MEASURED, UNKNOWN]
    fastest = min(rivals, key=times.__getitem__)
    label = "one machine" if fastest == ONE_LEARNER else LAN_METHODS[fastest]
    return [*own, f"{label}: {cost(fastest)}",
            UNKNOWN if it.timed_out(OWN) or it.timed_out(fastest) else outcome(spread(fastest), spread(OWN))]


def one_row_per_task(table: Table) -> Table:
    """Joins the rows that differ only in the rival and the outcome, and lists both in the same order."""
    comparisons: dict[tuple[str, ...], list[tuple[str, str]]] = {}
    for *own, rival, verdict in table:
        comparisons.setdefault(tuple(own), []).append((rival, verdict))
    return [[*own, *("<br>".join(column) for column in zip(*pairs))] for own, pairs in comparisons.items()]


def rows(results: Results) -> str:
    table = [*(row for case in (0, 2) for row in throughput(Measured.of(results, "adamw", case), ADAMW_CASES[case])),
             *throughput(Measured.of(results, "lenet"), LENET), *scaling(results),
             *(lan(results, name, rivals) for name, (_, rivals) in LAN_CASES.items() if name in results),
             *(lan(results, name, [ONE_LEARNER]) for name in ("lan-iid", "lan-skew") if name in results)]
    return "".join(markdown_row(row) + "\n" for row in one_row_per_task(table))


def with_rows(page: str, results: Results) -> str:
    """Replaces the table after the marker. Without a saved comparison, the page has no table."""
    table = rows(results)
    text, found = GENERATED_TABLE.subn(lambda _: MARKER + (table and HEADER + table), page)
    if found != 1:
        raise ValueError(f"docs/performance.md must have one line {MARKER.strip()}, but has {found}")
    return text
