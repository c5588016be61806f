"""The labels of Python data: their classes, what a loss gets, and how a worker notices other samples."""
import json
from pathlib import Path

import numpy
import pytest

import starling
from starling._objects import Objects

torch = pytest.importorskip("torch")
pytest.importorskip("cloudpickle")
nn, functional = torch.nn, torch.nn.functional

QUICK = {"learners": 2, "updates": 60, "lr": 0.2, "no_baselines": True, "output__report": False}


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    torch.manual_seed(1)


def stored(data, **arguments):
    return Objects({"data": data, "model": nn.Identity, **arguments}, Path("files"))


def batch_of(objects, *rows):
    """Returns a worker's batch. Its targets are 7, unless it takes them from the samples."""
    from starling_worker.dataset import Samples
    samples = Samples(objects.arguments["data"].removeprefix("dataset:"), True, list(map(str, objects.classes)))
    return samples.batch(torch.tensor(rows), torch.full((len(rows),), 7.0), None, None)


def hinge(output, target):
    return (1 - output.squeeze(1) * target).relu().mean()


def penalized(output, target, model):
    return model.head.weight.square().sum() + functional.cross_entropy(output, target, ignore_index=-1)


def masked(output, target):
    return (functional.cross_entropy(output, target.clamp(min=0), reduction="none") * (target >= 0)).mean()


def gathered(output, target):
    return -output.log_softmax(1).gather(1, target[:, None]).mean()


@pytest.mark.parametrize("as_dataset", [False, True])
@pytest.mark.parametrize("labels, loss, classes, given", [
    ([0.0, 1.0, 1.0], nn.BCEWithLogitsLoss(), [0, 1], [0, 1, 1]),
    ([0.25, 0.75, 1.0], nn.BCELoss(), [0, 1], [0.25, 0.75, 1]),
    ([-1.0, 1.0, 1.0], nn.SoftMarginLoss(), [-1, 1], [-1, 1, 1]),
    ([0.0, 2.0, 1.0], lambda output, target: functional.cross_entropy(output, target.long()), [0, 1, 2], None),
    ([0.0, 1.0, 1.0], nn.MSELoss(), [], None),
    ([0.0, 2.0, 5.0], lambda output, target: functional.binary_cross_entropy(output, (target > 0).float()), [], None),
    ([-1, 1, 1], hinge, [-1, 1], [-1, 1, 1]),
    ([0.0, 1.0, 1.0], lambda output, target: nn.BCELoss()(output["p"], target), [0, 1], [0, 1, 1]),
    ([0, -1, 1], lambda output, target: nn.NLLLoss()(output.logits[target >= 0], target[target >= 0]), [0, 1],
     [0, -1, 1]),
    ([0, -100, 2], nn.CrossEntropyLoss(), [0, 1, 2], [0, -100, 2]),
    ([0, -100, 2], None, [0, 1, 2], [0, -100, 2]),
    ([0, -1, 1], masked, [0, 1], [0, -1, 1]),
    ([0, -1, 1], lambda output, target: functional.cross_entropy(output, target % 3), [-1, 0, 1], [0, -1, 1]),
    ([0, 255, 1], nn.CrossEntropyLoss(ignore_index=255), [0, 1], [0, 255, 1]),
    ([0, -1, 1], penalized, [0, 1], [0, -1, 1])])
def test_the_loss_decides_on_the_classes_and_on_the_labels_that_it_is_given(labels, loss, classes, given, as_dataset):
    inputs = torch.ones(3, 2)
    objects = stored(list(zip(inputs, labels)) if as_dataset else (inputs, labels), loss=loss)

    found = batch_of(objects, 0, 1, 2).labels

    assert objects.classes == classes and (found if found is None else found.tolist()) == given


