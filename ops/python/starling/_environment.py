"""Defaults of `join` from the variables of starling-run, torchrun and Slurm."""
from __future__ import annotations

import itertools
import re
import socket
from dataclasses import dataclass
from typing import Mapping, Sequence

from ._errors import StarlingError

MAX_MEMBERS = 64
# A member of any of these machines is enough, and each one costs a probe of all its ports.
MAX_NODES = 4


@dataclass(frozen=True)
class Job:
    """The processes that a launcher has started together."""

    launcher: str
    name: str | None
    processes: int
    # The processes on this machine, or None if unknown.
    local_processes: int | None
    hosts: Sequence[str]


def find_job(variables: Mapping[str, str]) -> Job | None:
    """Prefers torchrun, because one task of Slurm may run torchrun with many processes."""
    slurm_name = f"slurm-{variables['SLURM_JOB_ID']}" if "SLURM_JOB_ID" in variables else None
    if "RANK" in variables and (processes := _count(variables, "WORLD_SIZE")):
        run = variables.get("TORCHELASTIC_RUN_ID", "none")
        run = variables.get("MASTER_PORT", "") if run == "none" else run
        name = re.sub(r"[^A-Za-z0-9-]", "-", f"torchrun-{run}") if run else slurm_name
        hosts = [variables["MASTER_ADDR"]] if variables.get("MASTER_ADDR") else []
        return Job("torchrun", name, processes, _count(variables, "LOCAL_WORLD_SIZE"), hosts)
    if "SLURM_PROCID" not in variables:
        return None
    # A batch script is one process, although it has the job's SLURM_NTASKS.
    in_batch_script = variables.get("ENVIRONMENT") == "BATCH"
    processes = (_count(variables, "SLURM_STEP_NUM_TASKS")
                 or (None if in_batch_script else _count(variables, "SLURM_NTASKS")) or 1)
    hosts = expand_hosts(variables.get("SLURM_STEP_NODELIST") or variables.get("SLURM_JOB_NODELIST") or "")
    return Job("Slurm", slurm_name, processes, processes if len(hosts) <= 1 or processes == 1 else None, hosts)


def expand_hosts(text: str) -> list[str]:
    """Expands a host list of Slurm, such as `gpu[01-03,7],login`."""
    hosts = []
    for pattern in re.findall(r"(?:[^,\[]|\[[^\]]*\])+", text):
        parts = re.split(r"\[([^\]]*)\]", pattern)
        choices = [_expand_numbers(part) if index % 2 else [part] for index, part in enumerate(parts)]
        hosts += ["".join(choice) for choice in itertools.product(*choices)]
    return hosts


def own_address(nodes: Sequence[str]) -> str:
    """Returns the address by which this machine reaches the others, or else that of its host name."""
    for host in [*(re.sub(r":\d+$", "", node) for node in nodes), socket.gethostname()]:
        try:
            with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
                probe.connect((host, 9))  # This only looks up the route, and sends nothing.
                address: str = probe.getsockname()[0]
        except OSError:
            continue
        if not address.startswith("127."):
            return address
    raise StarlingError('bind="auto" found no address beyond loopback: set bind to an address of this machine')


def _expand_numbers(text: str) -> list[str]:
    numbers = []
    for item in text.split(","):
        span = re.fullmatch(r"([0-9]+)-([0-9]+)", item)
        numbers += [str(n).zfill(len(span[1])) for n in range(int(span[1]), int(span[2]) + 1)] if span else [item]
    return numbers


def _count(variables: Mapping[str, str], name: str) -> int | None:
    text = variables.get(name, "")
    return int(text) if text.isdecimal() else None


def local_rank(variables: Mapping[str, str]) -> int:
    """Returns the index that `starling-run` has given this process, or 0."""
    return _count(variables, "STARLING_LOCAL_RANK") or 0


def with_run_defaults(variables: Mapping[str, str], nodes: Sequence[str] | None, bind: str | None,
                      min_members: int | None) -> tuple[Sequence[str] | None, str | None, int | None]:
    """Fills in what `starling-run` has set. After a restart its count also caps the script's: peers may have ended."""
    if nodes is None and variables.get("STARLING_NODES"):
        nodes = variables["STARLING_NODES"].split(",")
    if bind is None:
        bind = variables.get("STARLING_BIND") or None
    expected = _count(variables, "STARLING_MIN_MEMBERS")
    if expected and (min_members is None or (_count(variables, "STARLING_RESTARTS") and expected < min_members)):
        min_members = expected
    return nodes, bind, min_members


def with_job_defaults(job: Job | None, group: str | None, nodes: Sequence[str] | None, bind: str | None,
                      min_members: int | None) -> tuple[str, Sequence[str] | None, str | None, int | None]:
    """Fills in the arguments that are None. Without `bind`, the member stays on loopback and looks only there.

    Only the job's own group waits for the job's processes: those that name a group may each name another one.
    """
    if job:
        is_local = bind is None or bind.startswith(("127.", "localhost"))
        if not is_local and nodes is None:
            nodes = job.hosts[:MAX_NODES]
        if group is None:
            group = job.name
            if min_members is None:
                min_members = min((job.local_processes or 1) if is_local else job.processes, MAX_MEMBERS)
    if group is None:
        raise TypeError("join needs the keyword group, unless torchrun or Slurm has started the process")
    return group, nodes, own_address(nodes or []) if bind == "auto" else bind, min_members
