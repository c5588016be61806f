"""Joining a group."""
from __future__ import annotations

import os
import sys
from typing import Any, Iterable, Literal, Mapping, Sequence

from ._adam_correction import require_adam
from ._environment import find_job, with_job_defaults, with_run_defaults
from ._exclusion import Exclusion
from ._log import LOG
from ._member import Member, members_of_this_thread, saved_progress
from ._optimizers import steps_in_state, unwrapped_optimizers
from ._parameters import Parameters
from ._steps import Observer


def join(model: Any, optimizer: Any = None, *, group: str | None = None, nodes: Sequence[str] | None = None,
         bind: str | None = None, min_members: int | None = None, join_timeout: float | None = None,
         state: Mapping[str, Any] | None = None, exclude: str | Iterable[str] = (), buffers: bool = True,
         staleness_target: float | None = None, adam_correction: bool = False, equal_weight: bool = False,
         pushes_per_step: float | None = None, bits: int | Literal["auto"] | None = None,
         max_lead: int | None = None, transport: Literal["auto", "tcp", "udp"] | None = None, mtu: int | None = None,
         tls: str | os.PathLike[str] | None = None, tls_key: str | os.PathLike[str] | None = None,
         tls_certificate: str | os.PathLike[str] | None = None, tls_authority: str | os.PathLike[str] | None = None,
         web: int | str | None = None, directory: str | os.PathLike[str] | None = None,
         aeron_directory: str | os.PathLike[str] | None = None, replace: bool = True, **options: Any) -> Member:
    """Starts a node, joins a group, and mixes the peers' models into `model` before each optimizer step.

    If the group already has members, `model` holds their parameters and buffers on return. None selects a default.

    Args:
        model: a `torch.nn.Module`, a NumPy array, or a dict of NumPy arrays. Arrays must be updated in place.
        optimizer: the module's optimizer, or a list of its optimizers, which may step in any order.
            Without one, wrap each update in `Member.step`.
        group: the group's name. Its members must have the same tensors, and equal frozen parameters.
            It is required, except under torchrun or Slurm, where the default is the job's id.
        nodes: HOST[:PORT] of machines on which to look for members; by default this machine, or with `bind` the
            machines of the torchrun or Slurm job.
        bind: HOST[:PORT] at which the others reach this member, or "auto" for the address that leads to `nodes`;
            by default 127.0.0.1.
        min_members: waits at the start for so many members; by default 1, or without `group` the job's processes.
        join_timeout: longest wait in seconds for the members and their model; by default 300.
        state: a result of `Member.state_dict`, to resume a job. Load the model and the optimizer first.
        exclude: names of tensors or submodules that are neither mixed, copied nor compared. `*` matches any text.
        buffers: whether buffers are copied at `join`, and the running statistics of BatchNorm layers are mixed.
        staleness_target: steps of a peer that this model may lack on average; by default 2. It sets the gossip rate.
        adam_correction: whether Adam's step is scaled up to √size, so that a learning rate tuned for DDP fits.
        equal_weight: whether each member's data count equally, however fast the member is.
        pushes_per_step: highest gossip rate, in models per step.
        bits: bits per parameter sent to another machine: 8, 16 or 32; by default chosen for the link.
        max_lead: staleness bound: the member waits while it is so many steps ahead of the slowest; by default never.
        transport: protocol for models between machines; by default TCP, with UDP as the fallback.
        mtu: largest payload of a packet in bytes, a multiple of 32; by default that of the interface.
        tls: a folder with this member's key and certificate, and the authority's certificate.
        tls_key: this member's private key, in place of `tls`.
        tls_certificate: this member's certificate, in place of `tls`.
        tls_authority: the authority's certificate, in place of `tls`.
        web: [HOST:]PORT of the live page and the metrics, or 0 for a free port; by default there is no page.
        directory: where to create the shared file; by default in anonymous memory.
        aeron_directory: where Aeron keeps its buffers; by default /dev/shm.
        replace: whether a member of the same group that this thread has joined earlier leaves first, as when a
            notebook cell runs again. With False, one thread can hold several members.
        **options: further options of `starling member`.

    Raises:
        StarlingError: if the node is not installed, cannot start, or refuses the model or an option.
        TypeError: if the model or the optimizer is of an unsupported kind, or `group` is missing.
        ValueError: if `state`, `exclude` or `adam_correction` does not fit the model or the optimizer.
    """
    optimizers = unwrapped_optimizers(optimizer)
    if adam_correction:
        require_adam(optimizers)
    parameters, observer = _adapt(model, optimizers, buffers, Exclusion(exclude))
    progress = 0 if state is None else saved_progress(state)
    age = progress or max(map(steps_in_state, optimizers), default=0)
    group, nodes, bind, min_members = _with_defaults(group, nodes, bind, min_members)
    for earlier in members_of_this_thread(group) if replace else []:
        LOG.warning("starling: this process is already a member of the group '%s'; that earlier member leaves", group)
        earlier.leave()
    member = Member(parameters, observer, directory, progress, age, {
        "group": group, "nodes": nodes, "bind": bind, "min_members": min_members, "join_timeout": join_timeout,
        "staleness_target": staleness_target, "equal_weight": bool(equal_weight) or None,
        "pushes_per_step": pushes_per_step, "bits": bits, "max_lead": max_lead, "transport": transport, "mtu": mtu,
        "tls": tls, "tls_key": tls_key, "tls_certificate": tls_certificate, "tls_authority": tls_authority,
        "web": web, "aeron_directory": aeron_directory, **options})
    try:
        member._hook(optimizers, adam_correction)
    except BaseException:
        member.leave()
        raise
    return member


def _with_defaults(group: str | None, nodes: Sequence[str] | None, bind: str | None,
                   min_members: int | None) -> tuple[str, Sequence[str] | None, str | None, int | None]:
    nodes, bind, min_members = with_run_defaults(os.environ, nodes, bind, min_members)
    job = find_job(os.environ)
    filled = with_job_defaults(job, group, [nodes] if isinstance(nodes, str) else nodes, bind, min_members)
    if job and bind is None and job.processes != (job.local_processes or 1):
        LOG.warning('starling: %s has started %d processes, but without bind this member meets only those on its own '
                    'machine: pass bind="auto" to listen on the network', job.launcher, job.processes)
    if job and min_members is None and filled[3] not in (None, 1):
        LOG.info("starling: waiting for %d processes of %s; min_members sets another number", filled[3], job.launcher)
    return filled


def _adapt(model: Any, optimizers: Sequence[Any], buffers: bool, exclusion: Exclusion) -> tuple[Parameters, Observer]:
    """Imports only the library that the model comes from."""
    if "torch" in sys.modules and isinstance(model, sys.modules["torch"].nn.Module):
        from ._torch_observer import TorchObserver
        from ._torch_parameters import TorchParameters
        from ._torch_selection import Selection
        selection = Selection(model, buffers, exclusion)
        parameters = TorchParameters(selection)
        return parameters, TorchObserver(selection, parameters, optimizers)
    if "numpy" in sys.modules and isinstance(model, (Mapping, sys.modules["numpy"].ndarray)):
        from ._numpy_parameters import NumpyParameters
        return NumpyParameters(model if isinstance(model, Mapping) else {"parameters": model}, exclusion), Observer()
    raise TypeError(
        f"the model is a {type(model).__name__}, but must be a torch.nn.Module, a NumPy array or a dict of arrays")
