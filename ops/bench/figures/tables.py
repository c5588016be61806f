"""Builds the tables from saved results, and replaces the text between their markers in a page."""
from __future__ import annotations

import re
import statistics
from typing import Callable

from cells import NOT_MEASURED, Figure, Measured, Results, bandwidth, count, percent, seconds, size
from measurements import MEASUREMENTS

# The first row is the header.
Table = list[list[str]]

OWN = "starling"
BARE = "bare loop"
TORCH = "PyTorch"
GLOO = "PyTorch + gloo"
TCP = "NIO sockets"
LINK_TCP = "plain TCP"
# The cases of `bench transfer-lan`, in its order.
LINKS = ("no rate limit", "the same with certificates", "no rate limit, 1 % loss", "1 Gbit/s, 20 ms round trip",
         "1 Gbit/s, 80 ms round trip", "100 Mbit/s", "1 Gbit/s, 20 ms round trip, 1 % loss, without BBR")
LAN_METHODS = {"DDP": "DDP", "DDP fp16": "DDP with the fp16 hook", "DDP PowerSGD": "DDP with the PowerSGD hook",
               "post-local SGD": "post-local SGD"}
RECOVERY = tuple(f"departures.0.{phase}Seconds" for phase in ("detection", "decision", "recovery"))
MARKED = re.compile(r"(<!-- figures: ([a-z-]+) -->\n).*?(<!-- end of figures -->)", re.DOTALL)


def distinct(values: list[str]) -> str:
    """Lists every value, so that measurements from different circumstances cannot pass for one set."""
    return "; ".join(dict.fromkeys(values)) or NOT_MEASURED


def circumstance(results: Results, key: str) -> str:
    return distinct([result["machine"][key] for result in results.values() if key in result["machine"]])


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
        ["Commit", circumstance(results, "commit")],
        ["Other load on the cores before each measurement", load.replace("%", " %")],
    ]


def speed(results: Results) -> Table:
    def row(title: str, name: str, unit: str, share: float = 0, rate: float = 0, case: int = 0,
            reference: str = BARE) -> list[str]:
        it = Measured.of(results, name, case)
        targets = [rate and it.mean(OWN).at_least(rate, lambda value: f"{value / 1e6:g} million"),
                   share and it.ratio(reference).at_least(share)]
        return [title, it.mean(OWN).text(count, unit), it.ratio(reference).text(),
                "; ".join(target for target in targets if isinstance(target, str)), it.label]

    return [
        ["Workload", "Throughput", "Relative to the bare loop", "Target", "Measurement"],
        row("SGD, MLP 784-100-10, batch size 32", "mlp-32", "samples/s", reference="GEMM alone"),
        row("the same, batch size 128", "mlp-128", "samples/s", reference="GEMM alone"),
        row("SGD, softmax 784-10, batch size 32", "softmax", "samples/s", reference="GEMM alone"),
        row("two JVMs with one learner each, one push per step; the reference does not gossip", "gossip", "steps/s",
            0.8, reference="gossip off"),
        row("one node with 4 learners, MLP 196-100-10, 1.8 pushes per step", "node", "steps/s", 0.95),
        row("simulator, 100 learners, 57 parameters, one step per push", "virtual-time", "pushes/s", 0.45, 1e6),
        row("the same, 4,140 learners", "virtual-time", "pushes/s", 0.3, 1e6, case=1),
        row("staleness-only simulator, 1,000 learners", "version-engine", "events/s", rate=20e6),
        row("the same, a million learners", "version-engine", "events/s", rate=3.5e6, case=1),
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
        *(row(case, title) for case, title in enumerate(LINKS)),
    ]


def fallback(results: Results) -> Table:
    it = Measured.of(results, "links", len(LINKS) - 1)
    return [["Default", "`--transport udp`", "Ratio (range)", "Measurement"],
            [it.mean(OWN).text(bandwidth), it.mean("starling, UDP").text(bandwidth),
             it.ratio_with_range("starling, UDP"), it.label]]


def transfer(results: Results) -> Table:
    def row(title: str, name: str, reference: str, share: float) -> list[str]:
        it = Measured.of(results, name)
        encrypted = "–" if name == "ipc" else it.mean("starling, sealed").text(bandwidth)
        return [title, it.mean(OWN).text(bandwidth), encrypted, it.mean(TCP).text(bandwidth), it.ratio(TCP).text(),
                it.ratio(reference).text(), it.ratio(reference).at_least(share), it.label]

    return [
        ["Transport", "Starling", "Encrypted", "Plain TCP", "Relative to TCP", "Relative to Aeron alone", "Target",
         "Measurement"],
        row("UDP, packets of 1,472 bytes (Ethernet)", "udp", "raw Aeron", 0.7),
        row("UDP, packets of 8,960 bytes (jumbo frames)", "udp-jumbo", "raw Aeron", 0.7),
        row("shared memory", "ipc", BARE, 0.85),
    ]


