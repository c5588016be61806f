package dev.starling.summary;

import java.util.Objects;

/**
 * A diagnosis, for users, of why some or all models of a run are unusable, or its measurements are.
 *
 * @param what the symptom, with its figures
 * @param cause the likely cause
 * @param remedy the suggested fix
 */
public record Problem(String what, String cause, String remedy) {
  public Problem {
    Objects.requireNonNull(what, "what");
    Objects.requireNonNull(cause, "cause");
    Objects.requireNonNull(remedy, "remedy");
  }
}
