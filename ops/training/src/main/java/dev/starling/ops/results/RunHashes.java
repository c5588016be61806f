package dev.starling.ops.results;

import dev.starling.rundir.RecordedLines;
import dev.starling.rundir.RunDirectory;
import dev.starling.sim.VirtualOutcome;
import java.util.Optional;

/**
 * The hashes that identify a simulation, written at the end of {@code versions.txt}.
 *
 * @param trace hash of times, peers and versions; equal on every machine
 * @param parameters hash of all final models; equal for one BLAS kernel
 */
public record RunHashes(long trace, long parameters) {
  private static final String TRACE = "trace-hash ";
  private static final String PARAMETERS = "parameter-hash ";

  public static RunHashes of(VirtualOutcome outcome) {
    return new RunHashes(outcome.traceHash(), outcome.parameterHash());
  }

  /** Reads the hashes of a finished run; empty for a real-time run. */
  public static Optional<RunHashes> read(RunDirectory directory) {
    return hash(TRACE, directory)
        .flatMap(trace ->
            hash(PARAMETERS, directory).map(parameters -> new RunHashes(trace, parameters)));
  }

  /** Returns two terminated lines for {@code versions.txt}. */
  String lines() {
    return TRACE + hex(trace) + "\n" + PARAMETERS + hex(parameters) + "\n";
  }

  /** Returns one line for display, without a newline. */
  String text() {
    return "trace " + hex(trace) + "  parameters " + hex(parameters);
  }

  public static String hex(long hash) {
    return "%016x".formatted(hash);
  }

  private static Optional<Long> hash(String prefix, RunDirectory directory) {
    return RecordedLines.after(prefix, directory.versions())
        .filter(hex -> hex.matches("[0-9a-f]{16}"))
        .map(hex -> Long.parseUnsignedLong(hex, 16));
  }
}
