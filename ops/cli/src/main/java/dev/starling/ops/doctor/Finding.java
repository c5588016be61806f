package dev.starling.ops.doctor;

/**
 * The result of one check.
 *
 * @param subject name of the check, one or two words
 * @param text the observed state
 * @param remedy advice or a command to run; empty if no action is needed
 */
public record Finding(Level level, String subject, String text, String remedy) {

  /** Severity of a finding. */
  public enum Level {
    /** The check passed. */
    OK,
    /** A node would run with degraded performance, or the check was inconclusive. */
    WARNING,
    /** A node would not run, or other nodes could not reach it. */
    FAULT
  }

  static Finding ok(String subject, String text) {
    return new Finding(Level.OK, subject, text, "");
  }

  static Finding warning(String subject, String text, String remedy) {
    return new Finding(Level.WARNING, subject, text, remedy);
  }

  static Finding fault(String subject, String text, String remedy) {
    return new Finding(Level.FAULT, subject, text, remedy);
  }
}
