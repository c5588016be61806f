"""Algorithms of papers in whole runs: messages, losses, personal models, changing graphs and figures."""
import importlib
import re
from pathlib import Path

import numpy as np
import pytest

import starling

torch = pytest.importorskip("torch")
pandas = pytest.importorskip("pandas")
networkx = pytest.importorskip("networkx")
pytest.importorskip("cloudpickle")
nn = torch.nn

TESTS = Path(__file__).parent
RULES = TESTS.parent / "examples" / "rules"
QUICK = {"no_baselines": True, "output__report": False}


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(RULES)
    torch.manual_seed(1)


def rule(name):
    return f"python:{TESTS / 'array_rules.py'}:{name}"


def classes(rows):
    x = torch.randn(rows, 4)
    return x, (x[:, :3] + 0.5 * torch.randn(rows, 3)).argmax(1)


def thetas(run):
    return np.stack([np.load(each.path) for each in run.models.values()])


def megabytes(run):
    return run.summary["gossip"]["bytes"] / 1e6


def links(run):
    table = pandas.read_csv(run.directory / "links.csv")
    return {(source, target) for source, target, count in table.iloc[:, :3].values.tolist() if count}


def test_each_rule_has_at_most_40_lines():
    assert max(len(file.read_text().splitlines()) for file in RULES.glob("*.py")) <= 40


def test_gradient_tracking_follows_its_equations():
    (x, y), layer = classes(80), nn.Linear(4, 3)
    start = torch.cat([layer.weight.flatten(), layer.bias]).detach().numpy().astype(float)
    parts = np.argsort(y.numpy(), kind="stable").reshape(4, 20)
    run = starling.simulate((x, y), test=classes(20), validation="none", model=layer, split=parts, batch=20, lr=0.2,
                            algorithm=importlib.import_module("gradient_tracking").GradientTracking, topology="ring",
                            updates=50, tau=1, steps__schedule="constant", **QUICK)

    def gradient(theta, rows):
        scores = np.exp(x.numpy()[rows] @ theta[:12].reshape(3, 4).T + theta[12:])
        errors = (scores / scores.sum(1, keepdims=True) - np.eye(3)[y.numpy()[rows]]) / len(rows)
        return np.concatenate([(errors.T @ x.numpy()[rows]).ravel(), errors.sum(0)])

    mixing = sum(np.roll(np.eye(4), shift, 0) for shift in (-1, 0, 1)) / 3
    models, trackers, before = np.tile(start, (4, 1)), 0, 0
    for _ in range(50):
        gradients = np.stack(list(map(gradient, models, parts)))
        trackers, before = trackers + gradients - before, gradients
        models, trackers = mixing @ (models - 0.2 * trackers), mixing @ trackers
    np.testing.assert_allclose(thetas(run), models, atol=1e-4)


def test_choco_matches_the_built_in_one_in_accuracy_and_bytes():
    setting = dict(model="mlp:64", topology="ring", updates=400, optimizer="sgd", lr=0.1, tau=1, **QUICK)
    own = starling.simulate("fashion-mini", algorithm=importlib.import_module("choco").Choco, **setting)
    built_in = starling.simulate("fashion-mini", algorithm="choco", algorithm__compression="top-k:0.05", **setting)
    assert own.summary["accuracy"]["mean"] == pytest.approx(built_in.summary["accuracy"]["mean"], abs=0.01)
    assert megabytes(own) == pytest.approx(megabytes(built_in), rel=0.1)


def test_personal_heads_beat_gossip_and_training_alone():
    example = importlib.import_module("personal_heads")
    heads = starling.simulate("fashion-mini", algorithm=example.SharedBody, **example.SETTING, **QUICK)
    gossip, alone = (starling.simulate("fashion-mini", algorithm="gossip", gossip_rate=rate, **example.SETTING, **QUICK)
                     for rate in (10, 0))
    assert heads.summary["accuracy"]["mean"] > max(each.summary["accuracy"]["mean"] for each in (gossip, alone))
    per_message = [megabytes(each) / each.summary["gossip"]["sent"] for each in (gossip, heads)]
    # The head has 650 floats. The names, the shapes and a further frame take less than 200 bytes.
    assert 2400 < 1e6 * (per_message[0] - per_message[1]) < 2600


