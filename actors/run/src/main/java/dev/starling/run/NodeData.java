package dev.starling.run;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a node finds data.
 *
 * @param node its name
 * @param folder what its user named as such; empty for nothing
 * @param opened what its process has read already, and need not read again; empty for nothing
 */
public record NodeData(String node, Optional<Path> folder, Optional<RunAssembly> opened) {
  /** Of a place that is no node, or that nobody said anything of. */
  public static final NodeData NONE = new NodeData("", Optional.empty(), Optional.empty());
}
