"""Spells Python keywords and values as options and keys. Starling validates them."""
from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any, Container, Iterator, Mapping

from ._frames import is_frame, store

# The options that take a word for False and for True. For any other option, a bool says whether it is given.
SWITCHES = {"header": ("no", "yes"), "seal": ("off", "on")}
REPEATED = ("compare", "set")
COLUMNS = ("target", "holdout-by", "sample-weights")
COLUMN_LISTS = ("without", "categorical")
SOURCES = ("data", "test", "validation")
DATA = "a DataFrame or a path, (inputs, labels) as arrays or tensors, or a map-style Dataset"
MAX_WORD_BYTES = (128 << 10) - 1  # Linux's MAX_ARG_STRLEN, without the final NUL


def spelled(keyword: str) -> str:
    """Returns `gossip.staleness-target` for `gossip__staleness_target`, and `from` for `from_`."""
    return keyword.rstrip("_").replace("__", ".").replace("_", "-")


def arguments(keywords: Mapping[str, Any], folder: Path, untimed: Container[str] = ()) -> list[str]:
    """Returns the words of a command line. DataFrames are written to `folder`; see `store` for `untimed`."""
    words = []
    value: Any
    for keyword, given in keywords.items():
        name = spelled(keyword)
        if name in COLUMNS and given is not None:
            value = _column(given, keyword)
        elif name in COLUMN_LISTS and hasattr(given, "__iter__") and not isinstance(given, str) and not is_frame(given):
            labels = sorted(given, key=str) if isinstance(given, (set, frozenset)) else given
            value = ",".join(_quoted(_column(each, keyword)) for each in labels) or None
        elif name in SOURCES + COLUMN_LISTS and not _is_single(given, name):
            raise wrong_argument(keyword, given, DATA if name in SOURCES else "labels of columns")
        else:
            value = plain(given, folder, keyword, untimed)
        for word in _words(name, value):
            if "\0" in word or len(os.fsencode(word)) > MAX_WORD_BYTES:
                raise ValueError(f"'{keyword}' cannot be passed to a command: it has a NUL or more than 128 KiB")
            words.append(word)
    return words


def _is_single(value: Any, name: str) -> bool:
    """Whether a value is one data source, a block of its keys, or one column, as the option `name` requires."""
    if name in SOURCES:
        return value is None or is_frame(value) or isinstance(value, (str, os.PathLike, Mapping))
    return not is_frame(value)


def _words(name: str, value: Any) -> list[str]:
    if "." in name:
        return assignments({name: value})
    if isinstance(value, dict):
        return assignments(value if name == "set" else {name: value})
    if isinstance(value, list):
        texts = list(map(_text, value))
        return [f"--{name}={text}" for text in (texts if name in REPEATED or not texts else [",".join(texts)])]
    if isinstance(value, bool):
        return [f"--{name}={SWITCHES[name][value]}"] if name in SWITCHES else [f"--{name}"] * value
    return [] if value is None else [f"--{name}={value}"]


def wrong_argument(name: str, value: Any, expected: str) -> TypeError:
    kind = f"{type(value).__module__}.{type(value).__name__}".removeprefix("builtins.")
    return TypeError(f"'{name}' takes no {kind}: pass {expected}")


def path_argument(name: str, value: Any) -> Path:
    if not isinstance(value, (str, os.PathLike)):
        raise wrong_argument(name, value, "a path")
    return Path(value)


def assignments(keys: Mapping[str, Any]) -> list[str]:
    """Returns a `--set` for each leaf of plain values, so that a block keeps its other keys."""
    return [f"--set={key}={_text(value)}" for key, value in _leaves(keys, "")]


def plain(value: Any, folder: Path, name: str = "", untimed: Container[str] = ()) -> Any:
    """Returns a value that JSON can hold, with spelled keys, without entries of None, and with paths for DataFrames.

    Args:
        name: of the argument, for errors; empty for a dict of arguments.
    """
    if is_frame(value):
        return str(store(value, folder, untimed, name))
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, Mapping):
        if wrong := [key for key in value if not isinstance(key, str)]:
            raise TypeError(f"'{name}' has the key {wrong[0]!r}: keys must be strings")
        return {spelled(key): plain(each, folder, f"{name}.{key}".lstrip("."), untimed)
                for key, each in value.items() if each is not None}
    if hasattr(value, "tolist") and not isinstance(value, type):  # NumPy's arrays and scalars, and pandas' Series
        value = value.tolist()
    if isinstance(value, (list, tuple, range)):
        return [plain(each, folder, name, untimed) for each in value]
    if value is None or isinstance(value, (str, int, float)):
        return value
    raise wrong_argument(name, value, "a text, number, bool, path, list, dict or pandas DataFrame")


def hocon(value: Any) -> str:
    """Returns a plain value as HOCON. Keys have no quotes, so that their dots separate sections."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key} = {hocon(each)}" for key, each in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(hocon, value)) + "]"
    return json.dumps(value, ensure_ascii=False)


def _column(label: Any, argument: str) -> str:
    """Returns the name that a column has in Parquet. The label of a MultiIndex's column is a tuple."""
    if isinstance(label, (tuple, list)):
        return str(tuple(map(str, label)))
    if getattr(label, "ndim", 0) or isinstance(label, (Mapping, set)):
        raise wrong_argument(argument, label, "the label of a column")
    return str(label)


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
