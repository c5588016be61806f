"""Installs the package with pip, offline, in each way that the manual gives."""
import os
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from support import TIMEOUT_SECONDS

SOURCE = Path(__file__).parents[1]
JOIN = "import numpy, starling; starling.join(numpy.zeros(1), group='g')"


# Joins with certificates and the live page, and asks the `starling` command for the status.
WATCH = """
import subprocess, sys, urllib.parse, urllib.request, numpy, starling
with starling.join(numpy.zeros(1), group="g", bind=sys.argv[1], tls="tls", web=0) as gossip:
    for path in ("", "metrics"):
        print(urllib.request.urlopen(urllib.parse.urljoin(gossip.web, path)).read().decode())
    subprocess.run(["starling", "status", "--cluster", sys.argv[1], "--tls", "tls"], check=True)
"""


def run(*command, code=0, **options):
    result = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                            text=True, timeout=3 * TIMEOUT_SECONDS, **options)
    assert result.returncode == code, result.stdout
    return result.stdout


def pip(command, *arguments, python=sys.executable, **options):
    return run(python, "-m", "pip", "--isolated", "--disable-pip-version-check", command, "--verbose", "--no-index",
               "--no-build-isolation", "--no-cache-dir", *arguments, **options)


def write_script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def git_url(tree):
    for command in ("init", "add .", "-c user.name=test -c user.email=test@example.org commit -m test"):
        run("git", *command.split(), cwd=tree)
    return f"git+{tree.as_uri()}#subdirectory=ops/python"


@pytest.fixture
def tree(tmp_path):
    """What a build needs of the source tree, without the Java sources. A copy, because pip builds inside it."""
    tree = tmp_path / "tree"
    ignored = shutil.ignore_patterns(".*", "__pycache__", "build", "*.egg-info")
    for name in ("python", "bin"):
        shutil.copytree(SOURCE.parent / name, tree / "ops" / name, ignore=ignored)
    for name in ("pom.xml", "LICENSE", "NOTICE"):
        shutil.copy(SOURCE.parents[1] / name, tree)
    return tree


@pytest.fixture
def without_java(tmp_path):
    """The environment of a machine that has the usual tools, but no Java, Maven or Starling."""
    tools = tmp_path / "tools"
    tools.mkdir()
    programs = {path.name: path for folder in ("/bin", "/usr/bin") for path in Path(folder).iterdir()}
    for name, program in programs.items():
        if not name.startswith(("j", "mvn", "starling")):
            (tools / name).symlink_to(program)
    kept = {name: value for name, value in os.environ.items() if not re.search("JAVA|STARLING|PYTHONPATH", name)}
    # No cache folder, so that no class data archive is written after the test has ended.
    return {**kept, "PATH": str(tools), "XDG_CACHE_HOME": os.devnull, "XDG_CONFIG_HOME": str(tmp_path / "config")}


@pytest.mark.parametrize("origin", ["folder", "archive", "git"])
def test_without_a_jdk_the_thin_package_finds_its_node_or_says_how_to_install_one(origin, tree, without_java, tmp_path):
    write_script(tree / "ops" / "bin" / "starling", "exit 42")
    if origin == "archive":
        (tree / "pom.xml").unlink()
    site = tmp_path / "site"

    said = pip("install", "--target", site, git_url(tree) if origin == "git" else tree / "ops" / "python",
               env=without_java)

    assert "building the thin package" in said
    assert ("not inside Starling's source tree" if origin == "archive" else "no JDK") in said
    assert (site / "starling" / "py.typed").exists()
    info, = site.glob("*.dist-info")
    assert "License-Expression: Apache-2.0\nLicense-File: LICENSE\n" in (info / "METADATA").read_text()
    assert "Apache License" in (info / "licenses" / "LICENSE").read_text()
    assert [script.name for script in (site / "bin").iterdir()] == ["starling-run"]
    error = run(sys.executable, "-c", JOIN, code=1, cwd=tmp_path, env={**without_java, "PYTHONPATH": str(site)})
    assert ("set STARLING_HOME to Starling's source tree" if origin == "git" else "exit code 42") in error


