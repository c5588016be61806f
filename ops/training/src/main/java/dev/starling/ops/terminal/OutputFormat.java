package dev.starling.ops.terminal;

/** How an outcome is printed. */
public enum OutputFormat {
  TEXT,
  JSON
}
