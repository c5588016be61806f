"""Temporary folders that vanish also if Python is killed, and files that are named by their content."""
from __future__ import annotations

import contextlib
import hashlib
import subprocess
import tempfile
from pathlib import Path
from typing import Any, Iterable, Iterator, Sequence

HASH_DIGITS = 16
PRIVATE = 0o600
REMOVE_WHEN_PIPE_CLOSES = 'read -r _; rm -rf -- "$1"'


@contextlib.contextmanager
def temporary_folder(parent: Path | None = None) -> Iterator[Path]:
    """Yields a folder that a process in a session of its own removes, when the block or this process ends."""
    folder = Path(tempfile.mkdtemp(prefix=".starling-", dir=parent)).absolute()
    with subprocess.Popen(["/bin/sh", "-c", REMOVE_WHEN_PIPE_CLOSES, "starling", folder], stdin=subprocess.PIPE,
                          env={"PATH": "/usr/bin:/bin"}, start_new_session=True) as remover:
        try:
            yield folder
        finally:
            remover.communicate(b"\n")  # A forked child may hold the pipe open.


def digest(blocks: Iterable[Any]) -> str:
    hashed = hashlib.sha256()
    for block in blocks:
        hashed.update(block)
    return hashed.hexdigest()[:HASH_DIGITS]


def store_blocks(blocks: Sequence[Any], folder: Path, pattern: str) -> Path:
    """Writes buffers to one private file, unless it exists. Their hash replaces `{}` in `pattern`, its name."""
    stored = folder.absolute() / pattern.format(digest(blocks))
    if not stored.exists():
        folder.mkdir(parents=True, exist_ok=True)
        with temporary_folder(folder) as temporary:
            with (temporary / stored.name).open("wb") as file:
                file.writelines(blocks)
            (temporary / stored.name).chmod(PRIVATE)
            (temporary / stored.name).replace(stored)
    return stored
