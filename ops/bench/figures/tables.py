"""Builds docs/figures.md from saved results."""
from __future__ import annotations

import statistics
from typing import Callable

from cells import NOT_MEASURED, Measured, Results, bandwidth, count, percent, seconds, size
from measurements import MEASUREMENTS

# The first row is the header.
Table = list[list[str]]

OWN = "starling"
TORCH = "PyTorch"
LINK_TCP = "plain TCP"
# The cases of `bench transfer-lan`, in its order.
LINKS = ("no rate limit", "the same, sealed as by default", "no rate limit, 1 % loss", "1 Gbit/s, 20 ms round trip",
         "1 Gbit/s, 80 ms round trip", "100 Mbit/s", "1 Gbit/s, 20 ms round trip, 1 % loss, without BBR")
LAN_METHODS = {"DDP": "DDP", "DDP fp16": "DDP with the fp16 hook", "DDP PowerSGD": "DDP with the PowerSGD hook",
               "post-local SGD": "post-local SGD"}
# By measurement: the title of the case, and the rivals that `bench lan` runs in it.
LAN_CASES = {"lan-iid": ("100 Mbit/s, IID, to 85 %", list(LAN_METHODS)),
             "lan-skew": ("100 Mbit/s, label skew, to 80 %", list(LAN_METHODS)),
             "lan-straggler": ("one slow node, no rate limit, IID, to 85 %", ["DDP", "post-local SGD"])}
ONE_LEARNER = "one learner"
LAN_LABELS = {OWN: "Starling", **LAN_METHODS, ONE_LEARNER: "one Starling learner on one core"}
SCALING_LABELS = {OWN: "Starling, two cores", "starling, two JVMs": "Starling, two JVMs",
                  "starling, two machines": "Starling, two machines at 1 Gbit/s",
                  "one PyTorch process": "one PyTorch process on one core",
                  "post-local SGD": "post-local SGD, two processes"}
# The cases of `bench sgd --case AdamW`, in its order.
ADAMW_CASES = ("AdamW, MLP 32-512-512-5, batch size 32", "AdamW, MLP 32-128-128-128-5, batch size 256",
               "AdamW, `tabular`, batch size 256")
LENET = "SGD, LeNet, batch size 32"
SUBJECTS = {
    "archive": "download size", "lan-iid": "time to accuracy on slow links, beside PyTorch",
    "lan-skew": "the same with label skew", "lan-straggler": "the same with a slow node instead of slow links",
    "scaling": "speed-up from a second core or machine", "adamw": "throughput of AdamW",
    "mlp-32": "throughput of SGD", "mlp-128": "the same with larger batches", "lenet": "throughput of LeNet",
    "gossip": "cost of a push per step", "links": "transfer between machines", "ipc": "transfer over shared memory",
    "killed": "recovery from a killed node", "million": "time and memory of a million simulated learners",
    "default-run": "accuracy beside the baselines", "thousand": "memory per learner",
    "simulated-1000": "speed of the simulator", "checkpoint": "cost of a checkpoint", "idle": "load of an idle node",
    "paused": "recovery from a node that stops responding"}
RECOVERY = tuple(f"departures.0.{phase}Seconds" for phase in ("detection", "decision", "recovery"))


def distinct(values: list[str]) -> str:
    """Lists every value, so that measurements from different circumstances cannot pass for one set."""
    return "; ".join(dict.fromkeys(values)) or NOT_MEASURED


def circumstance(results: Results, key: str) -> str:
    """Returns the value that all measurements share, or else each value with its measurements."""
    names: dict[str, list[str]] = {}
    for name, result in results.items():
        if key in result["machine"]:
            names.setdefault(result["machine"][key], []).append(f"`{name}`")
    return distinct([value if len(names) == 1 else f"{value} for {', '.join(each)}" for value, each in names.items()])


def mixture_warning(results: Results) -> str:
    """Returns a paragraph if the results differ in more than Starling's build, and else nothing."""
    setups = [{**result["machine"], "commit": "", "release": ""} for result in results.values()]
    if all(setup == setups[0] for setup in setups):
        return ""
    return ("\n**These figures come from [different machines or software](#machine).** Compare them only within one"
            " measurement.\n")


def machine(results: Results) -> Table:
    taken = results.values()
    loads = [result["busyShare"] for result in taken]
    load = f"median {statistics.median(loads):.0%}, at most {max(loads):.0%}" if loads else NOT_MEASURED
    return [
        ["Processor", circumstance(results, "processor")],
        ["System", circumstance(results, "system")],
        ["Java", circumstance(results, "java")],
        ["BLAS", distinct([record["blas"] for result in taken for record in result["records"] if "blas" in record])],
        ["PyTorch", circumstance(results, "torch")],
        ["Starling", circumstance(results, "release")],
        ["Number of different Starling builds measured", str(len({result["machine"]["commit"] for result in taken}))],
        ["Other load on the cores before each measurement", load.replace("%", " %")],
    ]


