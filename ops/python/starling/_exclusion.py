"""The keyword `exclude` of `join`."""
from __future__ import annotations

from fnmatch import fnmatchcase
from typing import Iterable, Sequence

from ._log import listed


class Exclusion:
    """Names of tensors or submodules that stay local. A name may contain the wildcards of `fnmatch`."""

    def __init__(self, patterns: str | Iterable[str]) -> None:
        self._patterns = [patterns] if isinstance(patterns, str) else list(patterns)
        for pattern in self._patterns:
            if not isinstance(pattern, str):
                raise TypeError(f"exclude contains a {type(pattern).__name__}, but must contain names")

    def matches(self, name: str) -> bool:
        return any(_matches(name, pattern) for pattern in self._patterns)

    def require_matches(self, names: Sequence[str]) -> None:
        """Refuses a pattern that matches nothing, because a misspelt name would share the tensor silently."""
        for pattern in self._patterns:
            if not any(_matches(name, pattern) for name in names):
                raise ValueError(f"exclude contains '{pattern}', which matches no tensor or submodule; "
                                 f"the model has {listed(names)}")


def _matches(name: str, pattern: str) -> bool:
    return name == pattern or fnmatchcase(name, pattern) or fnmatchcase(name, pattern.rstrip(".") + ".*")
