package dev.starling.ops.options;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The {@code --web} option, which serves the live page. */
public final class WebOption {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int MAX_PORT = 65_535;
  private static final Pattern ADDRESS = Pattern.compile("(?:(.+):)?(\\d{1,5})");

  @Option(
      names = "--web",
      arity = "0..1",
      fallbackValue = "0",
      paramLabel = "[HOST:]PORT",
      description =
          "Serves a live page and prints its address. On the page you can watch the"
              + " run, stop it and download its model. Listens on localhost unless HOST is"
              + " given. Without PORT, selects a free port.")
  private String typed;

  /**
   * Returns the address to listen on (port 0 selects a free port), or empty without {@code --web}.
   */
  public Optional<InetSocketAddress> address() {
    return Optional.ofNullable(typed).map(WebOption::parse);
  }

  static InetSocketAddress parse(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > MAX_PORT) {
      throw new IllegalArgumentException(
          "--web takes PORT or HOST:PORT with a port up to %d, not '%s'".formatted(MAX_PORT, text));
    }
    String host = parts.group(1) == null ? LOOPBACK : parts.group(1);
    return InetSocketAddress.createUnresolved(host, Integer.parseInt(parts.group(2)));
  }
}
