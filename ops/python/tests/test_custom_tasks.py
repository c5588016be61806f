"""Tasks without one label per sample, and batches that a collate_fn makes, in whole runs beside plain PyTorch."""
import copy
import json

import pytest

import starling
from starling._objects import Objects
from starling_worker.dataset import Samples

torch = pytest.importorskip("torch")
pytest.importorskip("pandas")
pytest.importorskip("pyarrow")
pytest.importorskip("cloudpickle")
nn, functional, rnn = torch.nn, torch.nn.functional, torch.nn.utils.rnn

QUICK = {"no_baselines": True, "output__report": False}
# Each batch is the whole set of eight samples.
ALONE = {"learners": 1, "batch": 8, "algorithm": "gossip", "optimizer": "sgd", "lr": 0.1, "step_schedule": "constant",
         "updates": 3, **QUICK}


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    torch.manual_seed(1)


class Tagger(nn.Module):
    """Returns its loss as the models of Transformers do."""

    def __init__(self):
        super().__init__()
        self.embedding = nn.Embedding(5, 5)

    def forward(self, input_ids, labels=None):
        logits = self.embedding(input_ids)
        return {"logits": logits, "loss": functional.cross_entropy(logits.mT, labels)}


class Likelihood(nn.Module):
    """A Gaussian's negative log-likelihood with a learnt variance, less a constant that makes it negative."""

    def __init__(self):
        super().__init__()
        self.log_variance = nn.Parameter(torch.zeros(()))

    def forward(self, output, target):
        return (output - target).square().mean() / self.log_variance.exp() + self.log_variance - 10


def padded(samples):
    return {key: rnn.pad_sequence([torch.tensor(each[key]) for each in samples], True, fill)
            for key, fill in (("input_ids", 0), ("labels", -100))}


def sentences(lengths):
    tokens = [torch.randint(5, (length,)).tolist() for length in lengths]
    return [{"input_ids": each, "labels": each[::-1], "author": "ab"[index % 3 == 0]}
            for index, each in enumerate(tokens)]


def require_plain_result(run, parts, loss_of):
    optimizer = torch.optim.SGD(nn.ModuleList(parts).parameters(), 0.1)
    for _ in range(3):
        optimizer.zero_grad()
        loss_of().backward()
        optimizer.step()
    torch.testing.assert_close(dict(run.model.state_dict()), dict(parts[0].state_dict()), atol=1e-5, rtol=0)
    assert run.summary["loss"]["median"] == pytest.approx(loss_of().item(), abs=1e-5)
    assert all(run.summary.get(key) is None for key in ("accuracy", "classes", "rmse", "r2", "problems"))


@pytest.mark.parametrize("command, device", [("simulate", "cpu"), ("train", "cpu:0")])
def test_a_module_that_returns_its_loss_trains_on_padded_dicts(command, device):
    data, module = sentences(range(2, 10)), Tagger()

    run = getattr(starling, command)(data, test=data, validation=data, model=module, collate_fn=padded, device=device,
                                     **ALONE)

    require_plain_result(run, [module], lambda: module(**padded(data))["loss"])


def test_an_autoencoder_needs_no_target_and_its_saved_model_is_scored_with_the_trained_loss():
    x, module, loss = torch.randn(8, 2, 3), nn.Linear(3, 3), Likelihood()

    run = starling.simulate(x, test=x, validation=x, model=module, loss=loss, **{**ALONE, "output__report": True})

    require_plain_result(run, [module, loss], lambda: loss(module(x), x))
    assert run.model.evaluate()["loss"] == pytest.approx(loss(module(x), x).item(), abs=1e-5)
    assert run.model.evaluate(2 * x)["loss"] == pytest.approx(loss(module(2 * x), 2 * x).item(), abs=1e-5)
    report = (run.directory / "report.html").read_text()
    assert "A model for a custom task" in report and "squared error" not in report and "RMSE" not in report
    with pytest.raises(starling.StarlingError, match="load model.pt into your module"):
        run.model.predict(x)


def test_a_multi_label_classifier_is_scored_in_batches_of_the_stated_size():
    x, module = torch.randn(8, 3), nn.Linear(3, 4)
    data, test = (x, (x @ torch.randn(3, 4) > 0).float()), (torch.randn(20, 3), torch.ones(20, 4))
    loss = nn.BCEWithLogitsLoss(reduction="sum")

    run = starling.simulate(data, test=test, validation=data, model=copy.deepcopy(module), loss=loss, **ALONE)

    module.load_state_dict(run.model.state_dict())
    batches = zip(test[0].split(8), test[1].split(8))
    assert run.summary["loss"]["median"] == pytest.approx(sum(len(x) * loss(module(x), y).item() for x, y in batches)
                                                          / 20)


