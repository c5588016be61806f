"""The tables of metrics in the header, which the nodes pass on in their heartbeats."""
from __future__ import annotations

import hashlib
from typing import Any

from . import _shared_file as header
from ._shared_file import Header


def key_of(text: str) -> int:
    """Returns a hash that is the same in all processes, fits a word, and is not 0."""
    return int.from_bytes(hashlib.sha256(text.encode()).digest()[:7], "little") | 1


class Metrics:
    """Publishes this member's values, and averages each with the peers' latest."""

    def __init__(self) -> None:
        self._rows: dict[str, tuple[int, int]] = {}

    def mean(self, table: Header, name: str, number: Any) -> float:
        if not isinstance(name, str):
            raise TypeError(f"the metric's name is a {type(name).__name__}, but must be a str, as in mean('loss', x)")
        value = float(number.item() if hasattr(number, "item") else number)
        word, key = self._rows.get(name) or self._add(name)
        table.doubles[word + 1] = value
        table.words[word] = key
        for row in range(header.PEER_METRICS, header.PEER_METRICS + 3 * header.METRIC_ROWS, 3):
            if table.unordered[row] == key and (peers := table.words[row + 2]):
                return float((value + peers * table.doubles[row + 1]) / (peers + 1))
        return value

    def _add(self, name: str) -> tuple[int, int]:
        if len(self._rows) == header.METRIC_ROWS:
            raise ValueError(f"'{name}' is one metric too many: a member has up to {header.METRIC_ROWS} names")
        self._rows[name] = header.OWN_METRICS + 2 * len(self._rows), key_of(name)
        return self._rows[name]
