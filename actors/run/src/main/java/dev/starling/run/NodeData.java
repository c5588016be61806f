package dev.starling.run;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Tells a node where to find data.
 *
 * @param node the node's name
 * @param folder the node's {@code --data} directory, if it has one
 * @param opened an assembly whose data this process has already read and can reuse
 */
public record NodeData(String node, Optional<Path> folder, Optional<RunAssembly> opened) {
  /** For a process that is not a node, or has no data directory. */
  public static final NodeData NONE = new NodeData("", Optional.empty(), Optional.empty());
}
