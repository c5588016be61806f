"""Runs the examples of the guides as they are printed, and compares their output.

A block that begins with a comment like `# net.py`, or declares a Java type, is saved as that file. The other Python
blocks of a page share a process, and so do its `sh` blocks. A `text` block has lines of the preceding block's output.
"""
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

OPS = Path(__file__).resolve().parents[2]
END_OF_BLOCK = "end-of-block"


def read_examples(page, folder):
    """Saves the page's files. Returns its code by language, each as pairs of a block and its printed output."""
    examples = {"python": [], "sh": []}
    for language, code in re.findall(r"(?ms)^```(\w*)\n(.*?)^```$", page):
        if named := re.match(r"# (\S+\.\w+)\n", code):
            (folder / named[1]).write_text(code)
        elif language == "java" and (named := re.search(r"public (?:final )?(?:class|record) (\w+)", code)):
            (folder / f"{named[1]}.java").write_text(code)
        elif language in examples:
            latest = [code.replace("/opt/starling/lib", str(OPS / "target/lib")), ""]
            examples[language].append(latest)
        elif language == "text":
            latest[1] = code
    return examples


def run_blocks(language, blocks, folder):
    """Returns the output of each block."""
    command, end = {"python": ([sys.executable], f"print('{END_OF_BLOCK}')\n"),
                    "sh": (["bash", "-e"], f"echo {END_OF_BLOCK}\n")}[language]
    (folder / "examples").write_text("".join(code + end for code, _ in blocks))
    environment = {**os.environ, "PATH": f"{OPS / 'bin'}:{os.environ['PATH']}", "PYTHONPATH": str(OPS / "python"),
                   "STARLING_PYTHON": sys.executable, "PYTHONUNBUFFERED": "1"}
    result = subprocess.run([*command, "examples"], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=900)
    assert result.returncode == 0, result.stdout
    return result.stdout.split(END_OF_BLOCK)[:-1]


def pattern(printed):
    """Matches the lines in their order. Numbers differ between machines, and "…" stands for any text."""
    lines = (r"\s+".join(map(re.escape, line.split())) for line in printed.splitlines())
    with_any_numbers = re.sub(r"\d+(\\\.\d+)?", r"[\\d.,]+", r"[\s\S]*?".join(lines))
    return with_any_numbers.replace(r"\s+…", ".*")


@pytest.mark.long
@pytest.mark.parametrize("name", ["own-models", "extending", "experiments", "train", "cluster-reference"])
def test_the_examples_of_a_guide_print_what_it_shows(name, tmp_path):
    for module in ("cloudpickle", "pandas", "pyarrow", "torchmetrics"):
        pytest.importorskip(module)
    page = (OPS.parent / "docs" / f"{name}.md").read_text(encoding="utf-8")
    for language, blocks in read_examples(page, tmp_path).items():
        for (code, printed), output in zip(blocks, run_blocks(language, blocks, tmp_path), strict=True):
            assert printed, f"the guide shows no output of:\n{code}"
            assert re.search(pattern(printed), output), f"{code}\nprinted:\n{output}\nbut the guide shows:\n{printed}"
