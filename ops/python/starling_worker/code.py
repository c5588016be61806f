"""Loads the user's code that Java's `PythonCode` names."""
from __future__ import annotations

import contextlib
import hashlib
import importlib
import os
import pickle
import re
import sys
import time
import types
from typing import Any, Iterator, Mapping

from . import Refusal


class _File:
    """A file that has been run, with the modules that it has imported from its directory."""

    def __init__(self, path: str) -> None:
        self.path = path
        self.names: Mapping[str, Any] = {}
        self._search_path = list(sys.path)
        self._former_modules = set(sys.modules)
        self._stamps: dict[str, Any] = {}
        self._start_ns = time.time_ns()

    def run(self) -> None:
        stamp = _stamp(self.path)
        if stamp is None:
            raise Refusal(f"there is no file {self.path}")
        sys.path.insert(0, os.path.dirname(self.path))
        sys.argv[:] = [self.path]
        importlib.invalidate_caches()
        self.names = _unpickle(self.path) if self.path.endswith(".pkl") else _execute(self.path)
        self._stamps = {file: _stamp(file) for file in self._modules().values()} | {self.path: stamp}

    def get(self, name: str) -> Any:
        if name not in self.names:
            raise Refusal(f"{self.path} does not define '{name}'")
        return self.names[name]

    def is_current(self) -> bool:
        # A function may have imported further neighbours since.
        later = [_stamp(file) for file in self._modules().values() if file not in self._stamps]
        return (bool(self._stamps) and all(_stamp(file) == stamp for file, stamp in self._stamps.items())
                and all(stamp is None or stamp[0] < self._start_ns for stamp in later))

    def forget(self) -> None:
        """Makes room for another file, or another version, whose modules may have the same names."""
        for name in self._modules():
            del sys.modules[name]
        sys.path[:] = self._search_path

    def _modules(self) -> dict[str, str]:
        directory = os.path.join(os.path.dirname(self.path), "")
        # A virtual environment may lie in the directory, and its libraries cannot be imported twice.
        libraries = tuple(os.path.join(entry, "") for entry in self._search_path
                          if entry.startswith(directory) and entry != directory)
        files = {name: getattr(module, "__dict__", {}).get("__file__") or ""
                 for name, module in list(sys.modules.items()) if name not in self._former_modules}
        return {name: file for name, file in files.items()
                if file.startswith(directory) and not file.startswith(libraries)}


_loaded: _File | None = None


def load(path: str, name: str) -> Any:
    """Returns an object of a source file or a pickle. The file runs again only if it or its neighbours have changed."""
    global _loaded
    path = os.path.abspath(path)
    if _loaded is None or _loaded.path != path or not _loaded.is_current():
        if _loaded is not None:
            _loaded.forget()
        _loaded = _File(path)
        _loaded.run()
    return _loaded.get(name)


def defined(name: str) -> Any:
    """Returns another object of the file that is loaded, even if the file has changed since."""
    assert _loaded is not None
    return _loaded.get(name)


def load_beside(path: str, name: str, undo: contextlib.ExitStack) -> Any:
    """Like `load`, for a second file. The first stays loaded, and `undo` forgets the second."""
    file = _File(os.path.abspath(path))
    undo.callback(file.forget)
    file.run()
    return file.get(name)


@contextlib.contextmanager
def unloaded() -> Iterator[None]:
    """Makes `load` run the file and its neighbours again, and returns to the first objects afterwards."""
    global _loaded
    first, search_path = _loaded, list(sys.path)
    assert first is not None
    modules = {name: sys.modules[name] for name in first._modules()}
    first.forget()
    _loaded = None
    try:
        yield
    finally:
        if _loaded is not None:
            _loaded.forget()
        _loaded, sys.path[:] = first, search_path
        sys.modules.update(modules)


def loaded_files() -> list[str]:
    """Returns the file of the latest `load`, and the neighbours that it has imported."""
    return list(_loaded._stamps) if _loaded else []


def digest() -> str:
    """Returns a hash of the content of the `loaded_files`."""
    total = hashlib.sha256()
    for path in sorted(loaded_files()):
        with contextlib.suppress(OSError), open(path, "rb") as file:
            total.update(file.read())
    return total.hexdigest()


def _stamp(path: str) -> tuple[int, int, int] | None:
    try:
        status = os.stat(path)
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size, status.st_ino


def _execute(path: str) -> Mapping[str, Any]:
    name = os.path.basename(path)[:-len(".py")]
    module = types.ModuleType(name + "_" if name in sys.modules else name)
    module.__file__ = path
    sys.modules[module.__name__] = module
    with open(path, "rb") as file:
        exec(compile(file.read(), path, "exec", dont_inherit=True), vars(module))
    return vars(module)


def _unpickle(path: str) -> Mapping[str, Any]:
    # Pickled functions are byte code, which crashes another version of Python.
    tag = re.search(r"\.([a-z]+-\d+)\.pkl$", path)
    if tag and tag[1] != sys.implementation.cache_tag:
        raise Refusal(f"the code was pickled by {tag[1]}, but {sys.executable} is {sys.implementation.cache_tag}: set"
                      " STARLING_PYTHON to the same version of Python, or name the code as python:FILE.py:NAME")
    with open(path, "rb") as file:
        return pickle.load(file)
