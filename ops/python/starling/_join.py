"""Joining a group."""
from __future__ import annotations

import functools
import itertools
import os
import sys
from typing import TYPE_CHECKING, Any, Iterable, Literal, Mapping, NoReturn, Sequence

from . import _adam_correction, _outer_gain
from ._environment import awaits_whole_job, is_first_rank, with_defaults
from ._errors import StarlingError
from ._exclusion import Exclusion
from ._job_record import MemberRecord
from ._log import LOG
from ._member import Member, TooLate, members_of_this_thread, saved_progress
from ._optimizers import optimizers_and_wrappers, steps_in_state, unwrapped_optimizers
from ._origin import Origin, origin_of
from ._parameters import Parameters
from ._rank_member import RankMember
from ._rank_parameters import RankParameters
from ._ranks import Ranks
from ._steps import Observer, StepCount

if TYPE_CHECKING:
    from numpy.typing import NDArray
    from torch.distributed import ProcessGroup
    from torch.nn import Module
    from torch.optim import Optimizer

    from ._torch_outer_gain import OuterGain

# Counts this process's joins. Only the first can be the start of its job.
_JOINS = itertools.count()


def join(model: Module | NDArray[Any] | Mapping[str, NDArray[Any]],
         optimizer: Optimizer | Sequence[Optimizer] | None = None, *,
         group: str | None = None, nodes: Sequence[str] | None = None,
         bind: str | None = None, min_members: int | None = None, join_timeout: float | None = None,
         state: Mapping[str, Any] | None = None, exclude: str | Iterable[str] = (),
         buffers: bool | Literal["all", "statistics"] = True, process_group: ProcessGroup | None = None,
         counted_optimizer: Optimizer | int | Literal["any"] | None = None,
         staleness_target: float | None = None, adam_correction: bool = False, equal_weight: bool = False,
         outer_gain: bool = False, pushes_per_step: float | None = None, bits: int | Literal["auto"] | None = None,
         max_lead: int | None = None, transport: Literal["auto", "tcp", "udp"] | None = None, mtu: int | None = None,
         tls: str | os.PathLike[str] | None = None, tls_key: str | os.PathLike[str] | None = None,
         tls_certificate: str | os.PathLike[str] | None = None, tls_authority: str | os.PathLike[str] | None = None,
         web: int | str | None = None, directory: str | os.PathLike[str] | None = None,
         aeron_directory: str | os.PathLike[str] | None = None, replace: bool = True, check_jumps: bool = True,
         **options: str | float | os.PathLike[str] | Sequence[str] | None) -> Member:
    """Starts a node, joins a group, and mixes the peers' models into `model` before each optimizer step.

    The members take the model that has been trained longest, so a newcomer's `model` holds the group's parameters and
    buffers on return. Among untrained models, loaded weights win over fresh ones. For a keyword, None selects the
    default.

    Args:
        model: a `torch.nn.Module`, a NumPy array, or a dict of NumPy arrays. Arrays must be updated in place.
        optimizer: the module's optimizer, or a list of its optimizers, which may step in any order.
            Without one, wrap each update in `Member.step`.
        group: the group's name. Its members must have the same tensors, and equal frozen parameters. A group
            has up to 64 members. The name is required, except under torchrun or Slurm.
        nodes: HOST[:PORT] of machines on which to look for members; by default this machine. One machine that has a
            member is enough.
        bind: HOST[:PORT] at which the others reach this member, or "auto" for the address that leads to `nodes`;
            by default 127.0.0.1, unless a launcher spans machines. The member takes the first free port of 25600 to
            25649 and 25700 to 25713, for TCP and UDP, and the TCP port 50 higher for models.
        min_members: waits at the start for so many members; by default 1.
        join_timeout: longest wait in seconds for the members and their model; by default 300.
        state: a result of `Member.state_dict`, to resume a job. Load the model and the optimizer first. Without it,
            `progress` begins at 0, and the optimizer's step count tells how long the model has been trained. Weights
            without either count as untrained.
        exclude: names of tensors or submodules that are neither mixed, copied nor compared, such as
            `["head", "*.cache"]`. All members must exclude the same, and a name that matches nothing is an error.
        buffers: whether buffers are copied at `join`, and the running statistics of BatchNorm layers are mixed.
            True warns once if a copy changes a buffer, and "all" does not. "statistics" mixes the running statistics
            and keeps the other buffers local. False keeps all buffers local.
        process_group: the ranks of this machine, which train the model with DDP or FSDP2 and act as one member. All of
            them must call `join`. [Frameworks](frameworks.md#several-gpus-per-machine) explains it.
        counted_optimizer: the optimizer whose steps are the member's steps, or its index in the list. Gossip is paced
            by these steps. By default and with "any", a step is a round of the optimizers.
        staleness_target: steps of a peer that this model may lack on average, 1 or more; by default 2, or 16 with
            `outer_gain`. It sets the gossip rate, which grows with the logarithm of the group's size.
        adam_correction: whether the step of Adam or Muon is multiplied by √size, so that a learning rate tuned for DDP
            fits. The factor ramps up over the first 300 steps. The weight decay per step is kept, and schedulers
            still see their own learning rate. Another optimizer beside them, such as SGD, is not corrected.
        equal_weight: whether each member's data count equally, however fast the member is. A slow member then moves
            less in an exchange, and every member corrects its drift on non-IID data, which costs up to one pass over
            the model per step. All members must agree. Under SGD, the group then minimises the sum of the members'
            losses; by default each loss is weighted by its member's speed.
        outer_gain: whether gossip has a momentum across exchanges, which can lower the loss on a
            [slow link](pytorch.md#slow-links). Keep DDP's hyperparameters, and leave `adam_correction` out. It needs
            the optimizer, and a float32 copy of the parameters in host memory. All members must agree.
        pushes_per_step: highest gossip rate, in models sent per step; by default 2. A member begins at most half as
            many exchanges per step, and never more than one.
        bits: bits per parameter in a group that spans machines: 8, 16 or 32; by default 8 for a model of more than
            1,024 parameters. Running statistics, and blocks of very unequal values, get
            [more](equations.md#between-machines).
        max_lead: staleness bound: the member waits while it is so many steps ahead of the slowest; by default never.
        transport: protocol for models between machines; by default TCP, with UDP as the fallback.
        mtu: largest payload of a packet in bytes, a multiple of 32; by default that of the interface. Lower it behind
            a tunnel that drops large packets.
        tls: a folder with this member's key and certificate, and the authority's certificate. Without it, all members
            need the same [token](pytorch.md#launch).
        tls_key: this member's private key, in place of `tls`.
        tls_certificate: this member's certificate, in place of `tls`.
        tls_authority: the authority's certificate, in place of `tls`.
        web: [HOST:]PORT of the live page and the metrics, or 0 for a free port; by default there is no page.
        directory: where to create the shared file; by default in anonymous memory. The file has no name, and only its
            owner can read it.
        aeron_directory: where Aeron keeps its buffers, which need at least 49 MiB; by default /dev/shm.
        replace: whether a member of the same group that this thread has joined earlier leaves first, as when a
            notebook cell runs again. With False, one thread can hold several members.
        check_jumps: whether weights that change far more than in recent steps count as diverged, and are replaced.
        **options: further options of `starling member`.

    Raises:
        StarlingError: if the node is not installed, cannot start, or refuses the model or an option. If the tensors
            differ from the group's, the message names the first such tensor. Also if the group on `nodes` has another
            token, or `min_members` do not arrive.
        TypeError: if the model or the optimizer is of an unsupported kind, such as FSDP1, or `group` is missing.
        ValueError: if a keyword, such as `state` or `exclude`, does not fit the model or the optimizer.
        SystemExit: if `starling-run` has restarted this process and the group has finished meanwhile, so that the
            script neither trains again nor overwrites the result.

    Defaults from a launcher:
        `starling-run` provides `nodes`, `bind` and `min_members`. Keywords of the script take precedence.
        Under torchrun, `group` is `TORCHELASTIC_RUN_ID`, or else `MASTER_PORT`, on several machines with `MASTER_ADDR`.
            Under Slurm, it is `SLURM_JOB_ID` with `SLURM_STEP_ID`.
        A job on several machines forms one group: `bind` is "auto", `nodes` is `MASTER_ADDR` or the first four
            machines of the step, and `min_members` is the number of the job's processes. For a group per machine, pass
            `nodes=[]`. In a sweep with several groups, pass `min_members`.
        On one machine, `min_members` is the number of the job's processes there, unless the script names its `group`.
        With `process_group`, these numbers are divided by its size.
        If both launchers are in use, torchrun's variables count. With a separate torchrun on each machine, Slurm's
            count if the script names its `group`.

    Initial weights:
        One member with pretrained weights is enough, whichever joins first. Of untrained models, the group takes the
            one with the most tensors that look loaded, then that of a launcher's rank 0 if `min_members` waits for it,
            then the one that was written most often, and then that of the oldest member.
        A load shows in the writes of `load_state_dict`, or in a trained normalization layer, as after
            `from_pretrained`. NumPy arrays never look loaded.
        Without such a layer, `p.data.copy_` and `torch.load` of a whole module leave no sign. Make a new model, and
            call `model.load_state_dict(loaded.state_dict())`.
        Weights that `load_state_dict` or `paused` changes between `join` and the first step win too, unless the
            member has joined a trained model.
        Loaded weights do not replace a trained model, so a restarted member may load them again. The exception is a
            launcher's rank 0, which replaces the models of members that began while it was loading.
        Frozen parameters are not copied: load them on all members.

    What is shared:
        Parameters with `requires_grad` at `join` are mixed, and so are `running_mean` and `running_var`. The
            optimizer's state stays local, but copies of the weights in it receive the same moves. Such copies are
            recognized by their values: float32 master weights, Lookahead's slow weights, or the initial weights.
            The iterate of a schedule-free optimizer is one too. Its `eval()` may precede or follow `finish`. Between
            two calls of `finish`, it gives each member a noisier model than their mean.
        Frozen parameters, as with LoRA, must be equal on all members, which `join` checks by a hash. After unfreezing
            layers, leave and join a new group.
        Other buffers are copied exactly whenever a member takes a peer's model, and stay local in between. Their
            shapes at `join` must agree, so exclude a cache that differs. A buffer whose shape has changed since is
            not copied.
        An EMA teacher or a target network is copied like a buffer, if it is a frozen submodule with the same
            parameter shapes as a trained sibling. Exclude any other frozen tensor that changes, or its hash refuses
            later members.
        The smallest tensors are copied, up to 128 MiB in all. Other buffers, and sparse ones, stay local with a
            warning; a larger teacher is compared by its hash.
        The limit is 536 million values, of which a copied tensor takes one for every two bytes.
        Tensors of float32, bfloat16, float16 and float64, on any device, travel as float32. Moves of 16-bit tensors
            are rounded stochastically, so that small ones arrive on average.
        Tied weights, `channels_last` and other strides are kept. Members must have the same memory format at `join`.
        `torch.compile`, `DataParallel`, DDP, and the optimizers of Accelerate, Lightning and Opacus are seen through.
            Tensor names leave out these wrappers. So are tensor subclasses around one tensor, and a `base_optimizer`.
        `state_dict`, `deepcopy`, `model.to(...)` and `share_memory()` work as before. Load a checkpoint before
            `join`, and without `assign=True` afterwards.

    Steps:
        A step is a call of `optimizer.step()`, so gradient accumulation needs no setting. A call that `GradScaler`
            skips is no step.
        With several optimizers, a new step begins when an optimizer steps again: critic, generator is one step, and
            five steps of the critic are five. The member warns once if that differs from the last optimizer's count.
        Each call changes only its own optimizer's tensors, and those of an optimizer that has sat out the last 128
            optimizer steps. `finish` and `leave` apply the moves that still wait.
        A reset overwrites diverged weights at once, whichever optimizer steps.
        If some parameter is in none of the given optimizers, a step may change it between a forward pass and its
            backward pass. Autograd is not told, and the gradient is slightly off. Pass all optimizers to prevent that.

    Checks:
        A warning tells if the optimizer or the loop undoes the moves. Every 0.5 to 8 s, the member follows 16 weights
            through the two steps after a move, and it warns after eight undone moves in a row.
        A warning tells if the weights keep changing for about 2 s without a step. On a GPU, this check sees only
            in-place operations on most of the parameters, and none on their `.data`.
        A warning tells if weights that were loaded after `join` are averaged away, replaced, or overwritten by the
            next step. It follows the first and the last trained tensor after `load_state_dict` and `paused`.
        A warning tells if `join` replaces weights that come with `state` or a trained optimizer, or that seem to have
            been loaded: all tensors or some biases were overwritten, or a normalization layer has been trained.
        A warning names optimizer state that resembles the weights, but is too far from them to count as a copy.

    Divergence:
        A model has diverged if it holds NaN or infinity, or if its own steps have made it jump. A jump is a change of
            over ten times the recent ones that also exceeds twice the size of the weights, or a quarter of it per step
            twice in a row. Jumps are noticed after the group's first 32 steps.
        A diverged model is not sent. The member takes a healthy member's model, and zeroes its gradients and the
            optimizer's moments. Other optimizer state begins anew if it holds NaN or infinity. If the member diverges
            again at once, it waits twice as many steps each time.
        A step raises `StarlingError` if three healthy models in a row have not repaired the member.
        Weights are never taken for a jump if `load_state_dict` has loaded them, or if they change inside `paused`.
            A member keeps weights that have jumped if no other member is healthy.

    Logging:
        The logger `starling` writes to standard error unless logging is configured. Its level WARNING hides the
            lines about the join and about members that come and go.
        A warning tells of members whose first gradients are equal, and of a staleness above four times the target.
        A warning names parameters that are trained but not shared, such as a layer that is unfrozen after `join`.
        A warning names parameters that are shared but never trained: frozen after `join`, in no optimizer, or without
            a gradient after 256 steps. With several optimizers, a parameter may be frozen during the others' steps.
        The member checks for both at `join`, every 32 steps, and in `finish` and `leave`. It also warns of DDP around
            the model, unless `process_group` has its ranks.
    """
    if "token" in options:
        raise TypeError("join takes no token, because all users can read its node's command line: set the environment "
                        "variable STARLING_TOKEN or STARLING_TOKEN_FILE")
    optimizers = unwrapped_optimizers(optimizer)
    if outer_gain:
        _outer_gain.require_supported(optimizers, adam_correction)
        staleness_target = _outer_gain.DEFAULT_STALENESS_TARGET if staleness_target is None else staleness_target
    if adam_correction:
        _adam_correction.require_adam(optimizers)
    count = StepCount(optimizers, counted_optimizer)
    progress = 0 if state is None else saved_progress(state)
    age = progress or max(map(steps_in_state, optimizers), default=0)
    ranks = None if process_group is None else Ranks(process_group)
    parameters, observer, gain = _adapt(model, optimizer, buffers, Exclusion(exclude), ranks, outer_gain)
    group, nodes, bind, min_members = with_defaults(os.environ, group, [nodes] if isinstance(nodes, str) else nodes,
                                                    bind, min_members, ranks.count if ranks else 1)
    for earlier in members_of_this_thread(group) if replace else []:
        LOG.warning("starling: this process is already a member of the group '%s'; that earlier member leaves. Pass "
                    "replace=False to keep both", group)
        earlier.leave()
        earlier._leave_reason = "after a later join has replaced this member: pass replace=False to that join"
    is_awaited = awaits_whole_job(os.environ, min_members, ranks.count if ranks else 1)
    origin = origin_of(age, observer.load_signs, is_first_rank(os.environ), is_awaited, next(_JOINS) == 0)
    start = functools.partial(_start, parameters, observer, directory, progress, origin, gain, {
        "group": group, "nodes": nodes, "bind": bind, "min_members": min_members, "join_timeout": join_timeout,
        "staleness_target": staleness_target, "equal_weight": bool(equal_weight) or None,
        "pushes_per_step": pushes_per_step, "bits": bits, "max_lead": max_lead, "transport": transport, "mtu": mtu,
        "tls": tls, "tls_key": tls_key, "tls_certificate": tls_certificate, "tls_authority": tls_authority,
        "web": web, "aeron_directory": aeron_directory, "outer_gain": bool(outer_gain) or None, **options})
    member = RankMember(parameters, observer, group, start) if isinstance(parameters, RankParameters) else start()
    rule = _outer_gain.factors if outer_gain else _adam_correction.factors if adam_correction else None
    try:
        member._watch(model, optimizers, check_jumps)
        member._hook(rule, count)
    except BaseException:
        member.leave()
        raise
    return member


