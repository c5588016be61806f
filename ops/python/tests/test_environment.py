"""Defaults of `join` under torchrun and Slurm."""
import numpy as np
import pytest
from support import warnings_in

from starling import StarlingError, _addresses
from starling._environment import expand_hosts

TORCHRUN = {"RANK": "5", "WORLD_SIZE": "8", "LOCAL_WORLD_SIZE": "4", "MASTER_ADDR": "head", "MASTER_PORT": "29500",
            "TORCHELASTIC_RUN_ID": "none"}
BATCH = {"SLURM_JOB_ID": "77", "SLURM_PROCID": "0", "SLURM_NTASKS": "6", "SLURM_JOB_NODELIST": "gpu[08-10]",
         "ENVIRONMENT": "BATCH"}
SRUN = {**BATCH, "SLURM_STEP_NUM_TASKS": "6"}


@pytest.mark.parametrize("variables, keywords, options, is_split", [
    ({}, {"group": "g"}, "--group=g", False),
    (TORCHRUN, {}, "--group=torchrun-29500-head --min-members=4", True),
    ({**TORCHRUN, "WORLD_SIZE": "4", "TORCHELASTIC_RUN_ID": "a.1"}, {}, "--group=torchrun-a-1 --min-members=4", False),
    ({**SRUN, **TORCHRUN}, {"group": "g", "bind": "here"}, "--group=g --nodes=head --bind=here", False),
    ({**SRUN, **TORCHRUN}, {"bind": "here"},
     "--group=torchrun-29500-head --nodes=head --bind=here --min-members=8", False),
    ({**TORCHRUN, "WORLD_SIZE": "4"}, {}, "--group=torchrun-29500 --min-members=4", False),
    ({**SRUN, "SLURM_STEP_NODELIST": "gpu08", "SLURM_STEP_ID": "3"}, {}, "--group=slurm-77-3 --min-members=6", False),
    ({**SRUN, "SLURM_STEP_NODELIST": "gpu08"}, {"group": "trial-3"}, "--group=trial-3", False),
    (TORCHRUN, {"bind": "here", "nodes": ["b"], "min_members": 1},
     "--group=torchrun-29500-head --nodes=b --bind=here --min-members=1", False),
    (SRUN, {"bind": "here"}, "--group=slurm-77 --nodes=gpu08,gpu09,gpu10 --bind=here --min-members=6", False),
    (SRUN, {}, "--group=slurm-77 --min-members=1", True),
    ({**SRUN, "SLURM_STEP_NODELIST": "gpu08"}, {}, "--group=slurm-77 --min-members=6", False),
    (BATCH, {}, "--group=slurm-77 --min-members=1", False),
])
def test_the_job_gives_defaults_but_never_an_address_to_listen_on(
        fake, monkeypatch, caplog, variables, keywords, options, is_split):
    monkeypatch.setattr("os.environ", variables)
    _, node = fake(np.ones(1), **{"group": None, **keywords})
    assert " ".join(node.command[4:]) == options
    assert ("meets only those on its own machine" in warnings_in(caplog)) == is_split
    assert "group" not in keywords or "waiting for" not in caplog.text


@pytest.mark.parametrize("keywords, nodes, warns", [
    ({}, ["--nodes=head"], True), ({"nodes": []}, [], False), ({"nodes": ["head"]}, ["--nodes=head"], False),
    ({"group": None}, ["--nodes=head"], False)])
def test_a_named_group_says_that_it_spans_the_jobs_machines_and_can_stay_on_its_own(
        fake, monkeypatch, caplog, keywords, nodes, warns):
    monkeypatch.setattr("os.environ", TORCHRUN)
    _, node = fake(np.ones(1), **{"group": "g", "bind": "here", **keywords})
    assert [option for option in node.command if option.startswith("--nodes")] == nodes
    assert ("Pass nodes=[]" in warnings_in(caplog)) == warns


def test_bind_auto_takes_an_interface_if_all_names_lead_to_loopback(monkeypatch, tmp_path):
    asked = []
    monkeypatch.setattr(_addresses, "_sources_toward", lambda host: asked.append(host) or ["127.0.0.1", "::1"])
    monkeypatch.setattr(_addresses, "NETWORK_TABLES", tmp_path)
    monkeypatch.setattr("fcntl.ioctl", lambda _, __, name: bytes(20) + bytes([10, 0, 0, name[3] - ord("0")]))
    with pytest.raises(StarlingError, match="set bind to an address"):
        _addresses.own_address(["head:7", "[fd00::1]:7", "fd00::2"])
    assert asked[:3] == ["head", "fd00::1", "fd00::2"]

    (tmp_path / "if_inet6").write_text("".join(f"{start}{5:028x} 02 40 00 80 eth1\n" for start in ("fe80", "fd00")))
    assert _addresses.own_address(["head"]) == "fd00::5"
    (tmp_path / "route").write_text("Iface\neth1 0000000A 0 1 0 0 0\neth2 00000000 0 3 0 0 100\n")
    assert _addresses.own_address(["head"]) == "10.0.0.2"


def test_a_group_needs_a_name_outside_a_job(fake, monkeypatch):
    monkeypatch.setattr("os.environ", {})
    with pytest.raises(TypeError, match="join needs the keyword group"):
        fake(np.ones(1), group=None)


@pytest.mark.parametrize("text, hosts", [
    ("", ""), ("a", "a"), ("gpu[09-11,7],login", "gpu09 gpu10 gpu11 gpu7 login"),
    ("r[1-2]n[1,3].x", "r1n1.x r1n3.x r2n1.x r2n3.x")])
def test_a_host_list_of_slurm_is_expanded(text, hosts):
    assert expand_hosts(text) == hosts.split()


def test_any_text_expands_to_host_names():
    random = np.random.default_rng(50)
    for _ in range(2000):
        text = "".join(random.choice(list("a12[],-"), 9))
        assert all("[" not in host or text.count("[") > 1 for host in expand_hosts(text)), f"seed 50: {text}"
