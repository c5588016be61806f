package dev.starling.data;

import java.util.stream.Stream;

/** The kind of a data source, as the start of its name gives it. */
public enum SourceKind {
  FASHION_MINI("fashion-mini"),
  DIGITS("digits"),
  FASHION_MNIST("fashion-mnist"),
  SYNTHETIC("synthetic"),
  /** A table: delimited, JSON lines, ARFF or Parquet. */
  TABLE("csv:"),
  /** Sparse lines of index:value pairs. */
  LIBSVM("libsvm:"),
  /** A directory of MNIST-style IDX files. */
  IMAGES("idx:"),
  /** Arrays or a PyTorch {@code Dataset}, as the Python package writes them. */
  DATASET("dataset:"),
  /** A path without a prefix, whose format is detected from the content. */
  PATH("");

  final String prefix;

  SourceKind(String prefix) {
    this.prefix = prefix;
  }

  /** Returns the kind of a name without its options. */
  static SourceKind of(String name) {
    return Stream.of(values())
        .filter(kind ->
            kind.namesFiles()
                ? name.startsWith(kind.prefix)
                : (name + ":").startsWith(kind.prefix + ":"))
        .findFirst()
        .orElseThrow();
  }

  /** Returns whether the source is a table or in LIBSVM format. */
  public boolean hasRows() {
    return this == TABLE || this == LIBSVM;
  }

  /** Returns false for built-in and synthetic data. */
  public boolean namesFiles() {
    return hasRows() || this == IMAGES || this == DATASET || this == PATH;
  }
}
