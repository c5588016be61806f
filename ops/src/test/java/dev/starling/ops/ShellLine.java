package dev.starling.ops;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A line as somebody types it into a shell; knows quotes, comments, and where a command ends. */
final class ShellLine {
  private static final Pattern SETTING = Pattern.compile("[A-Z_]+=.*", Pattern.DOTALL);
  private static final Pattern END = Pattern.compile("[>|&;#].*");

  private ShellLine() {}

  /** The words after {@code starling}; empty when the line begins with another command. */
  static Optional<List<String>> afterStarling(String line) {
    List<String> words = new ArrayList<>(words(line));
    while (!words.isEmpty() && SETTING.matcher(words.get(0)).matches()) {
      words.remove(0);
    }
    return !words.isEmpty() && words.get(0).matches("(.*/)?starling")
        ? Optional.of(words.subList(1, words.size()))
        : Optional.empty();
  }

  /** Splits a line into words as the shell would. */
  static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    char quote = 0;
    boolean quoted = false;
    for (char each : (line + " ").toCharArray()) {
      if (quote != 0) {
        if (each == quote) {
          quote = 0;
        } else {
          word.append(each);
        }
      } else if (each == '\'' || each == '"') {
        quote = each;
        quoted = true;
      } else if (each != ' ') {
        word.append(each);
      } else if (!quoted && END.matcher(word).matches()) {
        return words;
      } else if (quoted || word.length() > 0) {
        words.add(word.toString());
        word.setLength(0);
        quoted = false;
      }
    }
    return words;
  }
}
