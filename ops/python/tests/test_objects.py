"""Modules, losses, arrays, Datasets and partitions as arguments: the files that workers read, and whole runs."""
import inspect
import json
import os
import pickle
import random
import signal
import subprocess
import sys
import tracemalloc
from pathlib import Path

import numpy
import pytest
from support import TIMEOUT_SECONDS, until

import starling
from starling._frames import store
from starling._objects import Objects
from starling._results import untimed

torch = pytest.importorskip("torch")
pandas = pytest.importorskip("pandas")
pytest.importorskip("pyarrow")
pytest.importorskip("cloudpickle")
nn = torch.nn

SOURCE = Path(__file__).parents[1]
QUICK = {"no_baselines": True, "output__report": False}


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    torch.manual_seed(1)


class Noisy(torch.utils.data.Dataset):
    """Sequences whose sign is their class, with noise from each of the three global generators."""

    def __init__(self, count):
        self.values = torch.randn(count, 5, 2, dtype=torch.float64) / 4 + torch.arange(count).view(-1, 1, 1) % 2 - 0.5

    def __len__(self):
        return len(self.values)

    def __getitem__(self, index):
        noise = torch.randn(5, 2) + numpy.random.normal() + random.gauss(0, 1)
        return self.values[index] + noise / 20, ("low", "high")[index % 2]


class Net(nn.Module):
    def __init__(self):
        super().__init__()
        self.gru = nn.GRU(2, 4, batch_first=True)
        self.head = nn.Sequential(nn.BatchNorm1d(4), nn.Dropout(0.1), nn.Linear(4, 2))

    def forward(self, x):
        return self.head(self.gru(x)[1][0])


def stored(**arguments):
    return Objects({"model": Net, **arguments}, Path("files")).arguments


def batch(source, *rows):
    from starling_worker.dataset import Samples
    return Samples(source.removeprefix("dataset:"), False, []).batch(
        torch.tensor(rows), torch.zeros(len(rows)), None, None).inputs


def python(*arguments, **variables):
    return subprocess.check_output([sys.executable, "-B", *arguments], text=True, timeout=TIMEOUT_SECONDS,
                                   env={**os.environ, "PYTHONPATH": str(SOURCE), **variables})


@pytest.mark.parametrize("inputs", [
    numpy.arange(6000).reshape(6, 10, 100) + 2 ** 40, numpy.arange(12, dtype=">u1").reshape(2, 6).T,
    numpy.linspace(0, 1, 12)[::2], numpy.arange(6, dtype=">i4"), torch.arange(6.0).view(6, 1).expand(6, 2000),
    torch.arange(24).view(6, 2, 2).bfloat16(), torch.arange(6) > 2, torch.ones(6, 3, requires_grad=True) * 2],
    ids=lambda inputs: f"{inputs.dtype}{tuple(inputs.shape)}")
def test_a_batch_has_the_shape_and_the_values_of_the_arrays_and_floats_become_float32(inputs):
    source = stored(data=(inputs[:4], [0, 1, 0, 1]), test=(inputs[4:], [1, 0]))["data"]

    for rows in ([3, 0, 3], [5]):
        found, = batch(source, *rows)
        expected = torch.tensor(inputs[rows].tolist())
        assert found.tolist() == expected.tolist() and found.is_floating_point() == expected.is_floating_point()
        assert found.dtype == torch.float32 or not found.is_floating_point()


def test_all_values_of_a_sample_but_the_last_are_arguments_of_the_module():
    ids, mask, labels = torch.arange(8).view(4, 2), torch.eye(4) > 0, torch.arange(4) % 2
    whole = torch.utils.data.TensorDataset(ids, mask, labels)

    for data in (whole, torch.utils.data.Subset(whole, range(4)), list(whole), (ids, mask, labels)):
        assert [each.tolist() for each in batch(stored(data=data)["data"], 2)] == [[[4, 5]], mask[2:3].tolist()]


