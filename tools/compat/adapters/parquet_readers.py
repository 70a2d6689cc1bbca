"""Runs an example of docs/files/query.md, which is on stdin, and prints what its reader finds.

Usage: parquet_readers.py READER COLUMN...

The example defines `rides` and `one_day`. The reader itself counts their rows and sums the columns.
"""

import json
import sys
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

reader, *columns = sys.argv[1:]


def totals(table):
    sums = [f"sum({column})" for column in columns]
    match reader:
        case "DuckDB":
            return list(table.aggregate(", ".join(["count(*)", *sums])).fetchall()[0])
        case "Spark":
            return list(table.selectExpr("count(*)", *sums).first())
        case "pyarrow":
            import pyarrow.compute as pc

            rows = table.to_table(columns=columns)
            return [rows.num_rows, *(pc.sum(column).as_py() for column in rows.columns)]
        case "Polars":
            import polars as pl

            return list(table.select(pl.len(), *map(pl.sum, columns)).collect().row(0))


def rows_of(table):
    match reader:
        case "DuckDB":
            return table.to_arrow_table().to_pylist()
        case "Spark":
            return table.toArrow().to_pylist()
        case "pyarrow":
            return table.to_table().to_pylist()
        case "Polars":
            return table.collect().to_arrow().to_pylist()


def plain(value):
    match value:
        case datetime():
            return (value.astimezone(UTC) if value.tzinfo else value).isoformat()
        case date() | Decimal():
            return str(value)
        case bytes():
            return f"0x{value.hex()}"
    raise TypeError(f"Unexpected value {value!r}")


def corrupt_other_days():
    """Overwrites everything except the footers, which hold the schemas to merge."""
    for file in Path("lake/taxi-rides").glob("*/*.parquet"):
        if file.parent.name != "record_date=2026-01-05":
            content = file.read_bytes()
            footer = len(content) - 8 - int.from_bytes(content[-8:-4], "little")
            file.write_bytes(content[:4] + b"\xff" * (footer - 4) + content[footer:])


def run_example():
    names = {}
    exec(example, names)
    return names["rides"], names["one_day"]


example = sys.stdin.read()
rides, _ = run_example()
result = {"totals": totals(rides), "rows": rows_of(rides)}
corrupt_other_days()
rides, one_day = run_example()
result["oneDay"] = totals(one_day)
try:
    result["corruptTotals"] = totals(rides)
except Exception as error:
    result["corruptTotals"] = f"failed: {type(error).__name__}"
print(json.dumps(result, default=plain))
