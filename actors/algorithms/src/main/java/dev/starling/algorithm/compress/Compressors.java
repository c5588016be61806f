package dev.starling.algorithm.compress;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.check.Check;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates compressors by name. To add one, write its class and register it here. */
public final class Compressors {
  /** No compression. */
  public static final String NONE = AlgorithmSettings.UNCOMPRESSED;

  /** Adaptive compression: each push is quantized to as few bits as its link requires. */
  public static final String ADAPTIVE = "adaptive";

  private static final Pattern NAMED = Pattern.compile("([a-z-]+)(?::([0-9]+(?:\\.[0-9]+)?))?");
  private static final double DEFAULT_SHARE = 0.05;
  private static final int DEFAULT_BITS = 4;
  private static final int MOST_BITS = 16;

  private Compressors() {}

  /**
   * Parses a compressor name; returns empty for {@value #NONE}. {@code top-k:S} and {@code
   * random-k:S} send a fraction S of the values; {@code qsgd:B} and {@code rotated:B} quantize each
   * value to B bits.
   *
   * @throws IllegalArgumentException if the name is unknown or its argument is invalid
   */
  public static Optional<Compressor> parse(String text) {
    if (text.equals(NONE)) {
      return Optional.empty();
    }
    Matcher named = NAMED.matcher(text);
    String name = named.matches() ? named.group(1) : "";
    String number = name.isEmpty() ? null : named.group(2);
    Compressor found =
        switch (name) {
          case "top-k" -> new TopK(share(number));
          case "random-k" -> new RandomK(share(number));
          case "qsgd" -> new LevelCompressor(bits(name, number, 2, MOST_BITS));
          case "rotated" ->
              new RotatedCompressor(bits(name, number, 1, RotatedCompressor.MOST_BITS));
          case "sign" -> withoutNumber(text, number, new SignCompressor());
          case "half" -> withoutNumber(text, number, new HalfCompressor());
          default ->
              throw new IllegalArgumentException(
                  "there is no compression '%s'; choose none, top-k:FRACTION, random-k:FRACTION,"
                          .formatted(text)
                      + " qsgd:BITS, rotated:BITS, sign or half; gossip also takes adaptive");
        };
    return Optional.of(found);
  }

  /**
   * Parses like {@link #parse}, but expands {@value #ADAPTIVE} to all its candidates, largest
   * output first.
   */
  public static List<Compressor> choices(String text) {
    return text.equals(ADAPTIVE)
        ? List.of(new RotatedCompressor(4), new RotatedCompressor(2), new RotatedCompressor(1))
        : parse(text).stream().toList();
  }

  private static Compressor withoutNumber(String text, String number, Compressor found) {
    Check.argument(number == null, "'%s' is no compression: sign and half take no number", text);
    return found;
  }

  private static double share(String number) {
    double share = number == null ? DEFAULT_SHARE : Double.parseDouble(number);
    if (!(share > 0 && share <= 1)) {
      throw new IllegalArgumentException(
          "a compression sends a fraction in (0, 1], such as top-k:0.05, was " + number);
    }
    return share;
  }

  private static int bits(String name, String number, int least, int most) {
    double bits = number == null ? DEFAULT_BITS : Double.parseDouble(number);
    if (bits != Math.rint(bits) || bits < least || bits > most) {
      throw new IllegalArgumentException(
          "%s takes %d to %d bits, such as %s:4, was %s"
              .formatted(name, least, most, name, number));
    }
    return (int) bits;
  }
}
