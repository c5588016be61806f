"""Finds the `starling` command."""
from __future__ import annotations

import json
import os
import shutil
from importlib import metadata
from pathlib import Path
from typing import Iterator
from urllib.parse import unquote, urlparse

from ._errors import StarlingError


def find_launcher() -> str:
    """Looks in STARLING_HOME, else beside the package's source folder, else on the PATH."""
    home = os.environ.get("STARLING_HOME")
    folders = [Path(home), Path(home, "ops")] if home else [folder.parent for folder in _source_folders()]
    for folder in folders:
        if launcher := shutil.which(str(folder.absolute() / "bin" / "starling")):
            return launcher
    if home:
        raise StarlingError(
            f"STARLING_HOME is {home}, which has no bin/starling: set it to the unpacked archive or the source tree")
    if launcher := shutil.which("starling"):
        return launcher
    raise StarlingError(
        "the starling command was not found. This package needs it to start a node: install Java 17 or later, unpack "
        "starling-VERSION-linux-ARCH.tar.gz (`mvn -DskipTests package` builds it in ops/target), and set "
        "STARLING_HOME to the unpacked folder or put its bin folder on the PATH")


def _source_folders() -> Iterator[Path]:
    """Yields the folder that holds the package, and the one that pip installed it from (PEP 610)."""
    yield Path(__file__).resolve().parents[1]
    try:
        origin = json.loads(metadata.distribution("starling-gossip").read_text("direct_url.json") or "{}")
    except metadata.PackageNotFoundError:
        return
    if "dir_info" in origin:
        yield Path(unquote(urlparse(origin["url"]).path))
