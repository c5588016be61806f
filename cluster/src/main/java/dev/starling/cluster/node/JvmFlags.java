package dev.starling.cluster.node;

import dev.starling.cluster.NodeException;

/** Checks that this JVM was started with the flags that Aeron and Akka need. */
public final class JvmFlags {
  private static final String NEEDED = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

  private JvmFlags() {}

  /**
   * Fails early with a one-line error; a later failure would leave threads that never end.
   *
   * @throws NodeException if the flag is missing
   */
  public static void require() {
    boolean open = Object.class.getModule().isOpen("jdk.internal.misc", JvmFlags.class.getModule());
    if (!open) {
      throw new NodeException(
          "this JVM lacks a flag that Aeron needs: start it with ops/bin/starling, or add "
              + NEEDED);
    }
  }
}
