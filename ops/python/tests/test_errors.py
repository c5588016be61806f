"""Errors of `join`."""
import shutil
import subprocess

import numpy as np
import pytest
import torch
from torch import nn

import starling


def test_a_wrong_starling_home_is_named(monkeypatch, tmp_path):
    monkeypatch.setenv("STARLING_HOME", str(tmp_path))
    with pytest.raises(starling.StarlingError, match=f"STARLING_HOME is {tmp_path}, which has no bin/starling"):
        starling.join(np.zeros(3), group="g")


def test_a_node_without_java_reports_its_exit_code(monkeypatch, tmp_path, capfd):
    monkeypatch.setenv("JAVA_HOME", str(tmp_path))
    with pytest.raises(starling.StarlingError, match="exit code 4"):
        starling.join(np.zeros(3), group="g")
    assert "no Java found" in capfd.readouterr().err


@pytest.mark.parametrize("platform", ["darwin", "win32"])
def test_other_systems_than_linux_are_refused(monkeypatch, platform):
    with monkeypatch.context() as patch, pytest.raises(starling.StarlingError, match=f"needs Linux .* on {platform}"):
        patch.setattr("sys.platform", platform)
        starling.join(np.zeros(3), group="g")


def test_a_token_never_reaches_the_command_line():
    with pytest.raises(TypeError, match="set the environment variable STARLING_TOKEN"):
        starling.join(np.zeros(3), group="g", token="0" * 32)


def test_a_missing_directory_is_named(tmp_path):
    with pytest.raises(starling.StarlingError, match="cannot create the shared file in .*missing"):
        starling.join(np.zeros(3), group="g", directory=tmp_path / "missing")


def test_an_error_of_the_node_names_the_keyword_to_change(group, tmp_path):
    with pytest.raises(starling.StarlingError, match="missing does not exist: create it, or set aeron_directory to"):
        starling.join(np.zeros(3), aeron_directory=tmp_path / "missing", **group)


@pytest.mark.parametrize("options, message", [
    ({"mtu": 1400}, "^mtu must be a multiple of 32"),
    ({"transport": "quic"}, "transport.*quic"),
])
def test_an_invalid_transport_or_mtu_is_named(group, options, message):
    with pytest.raises(starling.StarlingError, match=message):
        starling.join(np.zeros(3), **options, **group)


@pytest.mark.parametrize("keyword, message", [
    ("directory", "space"),
    ("aeron_directory", "has 0 MiB free.*--shm-size.*set aeron_directory to"),
])
def test_a_full_directory_is_an_error_and_not_a_signal(group, tmp_path, keyword, message):
    mount = ["mount", "-t", "tmpfs", "-o", "size=512k", "tmpfs", str(tmp_path)]
    if not shutil.which("mount") or subprocess.run(mount, capture_output=True).returncode:
        pytest.skip("platform: needs the right to mount a file system")
    try:
        with pytest.raises(starling.StarlingError, match=message):
            starling.join(np.zeros(1_000_000), **{keyword: tmp_path}, **group)
    finally:
        subprocess.run(["umount", "--lazy", str(tmp_path)], check=True)


def test_a_model_beyond_the_limit_is_refused(group):
    model = nn.Module()
    model.huge = nn.Parameter(torch.zeros(1).expand(600_000_000))
    with pytest.raises(starling.StarlingError, match="600,?000,?000"):
        starling.join(model, **group)


@pytest.mark.parametrize("model, optimizer, error, message", [
    ([1.0], None, TypeError, "the model is a list"),
    (nn.Linear(1, 1), "gpt", TypeError, "the optimizer is a str"),
    (nn.Linear(1, 1, device="meta"), None, TypeError, "'weight' is sparse or on the meta device"),
    (nn.Linear(1, 1, dtype=torch.complex64), None, TypeError, "'weight' has the type torch.complex64"),
    (nn.Linear(1, 1).requires_grad_(False), None, starling.StarlingError, "no trainable parameters"),
    ({}, None, starling.StarlingError, "no trainable parameters"),
])
def test_an_unsupported_argument_is_refused(model, optimizer, error, message):
    with pytest.raises(error, match=message):
        starling.join(model, optimizer, group="g")


@pytest.mark.parametrize("keyword, error, message", [
    ({"buffers": "none"}, ValueError, 'buffers is "none", but must be True, False, "all" or "statistics"'),
    ({"process_group": True}, TypeError, "process_group is a bool, but must be a ProcessGroup"),
])
def test_an_unsupported_keyword_is_refused(keyword, error, message):
    with pytest.raises(error, match=message):
        starling.join(nn.Linear(1, 1), group="g", **keyword)
