"""Defaults of `join` from the variables of starling-run, torchrun and Slurm."""
from __future__ import annotations

import itertools
import re
import socket
from dataclasses import dataclass
from typing import Mapping, Sequence

from ._addresses import own_address

MAX_MEMBERS = 64
# A member of any of these machines is enough, and each one costs a probe of all its ports.
MAX_NODES = 4
# What a group's name of 64 characters has left for the master's.
MAX_HOST_LENGTH = 48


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
    slurm_name = None
    if "SLURM_JOB_ID" in variables:
        # The steps of one allocation, such as the runs of a sweep, are separate trainings.
        slurm_name = "-".join(filter(None, ["slurm", variables["SLURM_JOB_ID"], variables.get("SLURM_STEP_ID")]))
    if "RANK" in variables and (processes := _count(variables, "WORLD_SIZE")):
        hosts = [variables["MASTER_ADDR"]] if variables.get("MASTER_ADDR") else []
        run = variables.get("TORCHELASTIC_RUN_ID", "none")
        if run == "none":
            # A port is unique only on the master's machine, and jobs with other masters may share this one.
            spans_machines = processes > (_count(variables, "LOCAL_WORLD_SIZE") or processes)
            run = variables.get("MASTER_PORT", "")
            run += f"-{hosts[0][:MAX_HOST_LENGTH]}" if run and hosts and spans_machines else ""
        name = re.sub(r"[^A-Za-z0-9-]", "-", f"torchrun-{run}") if run else slurm_name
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


def searches_other_machines(nodes: Sequence[str] | None) -> bool:
    own = ("localhost", socket.gethostname().partition(".")[0])
    return any(not node.startswith("127.") and node.partition(".")[0] not in own for node in nodes or [])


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


def local_size(variables: Mapping[str, str]) -> int:
    """Returns the number of members that `starling-run` has started on this machine, or 1."""
    return _count(variables, "STARLING_LOCAL_SIZE") or 1


def restarts(variables: Mapping[str, str]) -> int:
    return _count(variables, "STARLING_RESTARTS") or 0


def with_run_defaults(variables: Mapping[str, str], nodes: Sequence[str] | None, bind: str | None,
                      min_members: int | None) -> tuple[Sequence[str] | None, str | None, int | None]:
    """Fills in what `starling-run` has set. After a restart its count also caps the script's: peers may have ended."""
    if nodes is None and variables.get("STARLING_NODES"):
        nodes = variables["STARLING_NODES"].split(",")
    if bind is None:
        bind = variables.get("STARLING_BIND") or None
    expected = _count(variables, "STARLING_MIN_MEMBERS")
    if expected and (min_members is None or (restarts(variables) and expected < min_members)):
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
