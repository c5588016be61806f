package dev.starling.topology;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Reads a graph from an edge-list file with one edge per line: see {@link EdgeLine}. A header line
 * is skipped. Errors name the file and, for a malformed edge, the line.
 */
final class EdgeFile {
  private final Path file;
  private final int learners;
  private final EdgeList edges = new EdgeList();

  private EdgeFile(Path file, int learners) {
    this.file = file;
    this.learners = learners;
  }

  /** Reads undirected edges. */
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
    AdjacencyTopology topology = reader.topology(isDirected);
    int unreached = topology.firstUnreached();
    if (unreached >= 0) {
      throw new IllegalArgumentException(
          reader.file
              + ": no path leads from learner 0 to learner "
              + unreached
              + (isDirected ? ", or none back" : "")
              + "; the graph of all "
              + reader.learners
              + " learners must be connected");
    }
    return topology;
  }

  private AdjacencyTopology topology(boolean isDirected) {
    try {
      return isDirected
          ? AdjacencyTopology.directed(learners, edges)
          : AdjacencyTopology.undirected(learners, edges);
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
      boolean mayBeHeader = true;
      for (String text = reader.readLine(); text != null; text = reader.readLine()) {
        lineNumber++;
        EdgeLine line = EdgeLine.of(text);
        if (!line.isEmpty()) {
          if (!(mayBeHeader && line.isHeader())) {
            read(lineNumber, line);
          }
          mayBeHeader = false;
        }
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read the edge file " + file + ": " + e, e);
    }
  }

  private void read(int lineNumber, EdgeLine line) {
    try {
      edges.add(line.learner(0, learners), line.learner(1, learners), line.weight());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ", line " + lineNumber + ": " + e.getMessage(), e);
    }
  }
}
