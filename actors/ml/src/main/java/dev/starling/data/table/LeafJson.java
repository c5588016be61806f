package dev.starling.data.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.starling.data.DataException;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the JSON format of the LEAF benchmark (Caldas et al., 2018): {@code {"users": […],
 * "user_data": {USER: {"x": [[…], …], "y": […]}}}}. One user is in memory at a time. Stateless.
 */
public final class LeafJson {

  /** Python's json module writes NaN, although JSON has no such number. */
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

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
    try (InputStream in = DataFile.open(file)) {
      Matcher start =
          START.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1));
      return start.lookingAt() && KEYS.contains(start.group(1));
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
  }

  /** Passes each sample's user and cells to {@code sink}: the features, then the label. */
  static void forEachSample(Path file, BiConsumer<String, List<String>> sink) {
    boolean hasUsers = false;
    try (InputStream in = DataFile.open(file);
        JsonParser parser = JSON.createParser(in)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        boolean isData = parser.currentName().equals(USER_DATA);
        if (parser.nextToken() == JsonToken.START_OBJECT && isData) {
          while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String user = parser.currentName();
            parser.nextToken();
            readUser(file, user, JSON.readTree(parser), sink);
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
    } catch (JsonProcessingException error) {
      throw new DataException(file + " is not valid JSON: " + error.getOriginalMessage(), error);
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
    if (!hasUsers) {
      throw new DataException(file + " starts like LEAF's JSON, but has no users in user_data");
    }
  }

  private static void readUser(
      Path file, String user, JsonNode data, BiConsumer<String, List<String>> sink) {
    JsonNode x = data.path("x");
    JsonNode y = data.path("y");
    if (!x.isArray() || !y.isArray() || x.size() != y.size()) {
      throw new DataException(
          "%s: user '%s' needs the lists x and y, of the same length".formatted(file, user));
    }
    for (int sample = 0; sample < x.size(); sample++) {
      List<String> cells = new ArrayList<>();
      if (!addNumbers(x.get(sample), cells) || !y.get(sample).isValueNode()) {
        throw new DataException(
            "%s: sample %d of user '%s' must have numbers in x and one label in y; convert texts and images to numbers first"
                .formatted(file, sample + 1, user));
      }
      cells.add(y.get(sample).asText(""));
      sink.accept(user, cells);
    }
  }

  /** Flattens nested lists; returns false if they hold anything but numbers and nulls. */
  private static boolean addNumbers(JsonNode value, List<String> cells) {
    if (!value.isArray()) {
      cells.add(value.asText(""));
      return value.isNumber() || value.isNull();
    }
    for (JsonNode element : value) {
      if (!addNumbers(element, cells)) {
        return false;
      }
    }
    return true;
  }
}
