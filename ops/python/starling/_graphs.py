"""Writes NetworkX graphs, sequences of them and functions that return them as edge files."""
from __future__ import annotations

import inspect
import sys
from pathlib import Path
from typing import Any, Iterable, Iterator, Mapping

from ._files import store_blocks
from ._keywords import wrong_argument

# The times at which a function of the time is called, evenly spaced over the run.
TIME_SAMPLES = 1000
_EXPECTED = ("a name, a NetworkX graph, a list of them by round, a dict of them by second, or a function of 'round' or"
             " of 'seconds' that returns one")
Edges = list[tuple[Any, Any, float]]


def is_graph(value: Any) -> bool:
    return isinstance(value, getattr(sys.modules.get("networkx"), "Graph", ()))


def store(value: Any, argument: str, folder: Path, updates: float, seconds: float) -> tuple[str, int]:
    """Returns the name of the topology, and its number of learners.

    A function is called here, for the whole run, so that no node runs it.

    Args:
        updates, seconds: the run's limits; 0 for none.
    """
    column, graphs = _moments(value, argument, updates, seconds)
    nodes: set[Any] = set()
    states: list[tuple[float, Edges]] = []
    kinds, last = set(), None
    for moment, graph in graphs:
        if not is_graph(graph):
            raise wrong_argument(argument, graph, _EXPECTED)
        nodes.update(graph)
        kinds.add(graph.is_directed())
        edges = [edge for edge in graph.edges(data="weight", default=1) if edge[0] != edge[1]]
        last = moment, edges
        if not states or edges != states[-1][1]:
            states.append(last)
    if last is None or len(kinds) > 1:
        raise ValueError(f"'{argument}' needs at least one graph, and all of them directed or all undirected")
    if column == "round" and last is not states[-1]:
        states.append(last)  # The last round tells where the sequence begins again.
    try:
        numbers = {node: number for number, node in enumerate(sorted(nodes))}
    except TypeError:
        raise ValueError(f"'{argument}' has nodes that cannot be sorted: number them from 0") from None
    file = store_blocks([line.encode() for line in _lines(column, states, numbers)], folder, "edges-{}.csv")
    return f"{'directed-' * kinds.pop()}edges:{file}", len(numbers)


def _moments(value: Any, argument: str, updates: float, seconds: float) -> tuple[str, Iterable[tuple[Any, Any]]]:
    """Returns the column of the moments, which is empty for a static graph, and the graph of each."""
    if is_graph(value):
        return "", [(0, value)]
    if isinstance(value, (list, tuple)):
        return "round", enumerate(value)
    if isinstance(value, Mapping):
        return "time", sorted(((float(time), graph) for time, graph in value.items()), key=lambda each: each[0])
    if not callable(value):
        raise wrong_argument(argument, value, _EXPECTED)
    if next(iter(inspect.signature(value).parameters), "") in ("seconds", "time"):
        if not seconds:
            raise ValueError(f"'{argument}' is a function of the time, so the run needs a number as 'seconds'")
        times = (step * seconds / TIME_SAMPLES for step in range(TIME_SAMPLES))
        return "time", ((time, value(time)) for time in times)
    if not updates:
        raise ValueError(f"'{argument}' is a function of the round, so the run needs a number as 'updates'; a function"
                         " of the time has a parameter 'seconds'")
    return "round", ((number, value(number)) for number in range(int(updates)))


def _lines(column: str, states: list[tuple[float, Edges]], numbers: Mapping[Any, int]) -> Iterator[str]:
    yield f"{len(numbers)}\nsource,target,weight{column and ','}{column}\n"
    for moment, edges in states:
        end = f",{moment}\n" if column else "\n"
        yield "".join(f"{numbers[first]},{numbers[second]},{float(weight)}{end}" for first, second, weight in edges)
        if column and not edges:
            yield ",," + end
