package dev.starling.data.partition;

import dev.starling.data.Clients;
import dev.starling.data.DataException;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceRows;
import dev.starling.data.SourceSpec;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The user's own partitions, of the split {@code file:PATH}: a JSON array with an array of row
 * numbers per learner, or an object with one per client, which are taken {@link Clients#inOrder}.
 * The numbers count the {@link SourceRows} from 0. A row may be listed several times or not at all,
 * and is skipped if it is held out. In place of its array, a learner may have an object with that
 * array as {@code train}, and with its rows of separate sets as {@code validation} and {@code
 * test}.
 */
public record PartitionsFile(Path path) {
  static final String PREFIX = "file:";

  /** A learner's rows; the held-out ones are null unless they are listed. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Entry(int[] train, int[] validation, int[] test) {}

  /** Returns the file that a split names; empty for any other split. */
  public static Optional<PartitionsFile> of(String split) {
    return split.startsWith(PREFIX)
        ? Optional.of(new PartitionsFile(SourceSpec.pathOfUser(split.substring(PREFIX.length()))))
        : Optional.empty();
  }

  /**
   * Returns the number of partitions, at least 1.
   *
   * @throws DataException if the file is missing or malformed
   */
  public int learners() {
    return read().size();
  }

  /** Returns whether an entry lists validation or test rows. */
  public boolean listsHeldOutRows() {
    return read().stream().anyMatch(entry -> entry.validation != null || entry.test != null);
  }

  /** Returns each learner's rows of the validation or the test set; possibly none. */
  int[][] heldOutRows(DataSplit data, boolean isTest) {
    String name = isTest ? "test" : "validation";
    int[] drawn =
        (isTest ? data.sourceRows().test() : data.sourceRows().validation()).stream().toArray();
    List<Entry> entries = read();
    int[][] rows = new int[entries.size()][];
    for (int learner = 0; learner < rows.length; learner++) {
      int[] listed = isTest ? entries.get(learner).test : entries.get(learner).validation;
      if (listed != null && drawn.length > 0) {
        throw new DataException(
            "%s lists %s rows, but that set has no source of its own: give data.%s, or remove those lists"
                .formatted(path, name, name));
      }
      rows[learner] =
          listed == null
              ? positionsIn(drawn, entries.get(learner).train)
              : requireBelow(
                  (isTest ? data.test() : data.validation()).size(), listed, learner, name + " ");
    }
    return rows;
  }

  private static int[] positionsIn(int[] set, int[] rows) {
    return Arrays.stream(rows)
        .map(row -> Arrays.binarySearch(set, row))
        .filter(sample -> sample >= 0)
        .sorted()
        .toArray();
  }

  private int[] requireBelow(int count, int[] rows, int learner, String set) {
    for (int row : rows) {
      if (row < 0 || row >= count) {
        throw new DataException(
            "%s gives learner %d the %srow %d, but the %sdata have the rows 0 to %d"
                .formatted(path, learner, set, row, set, count - 1));
      }
    }
    return rows;
  }

  Partitions partition(DataSplit data, int learners) {
    int[][] rows = read().stream().map(entry -> entry.train).toArray(int[][]::new);
    if (learners != rows.length) {
      throw new DataException(
          "%s has %d partitions, but run.learners is %d; remove --learners"
              .formatted(path, rows.length, learners));
    }
    int[] training = data.sourceRows().training().stream().toArray();
    for (int learner = 0; learner < learners; learner++) {
      rows[learner] =
          positionsIn(
              training, requireBelow(data.sourceRows().count(), rows[learner], learner, ""));
      if (rows[learner].length == 0) {
        throw new DataException(
            "%s gives learner %d no training row; each needs one that is not held out for validation or testing"
                .formatted(path, learner));
      }
    }
    return new Partitions(data.train(), 0, rows);
  }

  private static List<Entry> parse(byte[] json) {
    JsonMapper mapper =
        JsonMapper.builder()
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    JsonNode all = mapper.readTree(json);
    Stream<JsonNode> entries =
        all.isObject()
            ? Clients.inOrder(all.propertyNames()).stream().map(all::get)
            : all.valueStream();
    return entries
        .map(each ->
            each.isObject()
                ? mapper.treeToValue(each, Entry.class)
                : new Entry(mapper.treeToValue(each, int[].class), null, null))
        .toList();
  }

  private List<Entry> read() {
    String expected =
        " must be JSON with a list of row numbers per learner, such as [[0, 2], [1, 3]] or {\"0\": [0, 2], \"1\": [1, 3]}; a list may also be {\"train\": [0, 2], \"validation\": [0], \"test\": [1]}";
    try (InputStream in = DataFile.open(path)) {
      List<Entry> rows = parse(in.readAllBytes());
      if (rows.isEmpty() || rows.stream().anyMatch(entry -> entry.train == null)) {
        throw new DataException(path + expected);
      }
      return rows;
    } catch (JacksonException malformed) {
      throw new DataException(path + expected, malformed);
    } catch (IOException error) {
      throw DataFile.unreadable(path.toString(), error);
    }
  }
}