def _start(parameters: Parameters, observer: Observer, directory: str | os.PathLike[str] | None, progress: int,
           origin: Origin, gain: OuterGain | None, options: dict[str, Any]) -> Member:
    """Starts the member, unless this process has been restarted after the end of training."""
    record = MemberRecord(os.environ, options["group"])
    if record.is_too_late():
        _exit_late(record)
    if record.had_remote_peers:
        # Other machines leave no note when they finish, so only a member of theirs shows that training goes on.
        LOG.info("starling: this member had peers on other machines, and after its restart does not train alone")
        options["min_members"] = (options["min_members"] or 1) + 1
    try:
        return Member(parameters, observer, directory, progress, origin, options, record, gain)
    except TooLate:
        _exit_late(record)
    except StarlingError:
        if record.had_remote_peers:
            record.update(is_late=True)
        raise


def _exit_late(record: MemberRecord) -> NoReturn:
    LOG.warning("starling: the group '%s' has finished while this member restarted, so the script ends here",
                record.status.group)
    record.update(is_late=True)
    raise SystemExit(0) from None


def _adapt(model: Any, optimizer: Any, buffers: bool | str, exclusion: Exclusion,
           ranks: Ranks | None, has_outer_gain: bool) -> tuple[Parameters, Observer, OuterGain | None]:
    """Imports only the library that the model comes from."""
    if "torch" in sys.modules and isinstance(model, sys.modules["torch"].nn.Module):
        from ._torch_observer import TorchObserver
        from ._torch_outer_gain import OuterGain
        from ._torch_parameters import TorchParameters
        from ._torch_ranks import combine, refuse_shards
        from ._torch_selection import Selection
        selection = Selection(model, buffers, exclusion)
        if not ranks:
            refuse_shards(selection)
        parameters = TorchParameters(selection, optimizers_and_wrappers(optimizer))
        observer = TorchObserver(selection, parameters, unwrapped_optimizers(optimizer), ranks.count if ranks else 1)
        whole: Parameters = parameters
        if ranks:
            whole = combine(ranks, selection, parameters)
        return whole, observer, OuterGain(whole, selection.trained) if has_outer_gain else None
    if ranks or has_outer_gain:
        keyword = "process_group" if ranks else "outer_gain"
        raise TypeError(f"the model is a {type(model).__name__}, but with {keyword} must be a torch.nn.Module")
    if "numpy" in sys.modules and isinstance(model, (Mapping, sys.modules["numpy"].ndarray)):
        from ._numpy_parameters import NumpyParameters
        arrays = model if isinstance(model, Mapping) else {"parameters": model}
        return NumpyParameters(arrays, exclusion), Observer(), None
    raise TypeError(
        f"the model is a {type(model).__name__}, but must be a torch.nn.Module, a NumPy array or a dict of arrays")
