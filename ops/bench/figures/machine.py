"""Describes the machine, the software and the load under which a measurement is taken."""
from __future__ import annotations

import os
import platform
import re
import subprocess
import time
from pathlib import Path

UNKNOWN = "unknown"


def _answer(*command: str) -> str:
    try:
        return subprocess.run(command, capture_output=True, text=True, timeout=120, check=True).stdout.strip()
    except (OSError, subprocess.SubprocessError):
        return ""


def _processor() -> str:
    facts = dict(re.findall(r"^(.+?)\s*: (.*)$", Path("/proc/cpuinfo").read_text(), re.MULTILINE))
    name = facts.get("model name", platform.machine())
    if "cpu family" in facts:
        name += f" (family {facts['cpu family']}, model {facts['model']})"
    return f"{len(os.sched_getaffinity(0))} cores of {name}"


def _torch() -> str:
    """Returns the version of the PyTorch that `starling bench` finds."""
    chosen = os.environ.get("STARLING_PYTHON")
    for python in [chosen] if chosen else ["python3", "/usr/bin/python3"]:
        if version := _answer(python, "-c", "import torch; print(torch.__version__)"):
            return version
    return "not installed"


def describe(root: Path, launcher: Path) -> dict[str, str]:
    git = ("git", "-C", str(root))
    commit = _answer(*git, "rev-parse", "--short=12", "HEAD") or UNKNOWN
    if _answer(*git, "status", "--porcelain", "--", "*/src/main/*", "*pom.xml", "ops/bin"):
        commit += " with local changes"
    versions = _answer(str(launcher), "--version")
    release, java = (re.search(rf"^{name} (.*)$", versions, re.MULTILINE) for name in ("starling", "java"))
    options = os.environ.get("STARLING_JAVA_OPTS")
    memory_bytes = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    return {
        "processor": _processor(),
        "system": f"{platform.system()} on {platform.machine()}, {memory_bytes / 2**30:.0f} GiB of memory",
        "java": (java.group(1) if java else UNKNOWN) + (f", with `{options}`" if options else ""),
        "torch": _torch(),
        "commit": commit,
        "release": release.group(1) if release else UNKNOWN,
    }


def busy_share(seconds: float = 0.3) -> float:
    """Returns the fraction of all cores' time that other programs, or a hypervisor, take in the next moment."""

    def ticks() -> list[int]:
        return [int(word) for word in Path("/proc/stat").read_text().split()[1:9]]

    before = ticks()
    time.sleep(seconds)
    passed = [now - then for now, then in zip(ticks(), before)]
    idle, waiting_for_disk = passed[3:5]
    return 1 - (idle + waiting_for_disk) / max(1, sum(passed))
