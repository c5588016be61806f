"""train, simulate and experiment: their command lines with a scripted launcher, and their results with Starling."""
import datetime
import io
import json
import os
import shutil
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy
import pytest
from support import TIMEOUT_SECONDS, has_ended, until

import starling
from starling._launcher import find_installation
from starling._frames import store, store_briefly
from starling._labels import restore_labels, save_labels

pandas = pytest.importorskip("pandas")
pytest.importorskip("pyarrow")

SOURCE = Path(__file__).parents[1]
QUICK = {"no_baselines": True, "output__report": False}


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def launcher(tmp_path, monkeypatch):
    """Returns a function that installs a shell script as the `starling` command."""
    def install(text):
        script = tmp_path / "home" / "bin" / "starling"
        script.parent.mkdir(parents=True)
        script.write_text(f"#!/bin/sh\nprintf '%s\\n' \"$@\" > words\n{text}\n")
        script.chmod(0o755)
        monkeypatch.setenv("STARLING_HOME", str(tmp_path / "home"))

    return install


def words():
    return Path("words").read_text().splitlines()


def python(script, **options):
    return subprocess.Popen([sys.executable, "-B", "-c", script], stderr=subprocess.PIPE, text=True,
                            **{"env": {**os.environ, "PYTHONPATH": str(SOURCE)}, **options})


