"""Defaults of `join` from the variables of starling-run, torchrun and Slurm."""
from __future__ import annotations

import itertools
import re
from dataclasses import dataclass, replace
from typing import Mapping, Sequence

from ._addresses import own_address
from ._errors import StarlingError
from ._log import LOG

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

    @property
    def spans_machines(self) -> bool:
        return self.processes > (self.local_processes or 1)


def find_job(variables: Mapping[str, str], has_group_name: bool) -> Job | None:
    """Prefers torchrun, because one task of Slurm may run torchrun with many processes.

    Separate torchruns in a step of Slurm are one job only if the script names its group: they may be a sweep.
    """
    slurm, torchrun = _slurm_job(variables), _torchrun_job(variables)
    if slurm and torchrun and slurm.spans_machines and not torchrun.spans_machines:
        if has_group_name:
            return replace(slurm, processes=slurm.processes * torchrun.processes)
        LOG.warning("starling: each torchrun of this step of Slurm trains a model of its own: pass group to join, so "
                    "that they form one group")
    return torchrun or slurm


def _slurm_name(variables: Mapping[str, str]) -> str | None:
    """The steps of one allocation, such as the runs of a sweep, are separate trainings."""
    if "SLURM_JOB_ID" not in variables:
        return None
    return "-".join(filter(None, ["slurm", variables["SLURM_JOB_ID"], variables.get("SLURM_STEP_ID")]))


def _torchrun_job(variables: Mapping[str, str]) -> Job | None:
    if "RANK" not in variables or not (processes := _count(variables, "WORLD_SIZE")):
        return None
    hosts = [variables["MASTER_ADDR"]] if variables.get("MASTER_ADDR") else []
    local_processes = _count(variables, "LOCAL_WORLD_SIZE")
    run = variables.get("TORCHELASTIC_RUN_ID", "none")
    if run == "none":
        # A port is unique only on the master's machine, and jobs with other masters may share this one.
        run = variables.get("MASTER_PORT", "")
        run += f"-{hosts[0][:MAX_HOST_LENGTH]}" if run and hosts and processes > (local_processes or processes) else ""
    name = re.sub(r"[^A-Za-z0-9-]", "-", f"torchrun-{run}") if run else _slurm_name(variables)
    # Launchers that imitate torchrun, such as Kubeflow's, do not set LOCAL_WORLD_SIZE.
    if local_processes is None and all(map(_is_loopback, hosts)):
        local_processes = processes
    return Job("torchrun", name, processes, local_processes, hosts)


def _slurm_job(variables: Mapping[str, str]) -> Job | None:
    if "SLURM_PROCID" not in variables:
        return None
    # A batch script is one process, although it has the job's SLURM_NTASKS.
    in_batch_script = variables.get("ENVIRONMENT") == "BATCH"
    processes = (_count(variables, "SLURM_STEP_NUM_TASKS")
                 or (None if in_batch_script else _count(variables, "SLURM_NTASKS")) or 1)
    hosts = expand_hosts(variables.get("SLURM_STEP_NODELIST") or variables.get("SLURM_JOB_NODELIST") or "")
    local_processes = processes if len(hosts) <= 1 or processes == 1 else None
    return Job("Slurm", _slurm_name(variables), processes, local_processes, hosts)


def expand_hosts(text: str) -> list[str]:
    """Expands a host list of Slurm, such as `gpu[01-03,7],login`."""
    hosts = []
    for pattern in re.findall(r"(?:[^,\[]|\[[^\]]*\])+", text):
        parts = re.split(r"\[([^\]]*)\]", pattern)
        choices = [_expand_numbers(part) if index % 2 else [part] for index, part in enumerate(parts)]
        hosts += ["".join(choice) for choice in itertools.product(*choices)]
    return hosts


def _is_loopback(address: str) -> bool:
    return address.startswith(("127.", "localhost", "[::1]")) or address == "::1"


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


def is_first_rank(variables: Mapping[str, str]) -> bool:
    """Returns whether this process is rank 0 of several that torchrun or Slurm has started."""
    job = _torchrun_job(variables) or _slurm_job(variables)
    return (job is not None and job.processes > 1 and local_rank(variables) == restarts(variables) == 0
            and _count(variables, "RANK" if job.launcher == "torchrun" else "SLURM_PROCID") == 0)


def awaits_whole_job(variables: Mapping[str, str], min_members: int | None, ranks: int) -> bool:
    """Returns whether no member of a launcher's job can train before all have joined."""
    job = _torchrun_job(variables) or _slurm_job(variables)
    return job is not None and (min_members or 1) >= job.processes * local_size(variables) // ranks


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


def with_defaults(variables: Mapping[str, str], group: str | None, nodes: Sequence[str] | None, bind: str | None,
                  min_members: int | None, ranks: int) -> tuple[str, Sequence[str] | None, str | None, int | None]:
    """Fills in the arguments that are None, for a member that consists of `ranks` processes.

    A job on several machines waits for all its members, so that a machine that cannot reach the others fails instead
    of training alone. On one machine only the job's own group waits: processes that name a group may each name another.
    """
    is_count_given = min_members is not None or restarts(variables) > 0
    nodes, bind, min_members = with_run_defaults(variables, nodes, bind, min_members)
    if job := find_job(variables, group is not None):
        is_confined = (nodes is not None and not nodes) or (bind is not None and _is_loopback(bind))
        if job.spans_machines and not is_confined:
            nodes = nodes or job.hosts[:MAX_NODES]
            bind = bind or _address_toward(nodes)
            # In each task, starling-run waits for its own members unless --min-members says otherwise.
            if not is_count_given and min_members in (None, local_size(variables)):
                min_members = _awaited(job, job.processes * local_size(variables), ranks)
        else:
            if job.spans_machines and nodes is None:
                LOG.warning("starling: %s has started %d processes, but with bind=%r this member meets only those on "
                            "its own machine: leave out bind for one group, or pass nodes=[] for a group per machine",
                            job.launcher, job.processes, bind)
            if group is None and min_members is None:
                min_members = _awaited(job, job.local_processes or 1, ranks)
        group = job.name if group is None else group
    if group is None:
        raise TypeError("join needs the keyword group, unless torchrun or Slurm has started the process")
    return group, nodes, own_address(nodes or []) if bind == "auto" else bind, min_members


def _awaited(job: Job, processes: int, ranks: int) -> int:
    members = min(max(processes // ranks, 1), MAX_MEMBERS)
    if members > 1:
        LOG.info("starling: waiting for %d members of %s; min_members sets another number", members, job.launcher)
    return members


def _address_toward(nodes: Sequence[str]) -> str | None:
    """A master on loopback may stand for several launchers on one machine, which then needs no network."""
    try:
        return own_address(nodes)
    except StarlingError:
        if all(map(_is_loopback, nodes)):
            return None
        raise