def test_peers_that_are_chosen_by_their_loss_are_of_the_own_cluster():
    pytest.importorskip("sklearn")
    example = importlib.import_module("similar_peers")
    rows = starling.experiment(**example.rotated_digits(8), algorithm=example.SimilarPeers, model="mlp:32",
                               updates=1000, claim="c", refuted_by="r", engine="learners", measure=["own-cluster"],
                               seeds=2, out="runs/peers").rows
    assert len(rows) == 2 and rows.own_cluster.min() >= 0.8


@pytest.mark.parametrize("name", ["CheckedGossip", "CheckedAsynchronous", "CheckedRounds"])
def test_arrays_of_any_type_and_size_survive_a_faulty_network(name):
    run = starling.simulate("digits", model="softmax", algorithm=rule(name), learners=3, updates=30, faults__loss=0.1,
                            faults__duplication=0.1, network__latency="exponential:0.02", network__frame=999,
                            network__bandwidth=1e9, faults__enabled=True, **QUICK)
    assert run.metrics["intact.min"].max() == 1
    assert 1e6 * megabytes(run) / run.summary["gossip"]["sent"] > 10 * 4 * 650


@pytest.mark.parametrize("name", ["CheckedAsynchronous", "CheckedRounds"])
def test_arrays_cross_between_jvms(name):
    run = starling.local("digits", model="mlp:32", algorithm=rule(name), jvms=2, learners=2, updates=40, **QUICK)
    assert run.metrics["intact.min"].max() == 1


@pytest.mark.parametrize("returned, message", [
    (lambda model: model, "must return a dict of arrays"), (lambda model: {"text": "abc"}, "holds only numbers"),
    (lambda model: {"code": print}, "holds only numbers"), (lambda model: {1: model}, "a name is a string"),
    (lambda model: {"huge": np.broadcast_to(model[0], 1 << 29)}, "may have 1 GiB")])
def test_a_message_that_is_no_arrays_or_too_large_is_refused(returned, message):
    class Wrong(starling.SynchronousAlgorithm):
        def make_message(self, model):
            return returned(model)

        def on_average(self, model, average):
            pass

    with pytest.raises(starling.StarlingError, match=message):
        starling.simulate("digits", model="softmax", algorithm=Wrong, learners=2, updates=2, **QUICK)


def with_state():
    network = nn.Sequential(nn.Linear(4, 8), nn.BatchNorm1d(8), nn.Dropout(0.3), nn.Linear(8, 3))
    network[0].bias.requires_grad_(False)
    return network


@pytest.mark.parametrize("name, device", [("Probing", "cpu"), ("Probing", "cpu:0"), ("ProbingTensors", "cpu:0")])
def test_asking_for_losses_leaves_the_training_as_it_is(name, device):
    setting = dict(data=classes(300), model=with_state, device=device, learners=2, updates=12, tau=1, lr=0.1,
                   optimizer="momentum", steps__weight_decay=0.01, **QUICK)
    probing, plain = (thetas(starling.simulate(algorithm=each, **setting)) for each in (rule(name), "dsgd"))
    np.testing.assert_allclose(probing, plain, atol=1e-6)


