package dev.starling.ops;

import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Replaces keys of the configuration in messages by the options that set them, for commands that
 * take options alone. Stateless.
 */
final class OptionNames {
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

  /** {@code line} with the options of {@code command} in place of the keys that they set. */
  static String in(String line, CommandSpec command) {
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
        // Either may have been typed.
        said = said.replace(key, option + " (" + key + ")");
      }
    }
    return said;
  }
}
