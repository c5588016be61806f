package dev.starling.stored;

import dev.starling.rundir.RecordedLines;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells which release of Starling wrote a stored result. Stateless. */
public final class Releases {
  /** The column that names the release of each run of an experiment. */
  public static final String COLUMN = "release";

  /** Releases 0.3 to 0.7 recorded a number after this prefix, which identifies them. */
  private static final String BEHAVIOUR = "behaviour-version ";

  private static final Map<String, String> BY_BEHAVIOUR =
      Map.of("3", "0.3", "5", "0.4.0", "6", "0.5.0", "7", "0.6.0", "8", "0.7.0");

  private static final String OLDEST = "0.2 or earlier";

  /** The version that all releases before 0.4 gave as theirs. */
  private static final String UNNUMBERED = "0.1.0-SNAPSHOT";

  private Releases() {}

  /** Returns the release that finished a run. */
  public static String ofRun(RunDirectory directory) {
    return RecordedLines.after("starling ", directory.versions())
        .filter(version -> !version.equals(UNNUMBERED))
        .orElseGet(() -> byBehaviour(directory.versions()));
  }

  /**
   * Migrates a CSV file of an experiment, so that its last column is {@value #COLUMN}.
   *
   * @param lines the header and the rows
   * @param directory the experiment's, which tells the release of rows that name none
   */
  public static List<String> withColumn(List<String> lines, Path directory) {
    if (lines.isEmpty() || lines.get(0).endsWith("," + COLUMN)) {
      return lines;
    }
    String release = byBehaviour(directory.resolve("behaviour-version.txt"));
    return Stream.concat(
            Stream.of(lines.get(0) + "," + COLUMN),
            lines.stream().skip(1).map(line -> line + "," + release))
        .toList();
  }

  private static String byBehaviour(Path file) {
    return RecordedLines.after(BEHAVIOUR, file).map(BY_BEHAVIOUR::get).orElse(OLDEST);
  }
}
