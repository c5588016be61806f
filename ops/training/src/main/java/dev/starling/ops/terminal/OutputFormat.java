package dev.starling.ops.terminal;

/** The format in which a command prints its result. */
public enum OutputFormat {
  TEXT,
  JSON
}
