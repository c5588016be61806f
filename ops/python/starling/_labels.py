"""Gives predicted classes the values and the type of the target column. A model knows its classes only as text."""
from __future__ import annotations

import functools
import importlib.util
import io
import json
import unicodedata
from pathlib import Path
from typing import TYPE_CHECKING, Any, Mapping, Sequence

from ._frames import as_timestamps, is_frame, require, writable

if TYPE_CHECKING:
    from pandas import DataFrame, Series

FILE = "labels.parquet"
CODING_FILE = "label-coding.json"


def save_labels(data: Any, directory: Path) -> None:
    """Saves the distinct labels beside a classifier that was trained on a DataFrame or on a Parquet file."""
    if not (directory / "model.json").exists() or not (is_frame(data) or (directory / "summary.json").exists()):
        return
    target = json.loads((directory / "model.json").read_text(encoding="utf-8"))["target"]
    if not target.get("classes") or (directory / FILE).exists():
        return
    if not is_frame(data):
        data = _read_target(directory, target["name"])
    for name, column in () if data is None else data.items():
        if _normal(name) == target["name"]:
            labels = column.dropna().drop_duplicates().reset_index(drop=True)
            if labels.dtype == "category":
                labels = labels.astype(labels.cat.categories.dtype)
            writable(labels).to_frame("label").to_parquet(directory / FILE, engine="pyarrow")


def save_classes(classes: Sequence[Any], directory: Path) -> None:
    """Saves the labels of arrays or a Dataset, if the packages of `predict` are installed."""
    if all(map(importlib.util.find_spec, ("pandas", "pyarrow"))):
        save_labels(require("pandas", "predict").DataFrame({"": classes}), directory)


def save_coding(coding: Mapping[str, Any], directory: Path) -> None:
    if coding:
        (directory / CODING_FILE).write_text(json.dumps(coding, indent=2) + "\n", encoding="utf-8")


def load_coding(directory: Path) -> dict[str, Any]:
    file = directory / CODING_FILE
    return json.loads(file.read_text(encoding="utf-8")) if file.is_file() else {}


def _read_target(directory: Path, name: str) -> DataFrame | None:
    source = json.loads((directory / "summary.json").read_text(encoding="utf-8"))["run"]["data"]
    file = Path(source.removeprefix("csv:").removeprefix("parquet:").partition("?")[0])
    if file.suffix != ".parquet" or not file.exists():
        return None
    try:
        import pandas
        return pandas.read_parquet(file, engine="pyarrow", columns=[name])
    except (ImportError, ValueError):  # A path needs no pandas, and the target may be a field of a struct.
        return None


def restore_labels(predicted: Series, directory: Path) -> Series:
    """Returns the saved labels of the predicted classes, or else `predicted`."""
    if not (directory / FILE).exists():
        return predicted
    pandas = require("pandas", "predict")
    labels, positions = _decoded((directory / FILE).read_bytes())
    found = {each: next((positions[key] for key in _keys(each) if key in positions), None)
             for each in predicted.unique()}
    if None in found.values():  # a class that the data lacked, as after `from_`
        if pandas.api.types.infer_dtype(labels) != "string":
            return predicted
        return predicted.map({each: str(each) if at is None else labels[at] for each, at in found.items()})
    return labels.take(predicted.map(found).astype(int)).set_axis(predicted.index)


@functools.lru_cache(maxsize=16)
def _decoded(file: bytes) -> tuple[Series, dict[Any, int]]:
    """Returns the labels, and the position of each of their `_keys`."""
    labels = require("pandas", "predict").read_parquet(io.BytesIO(file), engine="pyarrow")["label"]
    positions: dict[Any, int] = {}
    for position, label in enumerate(as_timestamps(labels)):
        for key in _keys(label):
            positions.setdefault(key, position)
    return labels, positions


def _keys(label: Any) -> list[Any]:
    """Returns what a label and its class may have in common, best first: the text, and the number, flag or time."""
    if hasattr(label, "tz_localize"):  # a Timestamp, whose class is spelled as by java.time.Instant
        utc = label.tz_convert(None) if label.tz else label
        return [utc.isoformat()[:19] + "Z"]
    text = _normal(label)
    try:
        return [text, float({"true": "1", "false": "0"}.get(text.lower(), text))]
    except ValueError:
        return [text]


def _normal(value: Any) -> str:
    """Returns a name or a cell as Starling compares it: trimmed, and with composed accents."""
    return unicodedata.normalize("NFC", str(value)).strip()
