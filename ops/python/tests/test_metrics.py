"""A user's metrics and callback in whole runs, beside the same figures from plain PyTorch."""
import json
import math
import os
import signal

import pytest

import starling

torch = pytest.importorskip("torch")
pytest.importorskip("pandas")
pytest.importorskip("cloudpickle")
torchmetrics = pytest.importorskip("torchmetrics")
sklearn_metrics = pytest.importorskip("sklearn.metrics")
nn = torch.nn

QUICK = {"no_baselines": True, "output__report": False, "optimizer": "adam"}


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    torch.manual_seed(1)


def loaded(module, run):
    module.load_state_dict(run.model.state_dict())
    return module.eval().requires_grad_(False)


def linear():
    return nn.Linear(4, 3)


def classes(rows):
    x = torch.randn(rows, 4)
    return x, (x[:, :3] + 0.5 * torch.randn(rows, 3)).argmax(1)


def size(output, target):
    """Grows with the weights, and so gets worse while the loss gets better."""
    return output.abs().mean()


@pytest.mark.parametrize("device", ["cpu", "cpu:0"])
def test_metrics_of_every_kind_are_those_of_the_whole_test_set(device):
    def median_margin(output, target):
        return output.gather(1, target[:, None]).median()

    def recall(y_true, y_pred):
        return sklearn_metrics.recall_score(y_true, y_pred.argmax(1), average="macro")

    test, rows = classes(1100), []
    run = starling.simulate(
        classes(600), test=test, model=linear, device=device, learners=1, updates=60, callback=rows.append,
        measuring__evaluation="20ms", **{**QUICK, "output__report": device == "cpu"},
        metrics={"f1": torchmetrics.F1Score("multiclass", num_classes=3, average="macro"), "margin": median_margin,
                 "recall": recall, "perplexity": lambda loss: math.exp(loss)})
    output = loaded(linear(), run)(test[0])
    expected = {"f1": sklearn_metrics.f1_score(test[1], output.argmax(1), average="macro"),
                "margin": float(median_margin(output, test[1])), "recall": recall(test[1], output),
                "perplexity": math.exp(nn.functional.cross_entropy(output, test[1]))}
    assert {name: each["median"] for name, each in run.summary["scores"].items()} == pytest.approx(expected, 1e-5)
    assert run.model.evaluate()["scores"] == pytest.approx(expected, 1e-5)
    assert [row["f1.median"] for row in rows] == pytest.approx(run.metrics["f1.median"].tolist())
    assert len(rows) > 1 and "f1.median" in (run.directory / "metrics-columns.csv").read_text()
    if device == "cpu":
        assert "margin during the run" in (run.directory / "report.html").read_text()


@pytest.mark.parametrize("command", [starling.simulate, starling.train])
def test_a_run_ends_at_a_target_of_a_metric_with_a_model_that_has_met_it(command):
    validation = classes(200)
    run = command(classes(600), validation=validation, model=linear, metrics={"size:max": size}, until="size:1",
                  learners=2, updates=10 ** 6, lr=0.01, step_schedule="constant", **QUICK)
    assert run.summary["run"]["exit"] == "until"
    assert size(loaded(linear(), run)(validation[0]), None) >= 1


def test_the_monitored_metric_selects_the_saved_model_against_the_loss():
    validation = classes(200)
    run = starling.simulate(classes(600), validation=validation, model=linear, metrics={"size:min": size},
                            monitor="size", learners=2, updates=300, lr=0.03, **{**QUICK, "output__report": True})
    chosen = run.summary["validation"]
    assert chosen["monitor"] == "size" and chosen["bestUpdates"] < 100 and "bestLoss" not in chosen
    assert chosen["bestScore"] == pytest.approx(float(size(loaded(linear(), run)(validation[0]), None)), 1e-5)


def test_an_experiment_tunes_by_a_metric_and_records_its_interval_curve_and_recipe():
    rows = []
    results = starling.experiment(
        data=classes(300), model=linear, metrics={"size:min": size}, callback=rows.append, out="sweep", seeds=2,
        claim="c", refuted_by="r", engine="learners", measure=["mean-size", "worst-size"],
        sweep={"run": {"learners": 2, "updates": 40, "monitor": ["loss", "size"]}, "measuring.evaluation": "10ms",
               "trial.step-sizes": "0.001, 0.3"})
    recipes = results.rows.recipe.map(json.loads)
    assert [each["steps.size"] for each in recipes] == ["0.3", "0.3", "0.001", "0.001"]
    assert (results.rows.worst_size >= results.rows.mean_size).all() and results.rows.mean_accuracy.notna().all()
    assert (results.summary.low95 < results.summary.high95).all()
    assert {"mean-size", "mean-model-loss", "disagreement"} <= set(results.curves.figure)
    assert {(row["settings"]["run.seed"], row["settings"]["steps.size"]) for row in rows} == {
        (seed, rate) for seed in "12" for rate in ("0.001", "0.3")}


