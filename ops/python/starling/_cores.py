"""Counts the cores that this process may use. The CPU affinity alone ignores a container's quota."""
from __future__ import annotations

import os
from pathlib import Path
from typing import Iterator


def usable_cores(root: Path = Path("/")) -> int:
    """Rounds a quota down, because a throttled thread stalls all others at OpenMP's next barrier."""
    groups = _control_groups(_text(root / "proc/self/cgroup"), root / "sys/fs/cgroup")
    return min([len(os.sched_getaffinity(0)), *filter(None, map(_quota_cores, groups))])


def _control_groups(memberships: str, mount: Path) -> Iterator[Path]:
    """Yields the process's cgroups of v1 and v2, and their ancestors. In a container, the innermost may not exist."""
    for line in memberships.splitlines():
        controllers, _, path = line.partition(":")[2].partition(":")
        if not controllers or "cpu" in controllers.split(","):
            top = mount / ("cpu" if controllers and os.path.isdir(mount / "cpu") else controllers)
            below = Path(os.path.normpath(path).lstrip("/"))
            yield from (top / each for each in (below, *below.parents))


def _quota_cores(group: Path) -> int | None:
    """Returns None without a quota, which v2 writes as "max" and v1 as -1."""
    text = _text(group / "cpu.max") or f"{_text(group / 'cpu.cfs_quota_us')} {_text(group / 'cpu.cfs_period_us')}"
    try:
        quota_us, period_us = map(int, text.split())
    except ValueError:
        return None
    return max(1, quota_us // period_us) if quota_us > 0 and period_us > 0 else None


def _text(file: Path) -> str:
    try:
        return os.fsdecode(file.read_bytes())
    except OSError:
        return ""
