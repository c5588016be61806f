"""Builds the node for the wheel: the start script, a member's jars, a Java runtime, and their licences."""
from __future__ import annotations

import os
import platform
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Callable

# Beyond a member's libraries, for `starling status` and `starling certificate`, and the list of commands in the help.
COMMAND_LIBRARIES = ["bcpkix-jdk18on", "bcprov-jdk18on", "bcutil-jdk18on", "jmdns", "starling-bench", "starling-sim"]
JAVA_MODULES = ["java.base", "java.logging", "java.management", "java.naming", "java.sql", "java.xml", "jdk.management",
                "jdk.net", "jdk.unsupported"]
# By the machine field of an ELF header: the architecture's name in a wheel's tag, and JavaCPP's name of the platform.
ARCHITECTURES = {62: ("x86_64", "linux-x86_64"), 183: ("aarch64", "linux-arm64")}
# The oldest glibc that has a manylinux tag for both architectures, and all that OpenBLAS's build needs.
MIN_GLIBC_MINOR = 17


class BundleError(Exception):
    """The node cannot be built. The message completes 'because ...'."""


def build_bundle(tree: Path, bundle: Path, jmods: str | None, tell: Callable[[str], None]) -> str:
    """Fills the folder `bundle` from the source tree, and returns the wheel's platform tag."""
    script = tree / "ops" / "bin" / "starling"
    if sys.platform != "linux":
        raise BundleError("a member runs only on Linux")
    if not (script.is_file() and (tree / "pom.xml").is_file()):
        raise BundleError("the package is not inside Starling's source tree")
    jdk = find_jdk()
    if not shutil.which("mvn"):
        raise BundleError("Maven (mvn) is not on the PATH")
    tell("building the node with Maven and jlink, which takes a few minutes the first time")
    link_runtime(jdk, jmods, bundle / "runtime")
    architecture, natives = architecture_of(bundle / "runtime" / "bin" / "java")
    if architecture == platform.machine():
        # The JDK's own classes, which jlink does not archive. The start script builds the jars if they are outdated.
        run(bundle / "runtime" / "bin" / "java", "-Xshare:dump")
        run("bash", script, "--version")
        target = tree / "ops" / "target"
    else:
        run("mvn", "-q", "-B", "-f", tree / "pom.xml", "-DskipTests", "-Dassembly.skipAssembly",
            f"-Djavacpp.platform={natives}", "package")
        target = tree / "ops" / "target" / natives
    copy_jars(target, [*member_libraries(script), *COMMAND_LIBRARIES], bundle / "lib")
    (bundle / "bin").mkdir()
    shutil.copyfile(script, bundle / "bin" / "starling")
    (bundle / "bin" / "starling").chmod(0o755)
    for name in ("LICENSE", "NOTICE"):
        shutil.copyfile(tree / name, bundle / name)
    return platform_tag(bundle / "runtime", architecture)


def find_jdk() -> Path:
    """Returns the home of the Java that the start script and Maven use."""
    home = os.environ.get("JAVA_HOME")
    java = shutil.which(str(Path(home, "bin", "java")) if home else "java")
    if not java or not Path(java).resolve().with_name("jlink").is_file():
        raise BundleError(f"there is no JDK with jlink {f'in JAVA_HOME ({home})' if home else 'on the PATH'}")
    return Path(java).resolve().parents[1]


def link_runtime(jdk: Path, jmods: str | None, runtime: Path) -> None:
    # The wheel is compressed anyway, and an uncompressed runtime starts faster. Native symbols need objcopy to go.
    strip = "--strip-debug" if shutil.which("objcopy") and not jmods else "--strip-java-debug-attributes"
    run(jdk / "bin" / "jlink", "-J-XX:TieredStopAtLevel=1", *(["--module-path", jmods] if jmods else []),
        "--add-modules", ",".join(JAVA_MODULES), strip, "--no-header-files", "--no-man-pages", "--output", runtime)
    if not (runtime / "legal" / "java.base" / "LICENSE").exists():
        # Debian takes the licence out of the modules.
        version = re.findall(r'JAVA_VERSION="(\d+)', (runtime / "release").read_text())[0]
        for licence in (f"/usr/share/doc/openjdk-{version}-jre-headless/copyright", "/usr/share/common-licenses/GPL-2"):
            if not Path(licence).is_file():
                raise BundleError(f"the modules of the JDK {jdk} have no licence, and {licence} is missing too")
            shutil.copy(licence, runtime / "legal")


def architecture_of(program: Path) -> tuple[str, str]:
    header = program.read_bytes() if program.exists() else b""
    machine = int.from_bytes(header[18:20], "little")
    if not header.startswith(b"\x7fELF") or machine not in ARCHITECTURES:
        raise BundleError("the JDK is not for Linux on x86-64 or ARM64")
    return ARCHITECTURES[machine]


def platform_tag(runtime: Path, architecture: str) -> str:
    """Returns the tag (PEP 600) of the oldest glibc that has every symbol that the runtime needs."""
    minors = [int(minor) for path in [runtime / "bin" / "java", *runtime.rglob("*.so")]
              for minor in re.findall(rb"\0GLIBC_2\.(\d+)", path.read_bytes())]
    if not minors:
        raise BundleError("the JDK is not built for glibc, which OpenBLAS needs")
    return f"manylinux_2_{max(MIN_GLIBC_MINOR, *minors)}_{architecture}"


def member_libraries(script: Path) -> list[str]:
    """Returns the names of the jars that the start script puts on a member's class path."""
    return script.read_text().partition("\nmember_libraries=(")[2].partition(")")[0].split()


def copy_jars(target: Path, libraries: list[str], lib: Path) -> None:
    shutil.copytree(target / "lib" / "help", lib / "help")
    shutil.copy(target / "starling-ops.jar", lib)
    for name in libraries:
        jars = list((target / "lib").glob(f"{name}-[0-9]*.jar"))
        if not jars:
            raise BundleError(f"{target / 'lib'} has no jar of {name}")
        for jar in jars:
            shutil.copy(jar, lib)


def run(*command: str | Path) -> None:
    result = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                            text=True, errors="replace")
    if result.returncode:
        ending = "\n".join(result.stdout.splitlines()[-20:])
        raise BundleError(f"`{' '.join(map(str, command))}` ended with exit code {result.returncode}:\n{ending}\n")
