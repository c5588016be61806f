package dev.starling.params;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * An x86-64 processor, as far as the choice of BLAS kernels depends on it.
 *
 * @param features instruction sets that both the processor and the operating system support, named
 *     as in {@code /proc/cpuinfo}
 */
public record Processor(Set<String> features) {
  /** A processor of another architecture, or one that cannot be identified. */
  static final Processor UNKNOWN = new Processor(Set.of());

  /** Identifies this machine's processor. */
  public static Processor here() {
    // Under emulation /proc/cpuinfo describes the host, so ask Java for the architecture.
    if (!Set.of("amd64", "x86_64").contains(System.getProperty("os.arch"))) {
      return UNKNOWN;
    }
    try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"), StandardCharsets.UTF_8)) {
      return ofCpuInfo(lines.takeWhile(line -> !line.isEmpty()).toList());
    } catch (IOException | UncheckedIOException notLinux) {
      return askJvm();
    }
  }

  /** Parses the lines of one processor in {@code /proc/cpuinfo}. */
  static Processor ofCpuInfo(List<String> lines) {
    return new Processor(words(value(lines, "flags")));
  }

  /** Reads the features from HotSpot's {@code VM.info}, which is portable but slow to start. */
  static Processor askJvm() {
    try {
      Object info =
          ManagementFactory.getPlatformMBeanServer()
              .invoke(
                  new ObjectName("com.sun.management:type=DiagnosticCommand"),
                  "vmInfo",
                  null,
                  null);
      return new Processor(words(value(info.toString().lines().toList(), "CPU")));
    } catch (JMException | RuntimeException | LinkageError notHotSpot) {
      return UNKNOWN;
    }
  }

  private static String value(List<String> lines, String key) {
    for (String line : lines) {
      int colon = line.indexOf(':');
      if (colon > 0 && line.substring(0, colon).strip().equals(key)) {
        return line.substring(colon + 1).strip();
      }
    }
    return "";
  }

  private static Set<String> words(String text) {
    return Set.copyOf(Arrays.asList(text.replace(",", "").split(" ", -1)));
  }
}
