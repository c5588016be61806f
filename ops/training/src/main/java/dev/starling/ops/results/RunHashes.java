package dev.starling.ops.results;

import dev.starling.rundir.RunDirectory;
import dev.starling.sim.VirtualOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hashes that identify a simulation, written at the end of {@code versions.txt}.
 *
 * @param trace hash of times, peers and versions; equal on every machine
 * @param parameters hash of all final models; equal for one BLAS kernel
 */
public record RunHashes(long trace, long parameters) {
  private static final Pattern LINES =
      Pattern.compile("trace-hash ([0-9a-f]{16})\\s+parameter-hash ([0-9a-f]{16})");

  public static RunHashes of(VirtualOutcome outcome) {
    return new RunHashes(outcome.traceHash(), outcome.parameterHash());
  }

  /** Reads the hashes of a finished run; empty for a real-time run. */
  public static Optional<RunHashes> read(RunDirectory directory) {
    try {
      Matcher lines = LINES.matcher(Files.readString(directory.versions()));
      return lines.find()
          ? Optional.of(new RunHashes(number(lines.group(1)), number(lines.group(2))))
          : Optional.empty();
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot read " + directory.versions() + ": " + fault.getMessage(), fault);
    }
  }

  /** Returns two terminated lines for {@code versions.txt}. */
  String lines() {
    return "trace-hash " + hex(trace) + "\nparameter-hash " + hex(parameters) + "\n";
  }

  /** Returns one line for display, without a newline. */
  String text() {
    return "trace " + hex(trace) + "  parameters " + hex(parameters);
  }

  public static String hex(long hash) {
    return "%016x".formatted(hash);
  }

  private static long number(String hex) {
    return Long.parseUnsignedLong(hex, 16);
  }
}
