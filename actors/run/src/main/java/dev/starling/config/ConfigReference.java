package dev.starling.config;

import com.typesafe.config.ConfigUtil;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.regex.Pattern;

/** Renders the declared keys as the commented HOCON file that {@code starling config} prints. */
public final class ConfigReference {
  private static final int LINE_WIDTH = 100;
  private static final String COMMENT = "  #";
  private static final Pattern BARE_WORD = Pattern.compile("[a-z-]+");
  private static final String HEADER =
      """
      # Every configuration key with its default. Your own file needs only the keys that it changes.
      # Quote text that contains a colon or a comma ("mlp:64"). An akka { … } block is passed to Akka.
      """;

  private ConfigReference() {}

  /** Returns a configuration file that lists every key with its default. */
  public static String hocon() {
    StringBuilder text = new StringBuilder(HEADER);
    String section = "";
    for (Key<?> key : Keys.all()) {
      if (key.isStoredOnly()) {
        continue;
      }
      if (!key.section().equals(section)) {
        text.append(section.isEmpty() ? "\n" : "}\n\n").append(key.section()).append(" {\n");
        section = key.section();
      }
      appendComment(text, key.description());
      if (key.type() != Key.Type.TEXT) {
        appendComment(text, "Values: " + key.domain() + ".");
      }
      String name = key.name().substring(section.length() + 1);
      // A stated batch size would replace the one that the model and the data select.
      text.append(key.equals(Keys.BATCH) ? "  # " : "  ")
          .append(name)
          .append(" = ")
          .append(defaultLiteral(key))
          .append('\n');
    }
    return text.append("}\n").toString();
  }

  /** Returns a key's default in HOCON syntax. */
  public static String defaultLiteral(Key<?> key) {
    String text = key.defaultText();
    boolean needsQuotes = key.type() == Key.Type.TEXT && !BARE_WORD.matcher(text).matches();
    return needsQuotes ? ConfigUtil.quoteString(text) : text;
  }

  private static void appendComment(StringBuilder text, String comment) {
    int lineStart = text.length();
    text.append(COMMENT);
    for (String word : comment.split(" ", -1)) {
      if (text.length() - lineStart + 1 + word.length() > LINE_WIDTH) {
        lineStart = text.append('\n').length();
        text.append(COMMENT);
      }
      text.append(' ').append(word);
    }
    text.append('\n');
  }
}