def time_to_accuracy(it: Measured, contender: str) -> str:
    return it.mean(f"{contender}.seconds").text(seconds) + (" (a run timed out)" if it.timed_out(contender) else "")


def median_with_range(it: Measured, contender: str) -> str:
    least, most = (it.mean(f"{contender}.{end}") for end in ("min", "max"))
    return it.mean(contender).text() + ("" if least.value is None else f" ({least.text()} to {most.text()})")


def lan(results: Results) -> Table:
    def row(it: Measured, title: str, contender: str) -> list[str]:
        least, most = (it.mean(f"{contender}.seconds{end}") for end in ("Min", "Max"))
        spread = NOT_MEASURED if least.value is None else f"{least.text(seconds)} to {most.text(seconds)}"
        return [f"{title} ({it.label})" if contender == OWN else "", LAN_LABELS[contender],
                time_to_accuracy(it, contender), spread, it.mean(f"{contender}.bytes").text(size)]

    return [["Case", "Method", "Median time", "Range over the seeds", "Median bytes sent"],
            *(row(Measured.of(results, name), title, contender)
              for name, (title, rivals) in LAN_CASES.items() for contender in (OWN, *rivals, ONE_LEARNER)
              if name in results and (name, contender) != ("lan-straggler", ONE_LEARNER))]


def scaling(results: Results) -> Table:
    it = Measured.of(results, "scaling")

    def row(contender: str, title: str) -> list[str]:
        own, baseline, *values = (it.mean(f"{contender}.{key}") for key in (
            "seconds", "baselineSeconds", "learningRate", "batchSize", "period"))
        tuned = ", ".join(f"{name} {each.value:g}" for name, each in zip(("rate", "batch", "period"), values)
                          if each.value is not None)
        return [title, own.text(seconds), baseline.text(seconds), median_with_range(it, contender), tuned or "–"]

    return [[f"Setup ({it.label})", "Time", "One learner's time for the same test loss", "Median speed-up (range)",
             "Tuned hyperparameters"], *it.if_taken(*(row(*setup) for setup in SCALING_LABELS.items()))]


def straggler(results: Results) -> Table:
    it = Measured.of(results, "lan-straggler")
    return [["Method", "Time with the slow node / time without it: median (range)"],
            *([LAN_METHODS.get(each, "Starling"),
               median_with_range(it, each) + it.timed_out(each) * " (a run timed out)"]
              for each in (OWN, *LAN_CASES[it.name][1]) if it.records)]


def throughput(results: Results) -> Table:
    def row(title: str, name: str, form: Callable[[float], str], unit: str, others: dict[str, str],
            case: int | None = None) -> Table:
        it = Measured.of(results, name, case)
        own = [f"{title} ({it.label})", it.mean(OWN).text(form, unit)]
        return [[*(["", ""] if index else own), other, it.mean(contender).text(form, unit),
                 it.ratio_with_range(contender)]
                for index, (contender, other) in enumerate(others.items()) if it.records]

    products = {"GEMM alone": "the matrix products alone"}
    sgd = {TORCH: TORCH, "DL4J": "DL4J", **products}
    return [
        ["Workload", "Starling", "Compared with", "Its throughput", "Starling / the other (range)"],
        *row("SGD, MLP 784-100-10, batch size 32", "mlp-32", count, "samples/s", sgd),
        *row("the same, batch size 128", "mlp-128", count, "samples/s", sgd),
        *(line for case, title in enumerate(ADAMW_CASES)
          for line in row(title, "adamw", count, "samples/s", {TORCH: TORCH, **products}, case)),
        *row(LENET, "lenet", count, "samples/s", {TORCH: TORCH}),
        *row("SGD with one push per step, two processes", "gossip", count, "steps/s",
             {"PyTorch + gloo": "PyTorch with Gloo", "gossip off": "Starling without gossip"}),
        *row("transfer of 79,510 parameters over shared memory", "ipc", bandwidth, "",
             {"NIO sockets": "plain TCP on loopback", "Artery TCP + Kryo": "Akka remoting with Kryo",
              "bare loop": "Aeron and mixing alone"}),
    ]


def links(results: Results) -> Table:
    def row(case: int, title: str) -> list[str]:
        it = Measured.of(results, "links", case)
        median, p99 = (it.mean(f"{OWN}.{key}AgeMs") for key in ("median", "p99"))
        return [title, it.mean(OWN).text(bandwidth), it.mean(LINK_TCP).text(bandwidth), it.ratio_with_range(LINK_TCP),
                " / ".join(it.mean(f"{each}.cpuSecondsPerGb").text() for each in (OWN, LINK_TCP)),
                "–" if median.value is None else f"{median.text()} / {p99.text(unit='ms')}"]

    return [
        ["Link (`links`)", "Starling", "Plain TCP", "Ratio (range)", "CPU seconds per GB: Starling / plain TCP",
         "Age of a frame: median / 99th percentile"],
        *(row(case, title) for case, title in enumerate(LINKS) if "links" in results),
    ]


