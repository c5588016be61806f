package dev.starling.topology;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads a graph from an edge-list file with one edge per line: see {@link EdgeLine}. The first line
 * may give the number of learners, and a header the order of the columns. With a column of times or
 * rounds, the result is a {@link GraphSequence}. Errors name the file and, for a malformed edge,
 * the line.
 */
final class EdgeFile {
  private final Path file;
  private final int learners;
  private final EdgeList edges = new EdgeList();

  /** Null without a header. */
  private EdgeColumns columns;

  /** The columns that a comment before the first edge names; null if there is none. */
  private EdgeColumns commented;

  /** Null for a static graph. */
  private EdgeTimes times;

  /** The highest learner of any edge; −1 before the first edge. */
  private int highest = -1;

  private EdgeFile(Path file, int learners) {
    this.file = file;
    this.learners = learners;
  }

  static Topology undirected(GraphRequest request) {
    return read(request, false);
  }

  /** Reads directed edges, along which the first learner may push to the second. */
  static Topology directed(GraphRequest request) {
    return read(request, true);
  }

  private static Topology read(GraphRequest request, boolean isDirected) {
    EdgeFile reader = new EdgeFile(file(request), request.learners());
    reader.readLines(request.files());
    AdjacencyTopology topology =
        reader.naming(() ->
            reader.graphOf(
                reader.times == null ? reader.edges : reader.edges.unweighted(), isDirected));
    int unreached = topology.firstUnreached();
    if (unreached >= 0) {
      throw new IllegalArgumentException(
          reader.file
              + (topology.reachesAllFromFirst()
                  ? ": no path leads from learner " + unreached + " to learner 0"
                  : ": no path leads from learner 0 to learner " + unreached)
              + "; the graph of all "
              + reader.learners
              + " learners must be connected"
              + reader.advice());
    }
    return reader.times == null
        ? topology
        : reader.naming(() ->
            reader.times.sequence(
                reader.edges, topology, some -> reader.graphOf(some, isDirected)));
  }

  private String advice() {
    return highest < 0 || highest + 1 == learners
        ? ""
        : ". The file has %d learners: use --learners %d".formatted(highest + 1, highest + 1);
  }

  private AdjacencyTopology graphOf(EdgeList some, boolean isDirected) {
    return isDirected
        ? AdjacencyTopology.directed(learners, some)
        : AdjacencyTopology.undirected(learners, some);
  }

  private <T> T naming(Supplier<T> build) {
    try {
      return build.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  private static Path file(GraphRequest request) {
    if (request.argument().isBlank()) {
      throw request.refused("the file's name is missing");
    }
    try {
      return Path.of(request.argument());
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException("topology \"" + request.spec() + "\" names no file", e);
    }
  }

  private void readLines(TextOpener files) {
    try (BufferedReader reader = files.open(file)) {
      int lineNumber = 0;
      for (String text = reader.readLine(); text != null; text = reader.readLine()) {
        lineNumber++;
        read(lineNumber, text);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read the edge file " + file + ": " + e, e);
    }
  }

  private void read(int lineNumber, String text) {
    try {
      EdgeLine line = EdgeLine.of(text);
      if (line.isEmpty()) {
        readComment(text);
      } else if (highest < 0 && times == null && line.count() >= 0) {
        requireLearners(line.count());
      } else if (highest < 0 && columns == null && line.isHeader()) {
        columns = EdgeColumns.of(line.names());
      } else {
        EdgeColumns named = columns == null ? commented : columns;
        if (named != null && named.time() >= 0) {
          addTimed(line, named);
        } else {
          add(named == null ? line : line.ordered(named));
        }
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ", line " + lineNumber + ": " + e.getMessage(), e);
    }
  }

  private void readComment(String text) {
    EdgeLine comment = EdgeLine.of(text.strip().replaceFirst("^[#%]+", ""));
    if (highest < 0 && EdgeColumns.areNames(comment.names())) {
      EdgeColumns named = EdgeColumns.of(comment.names());
      commented = named.isDefault() ? null : named;
    }
  }

  private void requireLearners(int count) {
    if (count != learners) {
      throw new IllegalArgumentException(
          "the file has %d learners, not %d: use --learners %d".formatted(count, learners, count));
    }
  }

  private void addTimed(EdgeLine line, EdgeColumns named) {
    times = times == null ? new EdgeTimes(!named.hasRounds()) : times;
    EdgeLine edge = line.ordered(named);
    List<String> fields = line.fields(named);
    if (edge.words().stream().allMatch(String::isEmpty)) {
      times.addEmpty(fields.get(named.time()));
    } else {
      add(edge);
      times.add(fields.get(named.time()), named.until() < 0 ? "" : fields.get(named.until()));
    }
  }

  private void add(EdgeLine line) {
    int source = line.learner(0, learners);
    int target = line.learner(1, learners);
    edges.add(source, target, line.weight());
    highest = Math.max(highest, Math.max(source, target));
  }
}
