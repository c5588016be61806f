package dev.starling.ops.options;

import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Replaces configuration keys in error messages with the options that set them, for commands that
 * take only options. Stateless.
 */
public final class OptionNames {
  private static final String ANY_KEY = "--set";
  private static final String TLS = "cluster.tls.";

  private static final Map<String, String> OPTIONS =
      Map.ofEntries(
          Map.entry("cluster.name", "--cluster-name"),
          Map.entry("cluster.host", "--bind"),
          Map.entry("cluster.port", "--port"),
          Map.entry("cluster.data-port", "--data-port"),
          Map.entry("cluster.lanes", "--lanes"),
          Map.entry("cluster.tls.key", "--tls-key"),
          Map.entry("cluster.tls.certificate", "--tls-certificate"),
          Map.entry("cluster.tls.authority", "--tls-authority"),
          Map.entry("aeron.mtu", "--mtu"),
          Map.entry("aeron.directory", "--aeron-directory"));

  private OptionNames() {}

  /** Returns {@code line} with each key replaced by the option of {@code command} that sets it. */
  public static String in(String line, CommandSpec command) {
    boolean takesKeys = command.findOption(ANY_KEY) != null;
    String said = line;
    for (Map.Entry<String, String> each : OPTIONS.entrySet()) {
      String key = each.getKey();
      String option = each.getValue();
      if (command.findOption(option) == null) {
        continue;
      }
      if (!takesKeys) {
        said = said.replace(key, option);
      } else if (key.startsWith(TLS)) {
        // Name both, because the user may have given either the option or the key.
        said = said.replace(key, option + " (" + key + ")");
      }
    }
    return said;
  }
}
