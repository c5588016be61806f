package dev.starling.ops.launch;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Marker;

/**
 * Log filter that drops Akka's warning about a handshake whose address differs from the node's only
 * in the host. A client cannot know whether a node is bound by name or by IP address, so it tries
 * both, and reports an error itself if neither works. Warnings about a wrong cluster name or port
 * are kept.
 */
public final class AliasHandshakes extends TurboFilter {
  private static final String START = "Dropping Handshake Request";
  private static final String ADDRESS = "\\[akka://([^@]+)@\\S+:([0-9]+)\\]";
  private static final Pattern WARNING =
      Pattern.compile("unknown local address " + ADDRESS + "\\. Local address is " + ADDRESS);

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
    // Akka passes its text either as the format or as the only argument of "{}".
    Object text = "{}".equals(format) && values != null && values.length == 1 ? values[0] : format;
    return level == Level.WARN && text instanceof String line && isForAlias(line)
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }

  private static boolean isForAlias(String line) {
    if (!line.startsWith(START)) {
      return false;
    }
    Matcher addresses = WARNING.matcher(line);
    return addresses.find()
        && addresses.group(1).equals(addresses.group(3))
        && addresses.group(2).equals(addresses.group(4));
  }
}
