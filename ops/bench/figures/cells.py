"""Formats saved results as table cells."""
from __future__ import annotations

import math
import statistics
from dataclasses import dataclass
from typing import Any, Callable

NOT_MEASURED = "not measured"

# The content of results.json: by measurement that succeeded, its `records` and its circumstances.
Results = dict[str, dict[str, Any]]


def digits(value: float) -> str:
    """Rounds to three significant digits."""
    rounded = float(f"{value:.3g}")
    decimals = max(0, 2 - math.floor(math.log10(abs(rounded)))) if rounded else 0
    return f"{rounded:,.{decimals}f}"


def count(value: float) -> str:
    return f"{digits(value / 1e6)} million" if value >= 999_500 else digits(value)


def size(value: float) -> str:
    for unit, factor in (("GB", 1e9), ("MB", 1e6), ("kB", 1e3)):
        if value >= 0.9995 * factor:
            return f"{digits(value / factor)} {unit}"
    return f"{value:.0f} bytes"


def bandwidth(value: float) -> str:
    return size(value) + "/s"


def seconds(value: float) -> str:
    return f"{value:.{2 if value < 1 else 1}f} s"


def percent(value: float) -> str:
    return f"{100 * value:.1f} %"


@dataclass(frozen=True)
class Figure:
    """A number, or None if it was not measured."""

    value: float | None

    def text(self, form: Callable[[float], str] = digits, unit: str = "") -> str:
        return NOT_MEASURED if self.value is None else f"{form(self.value)} {unit}".strip()


@dataclass(frozen=True)
class Measured:
    """The records of one measurement; none if it failed or has not been taken."""

    name: str
    records: list[dict[str, Any]]

    @staticmethod
    def of(results: Results, name: str, case: int | None = None) -> Measured:
        """Selects a measurement, and optionally one case of its benchmark."""
        records = results.get(name, {}).get("records", [])
        return Measured(name, records if case is None else records[case:case + 1])

    def if_taken(self, *rows: list[str]) -> list[list[str]]:
        """Returns the rows of a table that show this measurement, or none if it has no result."""
        return list(rows) if self.records else []

    @property
    def label(self) -> str:
        return f"`{self.name}`"

    def _figure(self, key: str, summarise: Callable[[list[float]], float]) -> Figure:
        values: list[Any] = [record.get(key) for record in self.records]
        is_complete = values and all(value is not None and math.isfinite(value) for value in values)
        return Figure(summarise(values) if is_complete else None)

    def mean(self, key: str) -> Figure:
        return self._figure(key, statistics.fmean)

    def median(self, key: str) -> Figure:
        return self._figure(key, statistics.median)

    def ratio(self, contender: str) -> Figure:
        """Returns the median over the rounds of Starling's figure divided by the contender's."""
        return self.mean(f"{contender}.ratio")

    def ratio_with_range(self, contender: str) -> str:
        if self.ratio(contender).value is None:
            return NOT_MEASURED
        least, most = (self.mean(f"{contender}.ratio{end}").text() for end in ("Min", "Max"))
        return f"{self.ratio(contender).text()} ({least} to {most})"

    def timed_out(self, contender: str) -> bool:
        return any(f"{contender}.timedOut" in record for record in self.records)
