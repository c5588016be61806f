package dev.starling.algorithm.robust;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The attacks by name. */
public final class Attacks {
  /** The name of no attack. */
  public static final String NONE = "";

  private static final Pattern NAMED = Pattern.compile("([a-z-]+)(?::(\\d{1,6}(?:\\.\\d{1,6})?))?");

  private Attacks() {}

  /**
   * The attack that {@code text} names, with its number after a colon: {@code sign-flip} or {@code
   * sign-flip:S} sends −S times the model, {@code noise:D} adds noise of deviation D, and {@code
   * alie:Z} is "a little is enough". The number is 1 unless told.
   *
   * @param parameters length of θ
   * @param seed of what it draws
   * @throws IllegalArgumentException when there is none
   */
  public static Attack parse(String text, int parameters, long seed) {
    if (text.equals(NONE)) {
      return Attack.NONE;
    }
    Matcher named = NAMED.matcher(text);
    String name = named.matches() ? named.group(1) : "";
    double number =
        name.isEmpty() || named.group(2) == null ? 1 : Double.parseDouble(named.group(2));
    return switch (name) {
      case "sign-flip" -> (ParameterVector sent) -> Kernels.scale((float) -number, sent);
      case "noise" -> new NoiseAttack(number, seed);
      case "alie" -> new LittleAttack(number, parameters);
      default ->
          throw new IllegalArgumentException(
              "there is no attack '%s'; choose sign-flip, noise:DEVIATION or alie:Z"
                  .formatted(text));
    };
  }
}