@pytest.mark.parametrize("loss, outputs, expected", [
    (hinge, 1, [-1, 1, 1]), (nn.SoftMarginLoss(), 1, [-1, 1, 1]), (nn.BCEWithLogitsLoss(), 1, [0, 1, 1]),
    (nn.CrossEntropyLoss(), 2, [0, 1, 1]), (gathered, 2, [0, 1, 1]),
    (lambda output, target: -output[torch.arange(3), target].mean(), 2, [0, 1, 1]),
    (lambda output, target: (output * functional.one_hot(target, 2)).mean(), 2, [0, 1, 1]),
    (lambda output, target: gathered(output, (target + 1) // 2), 2, [-1, 1, 1]),
    (lambda output, target: functional.softplus(-target * (output[:, 1] - output[:, 0])).mean(), 2, [-1, 1, 1])])
def test_a_loss_gets_negative_labels_unless_it_needs_indices(loss, outputs, expected):
    from starling_worker.instance import Instance, Recipe
    from starling_worker.objective import Objective
    recipe, output = Recipe("model", "loss", 2, 2, None), torch.randn(3, outputs)
    objective = Objective(recipe, Instance(recipe, {"model": nn.Linear(2, 1), "loss": loss}.get, 0))
    objects = stored((torch.ones(3, 2), [-1, 1, 1]), loss=loss)
    shaped = output if loss is hinge else output.squeeze(1)

    objective.loss(shaped, output, batch_of(objects, 1, 2, 2)._replace(targets=torch.ones(3)), False)
    found = objective.loss(shaped, output, batch_of(objects, 0, 1, 2), False)

    assert found == loss(shaped, torch.tensor(expected, dtype=torch.float32 if outputs == 1 else torch.long))


def checked(labels, loss, module=None, **arguments):
    """Runs the check on the first three samples, as for a loss that is named in a file. Returns the replica."""
    from starling_worker.check import Check
    from starling_worker.dataset import Samples
    from starling_worker.instance import Instance, Recipe
    from starling_worker.replica import Replica
    objects = stored((torch.randn(len(labels), 2), labels), model="python:net.py:model", loss="loss", **arguments)
    samples = Samples(objects.arguments["data"].removeprefix("dataset:"), True, list(map(str, objects.classes)))
    recipe = Recipe("model", "loss", 2, len(objects.classes), None)
    load = {"model": module or (lambda outputs: nn.Linear(2, outputs)), "loss": loss}.get
    replica = Replica(recipe, Instance(recipe, load, 0), True, False)
    theta, gradient = torch.zeros(2, sum(part.length for part in replica.tensors.parts))
    replica.bind(theta, gradient)
    replica.tensors.initialise()
    batch = samples.batch(torch.arange(3), torch.tensor(labels[:3]).float(), None, None)
    Check(replica, theta, batch, lambda: Instance(recipe, load, 0)).training(samples)
    return replica


def binary(output, target):
    return functional.binary_cross_entropy_with_logits(output[:, -1], target.float())


@pytest.mark.parametrize("labels, loss, message", [
    ([0.0, 1.0, 1.0], binary, "task='classification'"),
    ([0.25, 0.75, 1.0], binary, "task='classification'"),
    ([0, 1, 1, 255], nn.CrossEntropyLoss(ignore_index=255), "ignores the label 255"),
    ([0, 1, -1], nn.CrossEntropyLoss(ignore_index=-1), "ignores the label -1"),
    ([0, 1, 1, -1], nn.CrossEntropyLoss(ignore_index=-1), "ignores the label -1"),
    ([0, 1, -1], masked, "mark unlabelled samples with -100")])
def test_a_named_loss_is_refused_if_it_takes_the_labels_for_something_else(labels, loss, message):
    from starling_worker import Refusal
    with pytest.raises(Refusal, match=message):
        checked(labels, loss)


@pytest.mark.parametrize("labels, loss, task, classes", [
    ([0.0, 1.0, 1.0], binary, "classification", 2), ([0.25, 0.75, 1.0], binary, "classification", 2),
    ([0.25, 0.75, 1.0], binary, "regression", 0), ([0, 1, -100], masked, None, 2),
    ([0.0, 1.0, 1.0], lambda output, target: functional.mse_loss(output[:, 0], target), None, 0),
    ([1, 2, 2], nn.CrossEntropyLoss(ignore_index=0), None, 3), ([0, 1, 1, -1], nn.CrossEntropyLoss(), None, 3)])
def test_a_named_loss_that_fits_the_labels_is_accepted(labels, loss, task, classes):
    assert checked(labels, loss, task=task).recipe.classes == classes


def test_a_function_as_the_loss_may_only_use_other_parameters_that_are_meant_to_stay():
    from starling_worker import Refusal
    other, scale = nn.Linear(2, 2), torch.ones((), requires_grad=True)

    def loss(output, target):
        return functional.cross_entropy(other(output) * scale * torch.ones(2, requires_grad=True), target)

    with pytest.raises(Refusal, match="would not be trained, Linear.bias"):
        checked([0, 1, 1], loss)
    other.eval()
    with pytest.raises(Refusal, match="would not be trained, a tensor of the shape"):
        checked([0, 1, 1], loss)
    scale.requires_grad_(False)
    checked([0, 1, 1], loss)


def test_a_mixture_of_probabilities_with_a_learnt_share_needs_a_clamp():
    from starling_worker import Refusal

    class Mixture(nn.Linear):
        def __init__(self, bound):
            super().__init__(2, 2)
            self.share, self.bound = nn.Parameter(torch.tensor(0.5)), bound

        def forward(self, x):
            return self.bound(torch.lerp(*super().forward(x).sigmoid().T, self.share))

    with pytest.raises(Refusal, match=r"clamp\(0, 1\)"):
        checked([0, 1, 1], nn.BCELoss(), lambda: Mixture(nn.Identity()))
    assert checked([0, 1, 1], nn.BCELoss(), lambda: Mixture(lambda x: x.clamp(0, 1))).returns_probabilities[False]


class Flipped(torch.utils.data.Dataset):
    """Draws each label with its input, from a generator that no seed reaches."""

    def __init__(self, count):
        self.rows, self.generator = torch.rand(count, 4) + 0.2, numpy.random.default_rng(count)

    def __len__(self):
        return len(self.rows)

    def __getitem__(self, index):
        sign = self.generator.choice([-1, 1])
        return self.rows[index] * sign, "up" if sign > 0 else "down"


def test_drawn_labels_are_trained_and_scored_with_their_own_inputs():
    run = starling.simulate(Flipped(200), model=lambda: nn.Linear(4, 2), **QUICK)

    assert run.summary["accuracy"]["min"] == 1 and run.model.evaluate(Flipped(50))["accuracy"] == 1
    assert "augmented too" in " ".join(run.summary["notes"])


@pytest.mark.parametrize("loss, ignored", [(None, -100), (nn.CrossEntropyLoss(ignore_index=-1), -1)])
def test_ignored_labels_add_nothing_even_if_a_batch_has_no_others(loss, ignored):
    labels = torch.arange(600) % 3
    inputs = torch.eye(3)[labels] + torch.randn(600, 3) / 10
    labels[torch.rand(600) < 0.8] = ignored

    run = starling.simulate((inputs, labels), model=lambda: nn.Linear(3, 3), loss=loss, batch=4, **QUICK)

    assert run.summary["accuracy"]["min"] == 1
    assert run.model.evaluate()["samples"] == round(int((labels >= 0).sum()) / 5)
    assert run.model.evaluate((inputs, labels))["samples"] == (labels >= 0).sum()


class Files(torch.utils.data.Dataset):
    def __init__(self, noise):
        self.folder, self.noise = Path.cwd(), noise

    def __len__(self):
        return 4

    def __getitem__(self, index):
        values = numpy.load(self.folder / f"{index}.npy")
        return values + self.noise * numpy.random.normal(size=8) if self.noise else values, index % 2


@pytest.mark.parametrize("noise", [0, 0.5])
def test_a_changed_file_gives_the_data_another_name_and_stops_a_worker_that_has_the_old_one(noise):
    from starling_worker import Refusal
    for index in range(4):
        numpy.save(f"{index}.npy", numpy.arange(8.0))
    first = stored(Files(noise))
    assert stored(Files(noise)).arguments == first.arguments
    numpy.save("1.npy", numpy.arange(8.0) * (1 + 1e-6))
    numpy.save("2.npy", numpy.arange(8.0)[[0, 1, 2, 3, 4, 5, 7, 6]])

    assert stored(Files(noise)).arguments["data"] != first.arguments["data"]
    assert batch_of(first, 0, 1, 3).targets.tolist() == [0, 1, 1]
    with pytest.raises(Refusal, match="sample 2 of the train set differs"):
        batch_of(first, 0, 2)


def test_a_dataset_that_draws_from_the_systems_entropy_keeps_its_name():
    class Drawn(Files):
        def __getitem__(self, index):
            return numpy.array([0, numpy.random.default_rng().normal()]), index % 2

    assert stored(Drawn(0)).arguments == stored(Drawn(0)).arguments


def image_folder(root, names):
    """The brightness of an image tells its class."""
    torchvision = pytest.importorskip("torchvision")
    for name in names:
        Path(root, name).mkdir(parents=True)
        for index in range(12):
            image = torch.zeros(1, 2, 2)
            image.view(-1)["abcd".index(name)] = 1
            torchvision.utils.save_image(image, f"{root}/{name}/{index}.png")
    return torchvision.datasets.ImageFolder(root, torchvision.transforms.ToTensor())


def test_classes_of_image_folders_are_matched_by_name_also_after_the_run():
    train, test = image_folder("train", "abc"), image_folder("test", "bc")

    run = starling.simulate(train, test=torch.utils.data.Subset(test, range(3, 20)),
                            model=lambda: nn.Sequential(nn.Flatten(), nn.Linear(12, 3)), **QUICK)

    assert run.summary["accuracy"]["min"] == 1 and run.model.evaluate(image_folder("later", "c"))["accuracy"] == 1
    assert test[0][1] == 0 and json.loads((run.directory / "label-coding.json").read_text()) == {
        "class_to_idx": train.class_to_idx}
    with pytest.raises(ValueError, match="'test' has the class 'd', which the training set lacks"):
        stored(train, test=image_folder("other", "ad"))


def test_joined_image_folders_get_the_classes_of_all():
    data = image_folder("first", "bc") + image_folder("second", "ac")

    assert batch_of(stored(data), 0, 12, 24, 36).targets.tolist() == [1, 2, 0, 2]


class Wrapper(torch.utils.data.Dataset):
    def __init__(self, subset, shift=0):
        self.subset, self.shift = subset, shift

    def __len__(self):
        return len(self.subset)

    def __getitem__(self, index):
        image, label = self.subset[index]
        return image.flip(2), label + self.shift


def test_classes_are_matched_through_the_users_own_datasets_unless_these_change_the_labels():
    train, test = Wrapper(image_folder("train", "abc")), image_folder("test", "bc")

    class Subclass(type(test)):
        def __getitem__(self, index):
            path, label = self.samples[index]
            return self.transform(self.loader(path)), label

    for each in (Wrapper(torch.utils.data.Subset(test, range(20))), Subclass("test", test.transform), Wrapper(test, 1)):
        assert batch_of(stored(train, test=each), 36, 48).targets.tolist() == [1, 2]
    assert test[0][1] == 0


def test_a_dataset_with_a_folder_that_gives_no_labels_is_left_alone():
    class Mixing(Wrapper):
        def __getitem__(self, index):
            image, label = self.subset[index]
            return image + self.textures[0][0], label

    train = Mixing(image_folder("train", "bc"))
    train.textures = image_folder("textures", "a")

    assert stored(train).classes == [0, 1]


def test_a_loss_in_the_name_of_the_model_counts_as_the_argument():
    data = torch.ones(3, 2), torch.tensor([0.25, 0.75, 1.0])
    named = stored(data, model="python:net.py:make?loss=f", task="classification")

    assert named.classes == [0, 1]
    assert named.arguments["data"] == stored(data, model="python:net.py:make", loss="f",
                                             task="classification").arguments["data"]