def test_a_rule_gets_pytorchs_loss_and_gradient_and_chooses_the_saved_model():
    x, y = classes(70)

    class Seeing(starling.SynchronousAlgorithm):
        def step(self, model, gradient, learning_rate, optimizer):
            gradient *= 0
            optimizer.step(model, gradient, learning_rate)

        def evaluated_model(self, model):
            assert self.context.shapes == {"weight": (3, 4), "bias": (3,)}
            loss, gradient = self.context.loss_and_gradient_at(model, range(self.context.samples))
            assert loss == pytest.approx(self.context.loss_at(model, range(70)), abs=1e-5)
            return gradient

    layer = nn.Linear(4, 3)
    run = starling.simulate((x, y), test=classes(20), validation="none", model=layer, algorithm=Seeing, learners=1,
                            updates=3, **QUICK)
    nn.functional.cross_entropy(layer(x), y).backward()
    torch.testing.assert_close(dict(run.model.state_dict()), {"weight": layer.weight.grad, "bias": layer.bias.grad})


def two_layers():
    return nn.Sequential(nn.Linear(4, 16), nn.ReLU(), nn.Linear(16, 3))


def with_shifted_labels(rows):
    """Each of three learners numbers the classes in its own way."""
    x, y = classes(rows)
    return x, (y + torch.arange(rows)) % 3


@pytest.mark.parametrize("command, options", [
    ("simulate", {}), ("simulate", {"algorithm": "gradient-tracking"}), ("simulate", {"device": "cpu:0"}),
    ("simulate", {"algorithm": "swift", "optimizer": torch.optim.AdamW, "lr": 0.02}), ("local", {"jvms": 2})])
def test_personal_tensors_stay_and_each_learner_is_scored_on_its_own_rows(command, options):
    test = with_shifted_labels(300)
    split = [{"train": range(each, 900, 3), "test": range(each, 300, 3)} for each in range(3)]
    run = getattr(starling, command)(with_shifted_labels(900), test=test, model=two_layers, personal="2", split=split,
                                     updates=300, **options, **QUICK)
    modules, accuracies = [two_layers() for _ in range(3)], []
    for learner, module in enumerate(modules):
        module.load_state_dict(run.models[learner].state_dict())
        accuracies.append((module(test[0][learner::3]).argmax(1) == test[1][learner::3]).float().mean().item())
    assert run.summary["accuracy"]["mean"] == pytest.approx(np.mean(accuracies), abs=1e-4)
    assert min(accuracies) > 0.6  # A shared head could not beat a third.
    assert (modules[0][0].weight - modules[1][0].weight).norm() < 0.2 * modules[0][0].weight.norm()


def test_personal_tensors_cost_no_bytes_and_a_wrong_name_is_refused():
    setting = dict(data="digits", model="mlp:16", algorithm="dsgd", learners=2, updates=10, **QUICK)
    whole, body = (starling.simulate(personal=names, **setting) for names in (None, ["layer1"]))
    assert 1e6 * (megabytes(whole) - megabytes(body)) == pytest.approx(20 * 4 * (16 * 10 + 10))
    with pytest.raises(starling.StarlingError, match="'head', which matches no tensor.*layer1.bias"):
        starling.simulate(personal="head", **setting)


@pytest.mark.parametrize("command", ["simulate", "train"])
def test_a_learner_that_leaves_gracefully_keeps_its_personal_tensors(command):
    split = [range(each, 900, 3) for each in range(3)]
    run = getattr(starling, command)(with_shifted_labels(900), model=two_layers, personal="2", split=split, seconds=5,
                                     update_rate=60, churn__events="3s leave 1; 4.7s join 1", **QUICK)
    # At the end of the schedule, a new head could learn nothing.
    assert run.summary["accuracy"]["min"] > 0.6


def test_an_edge_carries_nothing_outside_its_time():
    graphs = {0: networkx.path_graph(3), 1: networkx.empty_graph(4), 2: networkx.Graph([(2, 3)]),
              100: networkx.complete_graph(4)}
    setting = dict(data="digits", model="softmax", topology=graphs, seconds=3, update_rate=100, **QUICK)
    used = {frozenset(each) for each in links(starling.simulate(**setting))}
    assert used == {frozenset(each) for each in ((0, 1), (1, 2), (2, 3))}

    class Watching(starling.AsynchronousAlgorithm):
        def select_peers(self, update):
            graph = graphs[int(self.context.seconds)]
            assert self.context.neighbours() == list(graph.adj.get(self.context.learner, []))
            return self.context.neighbours()

        def on_message(self, model, message, sender, staleness):
            pass

    # Three edges exist for a second each, in which both ends make about 100 updates.
    for algorithm in (Watching, "push-sum"):
        assert 480 < starling.simulate(algorithm=algorithm, **setting).summary["gossip"]["sent"] < 720


