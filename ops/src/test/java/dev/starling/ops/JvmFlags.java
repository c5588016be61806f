package dev.starling.ops;

import java.lang.management.ManagementFactory;
import java.util.List;

/** Flags of this JVM, for the child JVMs that tests start. */
public final class JvmFlags {
  private JvmFlags() {}

  /** Without the sizes of its heap, and what belongs to the test's own process. */
  public static List<String> inherited() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.matches("(--|-Dorg\\.bytedeco|-XX:).*"))
        .toList();
  }
}
