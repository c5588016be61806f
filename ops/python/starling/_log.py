"""The package's logger, whose few INFO lines are visible without any configuration."""
from __future__ import annotations

import logging
import sys
from typing import Sequence

LOG = logging.getLogger("starling")
MAX_LISTED_NAMES = 5


class _Fallback(logging.Handler):
    """Prints a line that no other handler receives. Python's own last resort drops everything below WARNING."""

    def emit(self, record: logging.LogRecord) -> None:
        if LOG.handlers == [self] and not (LOG.propagate and logging.root.handlers):
            try:
                print(self.format(record), file=sys.stderr, flush=True)
            except (OSError, ValueError):
                self.handleError(record)


def listed(names: Sequence[str]) -> str:
    """Returns the first few names in quotes, and the number of the others."""
    more = f" and {len(names) - MAX_LISTED_NAMES} more" if len(names) > MAX_LISTED_NAMES else ""
    return ", ".join(f"'{name}'" for name in names[:MAX_LISTED_NAMES]) + more


LOG.addHandler(_Fallback())
if LOG.level == logging.NOTSET:
    LOG.setLevel(logging.INFO)