def test_rounds_follow_a_function_and_a_sequence_of_graphs():
    def matching(round):
        return networkx.Graph([(0, 1), (2, 3)] if round % 2 else [(0, 2), (1, 3)])

    class Watching(starling.SynchronousAlgorithm):
        round = 0

        def on_messages(self, model, messages):
            assert [each.sender for each in messages[1:]] == list(matching(self.round)[self.context.learner])
            self.round += 1
            model[:] = sum(each.weight * each.arrays["model"] for each in messages)

    setting = dict(data="digits", model="softmax", updates=9, tau=1, **QUICK)
    own = starling.simulate(algorithm=Watching, topology=matching, **setting)
    built_in = starling.simulate(algorithm="dsgd", topology=[matching(0), matching(1)], **setting)
    np.testing.assert_allclose(thetas(own), thetas(built_in), atol=1e-6)
    with pytest.raises(starling.StarlingError, match="give the graph by round"):
        starling.simulate(algorithm="dsgd", topology={0: matching(0), 1: matching(1)}, **setting)


def test_the_staleness_engine_keeps_its_own_keys():
    rows = starling.experiment(claim="c", refuted_by="r", sweep={"learners": [4]}, seeds=1, measure=["mean"],
                               arms=[{"label": each, "topology": each} for each in ("ring", "complete")], out="s").rows
    assert rows.topology.tolist() == ["ring", "complete"]


def test_a_metric_of_a_rule_may_be_called_loss():
    class Recording(starling.GossipAlgorithm):
        loss = starling.Metric("its own")

        def on_message(self, model, message, sender, age):
            self.context.record(self.loss, 42)

    run = starling.simulate("digits", model="softmax", algorithm=Recording, learners=2, updates=50, **QUICK)
    assert run.metrics["loss.median"].iloc[-1] == 42


def test_a_data_frame_is_a_trace_of_churn():
    trace = pandas.DataFrame({"seconds": [1.0], "learner": [2], "event": ["leave"]})
    run = starling.simulate("digits", model="softmax", learners=3, seconds=2, update_rate=20, churn__trace=trace,
                            **QUICK)
    assert list(run.models) == [0, 1]


def test_an_experiment_leaves_models_figures_and_a_table():
    result = starling.experiment(
        data=classes(300), model=two_layers, topology=networkx.cycle_graph(3), updates=100, seeds=2, keep_models=True,
        arms=[{"label": "a_b & 5%", "algorithm": "dsgd"}, {"algorithm": "gossip"}], claim="c", refuted_by="r",
        measure=["mean-accuracy"], sweep={"measuring.evaluation": "10ms"}, out="runs/paper")
    assert len(result.models) == 2 * 2 * 3
    two_layers().load_state_dict(starling.Model(result.models.path[0], trust_code=True).state_dict())
    kept = result.models.query("seed == 2 and algorithm_name == 'gossip'").path
    accuracies = [100 * starling.Model(path, trust_code=True).evaluate()["accuracy"] for path in kept]
    assert np.mean(accuracies) == pytest.approx(result.rows.query("seed == 2 and arm == 'gossip'").mean_accuracy.item())
    for name in ("paper", "paper-curves-steps", "paper-curves-disagreement", "paper-curves-mean-model-accuracy"):
        assert (result.directory / f"{name}.pdf").read_bytes().startswith(b"%PDF")
    row = r"a\\_b \\& 5\\% & \$\d+\.\d \\pm \d+\.\d\$ \\\\"
    assert re.search(row, (result.directory / "results.tex").read_text())
