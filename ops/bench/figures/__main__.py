"""Takes the measurements, and writes docs/figures.md and the rows of docs/performance.md that link to it.

Build with `mvn -P bench -DskipTests package` first. STARLING_PYTHON selects the Python that has PyTorch. The
measurements `links` and `lan-*`, and the machines of `scaling`, need root. The results are saved to
ops/bench/figures/results.json after each measurement. If they come from several machines, the page says so.
Exits with 1 if a measurement failed or was left out for lack of time; the pages omit what has no saved result.
"""
from __future__ import annotations

import argparse
import json
import os
import re
import secrets
import shutil
import signal
import sys
import time
from pathlib import Path
from typing import Any

import headline
import machine
import tables
from cells import Results
from measurements import MEASUREMENTS, Measurement
from processes import Failure, Session

ROOT = Path(__file__).resolve().parents[3]
LAUNCHER = ROOT / "ops/bin/starling"
RESULTS = ROOT / "ops/bench/figures/results.json"
PAGE = ROOT / "docs/figures.md"
PERFORMANCE = ROOT / "docs/performance.md"
PREPARATION_SECONDS = 900
LEAST_USEFUL_SECONDS = 15
# A check of the commands need not wait for a quiet machine.
QUICK_TIMEOUT_FACTOR = 4


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python3 ops/bench/figures", description=__doc__,
                                     epilog="Measurements: " + ", ".join(MEASUREMENTS))
    parser.add_argument("names", nargs="*", metavar="NAME",
                        help="measurements to redo, keeping the other saved results; default: a new set of all")
    parser.add_argument("--minutes", type=float, help="time limit of the whole run; default: none")
    parser.add_argument("--out", type=Path, default=ROOT / "bench/figures", metavar="DIR",
                        help="directory for the commands' own output; default: bench/figures")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--tables", action="store_true", help="only rewrite the tables from the saved results")
    mode.add_argument("--quick", action="store_true",
                      help="check the commands with tiny workloads, and write results and pages to DIR instead")
    arguments = parser.parse_args()
    for name in arguments.names:
        if name not in MEASUREMENTS:
            parser.error(f'there is no measurement "{name}"; choose {", ".join(MEASUREMENTS)}')
    if arguments.tables and arguments.names:
        parser.error("--tables measures nothing, so it takes no NAME")
    return arguments


def new_session(folder: Path, timeout_seconds: float) -> Session:
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return Session(LAUNCHER, folder, timeout_seconds)


def prepare(out: Path) -> None:
    """Lets the launcher build, archive its classes and unpack the native libraries, which is needed once."""
    session = new_session(out / "preparation", PREPARATION_SECONDS)
    try:
        session.run("train --learners 2 --data digits --model softmax --updates 1 --no-baselines --out run")
    except Failure as failure:
        sys.exit(f"Starling does not start: {failure}")
    finally:
        session.close()


def take(measurement: Measurement, session: Session, quick: bool) -> dict[str, Any]:
    result: dict[str, Any] = {"busyShare": round(machine.busy_share(), 3)}
    begun = time.monotonic()
    try:
        result["records"] = measurement.take(session, quick)
    except Exception as failure:  # Unexpected output of one command must not cost the other measurements.
        result["error"] = str(failure) if isinstance(failure, Failure) else repr(failure)
    finally:
        session.close()
    return {**result, "seconds": round(time.monotonic() - begun, 1)}


def save(results: Results, elsewhere: Path | None) -> None:
    """Writes the results and the pages, in place or into another directory."""
    texts = {RESULTS: json.dumps(results, indent=1, ensure_ascii=False) + "\n", PAGE: tables.page(results),
             PERFORMANCE: headline.with_rows(PERFORMANCE.read_text(encoding="utf-8"), results)}
    for file, text in texts.items():
        target = elsewhere / file.name if elsewhere else file
        draft = target.with_name(target.name + ".new")
        draft.write_text(text, encoding="utf-8")
        draft.replace(target)


def main() -> int:
    arguments = parse_arguments()
    deadline = time.monotonic() + 60 * (float("inf") if arguments.minutes is None else arguments.minutes)
    out = arguments.out.resolve()
    elsewhere = out if arguments.quick else None
    saved = out / RESULTS.name if arguments.quick else RESULTS
    keeps_saved = (arguments.names or arguments.tables) and saved.exists()
    results: Results = json.loads(saved.read_text(encoding="utf-8")) if keeps_saved else {}
    if arguments.tables:
        save(results, None)
        return 0

    # The programs have their own process groups, so only `Session.close` ends them.
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(130))
    # The nodes admit each other, and nobody who has the user's token.
    os.environ["STARLING_TOKEN"] = secrets.token_hex(16)
    prepare(out)
    circumstances = machine.describe(ROOT, LAUNCHER)
    print("\n".join(f"{key:15} {value}" for key, value in circumstances.items()), flush=True)
    missing = []
    for name in arguments.names or MEASUREMENTS:
        measurement, timeout_seconds = MEASUREMENTS[name]
        if arguments.quick:
            timeout_seconds *= QUICK_TIMEOUT_FACTOR
        left_seconds = deadline - time.monotonic()
        if left_seconds < LEAST_USEFUL_SECONDS:
            result: dict[str, Any] = {"error": "no time was left", "seconds": 0}
        else:
            result = take(measurement, new_session(out / name, min(timeout_seconds, left_seconds)), arguments.quick)
        print(f"{name:15} {result['seconds']:4.0f} s  {result.get('error', 'measured')}", flush=True)
        for errors in (out / name).glob("*-bench.err") if "records" in result else ():
            print(*re.findall("^SKIPPED.*\n", errors.read_text(errors="replace"), re.MULTILINE), sep="", end="")
        if "error" in result:
            missing.append(name)
        else:
            results[name] = {**result, "machine": circumstances}
        save(results, elsewhere)
    if missing:
        print("To try again: python3 ops/bench/figures " + " ".join(missing))
    return 1 if missing else 0


if __name__ == "__main__":
    sys.exit(main())
