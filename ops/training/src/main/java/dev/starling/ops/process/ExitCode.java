package dev.starling.ops.process;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The exit codes of the process; scripts rely on the numbers. */
public enum ExitCode {
  OK(0, "success"),
  FAILED(1, "the run failed, a replay differs, or an unexpected error occurred"),
  USAGE(2, "unknown or invalid command, option, key or value"),
  DATA(3, "the data or the model file is unreadable or incompatible"),
  ENVIRONMENT(4, "environment error: memory for the media driver, a port, JVM flags or disk"),
  DIVERGED(5, "a learner's model diverged; the results are written"),
  INTERRUPTED(
      130, "stopped by Ctrl-C or a signal; the results are written if training had started");

  private final int number;
  private final String meaning;

  ExitCode(int number, String meaning) {
    this.number = number;
    this.meaning = meaning;
  }

  public int number() {
    return number;
  }

  /** Returns the meaning of each code by number, for help texts. */
  public static Map<String, String> list() {
    return Arrays.stream(values())
        .collect(
            Collectors.toMap(
                code -> Integer.toString(code.number),
                code -> code.meaning,
                (first, second) -> first,
                LinkedHashMap::new));
  }
}
