package dev.starling.ops.terminal;

/** Words as a shell takes them, for lines that are there to be typed again. Stateless. */
public final class ShellWord {
  private ShellWord() {}

  /** {@code word}, in quotes where a shell would read it as something else. */
  public static String of(String word) {
    return word.matches("[\\w./:=,@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