def visits(rows):
    random = numpy.random.default_rng(1)
    frame = pandas.DataFrame({
        "ward": pandas.Categorical(random.choice([10, 20, 30], rows)),
        "country": random.choice(["NA", "DE", "=FR", None], rows),
        "day": pandas.Timestamp("2024-01-01") + pandas.to_timedelta(random.integers(0, 700, rows), "D"),
        "age": pandas.array(random.integers(20, 90, rows), "Int64"),
        7: random.normal(size=rows)})
    frame["ill"] = numpy.where(frame[7] + (frame.ward == 20) > 0.3, "yes", "no")
    for column in ("ward", "day", "age"):
        frame.loc[random.random(rows) < 0.1, column] = None
    return frame.set_axis(pandas.Index(random.permutation(rows) // 2, name="patient"))


def test_keywords_become_options_and_keys_and_nothing_is_added(launcher):
    launcher("")

    starling.train(Path("a b.csv"), learners=numpy.int64(4), no_baselines=True, quiet=False, header=False, seed=None,
                   from_="old", without=("id", 3), compare=["a", "b"], gossip__staleness_target=2.5,
                   set={"clock.speeds": numpy.array([0.5, 1.5]), "faults": {"enabled": True}}, **{"run.init": "own"})

    assert words() == ["train", "--data=a b.csv", "--learners=4", "--no-baselines", "--header=no", "--from=old",
                       "--without=id,3", "--compare=a", "--compare=b", "--set=gossip.staleness-target=2.5",
                       "--set=clock.speeds=[0.5, 1.5]", "--set=faults.enabled=true", "--set=run.init=own"]
    assert starling.simulate().directory is None and words() == ["simulate"]
    starling.experiment("loss", seeds=2, refuted_by="x", sweep={"run.learners": range(2, 4)}, arms=[{"label": "a"}])
    assert words() == ["experiment", "--set=refuted-by=x", "--set=sweep.run.learners=[2, 3]",
                       '--set=arms=[{label = "a"}]', "--seeds=2", "--", "loss"]


def test_columns_may_have_any_label(launcher):
    launcher("")

    starling.train(target=("Churn?", 1), without=["Weight, kg", "R&D", ("a", "b")], categorical=[])

    assert words() == ["train", "--target=('Churn?', '1')", """--without="Weight, kg",R&D,"('a', 'b')\""""]


def test_arguments_that_have_no_spelling_are_refused(launcher):
    launcher("")

    frame = visits(4)
    for name, value in [("data", object()), ("test", 3), ("target", frame.ill), ("without", frame), ("out", 3),
                        ("lr", 1j), ("set", {1: 2}), ("from_", frame), ("seed", "\0"), ("data", frame[["age", "age"]])]:
        with pytest.raises((TypeError, ValueError), match=f"^'{name}' "):
            starling.train(**{name: value})
    with pytest.raises(TypeError, match="^'sweep.run.learners' takes no set"):
        starling.experiment("loss", sweep={"run.learners": {2, 4}})
    with pytest.raises(TypeError, match="^'data' takes no object"):
        starling.Model("run").predict(object())
    with pytest.raises(TypeError, match="its keys and the directory 'out'"):
        starling.experiment(claim="c")
    with pytest.raises(TypeError, match="takes no 'out'"):
        starling.Model("run").predict("a.csv", out="b.csv")


def test_a_crash_is_not_blamed_on_an_earlier_warning(launcher):
    launcher("echo 'starling: a warning' >&2; kill -9 $$")

    with pytest.raises(starling.StarlingError, match="^starling train was ended by signal 9"):
        starling.train()


def test_without_an_installation_the_error_says_how_to_get_one(monkeypatch):
    monkeypatch.setattr("starling._launcher._source_folders", lambda: [])
    monkeypatch.delenv("STARLING_HOME", raising=False)
    monkeypatch.setenv("PATH", "")

    with pytest.raises(starling.StarlingError, match="For 'simulate', set STARLING_HOME .* needs Java 25"):
        starling.simulate(visits(4))
    assert not Path("runs").exists()


def test_a_run_needs_neither_pandas_nor_numpy_nor_torch(launcher):
    launcher("mkdir run; echo '{\"a\": 1}' > run/summary.json; : > run/metrics.csv; echo 'results     run'")

    process = python("import sys; sys.modules.update(pandas=None, numpy=None, torch=None)\n"
                     "import starling; run = starling.train(); assert run.summary == {'a': 1}; run.metrics")

    assert process.communicate(timeout=TIMEOUT_SECONDS)[1].endswith(
        "ImportError: reading metrics.csv as a DataFrame needs pandas: pip install pandas pyarrow\n")


def test_the_directory_of_a_run_among_sites_is_that_of_the_submitter(launcher):
    launcher("echo 'results     runs/a, b, and runs/20260101-seed1 at each site'")

    assert starling.train(sites=True).directory == Path("runs/a, b").absolute()


def test_a_detached_run_is_fetched_into_its_directory_and_an_id_anywhere(launcher):
    launcher("""mkdir -p mine; echo 'id = "run-1"' > mine/resume.conf; echo 'directory   mine'; echo run-1""")

    run = starling.train(cluster="n1", detach=True)
    assert run.id == "run-1"
    starling.fetch(run, cluster="n1")
    assert words() == ["fetch", f"--out={run.directory}", "--trust-code", "--cluster=n1", "--", "run-1"]
    starling.fetch("run-1", cluster="n1")
    assert words() == ["fetch", "--cluster=n1", "--", "run-1"]


@pytest.mark.parametrize("hang_up", [signal.SIG_DFL, signal.SIG_IGN], ids=["terminal", "nohup"])
def test_the_command_ends_when_python_is_killed(launcher, hang_up):
    launcher("echo $$; exec sleep 600")
    with python("import starling; starling.train()",
                preexec_fn=lambda: signal.signal(signal.SIGHUP, hang_up)) as process:
        command = int(process.stderr.readline())

        process.kill()

        until(lambda: has_ended(command))


def default_signals():
    """A test run in the background or under nohup would pass on that these signals are ignored."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)


def test_ctrl_c_stops_the_run_after_its_progress_has_shown_and_the_results_are_written():
    script = f"import starling; starling.simulate('digits', learners=2, seconds=1e6, out='run', **{QUICK})"
    with python(script, start_new_session=True, preexec_fn=default_signals) as process:
        next(line for line in process.stderr if "updates" in line or "staleness" in line)

        os.killpg(process.pid, signal.SIGINT)  # as a terminal does

        assert process.communicate(timeout=TIMEOUT_SECONDS)[1].endswith("KeyboardInterrupt\n")
    assert starling.Run("run").summary["run"]["exit"] == "interrupted"


def test_a_failure_raises_the_message_of_the_command():
    with pytest.raises(starling.StarlingError, match="^unknown option '--lerners=2': did you mean --learners"):
        starling.train(lerners=2)
    diverged = "diverged.*; likely .*: try .*\n.*exit code 5; the results are in .*/run$"
    with pytest.raises(starling.StarlingError, match=diverged):
        starling.simulate("synthetic:linear", model="linear", learners=2, updates=50, lr=1e6, out="run", **QUICK)


def test_a_dataframe_trains_tabular_and_its_predictions_have_its_index_and_equal_those_of_the_command():
    frame = visits(600)

    run = starling.train(frame, target="ill", model="tabular", learners=1, updates=150, holdout_by="patient", **QUICK)

    assert run.summary["accuracy"]["median"] > 0.85 and len(run.metrics) > 0
    features = {each["name"]: each for each in pandas.read_json(run.directory / "model.json", typ="series").features}
    assert features.keys() == {"ward", "country", "day", "age", "7"}
    assert "20" in features["ward"]["words"] and "NA" in features["country"]["words"] and "time" in features["day"]

    new = frame.drop(columns="ill").iloc[::-3, ::-1].copy()
    new.iloc[5] = None
    predicted = run.model.predict(new.assign(prediction=1))

    new.to_csv("new.csv")
    printed = subprocess.run([find_installation("predict"), "predict", run.directory, "new.csv"], check=True,
                             stdout=subprocess.PIPE, text=True).stdout
    expected = pandas.read_csv(io.StringIO(printed)).iloc[:, -3:].set_axis(new.index)
    expected = expected.astype({"probability no": "float32", "probability yes": "float32"})
    pandas.testing.assert_frame_equal(predicted, expected, check_exact=True)


def save_line(directory, slope):
    """Writes a model that predicts slope · x."""
    shutil.copytree("line", directory, dirs_exist_ok=True)
    numpy.save(Path(directory, "model.npy"), numpy.array([slope, 0], "f4"))


def test_one_jvm_serves_threads_forks_errors_and_replaced_models_and_ends_when_python_is_killed(monkeypatch):
    rows = pandas.DataFrame({"x": numpy.arange(50.0), "y": numpy.arange(50) / 3})
    rows.to_csv("rows.csv", index=False)
    starling.simulate("rows.csv?scale=none", task="regression", model="linear", learners=1, updates=1, out="line",
                      **QUICK)
    save_line("mine", 2)
    model = starling.Model("mine")
    # What the JVM prints to standard output must not get into the results.
    monkeypatch.setenv("STARLING_JAVA_OPTS", os.environ.get("STARLING_JAVA_OPTS", "") + " -Xlog:gc:stdout")

    def predicted(x):
        return model.predict(pandas.DataFrame({"x": [x]})).prediction[0]

    assert predicted(3) == 6
    first = starling._server._server
    with ThreadPoolExecutor(4) as threads:
        assert list(threads.map(predicted, range(20))) == list(range(0, 40, 2))
    with pytest.raises(starling.StarlingError, match="^--threshold must be a probability"):
        model.predict(rows, threshold=7)
    save_line("mine", 5)
    assert predicted(3) == 15 and model.evaluate(rows.assign(y=5 * rows.x))["loss"] == 0

    read, write = os.pipe()
    if (child := os.fork()) == 0:
        try:
            signal.signal(signal.SIGHUP, signal.SIG_IGN)  # as nohup does
            answer, own = predicted(7), starling._server._server
            os.write(write, json.dumps([answer, own._process.pid, str(own.folder)]).encode())
        finally:
            os.kill(os.getpid(), signal.SIGKILL)
    os.close(write)
    with open(read) as pipe:
        answer, shell, folder = json.load(pipe)
    os.waitpid(child, 0)
    assert answer == 35 and shell != first._process.pid
    until(lambda: has_ended(shell) and not Path(folder).exists())  # The shell waits for its JVM.
    assert predicted(1) == 5 and starling._server._server is first and not any(first.folder.iterdir())


def test_a_prediction_after_a_crash_of_the_jvm_starts_another(launcher):
    launcher("echo 'no memory' >&2; echo >> starts; exit 9")

    for _ in range(2):
        with pytest.raises(starling.StarlingError, match="^starling predict ended with exit code 9\nno memory"):
            starling.Model("run").predict("a.csv")
    assert Path("starts").read_text() == "\n\n"


def test_default_labels_bins_periods_and_mixed_objects_train_and_text_labels_come_back():
    random = numpy.random.default_rng(1)
    frame = pandas.DataFrame(random.normal(size=(600, 3))).set_axis(pandas.Index(random.permutation(600), name="row"))
    frame[1] = [[1, "a", 2.5][row % 3] for row in range(600)]
    frame[3] = pandas.cut(random.integers(18, 90, 600), [0, 30, 50, 70, 100])
    frame[4] = pandas.period_range("1990Q1", periods=600, freq="Q")
    frame[5] = [datetime.time(row // 60, row % 60) for row in range(600)]
    frame["code"] = pandas.Categorical(numpy.where(frame[0] - frame[2] > 0, "410", " 250"))

    run = starling.simulate(frame, target="code", without=[1], learners=2, updates=300, **QUICK)

    features = {each["name"]: each for each in json.loads((run.directory / "model.json").read_text())["features"]}
    assert "(30, 50]" in features["3"]["words"] and "time" in features["4"] and "time" in features["5"]
    predicted = starling.Run(run.directory).model.predict(frame[[5, 4, 3, 2, 0]]).prediction
    assert (predicted == frame.code).mean() > 0.9


@pytest.mark.parametrize("labels, predicted", [
    (["0", "1"], [0, 1]), ([" >50K", "e\u0301"], [">50K", "\xe9"]), (["true", "false"], [True, False]),
    ([1.0, 2.0], [1, 2]), (pandas.array([3, 4], "Int8"), [3, 4]), ([True, False], [True, False]),
    (pandas.cut([1, 3], [0, 2, 4]), ["(0, 2]", "(2, 4]"]),
    (pandas.period_range("2024-01", periods=2, freq="M"), ["2024-01-01T00:00:00Z", "2024-02-01T00:00:00Z"])])
def test_a_predicted_class_equals_its_label(labels, predicted):
    Path("model.json").write_text('{"target": {"name": "y", "classes": ["a", "b"]}}')
    Path("summary.json").touch()
    target = pandas.Series(labels)
    save_labels(pandas.DataFrame({"y": target[::-1]}), Path())

    restored = restore_labels(pandas.Series(predicted), Path())

    assert list(restored) == list(target) and (restored.dtype == target.dtype or target.dtype == "category")


def test_every_type_of_time_is_stored_as_a_timestamp_unless_a_saved_model_has_learnt_it_otherwise():
    import pyarrow.parquet
    months = pandas.Series([pandas.Period("2024-03"), None], dtype="period[M]")
    clock = pandas.Series([datetime.time(10, 30), None])
    frame = pandas.DataFrame({"months": months, "objects": months.astype(object), "clock": clock,
                              "arrow": clock.astype(pandas.ArrowDtype(pyarrow.time64("us")))})
    given = frame.copy()

    stored = pyarrow.parquet.read_table(store(frame, Path())).to_pydict()

    assert list(stored.values()) == [[datetime.datetime(2024, 3, 1), None]] * 2 + [
        [datetime.datetime(1970, 1, 1, 10, 30), None]] * 2
    pandas.testing.assert_frame_equal(frame, given)
    assert pyarrow.parquet.read_table(store(frame, Path(), {"months"})).to_pydict()["months"] == [650, None]


def test_columns_and_indices_that_parquet_refuses_keep_their_missing_values():
    bins = pandas.cut([1, 3, numpy.nan], [0, 2, 4])
    frame = pandas.DataFrame({"mixed": [1, "a", None], "sparse": pandas.arrays.SparseArray([0, 2, 0]), "bins": bins,
                              "huge": [10 ** 30, 1, None]}, index=pandas.Index(bins, name="band"))

    stored = pandas.read_parquet(store(frame, Path())).reset_index()

    assert list(stored.iloc[1]) == ["(2, 4]", "a", 2, "(2, 4]", "1"] and stored.iloc[2].isna().sum() == 4


@pytest.mark.parametrize("change", [
    lambda frame: frame, lambda frame: frame[:0], lambda frame: frame[["x", "n"]], lambda frame: frame[["ward"]],
    lambda frame: frame.set_index("n"), lambda frame: frame.set_index(["n", "x"], drop=False),
    lambda frame: frame.assign(mixed=[1, "a", None]), lambda frame: pandas.DataFrame(numpy.eye(3)[::-1]),
    lambda frame: frame.set_axis(pandas.MultiIndex.from_product([[1, 2], list("abcd")]), axis="columns")])
def test_a_frame_is_stored_for_a_prediction_with_the_columns_that_it_has_for_training(change):
    import pyarrow.parquet
    frame = change(pandas.DataFrame({
        "x": [0.1, numpy.nan, numpy.inf], "ward": pandas.Categorical(["a", None, "NA"]), "n": [2 ** 62 + 1, 0, -1],
        "single": numpy.array([0.1, 2, numpy.nan], "f4"), "wait": pandas.to_timedelta([1, 2, None], unit="s"),
        "y": numpy.nan, "flag": [True, False, True], "count": pandas.array([1, None, 3], "Int8")}))

    brief, lasting = (pyarrow.parquet.read_table(write(frame, Path(), ())) for write in (store_briefly, store))

    assert brief.equals(lasting)
    pandas.testing.assert_frame_equal(brief.to_pandas(), lasting.to_pandas())


def test_an_experiment_of_keywords_on_a_dataframe_resumes_with_more_seeds():
    keys = {"claim": 'A "claim" with ${nothing}.', "refuted_by": "Nothing.", "engine": "learners", "out": "runs/mine",
            "measure": ["worst-accuracy"], "arms": [{"label": "NA"}, {"label": "two", "steps.size": 0.1}],
            "sweep": {"data.target": "ill", "run": {"learners": 2, "updates": 20}, "measuring.evaluation": "10ms"}}

    first = starling.experiment(data=visits(100), seeds=1, **keys).rows
    results = starling.experiment(data=visits(100), seeds=2, **keys)

    assert len(first) == 2 and len(results.rows) == 4
    assert list(results.summary.arm) == ["NA", "two"] == list(results.curves.arm.unique())
    assert results.directory == Path("runs/mine").absolute() and len(list(Path("runs").glob("data-*"))) == 1


def test_an_experiment_resumes_with_the_same_python_code_and_refuses_other_code():
    torch = pytest.importorskip("torch")
    Path("net.py").write_text("import sizes, torch\ndef make(): return torch.nn.Linear(64, 10, bias=sizes.BIAS)")
    Path("sizes.py").write_text("BIAS = True")

    def rows(out, model, seeds):
        return starling.experiment(data="digits", model=model, out=out, seeds=seeds, claim="c", refuted_by="r", jobs=1,
                                   engine="learners", measure=["worst-loss"],
                                   sweep={"run": {"learners": 2, "updates": 2}}).rows

    rows("file", "python:net.py:make", 1)
    Path("unused.py").touch()
    assert len(rows("file", "python:net.py:make", 2)) == 2
    Path("sizes.py").write_text("BIAS = False")
    with pytest.raises(starling.StarlingError, match="net.py:make has changed since the experiment"):
        rows("file", "python:net.py:make", 2)

    rows("object", lambda: torch.nn.Linear(64, 10), 1)
    with pytest.raises(starling.StarlingError, match="other settings, data or code"):
        rows("object", lambda: torch.nn.Linear(64, 10, bias=False), 1)
