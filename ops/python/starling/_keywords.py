"""Spells Python keywords and values as options and keys. Starling validates them."""
from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any, Iterator, Mapping

from ._frames import is_frame, store

# The options that take a word for False and for True. For any other option, a bool says whether it is given.
SWITCHES = {"header": ("no", "yes"), "seal": ("off", "on")}
REPEATED = ("compare", "set")
COLUMNS = ("target", "holdout-by", "sample-weights")
COLUMN_LISTS = ("without", "categorical")


def spelled(keyword: str) -> str:
    """Returns `gossip.staleness-target` for `gossip__staleness_target`, and `from` for `from_`."""
    return keyword.rstrip("_").replace("__", ".").replace("_", "-")


def arguments(keywords: Mapping[str, Any], folder: Path) -> list[str]:
    """Returns the words of a command line. DataFrames are written to `folder`."""
    words = []
    for keyword, given in keywords.items():
        name, value = spelled(keyword), plain(given, folder)
        if name in COLUMNS and isinstance(value, list):
            value = _column(value)
        elif name in COLUMN_LISTS and isinstance(value, list):
            value = ",".join(_quoted(_column(each)) for each in value) or None
        if "." in name:
            words += assignments({name: value})
        elif isinstance(value, dict):
            words += assignments(value if name == "set" else {name: value})
        elif isinstance(value, list):
            texts = list(map(_text, value))
            words += [f"--{name}={text}" for text in (texts if name in REPEATED or not texts else [",".join(texts)])]
        elif isinstance(value, bool):
            words += [f"--{name}={SWITCHES[name][value]}"] if name in SWITCHES else [f"--{name}"] * value
        elif value is not None:
            words.append(f"--{name}={value}")
    return words


def assignments(keys: Mapping[str, Any]) -> list[str]:
    """Returns a `--set` for each leaf of plain values, so that a block keeps its other keys."""
    return [f"--set={key}={_text(value)}" for key, value in _leaves(keys, "")]


def plain(value: Any, folder: Path) -> Any:
    """Returns a value that JSON can hold, with spelled keys, without entries of None, and with paths for DataFrames."""
    if is_frame(value):
        return str(store(value, folder))
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, Mapping):
        return {spelled(key): plain(each, folder) for key, each in value.items() if each is not None}
    if hasattr(value, "tolist"):  # NumPy's arrays and scalars, and the columns of a DataFrame
        value = value.tolist()
    if isinstance(value, (list, tuple, range)):
        return [plain(each, folder) for each in value]
    if value is None or isinstance(value, (str, int, float)):
        return value
    raise TypeError(f"Starling takes no {type(value).__module__}.{type(value).__name__}: pass a text, number, bool, "
                    "path, list, dict or pandas DataFrame")


def hocon(value: Any) -> str:
    """Returns a plain value as HOCON. Keys have no quotes, so that their dots separate sections."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key} = {hocon(each)}" for key, each in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(hocon, value)) + "]"
    return json.dumps(value, ensure_ascii=False)


def _column(label: Any) -> str:
    """Returns the name that a column has in Parquet. The label of a MultiIndex's column has become a list."""
    return str(tuple(map(str, label))) if isinstance(label, list) else str(label)


def _quoted(name: str) -> str:
    """Quotes an item of a list of columns as in CSV, if it needs that."""
    is_plain = "," not in name and not name.startswith('"') and name == name.strip()
    return name if is_plain else '"' + name.replace('"', '""') + '"'


def _text(value: Any) -> str:
    return value if isinstance(value, str) else hocon(value)


def _leaves(keys: Mapping[str, Any], path: str) -> Iterator[tuple[str, Any]]:
    for key, value in keys.items():
        if isinstance(value, dict):
            yield from _leaves(value, f"{path}{key}.")
        elif value is not None:
            yield path + key, value
