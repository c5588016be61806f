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
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The user's own partitions, of the split {@code file:PATH}: a JSON array with an array of row
 * numbers per learner, or an object with one per client, which are taken {@link Clients#inOrder}.
 * The numbers count the {@link SourceRows} from 0. A row may be listed several times or not at all,
 * and is skipped if it is held out.
 */
public record PartitionsFile(Path path) {
  static final String PREFIX = "file:";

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
    return read().length;
  }

  Partitions partition(DataSplit data, int learners) {
    int[][] rows = read();
    if (learners != rows.length) {
      throw new DataException(
          "%s has %d partitions, but run.learners is %d; remove --learners"
              .formatted(path, rows.length, learners));
    }
    int count = data.sourceRows().count();
    int[] training = data.sourceRows().training().stream().toArray();
    for (int learner = 0; learner < learners; learner++) {
      for (int row : rows[learner]) {
        if (row < 0 || row >= count) {
          throw new DataException(
              "%s gives learner %d the row %d, but the data have the rows 0 to %d"
                  .formatted(path, learner, row, count - 1));
        }
      }
      rows[learner] =
          Arrays.stream(rows[learner])
              .map(row -> Arrays.binarySearch(training, row))
              .filter(sample -> sample >= 0)
              .sorted()
              .toArray();
      if (rows[learner].length == 0) {
        throw new DataException(
            "%s gives learner %d no training row; each needs one that is not held out for validation or testing"
                .formatted(path, learner));
      }
    }
    return new Partitions(data.train(), 0, rows);
  }

  private static int[][] parse(byte[] json) {
    JsonMapper mapper =
        JsonMapper.builder()
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    try (JsonParser parser = mapper.createParser(json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return mapper.readValue(json, int[][].class);
      }
    }
    Map<String, int[]> byClient = mapper.readValue(json, new TypeReference<>() {});
    return Clients.inOrder(byClient.keySet()).stream().map(byClient::get).toArray(int[][]::new);
  }

  private int[][] read() {
    String expected =
        " must be JSON with a list of row numbers per learner, such as [[0, 2], [1, 3]] or {\"0\": [0, 2], \"1\": [1, 3]}";
    try (InputStream in = DataFile.open(path)) {
      int[][] rows = parse(in.readAllBytes());
      if (rows == null || rows.length == 0 || Arrays.asList(rows).contains(null)) {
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
