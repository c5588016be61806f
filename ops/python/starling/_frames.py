"""Passes pandas DataFrames to Starling as Parquet files, which keep categories, dates and missing values."""
from __future__ import annotations

import importlib
import io
import sys
from collections import Counter
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Container

from ._files import PRIVATE, digest, temporary_folder

if TYPE_CHECKING:
    from pandas import DataFrame, Series


def require(package: str, purpose: str, installed: str = "pandas pyarrow") -> Any:
    """Imports an optional package."""
    try:
        return importlib.import_module(package)
    except ImportError as error:
        raise ImportError(f"{purpose} needs {package}: pip install {installed}") from error


def is_frame(value: object) -> bool:
    return isinstance(value, getattr(sys.modules.get("pandas"), "DataFrame", ()))


def store(frame: DataFrame, folder: Path, untimed: Container[str] = (), argument: str = "data") -> Path:
    """Writes a file that is named by its content, so that an experiment on the same DataFrame resumes."""
    frame = _prepared(frame, untimed, argument)
    folder.mkdir(parents=True, exist_ok=True)
    with temporary_folder(folder) as temporary:
        written = temporary / "data.parquet"
        _write(frame, lambda each, index: each.to_parquet(written, engine="pyarrow", index=index))
        written.chmod(PRIVATE)
        with written.open("rb") as file:
            stored = folder.absolute() / f"data-{digest(iter(lambda: file.read(1 << 20), b''))}.parquet"
        return stored if stored.exists() else written.replace(stored)


def _prepared(frame: DataFrame, untimed: Container[str], argument: str) -> DataFrame:
    """Returns the frame with texts as labels, and with timestamps for all kinds of time.

    Args:
        untimed: the columns that a saved model has learnt as numbers or categories, and must get as such.
        argument: its name, for errors.
    """
    labels = list(map(str, frame.columns.tolist()))
    if repeated := [label for label, count in Counter(labels).items() if count > 1]:
        raise ValueError(f"'{argument}' has several columns with the label '{repeated[0]}': rename or drop them")
    require("pyarrow", "a DataFrame as data")
    frame = frame.rename(columns=str)
    for position, (name, dtype) in enumerate(zip(frame.columns.tolist(), frame.dtypes)):
        if dtype.kind == "O" and str(name).strip() not in untimed:
            column = frame.iloc[:, position]
            if (times := as_timestamps(column)) is not column:
                frame.isetitem(position, times.array)
    return frame


def as_timestamps(column: Series) -> Series:
    """Returns periods as their starts, and times of day as times of 1970-01-01. Other columns stay as they are.

    Parquet holds a period as a number without a unit, and Starling reads its times of day as categories.
    """
    pandas = sys.modules["pandas"]
    kind = pandas.api.types.infer_dtype(column.dropna() if column.dtype == object else column)
    if kind == "period":
        return pandas.to_datetime(column.astype(object).map(lambda each: each.start_time, na_action="ignore"))
    if kind == "time" or str(column.dtype).startswith(("time32", "time64")):
        texts = column.astype(object).map(lambda each: f"1970-01-01 {each:%H:%M:%S.%f}", na_action="ignore")
        return pandas.to_datetime(texts)
    return column


def store_briefly(frame: DataFrame, folder: Path, untimed: Container[str]) -> Path:
    """Writes a file that is read once, so that compression, or a dictionary of floats, would only cost time."""
    frame, file = _prepared(frame, untimed, "data"), folder / "data.parquet"
    parquet = require("pyarrow.parquet", "a DataFrame as data")

    def write(each: DataFrame, has_index: bool) -> None:
        table = _arrow_table(each, has_index)
        repetitive = [str(name) for name, dtype in zip(each.columns.tolist(), each.dtypes) if dtype.kind != "f"]
        parquet.write_table(table, file, compression=None, use_dictionary=repetitive)

    _write(frame, write)
    return file


def _arrow_table(frame: DataFrame, has_index: bool) -> Any:
    """Converts NumPy's numbers in blocks, because `Table.from_pandas` makes a Series and metadata of every column."""
    pyarrow, numpy = sys.modules["pyarrow"], sys.modules["numpy"]
    names, levels = list(map(str, frame.columns.tolist())), set(map(str, frame.index.names))
    numbers: dict[Any, list[int]] = {}
    others: list[int] = []
    for position, dtype in enumerate(frame.dtypes.tolist()):
        # `from_pandas` renames an index if it sees a column of the same name.
        is_number = isinstance(dtype, numpy.dtype) and dtype.kind in "biuf" and names[position] not in levels
        (numbers.setdefault(dtype, []) if is_number else others).append(position)
    rest = pyarrow.Table.from_pandas(frame.take(others, axis="columns"), preserve_index=has_index)
    arrays = dict(zip([*others, *range(len(names), len(names) + frame.index.nlevels)], rest.columns))
    for positions in numbers.values():
        block = frame.take(positions, axis="columns").to_numpy().T
        arrays.update(zip(positions, (pyarrow.array(values, from_pandas=True) for values in block)))
    return pyarrow.table([arrays[position] for position in sorted(arrays)], names + rest.column_names[len(others):],
                         metadata=rest.schema.metadata)


def _write(frame: DataFrame, write: Callable[[DataFrame, bool], object]) -> None:
    """Calls `write` with the frame and whether to keep its index, and again with texts for what Parquet refuses."""
    # An index is never a feature, but options such as holdout_by can use a named one.
    has_index = any(name is not None for name in frame.index.names)
    try:
        write(frame, has_index)
    except _refusals():
        pandas = sys.modules["pandas"]
        columns = [writable(column).array for _, column in frame.items()]
        levels = [writable(frame.index.get_level_values(i).to_series()).array for i in range(frame.index.nlevels)]
        index = pandas.MultiIndex.from_arrays(levels, names=frame.index.names)
        plain = pandas.DataFrame(dict(enumerate(columns)), index=index).set_axis(frame.columns, axis="columns")
        write(plain, has_index)


def writable(column: Series) -> Series:
    """Returns a column that Parquet cannot hold, such as mixed objects or the bins of `pandas.cut`, as text."""
    if isinstance(column.dtype, sys.modules["pandas"].SparseDtype):
        column = column.sparse.to_dense()
    try:
        column.to_frame("values").reset_index(drop=True).to_parquet(io.BytesIO(), engine="pyarrow")
        return column
    except _refusals():
        texts = column.astype(object).map(str, na_action="ignore")
        return texts.astype("category") if column.dtype == "category" else texts


def _refusals() -> tuple[type[Exception], ...]:
    return sys.modules["pyarrow"].ArrowException, TypeError, ValueError, OverflowError


def read_csv(file: Path) -> DataFrame:
    """Reads a table of results. A label such as `NA` or `None` stays a text."""
    pandas = require("pandas", f"reading {file.name} as a DataFrame")
    return pandas.read_csv(file, keep_default_na=False, na_values=["", "NaN"], float_precision="round_trip")
