package dev.starling.ops.launch;

/** Sets the levels of the log, and its form. To be called before the first logger is made. */
public final class LogLevels {
  private static final String LEVEL = "starling.log.level";
  private static final String CLUSTER = "starling.log.cluster";
  private static final String FORM = "starling.log.form";

  /** The user's wish: {@code json} for an object on each line. */
  private static final String WISH = "STARLING_LOG";

  private LogLevels() {}

  /** Of a command that runs to its end: what a user should know of it is in its summary, once. */
  public static void ofCommand(boolean verbose) {
    System.setProperty(FORM, "json".equalsIgnoreCase(System.getenv(WISH)) ? "JSON" : "TEXT");
    System.setProperty(LEVEL, verbose ? "INFO" : "WARN");
    System.setProperty(CLUSTER, verbose ? "INFO" : "ERROR");
  }

  /** Of a node that stays: its log tells who comes and goes. */
  public static void ofNode() {
    if (!System.getProperty(LEVEL, "").equals("INFO")) {
      System.setProperty(CLUSTER, "INFO");
    }
  }
}