def comparisons(results: Results) -> Table:
    def row(title: str, name: str, contender: str, target: float, other: str = "") -> list[str]:
        it = Measured.of(results, name)
        return [title, other or contender, it.ratio_with_range(contender), it.ratio(contender).at_least(target),
                it.label]

    return [
        ["Workload", "Compared with", "Ratio (range)", "Target", "Measurement"],
        row("SGD, MLP 784-100-10, batch size 32", "mlp-32", TORCH, 2.8),
        row("the same", "mlp-32", "DL4J", 5),
        row("the same, batch size 128", "mlp-128", TORCH, 1.9),
        row("SGD, softmax 784-10, batch size 32", "softmax", TORCH, 1),
        row("the same", "softmax", "DL4J", 5),
        row("SGD, [LeNet](dl4j.md#speed), batch size 32", "lenet", TORCH, 1),
        row("SGD with one push per step, two processes", "gossip", GLOO, 5, "PyTorch with Gloo"),
        row("synchronous neighbour averaging, two processes", "rounds", GLOO, 3, "PyTorch with Gloo"),
        row("model transfer over shared memory", "ipc", "Artery TCP + Kryo", 20, "Akka remoting with Kryo"),
    ]


def lan(results: Results) -> Table:
    cases = [Measured.of(results, name) for name in ("lan-iid", "lan-skew")]

    def time(it: Measured, contender: str) -> str:
        return ("more than " if it.timed_out(contender) else "") + it.mean(contender).text(seconds)

    def share(it: Measured, contenders: list[str]) -> str:
        ratios = [ratio for each in contenders if (ratio := it.ratio(each).value) is not None]
        if len(ratios) < len(contenders):
            return NOT_MEASURED
        if it.timed_out(OWN):
            return "timed out"
        bound = "at most " if all(map(it.timed_out, contenders)) else ""
        return f"{bound}{Figure(max(ratios)).text()}"

    return [
        ["Time at 100 Mbit/s", "IID, to 85 % (`lan-iid`)", "Label skew, to 80 % (`lan-skew`)"],
        *([title, *(time(it, each) for it in cases)] for each, title in {OWN: "Starling", **LAN_METHODS}.items()),
        ["Starling's time relative to DDP's", *(share(it, ["DDP"]) for it in cases)],
        ["relative to the best other method's", *(share(it, list(LAN_METHODS)) for it in cases)],
    ]


def straggler(results: Results) -> Table:
    it = Measured.of(results, "lan-straggler")

    def slowdown(contender: str) -> str:
        return it.mean(contender).text() + (" (a run timed out)" if it.timed_out(contender) else "")

    return [["Starling's slowdown", "DDP's slowdown", "Ratio", "Measurement"],
            [slowdown(OWN), slowdown("DDP"), it.ratio("DDP").text(), it.label]]


def figure_row(results: Results, title: str, name: str, key: str, form: Callable[[float], str]) -> list[str]:
    it = Measured.of(results, name)
    return [title, it.mean(key).text(form), it.label]


def learning(results: Results) -> Table:
    return [["Run", "Test accuracy", "Measurement"]] + [figure_row(results, *row, percent) for row in [
        ("worst of 16 learners, mean of three seeds", "default-run", "accuracy.min"),
        ("their centralised baseline", "default-run", "bounds.centralised"),
        ("their local-only baseline (median learner)", "default-run", "bounds.isolated.median"),
        ("median of 48 learners on three nodes, a short run with one seed", "three-nodes", "accuracy.median"),
        ("the same in virtual time", "simulated-48", "accuracy.median"),
    ]]


def lead(results: Results) -> Table:
    runs = {bound: Measured.of(results, f"lead-{bound}") for bound in (8, 2)}
    return [["`clock.lead`", "Accuracy of the median learner", "Virtual time", "Measurement"]] + [
        [str(bound), it.mean("accuracy.median").text(percent), it.mean("run.seconds").text(seconds), it.label]
        for bound, it in runs.items()]


