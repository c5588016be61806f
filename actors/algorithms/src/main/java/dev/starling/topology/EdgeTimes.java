package dev.starling.topology;

import dev.starling.check.Check;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.collections.LongArrayList;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * The lifetimes of the edges of a file, in rounds or in nanoseconds. An edge without an end lasts
 * until the next round or time that the file has. Used by one thread.
 */
final class EdgeTimes {
  private static final long OPEN = -1;

  /** A first line that is later has a date, such as a spreadsheet's number of days. */
  private static final double LATEST_FIRST_SECONDS = 3_600;

  /** Three years, which nanoseconds and the rounds of a period both hold. */
  private static final double LARGEST = 1e8;

  private final boolean areSeconds;
  private final LongArrayList from = new LongArrayList(10, Long.MIN_VALUE);
  private final LongArrayList until = new LongArrayList(10, Long.MIN_VALUE);
  private final TreeSet<Long> listed = new TreeSet<>();

  EdgeTimes(boolean areSeconds) {
    this.areSeconds = areSeconds;
  }

  /** Takes the time of a line without an edge, from which on the earlier edges are gone. */
  void addEmpty(String time) {
    listed.add(parse(time));
  }

  /**
   * Takes the cells of the next edge.
   *
   * @param end empty if the line has none
   */
  void add(String time, String end) {
    long first = parse(time);
    long last = end.isEmpty() ? OPEN : parse(end);
    Check.argument(
        last == OPEN || last > first, "the edge ends at %s, which is not after %s", end, time);
    listed.add(first);
    from.addLong(first);
    until.addLong(last);
  }

  private long parse(String cell) {
    double value =
        cell.matches("[0-9.eE+-]+") ? NumberUtils.toDouble(cell, Double.NaN) : Double.NaN;
    Check.argument(
        value >= 0 && value <= LARGEST && (areSeconds || value == Math.rint(value)),
        areSeconds
            ? "\"%s\" in the column time is no number of seconds since the start of the run, such as 2.5; convert it, or for a graph that does not change, remove the column"
            : "\"%s\" in the column round is no whole number from 0 to 100,000,000",
        cell);
    return Math.round(areSeconds ? value * 1e9 : value);
  }

  /**
   * @param graphOf builds a graph of some of the edges
   */
  GraphSequence sequence(
      EdgeList edges, AdjacencyTopology union, Function<EdgeList, AdjacencyTopology> graphOf) {
    Check.argument(
        !areSeconds || listed.isEmpty() || listed.first() / 1e9 <= LATEST_FIRST_SECONDS,
        "the column time begins after more than an hour, but counts the seconds since the start of the run: subtract its first value, or begin with a line that has only the time 0");
    long[] starts =
        LongStream.concat(
                LongStream.of(0),
                Stream.concat(listed.stream(), until.stream()).mapToLong(at -> at))
            .filter(at -> at != OPEN)
            .sorted()
            .distinct()
            .toArray();
    double stored = (double) starts.length * union.size();
    EdgeList.requireRoom(stored);
    List<EdgeList> states = Stream.generate(EdgeList::new).limit(starts.length).toList();
    for (int edge = 0; edge < edges.count(); edge++) {
      Long end = until.getLong(edge) == OPEN ? listed.higher(from.getLong(edge)) : until.get(edge);
      int last = end == null ? starts.length : Arrays.binarySearch(starts, end);
      for (int state = Arrays.binarySearch(starts, from.getLong(edge)); state < last; state++) {
        EdgeList.requireRoom(++stored);
        states.get(state).add(edges.from(edge), edges.to(edge), edges.weight(edge));
      }
    }
    long rounds =
        areSeconds
            ? 0
            : Math.max(starts[starts.length - 1], listed.isEmpty() ? 1 : listed.last() + 1);
    return new GraphSequence(
        starts, states.stream().map(graphOf).toList(), union, areSeconds, (int) rounds);
  }
}
