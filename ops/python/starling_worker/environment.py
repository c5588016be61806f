"""Answers questions about this Python and about source files, and runs none of the user's code."""
from __future__ import annotations

import ast
import importlib
import os
import platform
from pathlib import Path
from typing import Iterator

from . import BaseSession, Refusal


class Session(BaseSession):
    def versions(self, _: bytes) -> str:
        """Returns the versions of Python and of the packages that a model needs."""
        found = [f"Python {platform.python_version()}"]
        for name, title in (("numpy", "NumPy"), ("torch", "PyTorch")):
            try:
                found.append(f"{title} {importlib.import_module(name).__version__}")
            except Exception as error:
                raise Refusal(f"{found[0]} cannot import {name}: {error}") from error
        return ", ".join(found)

    def sources(self, path: bytes) -> str:
        """Returns a file and the modules of its directory that it imports, also indirectly, separated by NUL."""
        main = Path(path.decode())
        files = [main]
        for file in files:  # The list grows meanwhile.
            for module in _imports(file, file.parent.relative_to(main.parent).parts):
                files += [each for each in _files(main.parent, module) if each not in files]
        return "\0".join(map(str, files))


def _imports(file: Path, package: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    """Yields the dotted names in all import statements, of which some are no modules."""
    try:
        tree = ast.parse(file.read_bytes())
    except (SyntaxError, ValueError, OSError):
        return  # Importing the file reports that, with its place.
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (tuple(alias.name.split(".")) for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.level <= len(package):
            parent = package[:len(package) + 1 - node.level] if node.level else ()
            module = parent + tuple(node.module.split(".") if node.module else ())
            yield from (module + (alias.name,) for alias in node.names)


def _files(directory: Path, module: tuple[str, ...]) -> Iterator[Path]:
    """Yields the files of a module and of its packages. A star stands for whatever the package's `__all__` may list."""
    for name in module:
        if name == "*":
            yield from sorted(directory.glob("*.py"))
        elif os.path.isfile(directory / name / "__init__.py"):
            yield directory / name / "__init__.py"
        elif os.path.isfile(directory / f"{name}.py"):
            yield directory / f"{name}.py"
            return
        directory /= name
