package dev.starling.ops.terminal;

/** Shell quoting for command lines that users copy and paste. Stateless. */
public final class ShellWord {
  private ShellWord() {}

  /** Returns {@code word}, quoted if it contains characters special to the shell. */
  public static String of(String word) {
    return word.matches("[\\w./:=,@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