def test_the_summary_lists_the_recipe_with_a_users_optimizer():
    def adamw(model, lr=0.02):
        return torch.optim.AdamW(model.parameters(), lr, betas=(0.8, 0.9))

    recipe = starling.simulate(classes(100), model=linear, learners=2, updates=5, steps__clip_norm=2,
                               **{**QUICK, "optimizer": adamw}).summary["recipe"]
    assert "lr=0.02, betas=(0.8, 0.9)" in recipe["optimizer"] and "steps.size" not in recipe
    assert (recipe["steps.clip-norm"], recipe["steps.schedule"], recipe["run.updates"]) == ("2", "constant", "5")


def test_an_evaluation_is_repeated_if_the_worker_dies_in_it(tmp_path):
    class Rows:
        def reset(self):
            self.count = 0

        def update(self, output, target):
            self.count += len(target)
            if self.count > 256 and not (tmp_path / "died").exists():
                (tmp_path / "died").touch()
                os.kill(os.getpid(), signal.SIGKILL)

        def compute(self):
            return self.count

    run = starling.simulate(classes(300), test=classes(700), model=linear, metrics={"rows": Rows()}, learners=1,
                            updates=5, **QUICK)
    assert (tmp_path / "died").exists() and run.summary["scores"]["rows"]["median"] == 700


def test_an_exception_in_the_callback_stops_the_run_which_keeps_its_model():
    def enough(row):
        raise ZeroDivisionError()

    with pytest.raises(ZeroDivisionError):
        starling.simulate("digits", learners=2, updates=10 ** 8, callback=enough, out="run", **QUICK)
    assert starling.Run("run").summary["run"]["exit"] == "interrupted"


@pytest.mark.parametrize("options, error, message", [
    ({"metrics": [size], "monitor": "size"}, starling.StarlingError, "name the metric size:max or size:min"),
    ({"metrics": [size], "until": "sise:1"}, starling.StarlingError, "a score of the model: loss, accuracy, size"),
    ({"metrics": {"loss": size}}, starling.StarlingError, "cannot be called loss"),
    ({"metrics": {"each": lambda output, _: output.mean(0)}}, starling.StarlingError, r"one number.*shape \[3\]"),
    ({"metrics": {"val/size": size}}, ValueError, "letters, digits and underscores"),
    ({"metrics": [lambda a, b: 0, lambda a, b: 1]}, ValueError, "two entries of one name"),
    ({"metrics": [torchmetrics.MeanAbsoluteError]}, TypeError, "TorchMetrics objects"),
    ({"callback": "print"}, TypeError, "a function that takes a dict")])
def test_a_wrong_metric_is_refused_before_training(options, error, message):
    with pytest.raises(error, match=message):
        starling.simulate(classes(100), model=linear, out="run", **options)
    assert not os.path.exists("run/metrics.csv")


def test_a_denoising_autoencoder_is_scored_by_its_psnr():
    from sklearn.datasets import load_digits
    from torchmetrics.image import PeakSignalNoiseRatio

    clean = torch.tensor(load_digits().images / 16, dtype=torch.float32)[:, None]
    noisy = clean + 0.3 * torch.randn_like(clean)

    def autoencoder():
        return nn.Sequential(nn.Conv2d(1, 8, 3, padding=1), nn.ReLU(), nn.Conv2d(8, 1, 3, padding=1))

    run = starling.simulate((noisy[400:], clean[400:]), test=(noisy[:400], clean[:400]), model=autoencoder,
                            loss=nn.MSELoss(), metrics={"psnr": PeakSignalNoiseRatio(1.0)}, monitor="psnr",
                            learners=4, updates=150, **QUICK)
    psnr = -10 * math.log10(nn.functional.mse_loss(loaded(autoencoder(), run)(noisy[:400]), clean[:400]))
    assert run.model.evaluate()["scores"]["psnr"] == pytest.approx(psnr, 1e-5)
    # The noisy images have 10.5 dB.
    assert run.summary["scores"]["psnr"]["min"] > 13


def test_a_multi_label_classifier_is_scored_by_its_macro_f1_on_two_jvms():
    from sklearn.datasets import load_digits

    x, digit = map(torch.tensor, load_digits(return_X_y=True))
    x, y = x.float() / 16, torch.stack([digit % 2 == 0, digit >= 5, digit % 3 == 0], 1).float()

    def network():
        return nn.Sequential(nn.Linear(64, 32), nn.ReLU(), nn.Linear(32, 3))

    def macro_f1(output, target):
        return sklearn_metrics.f1_score(target, output > 0, average="macro")

    rows = []
    run = starling.local((x[400:], y[400:]), test=(x[:400], y[:400]), model=network, loss=nn.BCEWithLogitsLoss(),
                         metrics=[macro_f1], callback=rows.append, jvms=2, learners=2, updates=400, **QUICK)
    scores, saved = run.summary["scores"]["macro_f1"], macro_f1(loaded(network(), run)(x[:400]), y[:400])
    assert saved > 0.85 and saved in (pytest.approx(scores["min"]), pytest.approx(scores["max"]))
    assert rows[-1]["macro_f1.median"] == pytest.approx(run.metrics["macro_f1.median"].iloc[-1])