@pytest.mark.parametrize("labels, task, classes", [
    ([0, 3, 1], None, [0, 1, 2, 3]), ([-1, 1, 1], None, [-1, 1]), ([True, True, True], None, [False, True]),
    (pandas.Series(["b", "a", "b"]), None, ["a", "b"]), ([0.0, 1.0, 1.0], None, []), ([0, 3, 1], "regression", []),
    ([0.0, 1.0, 1.0], "classification", [0, 1]), (torch.tensor([[1], [0], [1]]), None, [0, 1])])
def test_the_type_of_the_labels_decides_the_task(labels, task, classes):
    assert Objects({"data": (numpy.ones(3), labels), "model": Net, "task": task}, Path("files")).classes == classes


def test_a_large_array_is_written_without_a_copy_and_only_once():
    data = (numpy.ones((100, 100_000), "f4"), numpy.arange(100) % 2)
    stored(data=(data[0][:3], data[1][:3]))  # imports
    tracemalloc.start()
    file = Path(stored(data=data, test=data)["data"].removeprefix("dataset:"))
    peak_bytes = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    written = file.stat()

    assert peak_bytes < data[0].nbytes / 10 and data[0].nbytes < written.st_size < 1.1 * data[0].nbytes
    assert stored(data=data, test=data)["data"].endswith(file.name) and file.stat().st_ino == written.st_ino


def test_copies_of_data_and_code_are_private_whatever_the_umask():
    former = os.umask(0)
    try:
        stored(data=PAIR)
        store(pandas.DataFrame({"y": [1]}), Path("files"))
    finally:
        os.umask(former)

    assert [file.stat().st_mode & 0o777 for file in Path("files").iterdir()] == [0o600] * 3


def own_loss(data, loss):
    """Returns the loss of a worker for the outputs [[0], [1], [2]]."""
    from starling_worker.dataset import Samples
    from starling_worker.instance import Instance, Recipe
    from starling_worker.objective import Objective
    recipe, output = Recipe("model", "loss", 2, 0, None), torch.arange(3.0, requires_grad=True).view(3, 1)
    objective = Objective(recipe, Instance(recipe, {"model": nn.Linear(2, 1), "loss": loss}.get, 0))
    samples = Samples(stored(data=data, loss=loss)["data"].removeprefix("dataset:"), True, [])
    try:
        return str(objective.loss(output, output, samples.batch(torch.arange(3), torch.arange(3.0), None, None),
                                  False).item())
    except ValueError as error:
        return str(error)


def test_an_own_loss_gets_the_target_in_the_users_shape_and_may_not_pair_it_with_all_outputs():
    x, y = torch.ones(3, 2), torch.arange(3.0)

    # The second term pairs outputs, and targets, among themselves.
    assert own_loss((x, y), lambda output, target: ((output.squeeze() - target) ** 2).mean() + (
        (output - output.squeeze()) - (target[:, None] - target)).abs().sum()) == "0.0"
    assert "to all pairs of samples. The target has the shape [3, 1]" in own_loss(
        list(zip(x, y[:, None])), lambda output, target: ((output.squeeze() - target) ** 2).mean())


def test_reading_a_dataset_leaves_the_callers_generators_alone():
    data = Noisy(4)
    states = random.getstate(), numpy.random.get_state()[1].tolist(), torch.get_rng_state().tolist()

    stored(data=data)

    assert states == (random.getstate(), numpy.random.get_state()[1].tolist(), torch.get_rng_state().tolist())


PAIR = (numpy.ones((3, 2)), [0, 1, 0])


