"""Runs a command of a full installation, shows its output, and turns a failure into an exception."""
from __future__ import annotations

import collections
import contextlib
import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any, Callable, Sequence

from ._errors import StarlingError
from ._launcher import find_installation
from ._node import OWN_GROUP

PREFIX = "starling: "
# As in Java's EvaluationLines.
EVALUATIONS_VARIABLE, EVALUATION_PREFIX = "STARLING_PRINT_EVALUATIONS", "starling-evaluation "
KEPT_LINES = 200
LINES_OF_A_CRASH = 10
# The last line of a command that has written a directory.
DIRECTORY = re.compile(r"(?:results|directory) {2,}(.+?)(?:, and runs/\S+ at each site)?"
                       r"|(?:combined )?report: (.+)/[^/]+\.html")
# In its own process group, the command does not notice that the terminal closes or that Python is killed. A subshell
# therefore sends it a hang-up when Python's end of the pipe closes.
HANG_UP_WITH_PARENT = 'exec 3<&0 </dev/null; (read -r _ <&3; kill -s HUP 0) >/dev/null 2>&1 & exec "$@" 3<&-'
# Under nohup the command would inherit that hang-ups are ignored, which neither a shell nor Java can undo. Python
# itself ignores SIGPIPE, and a shell's background job SIGINT.
WITH_DEFAULT_SIGNALS = """import os, signal, sys
for number in signal.SIGHUP, signal.SIGINT, signal.SIGPIPE:
    signal.signal(number, signal.SIG_DFL)
os.execv(sys.argv[1], sys.argv[1:])"""


def run_command(command: str, arguments: Sequence[str], on_results: Callable[[Path], None] | None = None,
                on_evaluation: Callable[[dict[str, Any]], Any] | None = None) -> Path | None:
    """Returns the directory of the results, or None if the command has written none, as in a dry run.

    Args:
        on_results: called with that directory, also if the command has failed or was interrupted.
        on_evaluation: if it raises an exception, that stops the command as Ctrl-C does.
    """
    variables = environment() | ({EVALUATIONS_VARIABLE: "1"} if on_evaluation else {})
    words = [sys.executable, "-ISc", WITH_DEFAULT_SIGNALS,
             "/bin/sh", "-c", HANG_UP_WITH_PARENT, "starling", find_installation(command), command, *arguments]
    # The command gets each Ctrl-C only from here, because a second one makes it exit without results.
    process = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                               env=variables, encoding="utf-8", errors="replace", **OWN_GROUP)
    shown = process.stdout
    assert process.stdin and shown
    lines: collections.deque[str] = collections.deque(maxlen=KEPT_LINES)
    interruption: BaseException | None = None
    with process.stdin, shown:
        while process.returncode is None:
            try:
                for line in shown:
                    if on_evaluation and EVALUATION_PREFIX in line:
                        # The user's code may have printed the beginning of a line.
                        line, _, evaluation = line.partition(EVALUATION_PREFIX)
                        if not interruption:
                            on_evaluation(json.loads(evaluation))
                    lines += line.splitlines()
                    # Not by inheritance, because a notebook shows only what is written to sys.stderr.
                    print(line, end="", file=sys.stderr, flush=True)
                process.wait()
            except BaseException as error:
                interruption = error
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGINT)
    directory, later = _directory(list(lines))
    if directory and on_results:
        on_results(directory)
    if interruption:
        raise interruption
    if process.returncode:
        raise StarlingError(failure(command, process.returncode, directory, later))
    return directory


def environment() -> dict[str, str]:
    """Gives the workers this Python with its search path, unless the user has named another."""
    if os.environ.get("STARLING_PYTHON", sys.executable) not in ("", sys.executable):
        return dict(os.environ)
    search_path = os.pathsep.join(os.path.abspath(entry) for entry in sys.path if isinstance(entry, str))
    return {**os.environ, "STARLING_PYTHON": sys.executable, "PYTHONPATH": search_path}


def _directory(lines: list[str]) -> tuple[Path | None, list[str]]:
    """Returns the directory that the output names, and the lines after that."""
    for index in reversed(range(len(lines))):
        if found := DIRECTORY.fullmatch(lines[index]):
            return Path(found[1] or found[2]).absolute(), lines[index + 1:]
    return None, lines


def failure(command: str, code: int, directory: Path | None, lines: list[str]) -> str:
    """Returns the message for a command that has failed with this exit code and these last lines."""
    ended = f"starling {command} " + (f"was ended by signal {-code}" if code < 0 else f"ended with exit code {code}")
    errors = [index for index, line in enumerate(lines) if line.startswith(PREFIX)]
    if errors and 0 < code < 128:
        return "\n".join(lines[errors[-1]:]).removeprefix(PREFIX)
    if directory and (directory / "summary.json").exists():
        problems = json.loads((directory / "summary.json").read_text(encoding="utf-8")).get("problems", [])
        said = ["{what}; likely {cause}: try {remedy}".format_map(problem) for problem in problems]
        return "\n".join([*said, f"{ended}; the results are in {directory}"])
    return "\n".join([ended, *lines[-LINES_OF_A_CRASH:]])
