"""The build backend (PEP 517): setuptools builds the thin wheel, to which this module adds the node.

STARLING_WHEEL is `full` to require the node, `thin` to leave it out, or `auto`, which adds it where it can be built.
STARLING_JMODS names the `jmods` folder of a JDK for another architecture, to build that architecture's wheel. That
JDK must have the same Java version, and such a wheel is untested.
JAVA_HOME names the JDK for the runtime; the wheel's name gives the glibc that it needs.

`pip install ops/python` builds and installs the package in one step, and so does a git URL that ends in
`#subdirectory=ops/python`. On a machine without a package index, add `--no-build-isolation`.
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

# The metadata depend on whether the node can be built, and PEP 517 forbids changing metadata that were prepared
# earlier. Without this optional hook, pip takes them from the wheel.
del globals()["prepare_metadata_for_build_wheel"]

BUNDLE = "starling/_bundle"
LICENSE = "Apache-2.0"
# The node's libraries have the licences that NOTICE lists, and its Java runtime has that of OpenJDK.
BUNDLE_LICENSE = f"{LICENSE} AND GPL-2.0-only WITH Classpath-exception-2.0 AND LicenseRef-NOTICE"


def build_wheel(wheel_directory: str, config_settings: Any = None,  # type: ignore[no-redef]
                metadata_directory: str | None = None) -> str:
    kind = os.environ.get("STARLING_WHEEL") or "auto"
    if kind not in ("auto", "full", "thin"):
        sys.exit(f"starling: STARLING_WHEEL must be auto, full or thin, was {kind}")
    thin = Path(wheel_directory, build_meta.build_wheel(wheel_directory, config_settings, metadata_directory))
    tree = source_tree(Path(__file__).resolve())
    if kind == "thin":
        return complete(thin, tree).name
    with tempfile.TemporaryDirectory() as folder:
        try:
            platform_tag = build_bundle(tree, Path(folder), os.environ.get("STARLING_JMODS") or None, tell)
        except BundleError as error:
            if kind == "full":
                thin.unlink()
                sys.exit(f"starling: cannot build the node: {error}")
            tell(f"building the thin package, without the node, because {error}. It will use the starling command in "
                 "STARLING_HOME, beside the folder that it is installed from, or on the PATH.")
            return complete(thin, tree).name
        return complete(thin, tree, Path(folder), platform_tag).name


def source_tree(backend_file: Path) -> Path:
    """Returns the folder that would hold ops/python. For a copy of the package near the root, that is the root."""
    return backend_file.parent.parent.parent.parent


def tell(message: str) -> None:
    """Also writes to the terminal, because pip hides the output of a build that succeeds."""
    print(f"starling: {message}", file=sys.stderr, flush=True)
    if not sys.stderr.isatty():
        with contextlib.suppress(OSError), open("/dev/tty", "w") as terminal:
            print(f"\nstarling: {message}", file=terminal)


def complete(thin: Path, tree: Path, bundle: Path | None = None, platform_tag: str = "any") -> Path:
    """Replaces the wheel of setuptools with one that has the licences, and the bundle with a `starling` command."""
    with zipfile.ZipFile(thin) as source:
        files = {name: source.read(name) for name in source.namelist()}
    record = next(name for name in files if name.endswith(".dist-info/RECORD"))
    info = record.rpartition("/")[0]
    del files[record]
    thin.unlink()
    add_licenses(files, info, tree, BUNDLE_LICENSE if bundle else LICENSE)
    bundled = {}
    if bundle:
        tags = files[f"{info}/WHEEL"].replace(b"py3-none-any", f"py3-none-{platform_tag}".encode())
        files[f"{info}/WHEEL"] = re.sub(rb"(Root-Is-Purelib:) true", rb"\1 false", tags)
        files[f"{info}/entry_points.txt"] = files[f"{info}/entry_points.txt"].replace(
            b"[console_scripts]\n", b"[console_scripts]\nstarling = starling._launcher:main\n")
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
    return full


def add_licenses(files: dict[str, bytes], info: str, tree: Path, expression: str) -> None:
    """Declares the licence as PEP 639 does. In pyproject.toml that would need setuptools 77, and files beside it."""
    fields = f"Metadata-Version: 2.4\nLicense-Expression: {expression}\n"
    # The archive has the package in `python`, and the source tree in `ops/python`.
    for folder in (Path(__file__).resolve().parent.parent.parent, tree):
        if (folder / "NOTICE").is_file() and (folder / "NOTICE").read_bytes().startswith(b"Starling"):
            for name in ("LICENSE", "NOTICE"):
                files[f"{info}/licenses/{name}"] = (folder / name).read_bytes()
                fields += f"License-File: {name}\n"
            break
    files[f"{info}/METADATA"] = re.sub(rb"\AMetadata-Version: .*\n", fields.encode(), files[f"{info}/METADATA"])
