"""Finds Starling's start script, and is the wheel's `starling` command."""
from __future__ import annotations

import json
import os
import shutil
import signal
import sys
from importlib import metadata
from pathlib import Path
from typing import Iterator
from urllib.parse import unquote, urlparse

from ._errors import StarlingError

BUNDLE = Path(__file__).resolve().parent / "_bundle"
BUNDLED_COMMANDS = ("member", "status", "token", "certificate")
INSTALL_ARCHIVE = (
    "set STARLING_HOME to Starling's source tree or unpacked archive, or put the archive's bin folder on the PATH. "
    "`mvn -DskipTests package` builds the archive in ops/target, and it needs Java 25 or later")


def find_launcher() -> str:
    """Looks in STARLING_HOME, else in the package, else beside the package's source folder, else on the PATH."""
    if launcher := _find([BUNDLE]):
        return launcher
    raise StarlingError(
        "the starling command was not found. This is the thin package, which needs it to start a node. Install the "
        f"wheel for this platform, which pip builds where a JDK and Maven are installed. Or {INSTALL_ARCHIVE}")


def find_installation(command: str) -> str:
    """Looks as `find_launcher` does, but not in the package, whose node lacks the command."""
    if launcher := _find([]):
        return launcher
    raise StarlingError(
        f"the Python package has only the commands {', '.join(BUNDLED_COMMANDS)}. For '{command}', {INSTALL_ARCHIVE}")


def main() -> None:
    """Runs a command with the package's own node, or with a full installation if the node lacks that command."""
    command = next((word for word in sys.argv[1:] if not word.startswith("-") and word != "help"), None)
    try:
        launcher = find_launcher() if command is None or command in BUNDLED_COMMANDS else find_installation(command)
    except StarlingError as error:
        print(f"starling: {error}", file=sys.stderr)
        sys.exit(4)
    if sys.argv[1:] in ([], ["help"], ["--help"], ["-h"]):
        print(f"The Python package has only the commands {', '.join(BUNDLED_COMMANDS)}. It passes the others on to a "
              "full installation, in STARLING_HOME or on the PATH.\n", flush=True)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # Python ignores it, and the command would inherit that.
    os.execv(launcher, [launcher, *sys.argv[1:]])


def _find(preferred: list[Path]) -> str | None:
    home = os.environ.get("STARLING_HOME")
    folders = [Path(home), Path(home, "ops")] if home else [*preferred, *(path.parent for path in _source_folders())]
    for folder in folders:
        if launcher := shutil.which(str(folder.absolute() / "bin" / "starling")):
            return launcher
    if home:
        raise StarlingError(
            f"STARLING_HOME is {home}, which has no bin/starling: set it to the unpacked archive or the source tree")
    for entry in os.get_exec_path():
        if (launcher := shutil.which("starling", path=entry)) and not _is_wheel_command(launcher):
            return launcher
    return None


def _is_wheel_command(program: str) -> bool:
    """Whether the program is pip's script for `main`, which would search in turn, without end."""
    with open(program, "rb") as file:
        return b"starling._launcher" in file.read(4096)


def _source_folders() -> Iterator[Path]:
    """Yields the folder that holds the package, and the one that pip installed it from (PEP 610)."""
    yield Path(__file__).resolve().parents[1]
    try:
        origin = json.loads(metadata.distribution("starling-gossip").read_text("direct_url.json") or "{}")
    except metadata.PackageNotFoundError:
        return
    if "dir_info" in origin:
        yield Path(unquote(urlparse(origin["url"]).path))
