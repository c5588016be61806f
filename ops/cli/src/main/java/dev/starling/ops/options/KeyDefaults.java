package dev.starling.ops.options;

import dev.starling.config.KeyDoc;
import dev.starling.config.RunConfig;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Defaults of configuration keys, for help texts. They are read only when a text is shown, because
 * no other command should wait for it.
 */
final class KeyDefaults extends ResourceBundle {
  private static final String EMPTY = "none";

  /** What the comment of a key says of its default: up to the end of the sentence. */
  private static final Pattern MEANING = Pattern.compile("\\bauto: (.+?)\\.(?: |$)");

  private Map<String, String> defaults;

  @Override
  protected Object handleGetObject(String key) {
    if (defaults == null) {
      defaults =
          RunConfig.keys().stream().collect(Collectors.toMap(KeyDoc::key, KeyDefaults::defaultOf));
    }
    return defaults.get(key);
  }

  private static String defaultOf(KeyDoc doc) {
    if (doc.defaultValue().isEmpty()) {
      return EMPTY;
    }
    Matcher meaning = MEANING.matcher(doc.comment());
    return doc.defaultValue().equals("auto") && meaning.find()
        ? meaning.group(1)
        : doc.defaultValue();
  }

  @Override
  public Enumeration<String> getKeys() {
    return Collections.enumeration(
        Arrays.stream(TrainKeyOption.values()).map(TrainKeyOption::key).toList());
  }
}
