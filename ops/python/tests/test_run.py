"""`starling-run`, with scripts that start no node."""
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
from support import TIMEOUT_SECONDS, has_ended, until

from starling._cores import usable_cores
from starling._environment import with_run_defaults
from starling._fit import Fit
from starling._job import Job
from starling._job_record import JobFolder, Status
from starling._run import member_environment, own_variables, parse

PRELUDE = """
import json, os, pathlib, signal, sys, time
rank, restarts = int(os.environ["STARLING_LOCAL_RANK"]), int(os.environ["STARLING_RESTARTS"])
def say(*words):
    os.write(1, json.dumps([rank, restarts, *words]).encode() + b"\\n")
"""


@pytest.fixture
def launch(tmp_path):
    jobs = []

    def start(body, *options, arguments=()):
        (tmp_path / "script.py").write_text(PRELUDE + body)
        jobs.append(subprocess.Popen(
            [sys.executable, "-m", "starling._run", *options, "script.py", *arguments], cwd=tmp_path, text=True,
            env={**os.environ, "PYTHONPATH": str(Path(__file__).parents[1])},
            # A shell's background job inherits an ignored SIGINT, which the launcher would leave ignored.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
            stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        return jobs[-1]
    yield start
    for job in jobs:
        job.kill()
        job.communicate()


def ending(job):
    output, errors = job.communicate(timeout=TIMEOUT_SECONDS)
    return job.returncode, sorted(map(json.loads, output.splitlines())), errors


def test_a_killed_member_is_restarted_without_waiting_for_peers_and_the_other_is_left_alone(launch):
    job = launch("""
say(os.environ["STARLING_MIN_MEMBERS"], sys.argv[1:])
if rank == 1 and restarts == 0:
    os.kill(os.getpid(), signal.SIGKILL)
if rank == 1:
    pathlib.Path("back").touch()
while not os.path.exists("back"):
    time.sleep(0.01)
""", "--nproc", "2", arguments=["--nproc", "a b"])

    code, said, errors = ending(job)

    assert code == 0
    assert said == [[0, 0, "2", ["--nproc", "a b"]], [1, 0, "2", ["--nproc", "a b"]], [1, 1, "1", ["--nproc", "a b"]]]
    assert "member 1 was ended by signal 9 (Killed); restart 1 of 3 in 1 s" in errors


def test_a_member_that_keeps_failing_gives_the_exit_code_after_longer_and_longer_pauses(launch):
    code, said, errors = ending(launch("say(); sys.exit(7)", "--max-restarts", "2"))

    assert (code, said) == (7, [[0, 0], [0, 1], [0, 2]])
    assert "in 1 s" in errors and "in 2 s" in errors and "no restart left" in errors


def test_a_member_that_had_joined_is_restarted_after_the_shortest_pause(tmp_path):
    job = Job([], {"STARLING_JOB_FOLDER": str(tmp_path)}, [{}], max_restarts=9, stop_seconds=1)
    pauses = []
    for has_joined in (True, True, False, False, True):
        if has_joined:
            JobFolder(str(tmp_path)).write(0, Status(has_joined=True))
        job._on_exit(job._workers[0], -9, now=0)
        pauses.append(job._workers[0].start_at)
    assert pauses == [1, 1, 2, 4, 1]


@pytest.mark.parametrize("exits, code", [([(0, 0), (1, 7)], 7), ([(1, -9), (0, 0)], 137)])
def test_a_member_is_not_restarted_once_its_sibling_has_finished(capsys, exits, code):
    job = Job([], {}, [{}, {}], max_restarts=3, stop_seconds=1)
    for worker in job._workers:
        worker.process, worker.start_at = object(), None

    for rank, exit_code in exits:
        job._on_exit(job._workers[rank], exit_code, now=0)
        job._cancel_restarts()

    assert ([worker.start_at for worker in job._workers], job._exit_code()) == ([None, None], code)
    assert "is not restarted, because another member has finished" in capsys.readouterr().err


@pytest.mark.parametrize("dead, survivor, is_restarted, code", [
    ({}, {"has_ended": True, "saves": True}, False, 0),
    ({}, {"has_ended": True}, False, 137),
    ({"has_finished": True}, {"has_ended": True, "saves": True}, False, 137),
    ({}, {"has_finished": True}, True, None),
    ({"group": "other"}, {"has_ended": True, "saves": True}, True, None)])
def test_after_the_end_nobody_is_restarted_and_an_earlier_death_is_no_failure_if_a_survivor_saves(
        tmp_path, dead, survivor, is_restarted, code):
    job = Job([], {"STARLING_JOB_FOLDER": str(tmp_path)}, [{}, {}], max_restarts=3, stop_seconds=1)
    for worker, status in zip(job._workers, (dead, survivor)):
        worker.process, worker.start_at = object(), None
        JobFolder(str(tmp_path)).write(worker.local_rank, Status(**{"group": "g", **status}))

    job._on_exit(job._workers[0], -9, now=0)

    assert (job._workers[0].start_at is not None) == is_restarted
    if not is_restarted:
        job._on_exit(job._workers[1], 0, now=0)
        assert job._exit_code() == code


@pytest.mark.parametrize("options, inherited, expected", [
    ("", {}, [{}, {}, {}]),
    ("--first-rank 4", {}, [{"RANK": "4"}, {"RANK": "5"}, {"RANK": "6"}]),
    ("--gpus 2,3", {}, [{"CUDA_VISIBLE_DEVICES": index} for index in "232"]),
    ("--gpus 0,1", {"CUDA_VISIBLE_DEVICES": "5,7"}, [{"CUDA_VISIBLE_DEVICES": index} for index in "575"])])
def test_a_member_gets_a_rank_or_a_gpu_of_its_own_only_on_request(options, inherited, expected):
    parsed = parse(["--nproc", "3", *options.split(), __file__])
    assert [own_variables(parsed, inherited, rank) for rank in range(3)] == [
        {"STARLING_LOCAL_RANK": str(rank), **own} for rank, own in enumerate(expected)]


def test_a_restarted_member_leaves_the_folder_of_a_finished_sibling_alone(fake, monkeypatch, tmp_path):
    monkeypatch.setattr("starling._join.join", lambda model, *_, **options: fake(model)[0])
    for rank, folder in (("0", tmp_path), ("1", tmp_path / "member-1")):
        monkeypatch.setenv("STARLING_LOCAL_RANK", rank)
        fit = Fit(np.ones(1), None, None, None, {})
        with fit.cleanup:
            assert fit.claim(str(tmp_path)) == str(folder)


@pytest.mark.parametrize("stop", [signal.SIGINT, signal.SIGTERM])
def test_signals_reach_every_member_and_one_that_does_not_stop_is_killed(launch, stop):
    job = launch("""
awaited = {signal.SIGINT, signal.SIGTERM, signal.SIGUSR1}
signal.pthread_sigmask(signal.SIG_BLOCK, awaited)
say()
while True:
    say(number := signal.sigwait(awaited))
    if number != signal.SIGUSR1 and rank == 0:
        sys.exit(1)
""", "--nproc", "2", "--stop-timeout", "3")

    def both():
        return sorted(json.loads(job.stdout.readline()) for _ in range(2))

    both()
    for number in (signal.SIGUSR1, stop):
        job.send_signal(number)
        assert both() == [[0, 0, number], [1, 0, number]]
    code, said, errors = ending(job)

    assert (code, said) == (128 + stop, [])
    assert "killing" in errors and "restart" not in errors


def test_members_end_when_the_launcher_is_killed(launch):
    job = launch("say(os.getpid()); signal.pause()")
    *_, pid = json.loads(job.stdout.readline())

    job.kill()

    until(lambda: has_ended(pid))


@pytest.mark.parametrize("options, inherited, expected", [
    ("", {}, {"OMP_NUM_THREADS": "4"}),
    ("", {"OMP_NUM_THREADS": "3"}, {"OMP_NUM_THREADS": "3"}),
    ("--threads 1 --min-members 4", {"OMP_NUM_THREADS": "3"}, {"OMP_NUM_THREADS": "1", "STARLING_MIN_MEMBERS": "4"}),
    ("--nodes a,b:7", {}, {"STARLING_NODES": "a,b:7", "STARLING_BIND": "auto"}),
    ("--nodes a --bind b", {}, {"STARLING_NODES": "a", "STARLING_BIND": "b"}),
    ("--nodes 127.0.0.2", {}, {"STARLING_NODES": "127.0.0.2"}),
])
def test_the_options_become_variables_of_which_none_starts_ddp(options, inherited, expected):
    environment = member_environment(parse(["--nproc", "2", *options.split(), __file__]), inherited, cores=9)

    assert environment == {"OMP_NUM_THREADS": "4", "STARLING_MIN_MEMBERS": "2", "STARLING_LOCAL_SIZE": "2", **expected}


def test_the_script_overrides_the_options_except_that_a_restarted_member_waits_for_fewer():
    variables = member_environment(parse(["--nproc", "2", "--nodes", "a,b", __file__]), {}, cores=1)

    assert with_run_defaults({}, None, None, None) == (None, None, None)
    assert with_run_defaults(variables, None, None, None) == (["a", "b"], "auto", 2)
    assert with_run_defaults({**variables, "STARLING_RESTARTS": "0"}, ["c"], "d", 4) == (["c"], "d", 4)
    assert with_run_defaults({**variables, "STARLING_RESTARTS": "1"}, ["c"], "d", 4) == (["c"], "d", 2)


@pytest.mark.parametrize("arguments, message", [
    ([], "name the script"),
    (["--nproc", "0", __file__], "--nproc must be from 1 to 64, was 0"),
    (["--nproc", "65", __file__], "--nproc must be from 1 to 64, was 65"),
    (["--max-restarts", "-1", __file__], "--max-restarts must be at least 0, was -1"),
    (["--gpus", "0,a", __file__], "--gpus: must be indices from 0"),
    (["--gpus", "0,2", __file__], "--gpus has the index 2, but CUDA_VISIBLE_DEVICES lists 2 GPU(s)"),
    (["--nodes", "a,", __file__], "empty entry"),
    (["--nodes", "a", "b", __file__], "the script b does not exist; separate the machines of --nodes by commas"),
])
def test_a_wrong_command_line_is_explained(arguments, message, capsys, monkeypatch):
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "5,7")
    with pytest.raises(SystemExit, match="2"):
        parse(arguments)
    assert message in capsys.readouterr().err


@pytest.mark.parametrize("memberships, files, cores", [
    ("0::/", {"cpu.max": "400000 100000"}, 4), ("0::/", {"cpu.max": "max 100000"}, 64),
    ("0::/", {"cpu.max": "250000 100000"}, 2), ("0::/", {"cpu.max": "50000 100000"}, 1),
    ("0::/", {"cpu.max": "9900000 100000"}, 64), ("0::/../..", {"cpu.max": "300000 100000"}, 3),
    ("0::/pod/a:b", {"pod/cpu.max": "300000 100000", "pod/a:b/cpu.max": "800000 100000"}, 3),
    ("4:cpu,cpuacct:/docker/1\n0::/", {"cpu,cpuacct/cpu.cfs_quota_us": "600", "cpu,cpuacct/cpu.cfs_period_us": "100"},
     6),
    ("4:cpuacct,cpu:/", {"cpu/cpu.cfs_quota_us": "500", "cpu/cpu.cfs_period_us": "100"}, 5),
    ("4:cpu:/", {"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100"}, 64),
    ("4:cpuset:/", {"cpuset/cpu.max": "1 1"}, 64), ("0::/", {"cpu.max": "1 0"}, 64), ("nonsense", {}, 64)])
def test_the_cores_are_limited_by_the_smallest_cpu_quota(tmp_path, monkeypatch, memberships, files, cores):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(64))
    assert usable_cores(tmp_path) == 64
    for name, text in [("proc/self/cgroup", memberships), *((f"sys/fs/cgroup/{k}", v) for k, v in files.items())]:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text + "\n")
    assert usable_cores(tmp_path) == cores