@pytest.mark.parametrize("name, arguments", [
    ("data", {"data": numpy.ones((3, 2)), "model": "mlp:4"}), ("data", {"data": (numpy.ones(3), [0, 1])}),
    ("data", {"data": (numpy.ones(3), numpy.eye(3)), "task": "classification"}),
    ("data", {"data": (numpy.ones(0), [])}),
    ("data", {"data": (numpy.ones(2), [1.0, numpy.nan])}), ("data", {"data": (numpy.ones(2), ["a", numpy.nan])}),
    ("data", {"data": (numpy.ones(2), [0, 10 ** 9])}), ("data", {"data": torch.utils.data.DataLoader([1])}),
    ("data", {"data": torch.utils.data.ChainDataset([])}),
    (r"data\[0\]", {"data": torch.utils.data.Subset([1], [0]), "task": "regression"}),
    ("data", {"data": Noisy(3), "model": "mlp:4"}), ("test", {"data": PAIR, "test": "test.csv"}),
    ("test", {"data": PAIR, "test": Noisy(2)}), ("validation", {"data": "digits", "validation": PAIR}),
    ("task", {"data": PAIR, "task": "ranking"}), ("model", {"model": 3}), ("model", {"model": {"a": 1}.keys()}),
    ("model", {"model": lambda values=(each for each in ()): None}), ("loss", {"loss": 3}), ("loss", {"loss": "l1"}),
    ("loss", {"model": "mlp:4", "loss": nn.L1Loss()}), ("loss", {"model": "python:a.py:b", "loss": nn.L1Loss()}),
    ("device", {"device": "cpu&loss=a"}), ("algorithm", {"algorithm": Net}), ("split", {"split": [0, 1]}),
    ("split", {"split": [[0.5]]}), ("split", {"split": [numpy.ones(2) > 0]}), ("split", {"split": []})])
def test_a_wrong_argument_is_named(name, arguments):
    with pytest.raises((TypeError, ValueError), match=f"'{name}'"):
        stored(**arguments)


def test_partitions_may_be_any_lists_of_indices_also_in_a_sweep():
    def read(split):
        return json.loads(Path(split.removeprefix("file:")).read_text())

    for split in ([[0, 2], range(1, 4, 2)], torch.tensor([[0, 2], [1, 3]]), {1: numpy.array([1, 3]), 0: (0, 2)},
                  {"10": [1, 3], "9": [0, 2]}, {"c9": [1, 3], "c10": [0, 2]}):
        assert read(stored(split=split)["split"]) == [[0, 2], [1, 3]]
        name, file = stored(sweep={"data": {"split": ["iid", split]}})["sweep"]["data"]["split"]
        assert name == "iid" and read(file) == [[0, 2], [1, 3]]


def test_code_is_named_by_its_content_and_loads_without_cloudpickle_or_the_users_modules():
    Path("parts").mkdir()
    Path("parts/__init__.py").write_text("from . import sizes\n")
    Path("parts/sizes.py").write_text("import parts\nWIDTH = 3\ndef width(): return parts.sizes.WIDTH\n")
    Path("script.py").write_text("""
import pathlib, torch, parts, starling._objects
KNOWN = {'relu', 'gelu', 'tanh', 'silu', 'elu'}
class Tied(torch.nn.Module):
    def __init__(self):
        super(Tied, self).__init__()
        self.a, self.b = (torch.nn.Linear(parts.sizes.width(), 3).requires_grad_(False) for _ in "ab")
        self.b.weight = self.a.weight
        assert 'relu' in {'relu', 'gelu', 'tanh', 'silu', 'elu'} & KNOWN
        for name in 'uvwxyz':
            self.register_buffer(name, torch.tensor(True), persistent=False)
def name():
    torch.manual_seed(1)
    return starling._objects.Objects({"model": Tied()}, pathlib.Path("files")).arguments["model"]
print(name())
parts.sizes.WIDTH = 4
print(name())
""")
    first, changed = python("script.py", PYTHONHASHSEED="1").split()
    assert python("script.py", PYTHONHASHSEED="2").split() == [first, changed] and first != changed

    python("-I", "-B", "-c", f"""
import pickle, sys
class Absent:
    def find_spec(self, name, path, target=None):
        if name.startswith(("cloudpickle", "parts", "starling")): raise ModuleNotFoundError(name)
sys.meta_path.insert(0, Absent())
module = pickle.load(open({first.split(':')[1]!r}, "rb"))["Tied"]
assert module.a.weight is module.b.weight and not module.a.weight.requires_grad and type(module)().a.in_features == 3
assert module.z and 'z' not in module.state_dict()
""")


