"""Passes pandas DataFrames to Starling as Parquet files, which keep categories, dates and missing values."""
from __future__ import annotations

import hashlib
import importlib
import sys
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from pandas import DataFrame

HASH_DIGITS = 16


def require(package: str, purpose: str) -> Any:
    """Imports an optional package."""
    try:
        return importlib.import_module(package)
    except ImportError as error:
        raise ImportError(f"{purpose} needs {package}: pip install pandas pyarrow") from error


def is_frame(value: object) -> bool:
    return isinstance(value, getattr(sys.modules.get("pandas"), "DataFrame", ()))


def store(frame: DataFrame, folder: Path) -> Path:
    """Writes a file that is named by its content, so that an experiment on the same DataFrame resumes."""
    require("pyarrow", "a DataFrame as data")
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".data-", dir=folder) as temporary:
        written = Path(temporary, "data.parquet")
        # An index is never a feature, but options such as holdout_by can use a named one.
        frame.rename(columns=str).to_parquet(written, engine="pyarrow", index=any(frame.index.names))
        digest = hashlib.sha256()
        with written.open("rb") as file:
            while block := file.read(1 << 20):
                digest.update(block)
        stored = folder.absolute() / f"data-{digest.hexdigest()[:HASH_DIGITS]}.parquet"
        return stored if stored.exists() else written.replace(stored)


def read_csv(file: Path) -> DataFrame:
    """Reads a table of results. A label such as `NA` or `None` stays a text."""
    pandas = require("pandas", f"reading {file.name} as a DataFrame")
    return pandas.read_csv(file, keep_default_na=False, na_values=["", "NaN"], float_precision="round_trip")
