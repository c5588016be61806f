package dev.starling.ops.launch;

/** Sets the log levels and format. Must be called before the first logger is created. */
public final class LogLevels {
  private static final String LEVEL = "starling.log.level";
  private static final String CLUSTER = "starling.log.cluster";
  private static final String FORM = "starling.log.form";

  /** Environment variable for the log format: {@code json} selects one JSON object per line. */
  private static final String FORMAT_VARIABLE = "STARLING_LOG";

  private LogLevels() {}

  /**
   * Configures a one-off command. Logs little, because the summary tells the user everything once.
   */
  public static void ofCommand(boolean verbose) {
    System.setProperty(
        FORM, "json".equalsIgnoreCase(System.getenv(FORMAT_VARIABLE)) ? "JSON" : "TEXT");
    System.setProperty(LEVEL, verbose ? "INFO" : "WARN");
    System.setProperty(CLUSTER, verbose ? "INFO" : "ERROR");
  }

  /** Configures a long-running node, whose log records membership changes. */
  public static void ofNode() {
    if (!System.getProperty(LEVEL, "").equals("INFO")) {
      System.setProperty(CLUSTER, "INFO");
    }
  }
}
