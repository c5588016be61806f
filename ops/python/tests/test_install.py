"""Installs the package with pip, offline, in each way that the manual gives."""
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

SOURCE = Path(__file__).parents[1]
JOIN = "import numpy, starling; starling.join(numpy.zeros(1), group='g')"


def run(*command, **options):
    result = subprocess.run([str(word) for word in command], capture_output=True, text=True, **options)
    assert result.returncode == 0, result.stdout + result.stderr


def pip(command, *arguments):
    run(sys.executable, "-m", "pip", "--isolated", "--disable-pip-version-check", command, "--no-index",
        "--no-build-isolation", "--no-cache-dir", *arguments)


@pytest.mark.parametrize("origin", ["folder", "wheel", "git"])
def test_the_installed_package_finds_its_node_or_says_how_to_install_one(origin, tmp_path):
    # A copy, because pip builds inside the source folder. Its launcher only tells that it was found.
    tree = tmp_path / "tree"
    folder = tree / "ops" / "python"
    shutil.copytree(SOURCE, folder, ignore=shutil.ignore_patterns(".*", "__pycache__", "build", "*.egg-info"))
    launcher = tree / "ops" / "bin" / "starling"
    launcher.parent.mkdir()
    launcher.write_text("#!/bin/sh\nexit 42\n")
    launcher.chmod(0o755)
    requirement = folder
    if origin == "wheel":
        pip("wheel", "--wheel-dir", tmp_path, folder)
        requirement, = tmp_path.glob("starling_gossip-*-py3-none-any.whl")
    elif origin == "git":
        for command in ("init", "add .", "-c user.name=test -c user.email=test@example.org commit -m test"):
            run("git", *command.split(), cwd=tree)
        requirement = f"git+{tree.as_uri()}#subdirectory=ops/python"
    site = tmp_path / "site"
    pip("install", "--target", site, requirement)

    assert (site / "starling" / "py.typed").exists()
    environment = {name: value for name, value in os.environ.items() if name != "STARLING_HOME"}
    error = subprocess.run([sys.executable, "-c", JOIN], cwd=tmp_path, capture_output=True, text=True,
                           env={**environment, "PYTHONPATH": str(site), "PATH": str(tmp_path)}).stderr
    assert ("exit code 42" if origin == "folder" else "set STARLING_HOME to the unpacked folder") in error