def test_the_backend_works_in_a_top_level_folder_and_prepares_no_metadata_that_it_would_change():
    script = ("import pathlib, starling_build as backend; "
              "print(backend.source_tree(pathlib.Path('/python/backend/starling_build.py')), "
              "hasattr(backend, 'prepare_metadata_for_build_wheel'))")
    assert run(sys.executable, "-B", "-W", "ignore", "-c", script, cwd=SOURCE / "backend") == "/ False\n"


def test_a_wheel_that_must_have_the_node_is_not_built_without_a_jdk(tree, without_java, tmp_path):
    said = pip("wheel", "--wheel-dir", tmp_path, tree / "ops" / "python", code=1,
               env={**without_java, "STARLING_WHEEL": "full"})

    assert "cannot build the node: there is no JDK" in said
    assert not list(tmp_path.glob("*.whl"))


@pytest.mark.long
def test_the_wheel_from_a_git_url_trains_in_a_fresh_environment_without_java(tree, without_java, tmp_path, group):
    target = Path(os.environ.get("STARLING_HOME") or SOURCE.parents[1], "ops", "target")
    if not (target / "starling-ops.jar").exists():
        pytest.skip(f"Maven has not built {target}")
    # This Maven hands over the jars that the real one has built, which saves minutes.
    maven = tmp_path / "maven" / "mvn"
    write_script(maven, f"mkdir ops/target && cp '{target}/starling-ops.jar' ops/target && "
                        f"ln -s '{target}/lib' ops/target/lib")
    pip("wheel", "--wheel-dir", tmp_path, git_url(tree),
        env={**os.environ, "PATH": f"{maven.parent}:{os.environ['PATH']}", "STARLING_WHEEL": "full"})
    shutil.rmtree(tree)
    wheel, = tmp_path.glob("starling_gossip-*-py3-none-manylinux_2_*.whl")
    assert wheel.stat().st_size <= 100e6
    with zipfile.ZipFile(wheel) as content:
        assert {"starling/_bundle/NOTICE", "starling/_bundle/runtime/legal/java.base/ASSEMBLY_EXCEPTION"} <= set(
            content.namelist())
        metadata, = (content.read(name) for name in content.namelist() if name.endswith(".dist-info/METADATA"))
        assert b"Classpath-exception" in metadata and b"License-File: NOTICE" in metadata

    # PyTorch and pip come from this interpreter.
    commands = tmp_path / "venv" / "bin"
    run(sys.executable, "-m", "venv", "--system-site-packages", "--without-pip", commands.parent)
    user = {"cwd": tmp_path, "env": {**without_java, "PATH": f"{commands}:{without_java['PATH']}"}}
    pip("install", wheel, python=commands / "python", **user)

    output = run("starling-run", "--nproc", 2, "--bind", group["bind"], "--max-restarts", 0,
                 "-m", "starling.examples.char_gpt", "--steps", 60, **user)
    first, second = re.findall(r"validation loss ([\d.]+), mean of 2 models", output)
    # Guessing among the text's hundred characters gives ln 100 = 4.6.
    assert first == second and float(first) < 3.6

    for words in ("authority ca", "request tls --name a --role site",
                  "sign tls/tls.csr --authority ca --name a --role site"):
        run("starling", "certificate", *words.split(), **user)
    output = run("python", "-c", WATCH, group["bind"], **user)
    assert "<html" in output and "starling_certificate_expiry" in output and group["bind"] in output
    assert "Exception" not in output and "WARN" not in output

    assert "unknown option" in run("starling", "status", "--json", "--cluster", "node", code=2, **user)
    assert "has only the commands member, status" in run("starling", "train", code=4, **user)
    assert re.match(r"(?s).* only the commands member, status.*Usage: starling", run("starling", "--help", **user))
    write_script(tmp_path / "home" / "bin" / "starling", "exit 42")
    user["env"]["STARLING_HOME"] = str(tmp_path / "home")
    run("starling", "train", code=42, **user)
    assert "exit code 42" in run("python", "-c", JOIN, code=1, **user)