def test_a_pickled_module_keeps_the_hooks_of_its_tensors_and_their_shared_memory():
    module = nn.Sequential(nn.Linear(3, 2), nn.Linear(2, 3))
    module[0].weight = nn.Parameter(module[1].weight.t())
    module.row, module.view = module[1].weight.detach()[1], module[1].weight.t()
    bias = module[1].bias
    bias.note = "kept"
    bias.register_hook(lambda gradient: gradient * torch.tensor([1, 0, 1]))
    bias.register_post_accumulate_grad_hook(lambda _: setattr(bias, "grad", bias.grad * 2))

    copy = pickle.loads(Path(stored(model=module)["model"].split(":")[1]).read_bytes())["Sequential"]
    copy(torch.ones(3)).sum().backward()
    copy[1].weight.data += 1

    assert copy[1].bias.grad.tolist() == [2, 0, 2] and copy[1].bias.note == "kept"
    assert torch.equal(copy[0].weight, module[0].weight + 1) and torch.equal(copy.row, module.row + 1)
    assert torch.equal(copy.view, copy[0].weight) and copy.view.requires_grad


def test_a_worker_reloads_a_changed_neighbour_that_a_function_imports():
    Path("net.py").write_text("def make():\n    import sizes\n    return sizes.WIDTH\n")
    assert python("-c", """
import os, pathlib
from starling_worker import code
for width in (1, 20):
    pathlib.Path("sizes.py").write_text(f"WIDTH = {width}")
    os.utime("sizes.py", (2 ** 32, 2 ** 32))  # The clock of a file system is coarse.
    print(code.load("net.py", "make")())
""").split() == ["1", "20"]


def test_the_code_of_a_notebook_keeps_its_name_when_the_kernel_restarts():
    def name(kernel):
        cell = {"__name__": "__main__"}
        exec(compile("def make(): return lambda: 1", f"/tmp/ipykernel_{kernel}/123.py", "exec"), cell)
        return stored(model=cell["make"])["model"]

    assert name(4711) == name(4712)


def test_a_function_gets_the_size_of_a_sample_as_features():
    model = stored(data=Noisy(2), model=lambda features, classes: (features, classes))["model"]

    make = pickle.loads(Path(model.split(":")[1]).read_bytes())["lambda"]
    assert list(inspect.signature(make).parameters) == ["classes"] and make(classes=2) == (10, 2)


def test_a_temporary_folder_vanishes_when_python_is_killed():
    script = ("import os, pathlib, starling._files\n"
              "with starling._files.temporary_folder(pathlib.Path()) as folder:\n"
              "    (folder / 'half').touch(); print(folder, flush=True); os.killpg(0, 9)")
    killed = subprocess.run([sys.executable, "-B", "-c", script], env={**os.environ, "PYTHONPATH": str(SOURCE)},
                            start_new_session=True, stdout=subprocess.PIPE, text=True)

    assert killed.returncode == -signal.SIGKILL and killed.stdout.startswith(os.getcwd())
    until(lambda: not os.listdir())


def test_a_file_that_trains_while_a_worker_loads_it_is_told_to_guard_the_call(monkeypatch):
    monkeypatch.setenv("STARLING_WORKER", "1")

    with pytest.raises(starling.StarlingError, match="if __name__ == '__main__'"):
        starling.simulate()


def test_a_dataset_with_random_transforms_repeats_to_the_bit_and_its_result_goes_back_to_pytorch():
    data, test = Noisy(120), Noisy(40)
    options = {"model": Net, "test": test, "validation": test, "split": [range(0, 50), range(50, 120)], "updates": 40,
               "optimizer": "adam", "lr": 0.05, **QUICK}

    run, again = starling.simulate(data, **options), starling.simulate(data, **{**options, "output__report": True})

    assert (run.directory / "model.npy").read_bytes() == (again.directory / "model.npy").read_bytes()
    assert [line.split()[:2] for line in (run.directory / "split.txt").read_text().splitlines()
            if line.split()[:1] in (["0"], ["1"])] == [["0", "50"], ["1", "70"]]
    assert (again.directory / "report.html").exists()
    net = Net().eval()
    net.load_state_dict(run.model.state_dict())
    predicted = run.model.predict(test.values)
    numpy.testing.assert_allclose(predicted[["probability high", "probability low"]],
                                  net(test.values.float()).softmax(1).detach(), atol=1e-5)
    assert list(predicted.prediction) == ["low", "high"] * 20

    # The run's data are a pickle too, so that naming the model's code is not enough to open them.
    with pytest.raises(starling.StarlingError, match="--trust-code"):
        starling.Run(run.directory).model.evaluate(model=Net)
    scores = starling.Run(run.directory).model.evaluate((test.values[:9:2], ["high"] * 5), model=Net)
    assert (scores["samples"], scores["accuracy"]) == (5, 0)


