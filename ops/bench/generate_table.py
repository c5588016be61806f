"""Writes a Parquet table for timing a long run: 20 numeric columns, three categorical columns and a binary target.

The target is drawn from a logistic model with nonlinear effects of single numbers, products of pairs of numbers, and an
effect of each category. Equal arguments give equal tables. Needs numpy and pyarrow.
"""
from __future__ import annotations

import argparse
import sys
from pathlib import Path
from typing import Sequence

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq

NUMERIC_COLUMNS = 20
CATEGORIES_PER_COLUMN = (5, 50, 500)
ROWS_PER_GROUP = 250_000


def generate(rows: int, seed: int) -> pa.Table:
    random = np.random.default_rng(seed)
    frequencies = random.uniform(0.5, 3, NUMERIC_COLUMNS)
    pair_weights = random.normal(0, 0.4, NUMERIC_COLUMNS // 2)
    category_effects = [random.normal(0, 0.5, count) for count in CATEGORIES_PER_COLUMN]

    numbers = random.standard_normal((rows, NUMERIC_COLUMNS))
    logits = 0.4 * np.sin(numbers * frequencies).sum(axis=1) + (numbers[:, ::2] * numbers[:, 1::2]) @ pair_weights
    columns = {f"x{index}": pa.array(column.astype("float32")) for index, column in enumerate(numbers.T)}
    for index, effects in enumerate(category_effects):
        codes = random.integers(len(effects), size=rows)
        logits += effects[codes]
        columns[f"c{index}"] = pa.array([f"v{code}" for code in range(len(effects))]).take(codes)
    columns["label"] = pa.array(np.where(logits + random.logistic(size=rows) > 0, "yes", "no"))
    return pa.table(columns)


def main(words: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path, help="Parquet file to create")
    parser.add_argument("--rows", type=int, default=2_000_000, help="default: %(default)s")
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    arguments = parser.parse_args(words)
    if arguments.rows < 1 or arguments.seed < 0:
        parser.error("--rows must be at least 1, and --seed at least 0")
    if arguments.file.exists():
        print(f"{arguments.file}: File exists; remove it or choose another name", file=sys.stderr)
        return 1
    table = generate(arguments.rows, arguments.seed)
    draft = arguments.file.with_name(arguments.file.name + ".new")
    try:
        pq.write_table(table, draft, row_group_size=ROWS_PER_GROUP)
        draft.replace(arguments.file)
    except OSError as error:
        print(f"{arguments.file}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