@pytest.mark.parametrize("data, task, shapes", [
    (list(torch.ones(9, 4)), None, [(2, 4)]), ([[1, 2, 3]] * 9, "custom", [(2, 3)]),
    ([(torch.ones(4), [0.0, 1.0, 1.0])] * 9, None, [(2, 4), (2, 3)])])
def test_lists_keep_their_samples_in_the_first_dimension(data, task, shapes, tmp_path):
    source = Objects({"data": data, "model": Tagger, "task": task}, tmp_path).arguments["data"]

    batch = Samples(source.removeprefix("dataset:"), True, []).collated([0, 8])[0]

    assert [each.shape for each in (batch if isinstance(batch, list) else [batch])] == shapes


@pytest.mark.parametrize("options", [{"batch_size": 4}, {"steps__batch": 4}, {"set": {"steps.batch": 4}},
                                     {"sweep": {"steps": {"batch": [8, 4]}}}])
def test_every_spelling_of_the_batch_size_counts_for_the_scores(options, tmp_path):
    assert Objects({"data": torch.ones(9, 2), "model": Tagger, **options}, tmp_path).label_coding == {"loss_batch": 4}


def test_an_experiment_keeps_the_rate_of_an_own_optimizer_and_takes_its_learners_from_the_partitions():
    x, module = torch.randn(8, 3), nn.Linear(3, 3)

    rows = starling.experiment(
        data=x, test=x, validation=x, model=module, loss=nn.MSELoss(), split=[range(8)], out="runs/sweep", seeds=1,
        optimizer=lambda params: torch.optim.SGD(params, 0.1), claim="It learns.", refuted_by="It does not.",
        engine="learners", measure=["mean-loss"], sweep={"run.updates": 3, "steps.batch": 8}).rows

    optimizer = torch.optim.SGD(module.parameters(), 0.1)
    for _ in range(3):
        optimizer.zero_grad()
        functional.mse_loss(module(x), x).backward()
        optimizer.step()
    assert rows["mean_loss"].tolist() == pytest.approx([functional.mse_loss(module(x), x).item()], abs=1e-5)


def test_a_collate_fn_may_pad_and_sort_samples_that_have_a_label():
    class Summing(nn.Linear):
        def forward(self, x, lengths):
            return super().forward(x.sum(1) / lengths[:, None])

    def by_length(samples):
        inputs, labels = zip(*sorted(samples, key=lambda sample: -len(sample[0])))
        return rnn.pad_sequence(inputs, True), torch.tensor(list(map(len, inputs))), torch.tensor(labels)

    data = [(torch.randn(2 + index % 7, 2) / 4 + index % 2 - 0.5, index % 2) for index in range(200)]

    run = starling.simulate(data, model=Summing(2, 2), collate_fn=by_length, learners=2, updates=40, **QUICK)

    assert run.summary["accuracy"]["min"] > 0.95


def test_a_key_of_the_samples_gives_each_of_its_values_a_learner(tmp_path):
    arguments = Objects({"data": sentences([3] * 5), "model": Tagger, "sweep": {"data.split": ["iid", "by:author"]}},
                        tmp_path).arguments

    iid, by_author = arguments["sweep"]["data.split"]
    with open(by_author.removeprefix("file:")) as file:
        assert (iid, json.load(file)) == ("iid", [[1, 2, 4], [0, 3]])
    with pytest.raises(ValueError, match="needs samples that are dicts with that key"):
        Objects({"data": sentences([3]), "model": Tagger, "split": "by:writer"}, tmp_path)


@pytest.mark.parametrize("options, cause", [
    ({"data": sentences(range(2, 40))}, "pass a collate_fn that pads them"),
    ({"data": sentences([3] * 40), "split": "dirichlet:0.1"}, "needs labels, which a custom task lacks"),
    ({"data": torch.randn(40, 3), "model": nn.Linear(3, 3)}, "returns no loss: pass 'loss'"),
    ({"data": (torch.randn(40, 3), torch.ones(40, 2)), "model": nn.Linear(3, 2)}, "the argmax of a one-hot vector"),
])
def test_what_cannot_be_trained_is_refused_with_its_cause(options, cause):
    with pytest.raises(starling.StarlingError, match=cause):
        starling.simulate(**{"model": Tagger, "learners": 2, **QUICK, **options})