def test_a_passed_module_is_the_start_of_sgd_on_the_own_loss_and_from_continues_it():
    x = torch.randn(8, 3)
    data, module = (x, 100 + x.sum(1)), nn.Sequential(nn.Linear(3, 1), nn.Flatten(0))
    # Each batch is the whole training set.
    options = {"model": module, "loss": nn.L1Loss(), "test": data, "validation": data, "learners": 1, "batch": 8,
               "algorithm": "gossip", "optimizer": "sgd", "lr": 0.1, "step_schedule": "constant", "updates": 3, **QUICK}

    first = starling.simulate(data, **options)
    second = starling.train(data, from_=first.directory, **options)

    optimizer = torch.optim.SGD(module.parameters(), lr=0.1)
    for run in (first, second):
        for _ in range(3):
            optimizer.zero_grad()
            nn.L1Loss()(module(x), data[1]).backward()
            optimizer.step()
        torch.testing.assert_close(dict(run.model.state_dict()), dict(module.state_dict()), atol=1e-5, rtol=0)


@pytest.mark.parametrize("make", [torch.optim.RMSprop, lambda params, lr: torch.optim.Adagrad(params, lr)])
def test_a_class_or_a_function_as_the_optimizer_takes_the_steps_at_the_stated_rate(make):
    x = torch.randn(8, 3)
    data, module = (x, x.sum(1)), nn.Sequential(nn.Linear(3, 1), nn.Flatten(0))

    run = starling.simulate(data, model=module, loss=nn.MSELoss(), optimizer=make, lr=0.02, test=data, validation=data,
                            learners=1, batch=8, updates=3, **QUICK)

    optimizer = make(module.parameters(), lr=0.02)
    for _ in range(3):
        optimizer.zero_grad()
        nn.MSELoss()(module(x), data[1]).backward()
        optimizer.step()
    torch.testing.assert_close(dict(run.model.state_dict()), dict(module.state_dict()), atol=1e-5, rtol=0)


def test_an_exception_in_the_users_code_reaches_the_caller_with_its_traceback():
    def broken_loss(outputs, targets):
        raise KeyError("no such key")

    with pytest.raises(starling.StarlingError, match='(?s)in broken_loss\n +raise KeyError.*KeyError: .no such key'):
        starling.simulate(Noisy(20), model=Net, loss=broken_loss, learners=2, **QUICK)


def test_no_validation_set_is_an_option_and_no_data(tmp_path):
    data = (numpy.zeros((8, 2), "float32"), numpy.arange(8) % 2)
    assert Objects({"data": data, "model": "python:m.py:net", "validation": "none"}, tmp_path).arguments[
        "validation"] == "none"


def test_arrays_train_a_built_in_model_as_a_table():
    x = numpy.random.default_rng(1).normal(size=(200, 2, 2))

    run = starling.simulate((x, x[:, 1, 0] > 0), model="logistic", learners=1, updates=200, **QUICK)

    assert list(run.model.predict(numpy.array([[[0, 0], [2, 0]], [[0, 0], [-2, 0]]])).prediction) == [True, False]


def test_a_personal_model_takes_columns_by_the_names_of_its_site() -> None:
    saved = {"features": [{"name": "age"}, {"name": "dose"}], "mapping": {"age": {"from": "Alter"}}}
    assert untimed(saved) == {"Alter", "dose"}
