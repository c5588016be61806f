package dev.starling.summary;

import java.util.Objects;

/**
 * Why the models of a run are of no use, or some of them, in words for people.
 *
 * @param what is wrong, with the figures
 * @param cause that is likely behind it
 * @param remedy what to do about it
 */
public record Problem(String what, String cause, String remedy) {
  /** Checks that all three are there. */
  public Problem {
    Objects.requireNonNull(what, "what");
    Objects.requireNonNull(cause, "cause");
    Objects.requireNonNull(remedy, "remedy");
  }
}
