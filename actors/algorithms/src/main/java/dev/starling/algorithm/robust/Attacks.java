package dev.starling.algorithm.robust;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates Byzantine attacks by name. */
public final class Attacks {
  /** The attack name of an honest learner. */
  public static final String NONE = AlgorithmSettings.HONEST;

  private static final Pattern NAMED = Pattern.compile("([a-z-]+)(?::(\\d{1,6}(?:\\.\\d{1,6})?))?");

  private Attacks() {}

  /**
   * Parses an attack name with an optional argument, which defaults to 1. {@code sign-flip:S} sends
   * −S times the model, {@code noise:D} adds Gaussian noise with standard deviation D, and {@code
   * alie:Z} is "a little is enough".
   *
   * @param parameters length of θ
   * @param seed seeds the attack's random numbers
   * @throws IllegalArgumentException if the attack is unknown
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
