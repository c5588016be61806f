"""Defaults of `join` under torchrun and Slurm."""
import numpy as np
import pytest
from support import warnings_in

from starling import StarlingError, _addresses
from starling._environment import expand_hosts, with_defaults

TORCHRUN = {"RANK": "5", "WORLD_SIZE": "8", "LOCAL_WORLD_SIZE": "4", "MASTER_ADDR": "head", "MASTER_PORT": "29500",
            "TORCHELASTIC_RUN_ID": "none"}
BATCH = {"SLURM_JOB_ID": "77", "SLURM_PROCID": "0", "SLURM_NTASKS": "6", "SLURM_JOB_NODELIST": "gpu[08-10]",
         "ENVIRONMENT": "BATCH"}
SRUN = {**BATCH, "SLURM_STEP_NUM_TASKS": "6"}
ONE_MACHINE = {**TORCHRUN, "WORLD_SIZE": "4"}
HEAD = "--nodes=head --bind=10.0.0.5"
GPUS = "--nodes=gpu08,gpu09,gpu10 --bind=10.0.0.5"
STARLING_RUN = {"STARLING_LOCAL_SIZE": "4", "STARLING_MIN_MEMBERS": "4", "STARLING_RESTARTS": "0"}


@pytest.mark.parametrize("variables, keywords, options, warning", [
    ({}, {"group": "g"}, "--group=g", ""),
    (TORCHRUN, {}, f"--group=torchrun-29500-head {HEAD} --min-members=8", ""),
    (TORCHRUN, {"group": "g"}, f"--group=g {HEAD} --min-members=8", ""),
    (TORCHRUN, {"group": "g", "min_members": 2}, f"--group=g {HEAD} --min-members=2", ""),
    (TORCHRUN, {"group": "g", "nodes": []}, "--group=g", ""),
    (TORCHRUN, {"nodes": []}, "--group=torchrun-29500-head --min-members=4", ""),
    (TORCHRUN, {"group": "g", "bind": "127.0.0.1"}, "--group=g --bind=127.0.0.1", "only those on its own machine"),
    (TORCHRUN, {"bind": "here", "nodes": "b"}, "--group=torchrun-29500-head --nodes=b --bind=here --min-members=8", ""),
    ({**TORCHRUN, "LOCAL_WORLD_SIZE": ""}, {}, f"--group=torchrun-29500 {HEAD} --min-members=8", ""),
    ({**TORCHRUN, "LOCAL_WORLD_SIZE": "", "MASTER_ADDR": "127.0.0.1"}, {"group": "g"}, "--group=g", ""),
    (ONE_MACHINE, {}, "--group=torchrun-29500 --min-members=4", ""),
    ({**ONE_MACHINE, "TORCHELASTIC_RUN_ID": "a.1"}, {}, "--group=torchrun-a-1 --min-members=4", ""),
    ({**SRUN, **TORCHRUN}, {"group": "g"}, f"--group=g {HEAD} --min-members=8", ""),
    ({**SRUN, **ONE_MACHINE}, {"group": "g"}, f"--group=g {GPUS} --min-members=24", ""),
    ({**SRUN, **ONE_MACHINE}, {}, "--group=torchrun-29500 --min-members=4", "trains a model of its own"),
    (SRUN, {}, f"--group=slurm-77 {GPUS} --min-members=6", ""),
    ({**SRUN, **STARLING_RUN}, {}, f"--group=slurm-77 {GPUS} --min-members=24", ""),
    ({**SRUN, **STARLING_RUN, "STARLING_RESTARTS": "1"}, {}, f"--group=slurm-77 {GPUS} --min-members=4", ""),
    ({**SRUN, **STARLING_RUN, "STARLING_MIN_MEMBERS": "9"}, {}, f"--group=slurm-77 {GPUS} --min-members=9", ""),
    ({**SRUN, "SLURM_STEP_NODELIST": "gpu08", "SLURM_STEP_ID": "3"}, {}, "--group=slurm-77-3 --min-members=6", ""),
    ({**SRUN, "SLURM_STEP_NODELIST": "gpu08"}, {"group": "trial-3"}, "--group=trial-3", ""),
    (BATCH, {}, "--group=slurm-77 --min-members=1", ""),
])
def test_a_job_on_several_machines_forms_one_group_unless_the_script_confines_it(
        fake, monkeypatch, caplog, variables, keywords, options, warning):
    monkeypatch.setattr("os.environ", variables)
    monkeypatch.setattr(_addresses, "_sources_toward", lambda host: ["10.0.0.5"])
    _, node = fake(np.ones(1), **{"group": None, **keywords})
    assert " ".join(node.command[4:]) == options
    assert warning in warnings_in(caplog) and bool(warning) == bool(warnings_in(caplog))


def test_a_machine_without_a_network_fails_unless_the_master_is_on_loopback(monkeypatch, tmp_path):
    monkeypatch.setattr(_addresses, "_sources_toward", lambda host: ["127.0.0.1"])
    monkeypatch.setattr(_addresses, "NETWORK_TABLES", tmp_path)
    with pytest.raises(StarlingError, match="no address beyond loopback"):
        with_defaults(TORCHRUN, "g", None, None, None, ranks=1)
    local = {**TORCHRUN, "MASTER_ADDR": "localhost"}
    assert with_defaults(local, "g", None, None, None, ranks=4) == ("g", ["localhost"], None, 2)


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
