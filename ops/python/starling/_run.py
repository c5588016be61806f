"""Starts several members on this machine, and restarts one that dies while the others continue.

The script's `starling.join` takes its defaults from the options. The exit code is 0 if every member has ended with 0,
else that of the first member that failed for good, or 128 plus the number of the signal that stopped the job.

A member is restarted after 1 s, or after 2, 4 and at most 30 s while it fails before it has joined. It takes the model
and the progress of the running members. If all have died, it trains from its checkpoint or from the start, but not
without a member of another machine if it had one.

Training is over once a member has left after `finish`, or has ended with 0 while none is running. A failed member then
neither trains nor saves again. If it died before the end, and a member on this machine for which `is_saver` was true
ends with 0, it does not count as failed.

SIGINT, SIGTERM, SIGHUP and SIGQUIT go to all members and end the restarts. A second Ctrl-C kills the members. SIGUSR1
and SIGUSR2 are only passed on. Members have no standard input.
"""
from __future__ import annotations

import argparse
import os
import sys
import tempfile
from typing import Mapping, Sequence

from ._cores import usable_cores
from ._job import Job
from ._job_record import FOLDER_VARIABLE

MAX_MEMBERS = 64
EPILOG = """\
Variables in the script:
  STARLING_LOCAL_RANK   the member's number on this machine, from 0; choose a device by it
  STARLING_LOCAL_SIZE   --nproc
  STARLING_RESTARTS     how often this member has been restarted
  STARLING_NODES, STARLING_BIND, STARLING_MIN_MEMBERS
                        the options of these names, which starling.join reads
  STARLING_JOB_FOLDER   where starling.join notes the end of training
LOCAL_RANK and WORLD_SIZE are not set, because Lightning and Transformers would start DDP. RANK is set only by
--first-rank, and CUDA_VISIBLE_DEVICES only by --gpus.

Example: starling-run --nproc 2 -m starling.examples.char_gpt"""


def main(arguments: Sequence[str] | None = None) -> None:
    options = parse(arguments)
    command = [sys.executable, "-u", *(["-m"] if options.module else []), *options.script]
    environment = member_environment(options, os.environ, usable_cores())
    own = [own_variables(options, os.environ, rank) for rank in range(options.nproc)]
    with tempfile.TemporaryDirectory(prefix="starling-run-") as folder:
        environment[FOLDER_VARIABLE] = folder
        code = Job(command, environment, own, options.max_restarts, options.stop_timeout).run()
    sys.exit(code)


def parse(arguments: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="starling-run", description=__doc__, usage="%(prog)s [options] SCRIPT [ARGUMENT ...]", allow_abbrev=False,
        epilog=EPILOG, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nproc", "--nproc-per-node", "--nproc_per_node", type=int, default=1, metavar="N",
                        help=f"members on this machine, up to {MAX_MEMBERS} (default: 1)")
    parser.add_argument("--nodes", type=lambda text: [node.strip() for node in text.split(",")], metavar="HOST,...",
                        help="the group's machines, separated by commas, each as HOST or HOST:PORT")
    parser.add_argument("--bind", metavar="HOST[:PORT]",
                        help="this machine's address (default: the one that leads to --nodes, else 127.0.0.1)")
    parser.add_argument("--min-members", type=int, metavar="N",
                        help="members of all machines to wait for before the first step (default: --nproc)")
    parser.add_argument("--threads", type=int, metavar="N",
                        help="OMP_NUM_THREADS of each member (default: as set, or an equal share of the cores, "
                             "within a container's CPU quota)")
    parser.add_argument("--gpus", type=_indices, metavar="I,...",
                        help="GPUs that the members take in turn; each member sees only its own, as cuda:0")
    parser.add_argument("--first-rank", type=int, metavar="N",
                        help="sets RANK to N plus the local rank, for a script that seeds or shards by it")
    parser.add_argument("--max-restarts", type=int, default=3, metavar="N", help="restarts per member (default: 3)")
    parser.add_argument("--stop-timeout", type=int, default=30, metavar="SECONDS",
                        help="time that members get to end after a signal, before they are killed (default: 30)")
    parser.add_argument("-m", "--module", action="store_true", help="SCRIPT is a module, as for python -m")
    parser.add_argument("script", nargs=argparse.REMAINDER, metavar="SCRIPT", help="the script and its arguments")
    options = parser.parse_args(arguments)
    if options.script[:1] == ["--"]:
        del options.script[0]
    if sys.platform != "linux":
        parser.error("members run only on Linux")
    if not options.script:
        parser.error("name the script to run")
    if not options.module and not os.path.exists(options.script[0]):
        hint = "; separate the machines of --nodes by commas" if options.nodes else ""
        parser.error(f"the script {options.script[0]} does not exist{hint}")
    for name, least, most in [("nproc", 1, MAX_MEMBERS), ("min_members", 1, MAX_MEMBERS), ("threads", 1, None),
                              ("max_restarts", 0, None), ("stop_timeout", 0, None), ("first_rank", 0, None)]:
        value = getattr(options, name)
        if value is not None and not least <= value <= (most or value):
            bounds = f"from {least} to {most}" if most else f"at least {least}"
            parser.error(f"--{name.replace('_', '-')} must be {bounds}, was {value}")
    if options.nodes and not all(options.nodes):
        parser.error(f"--nodes has an empty entry in '{','.join(options.nodes)}'")
    if options.gpus and (visible := _visible_gpus(os.environ)) is not None and max(options.gpus) >= len(visible):
        parser.error(f"--gpus has the index {max(options.gpus)}, but CUDA_VISIBLE_DEVICES lists {len(visible)} GPU(s), "
                     "which count from 0")
    if not options.bind and not all(node.startswith(("127.", "localhost")) for node in options.nodes or []):
        options.bind = "auto"
    return options


def _indices(text: str) -> list[int]:
    if not all(part.strip().isdecimal() for part in text.split(",")):
        raise argparse.ArgumentTypeError(f"must be indices from 0 that are separated by commas, was '{text}'")
    return [int(part) for part in text.split(",")]


def _visible_gpus(inherited: Mapping[str, str]) -> list[str] | None:
    text = inherited.get("CUDA_VISIBLE_DEVICES")
    return None if text is None else [name.strip() for name in text.split(",") if name.strip()]


def own_variables(options: argparse.Namespace, inherited: Mapping[str, str], local_rank: int) -> dict[str, str]:
    """Returns the variables in which the members differ. GPUs count among those that the job may use."""
    own = {"STARLING_LOCAL_RANK": str(local_rank)}
    if options.first_rank is not None:
        own["RANK"] = str(options.first_rank + local_rank)
    if options.gpus:
        index, visible = options.gpus[local_rank % len(options.gpus)], _visible_gpus(inherited)
        own["CUDA_VISIBLE_DEVICES"] = visible[index] if visible else str(index)
    return own


def member_environment(options: argparse.Namespace, inherited: Mapping[str, str], cores: int) -> dict[str, str]:
    """Sets none of torchrun's variables, such as LOCAL_RANK, which would make Lightning or Transformers start DDP."""
    threads = options.threads or inherited.get("OMP_NUM_THREADS") or max(1, cores // options.nproc)
    own = {"STARLING_NODES": ",".join(options.nodes or []), "STARLING_BIND": options.bind,
           "STARLING_MIN_MEMBERS": options.min_members or options.nproc, "STARLING_LOCAL_SIZE": options.nproc,
           "OMP_NUM_THREADS": threads}
    return {**inherited, **{name: str(value) for name, value in own.items() if value}}


if __name__ == "__main__":
    main()