def footprint(results: Results) -> Table:
    def row(title: str, name: str, key: str, form: Callable[[float], str], most: float = 0, unit: str = "",
            case: int | None = None) -> list[str]:
        it = Measured.of(results, name, case)
        factor = 1e6 if unit == "MB" else 1
        target = it.median(key).at_most(most * factor, lambda _: f"{most:g} {unit}") if most else ""
        return [title, it.median(key).text(form), target, it.label]

    return [
        ["Quantity", "Result", "Target", "Measurement"],
        row("the archive for Linux on x86-64", "archive", "bytes", size, 180, "MB"),
        row("help text, which is generated at build time", "start", OWN, seconds, 0.3, "s", case=0),
        row("time from `train` to every learner's first update", "start", OWN, seconds, 5, "s", case=1),
        row("inference for one row, mostly class loading", "predict", "wallSeconds", seconds),
        row("1,000 learners in one JVM: heap per learner", "thousand", "memory.heapBytesPerLearner", size),
        row("off-heap memory per learner in that run", "thousand", "memory.offHeapBytesPerLearner", size),
        row("Aeron log buffers per learner in that run", "thousand", "memory.logBytesPerLearner", size),
        row("heap allocated per update", "allocation", OWN, size, 200, "bytes"),
        row("share of a core that an idle node and its media driver use", "idle", "coreShare", percent),
        row("checkpoint of 79,498 parameters; the default algorithm saves three such vectors", "checkpoint",
            "checkpoints.bytes", size),
        row("lane time per checkpoint", "checkpoint", "checkpoints.laneMicros", "{:.0f} µs".format),
        row("simulation of 1,000 learners, 200 updates each", "simulated-1000", "wallSeconds", seconds),
        row("staleness-only simulation of a million learners", "million", "wallSeconds", seconds),
        row("gossip events in that run", "million", "events", count),
        row("peak resident memory of that run", "million", "peakBytes", size),
    ]


def recovery(results: Results) -> Table:
    def row(title: str, name: str) -> list[str]:
        it = Measured.of(results, name)
        return [title, *(it.mean(key).text(seconds) for key in RECOVERY), it.mean("accuracy.median").text(percent),
                it.label]

    return [
        ["Failure", "Time to detect", "Further time to down the node", "Further time until its learners run",
         "Final accuracy of the median learner", "Measurement"],
        row("a node is killed", "killed"),
        row("a node stops responding", "paused"),
    ]


def commands(results: Results) -> Table:
    return [["Measurement", "Command: `starling …`"]] + [
        [f"`{name}`", measurement.describe()] for name, (measurement, _) in MEASUREMENTS.items()]


def headline(results: Results) -> Table:
    def of(name: str) -> Measured:
        return Measured.of(results, name)

    def link(case: int) -> Measured:
        return Measured.of(results, "links", case)

    torch = circumstance({name: result for name, result in results.items() if name == "mlp-32"}, "torch")
    return [
        ["Measurement", "Result"],
        ["model transfer between two network namespaces, MTU 1,500", link(0).mean(OWN).text(bandwidth)],
        ["the same over plain TCP, without Starling", link(0).mean(LINK_TCP).text(bandwidth)],
        ["model transfer relative to plain TCP at 1 Gbit/s and a round trip of 20 ms", link(3).ratio(LINK_TCP).text()],
        ["model transfer over shared memory", of("ipc").mean(OWN).text(bandwidth)],
        [f"throughput relative to PyTorch ({torch}): a small MLP, batch size 32",
         of("mlp-32").ratio(TORCH).text()],
        ["the same MLP, batch size 128", of("mlp-128").ratio(TORCH).text()],
        ["LeNet", of("lenet").ratio(TORCH).text()],
        ["gossip SGD in two processes, against Gloo", of("gossip").ratio(GLOO).text()],
        ["recovery of a killed node's learners", of("killed").total(*RECOVERY).text(seconds)],
        ["staleness simulation of a million learners", of("million").mean("wallSeconds").text(seconds)],
    ]


TABLES: dict[str, Callable[[Results], Table]] = {table.__name__: table for table in (
    machine, speed, links, fallback, transfer, comparisons, lan, straggler, learning, lead, footprint, recovery,
    commands, headline)}


def markdown(table: Table) -> str:
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in table]
    return "\n".join([lines[0], "|---" * len(table[0]) + "|", *lines[1:]]) + "\n"


def rewrite(page: str, results: Results) -> str:
    """Replaces what stands between `<!-- figures: NAME -->` and `<!-- end of figures -->` with the table NAME."""

    def replace(marked: re.Match[str]) -> str:
        opening, name, closing = marked.groups()
        if name not in TABLES:
            raise ValueError(f'there is no table "{name}"; choose {", ".join(TABLES)}')
        if marked.group().count("<!-- figures: ") > 1:
            raise ValueError(f'the table "{name}" lacks its "{closing}"')
        return f"{opening}\n{markdown(TABLES[name](results))}\n{closing}"

    return MARKED.sub(replace, page)
