package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Reads the JSON format of the LEAF benchmark (Caldas et al., 2018): {@code {"users": […],
 * "user_data": {USER: {"x": [[…], …], "y": […]}}}}. One user is in memory at a time. Stateless.
 */
public final class LeafJson {

  private static final String USER_DATA = "user_data";
  private static final Set<String> KEYS = Set.of("users", "num_samples", "hierarchies", USER_DATA);
  private static final int HEAD_BYTES = 256;

  /** Allows the bytes of UTF-8's byte order mark. */
  private static final Pattern START =
      Pattern.compile("(?:\\xEF\\xBB\\xBF)?\\s*\\{\\s*\"(\\w+)\"\\s*:\\s*[\\[{]");

  private LeafJson() {}

  /** Returns whether {@code file} is a regular file that starts like LEAF's JSON. */
  public static boolean isLeaf(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    byte[] head = DataFile.head(file, HEAD_BYTES);
    Matcher start = START.matcher(new String(head, StandardCharsets.ISO_8859_1));
    return start.lookingAt() && KEYS.contains(start.group(1));
  }

  /**
   * Passes each sample's user and cells to {@code sink} until it returns false: the features, then
   * the label.
   */
  public static void forEachSample(Path file, BiPredicate<String, List<String>> sink) {
    boolean hasUsers = false;
    try (InputStream in = DataFile.open(file);
        JsonParser parser = JsonLines.JSON.createParser(ObjectReadContext.empty(), in)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
        boolean isData = parser.currentName().equals(USER_DATA);
        if (parser.nextToken() == JsonToken.START_OBJECT && isData) {
          while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String user = parser.currentName();
            parser.nextToken();
            if (!new User(file, user, parser).passTo(sink)) {
              return;
            }
            hasUsers = true;
          }
        } else {
          parser.skipChildren();
        }
      }
      if (parser.nextToken() != null) {
        throw new DataException(
            file + " goes on after LEAF's JSON object; keep several files apart, in one folder");
      }
    } catch (JacksonIOException error) {
      throw DataFile.unreadable(file.toString(), error.getCause());
    } catch (JacksonException error) {
      throw new DataException(file + " is not valid JSON: " + error.getOriginalMessage(), error);
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
    if (!hasUsers) {
      throw new DataException(file + " starts like LEAF's JSON, but has no users in user_data");
    }
  }

  /** The samples of one user, who may have y before or after x. */
  private static final class User {
    /** Heap for a string in a list, without its characters. */
    private static final int BYTES_PER_TEXT = 48;

    private final Path file;
    private final String name;
    private final JsonParser parser;

    /** Each sample's features, separated by commas. */
    private final List<String> features = new ArrayList<>();

    private final List<String> labels = new ArrayList<>();
    private long bytes;

    /** Reads the value at which {@code parser} stands. */
    User(Path file, String name, JsonParser parser) {
      this.file = file;
      this.name = name;
      this.parser = parser;
      int lists = 0;
      boolean isObject = parser.currentToken() == JsonToken.START_OBJECT;
      while (isObject && parser.nextToken() == JsonToken.PROPERTY_NAME) {
        String key = parser.currentName();
        if (parser.nextToken() == JsonToken.START_ARRAY && (key.equals("x") || key.equals("y"))) {
          lists++;
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            keep(key.equals("x") ? features : labels, key.equals("x") ? numbers() : label());
          }
        } else {
          parser.skipChildren();
        }
      }
      if (lists < 2 || features.size() != labels.size()) {
        throw new DataException(
            "%s: user '%s' needs the lists x and y, of the same length".formatted(file, name));
      }
    }

    private void keep(List<String> list, String text) {
      bytes += BYTES_PER_TEXT + text.length();
      // The samples take as much again.
      HeapFullException.require(
          2 * bytes, () -> "%s: the start of user '%s' already".formatted(file, name));
      list.add(text);
    }

    /** Flattens nested lists of numbers and nulls. */
    private String numbers() {
      StringJoiner cells = new StringJoiner(",");
      int count = 0;
      int depth = 0;
      for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
        if (token == JsonToken.START_ARRAY || token == JsonToken.END_ARRAY) {
          depth += token == JsonToken.START_ARRAY ? 1 : -1;
        } else if (token.isNumeric() || token == JsonToken.VALUE_NULL) {
          cells.add(text());
          TableLimits.requireColumns(file.toString(), features.size() + 1L, ++count);
        } else {
          throw misfit(features.size());
        }
        if (depth == 0 && count == 0) {
          throw misfit(features.size());
        }
        if (depth == 0) {
          return cells.toString();
        }
      }
    }

    private String label() {
      if (!parser.currentToken().isScalarValue()) {
        throw misfit(labels.size());
      }
      return text();
    }

    private String text() {
      return parser.currentToken() == JsonToken.VALUE_NULL ? "" : parser.getString();
    }

    private DataException misfit(int sample) {
      return new DataException(
          "%s: sample %d of user '%s' must have numbers in x and one label in y; convert texts and images to numbers first"
              .formatted(file, sample + 1, name));
    }

    boolean passTo(BiPredicate<String, List<String>> sink) {
      for (int sample = 0; sample < labels.size(); sample++) {
        List<String> cells = new ArrayList<>(List.of(features.get(sample).split(",", -1)));
        cells.add(labels.get(sample));
        if (!sink.test(name, cells)) {
          return false;
        }
      }
      return true;
    }
  }
}
