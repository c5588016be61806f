"""The build backend (PEP 517): setuptools builds the thin wheel, to which this module adds the node.

STARLING_WHEEL is `full` to require the node, `thin` to leave it out, or `auto`, which adds it where it can be built.
STARLING_JMODS names the `jmods` folder of a JDK for another architecture, to build that architecture's wheel.
"""
from __future__ import annotations

import base64
import contextlib
import hashlib
import os
import re
import sys
import tempfile
import zipfile
from pathlib import Path
from typing import Any

from setuptools import build_meta
from setuptools.build_meta import *  # noqa: F401,F403 (the other hooks)
from starling_bundle import BundleError, build_bundle

SOURCE_TREE = Path(__file__).resolve().parents[3]
BUNDLE = "starling/_bundle"


def build_wheel(wheel_directory: str, config_settings: Any = None,  # type: ignore[no-redef]
                metadata_directory: str | None = None) -> str:
    kind = os.environ.get("STARLING_WHEEL") or "auto"
    if kind not in ("auto", "full", "thin"):
        sys.exit(f"starling: STARLING_WHEEL must be auto, full or thin, was {kind}")
    thin = Path(wheel_directory, build_meta.build_wheel(wheel_directory, config_settings, metadata_directory))
    if kind == "thin":
        return thin.name
    with tempfile.TemporaryDirectory() as folder:
        try:
            platform_tag = build_bundle(SOURCE_TREE, Path(folder), os.environ.get("STARLING_JMODS") or None, tell)
        except BundleError as error:
            if kind == "full":
                thin.unlink()
                sys.exit(f"starling: cannot build the node: {error}")
            tell(f"building the thin package, without the node, because {error}. It will use the starling command in "
                 "STARLING_HOME, beside the folder that it is installed from, or on the PATH.")
            return thin.name
        return add_bundle(thin, Path(folder), platform_tag).name


def tell(message: str) -> None:
    """Also writes to the terminal, because pip hides the output of a build that succeeds."""
    print(f"starling: {message}", file=sys.stderr, flush=True)
    if not sys.stderr.isatty():
        with contextlib.suppress(OSError), open("/dev/tty", "w") as terminal:
            print(f"\nstarling: {message}", file=terminal)


def add_bundle(thin: Path, bundle: Path, platform_tag: str) -> Path:
    """Replaces the thin wheel with one for the platform that has the bundle, and a `starling` command."""
    with zipfile.ZipFile(thin) as source:
        files = {name: source.read(name) for name in source.namelist()}
    record = next(name for name in files if name.endswith(".dist-info/RECORD"))
    info = record.rpartition("/")[0]
    del files[record]
    tags = files[f"{info}/WHEEL"].replace(b"py3-none-any", f"py3-none-{platform_tag}".encode())
    files[f"{info}/WHEEL"] = re.sub(rb"(Root-Is-Purelib:) true", rb"\1 false", tags)
    files[f"{info}/entry_points.txt"] = files[f"{info}/entry_points.txt"].replace(
        b"[console_scripts]\n", b"[console_scripts]\nstarling = starling._launcher:main\n")
    for name in ("LICENSE", "NOTICE"):
        files[f"{info}/licenses/{name}"] = (bundle / name).read_bytes()
    bundled = {f"{BUNDLE}/{path.relative_to(bundle)}": path for path in sorted(bundle.rglob("*")) if path.is_file()}

    full = thin.with_name(thin.name.replace("-any.whl", f"-{platform_tag}.whl"))
    lines = []
    with zipfile.ZipFile(full, "w") as wheel:
        def write(name: str, content: bytes, executable: bool = False) -> None:
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (0o100755 if executable else 0o100644) << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
            lines.append(f"{name},sha256={digest},{len(content)}\n")

        for name, path in bundled.items():
            write(name, path.read_bytes(), bool(path.stat().st_mode & 0o100))
        for name, content in files.items():
            write(name, content)
        write(record, "".join([*lines, f"{record},,\n"]).encode())
    thin.unlink()
    return full