def fallback(results: Results) -> Table:
    it = Measured.of(results, "links", len(LINKS) - 1)
    return [["Link", "Default", "`--transport udp`", "Ratio (range)", "Measurement"],
            *it.if_taken([LINKS[-1], it.mean(OWN).text(bandwidth), it.mean("starling, UDP").text(bandwidth),
                          it.ratio_with_range("starling, UDP"), it.label])]


def learning(results: Results) -> Table:
    it = Measured.of(results, "default-run")
    titles = {"accuracy.min": "worst of 16 learners, mean of three seeds",
              "bounds.centralised": "their centralised baseline",
              "bounds.isolated.median": "their local-only baseline (median learner)"}
    return [["Run", "Test accuracy", "Measurement"],
            *it.if_taken(*([title, it.mean(key).text(percent), it.label] for key, title in titles.items()))]


def footprint(results: Results) -> Table:
    def row(title: str, name: str, key: str, form: Callable[[float], str]) -> Table:
        it = Measured.of(results, name)
        return it.if_taken([title, it.median(key).text(form), it.label])

    return [
        ["Quantity", "Result", "Measurement"],
        *row("the archive for Linux on x86-64", "archive", "bytes", size),
        *row("1,000 learners in one JVM: heap per learner", "thousand", "memory.heapBytesPerLearner", size),
        *row("off-heap memory per learner in that run", "thousand", "memory.offHeapBytesPerLearner", size),
        *row("Aeron log buffers per learner in that run", "thousand", "memory.logBytesPerLearner", size),
        *row("share of a core that an idle node and its media driver use", "idle", "coreShare", percent),
        *row("checkpoint of 79,498 parameters; the default algorithm saves three such vectors", "checkpoint",
             "checkpoints.bytes", size),
        *row("lane time per checkpoint", "checkpoint", "checkpoints.laneMicros", "{:.0f} µs".format),
        *row("simulation of 1,000 learners, 200 updates each", "simulated-1000", "wallSeconds", seconds),
        *row("staleness-only simulation of a million learners", "million", "wallSeconds", seconds),
        *row("gossip events in that run", "million", "events", count),
        *row("peak resident memory of that run", "million", "peakBytes", size),
    ]


def recovery(results: Results) -> Table:
    def row(title: str, name: str) -> Table:
        it = Measured.of(results, name)
        return it.if_taken([title, *(it.mean(key).text(seconds) for key in RECOVERY), it.label])

    return [
        ["Failure", "Time to detect", "Further time to down the node", "Further time until its learners run",
         "Measurement"],
        *row("a node is killed", "killed"),
        *row("a node stops responding", "paused"),
    ]


def commands(results: Results) -> Table:
    return [["Measurement", "Subject", "Command: `starling …`"]] + [
        [f"`{name}`", SUBJECTS[name], measurement.describe()] for name, (measurement, _) in MEASUREMENTS.items()]


def markdown_row(row: list[str]) -> str:
    return "| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |"


def markdown(table: Table) -> str:
    lines = [markdown_row(row) for row in table]
    return "\n".join([lines[0], "|---" * len(table[0]) + "|", *lines[1:]]) + "\n"


INTRODUCTION = """<!-- generated by ops/bench/figures; do not edit -->
# Figures

This page has the saved results of `sudo python3 ops/bench/figures`, which measures on one machine, without a real
network. The [commands](#commands) at the end list all its measurements, so that you can take those that have no figure
here. [The benchmarks' page](../ops/bench/README.md) explains them.
"""
SECTIONS: dict[str, tuple[Callable[[Results], Table], ...]] = {
    "Machine": (machine,), "Time to accuracy": (lan, straggler), "Speed-up over one learner": (scaling,),
    "Throughput": (throughput,),
    "Transfer between machines": (links,), "Transport fallback without BBR": (fallback,),
    "Accuracy of the default run": (learning,), "Scale and footprint": (footprint,),
    "Recovery from a lost node": (recovery,), "Commands": (commands,)}


def page(results: Results) -> str:
    """Returns the text of docs/figures.md, without the tables and sections that have no rows."""
    parts = [INTRODUCTION + mixture_warning(results)]
    for title, builders in SECTIONS.items():
        if filled := [table for build in builders if len(table := build(results)) > 1]:
            parts += [f"## {title}\n", *map(markdown, filled)]
    return "\n".join(parts)
