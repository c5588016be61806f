package dev.starling.data.source;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.SourceRows;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.sample.PredictionInput.Block;
import dev.starling.data.text.DataFile;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the labels of the arrays or the PyTorch {@code Dataset} that the Python package has
 * written; see docs/formats.md. The samples stay in the file, where only a Python model reads them.
 * A row has two features in their place: the sample's first value, by which the split {@code
 * ranges} sorts, and its row number. Nothing is scaled.
 */
final class DatasetFile {
  /** The feature that holds a sample's row number in the file. */
  static final int ROW_FEATURE = 1;

  private static final List<FeatureColumn> COLUMNS =
      List.of(
          FeatureColumn.ofNumbers("first value of the sample", 0, Scale.NONE),
          FeatureColumn.ofNumbers("row of the dataset", 0, Scale.NONE));

  private static final int MAGIC = 0x53444631; // "SDF1"

  /** The rows that a float32 can number. */
  private static final int MAX_ROWS = 1 << 24;

  /**
   * The sizes of the sets, whose rows follow each other; 0 for a set that is to be held out.
   *
   * @param classes empty for regression, and for samples without labels
   */
  private record Header(int train, int validation, int test, List<String> classes) {
    int rows() {
      return train + validation + test;
    }

    boolean isValid() {
      return classes != null
          && !classes.contains(null)
          && train > 0
          && Math.min(validation, test) >= 0
          && (long) train + validation + test <= MAX_ROWS;
    }
  }

  private final SourceSpec source;
  private final Header header;

  /** The first value and the label of each row. */
  private final FloatBuffer values;

  /**
   * Reads the file.
   *
   * @param known the schema of a saved model; null for none
   */
  private DatasetFile(SourceSpec source, DataSchema known) {
    source.requireOptionsAmong(Set.of());
    if (known != null && !known.columns().equals(COLUMNS)) {
      throw source.refused("the model was trained on a table or on images, and needs such data");
    }
    this.source = source;
    String foreign = "this is no dataset that the Python package has written";
    try (DataInputStream in = new DataInputStream(DataFile.open(source.path()))) {
      header =
          in.readInt() == MAGIC
              ? JsonMapper.builderWithJackson2Defaults()
                  .build()
                  .readValue(in.readNBytes(Math.max(0, in.readInt())), Header.class)
              : null;
      if (header == null || !header.isValid()) {
        throw source.refused(foreign);
      }
      values = ByteBuffer.wrap(in.readNBytes(2 * Float.BYTES * header.rows())).asFloatBuffer();
      if (values.limit() < 2 * header.rows()) {
        throw new EOFException();
      }
    } catch (JacksonException malformed) {
      throw source.refused(foreign);
    } catch (IOException error) {
      throw DataFile.unreadable(source.path().toString(), error);
    }
  }

  /**
   * Splits the file, and holds out the sets that it lacks.
   *
   * @param known the schema of a saved model, whose classes are matched by name; null for none
   */
  static DataSplit open(SourceSpec source, long seed, DataSchema known) {
    DatasetFile file = new DatasetFile(source, known);
    Header sizes = file.header;
    DataSchema schema = known == null ? file.schema() : known;
    boolean drawsValidation = sizes.validation == 0 && source.validates();
    byte[] setOfRow =
        HoldOut.parts(source.text(), sizes.train, seed, drawsValidation, sizes.test == 0);
    int firstTest = sizes.train + sizes.validation;
    int[] validation =
        sizes.validation == 0 ? HoldOut.rowsOf(1, setOfRow) : range(sizes.train, firstTest);
    int[] test = sizes.test == 0 ? HoldOut.rowsOf(2, setOfRow) : range(firstTest, sizes.rows());
    DataSet train = file.labelled(" train", HoldOut.rowsOf(0, setOfRow), schema.target());
    return new DataSplit(
            train,
            source.validates() ? file.labelled(" validation", validation, schema.target()) : train,
            file.labelled(" test", test, schema.target()),
            schema)
        .withSourceRows(SourceRows.of(setOfRow));
  }

  /** Returns all samples, with the classes of a saved model. */
  static DataSet readAll(SourceSpec source, DataSchema known) {
    DatasetFile file = new DatasetFile(source, known);
    return file.labelled("", range(0, file.header.rows()), known.target());
  }

  /** Returns all samples for inference, without columns to pass through. */
  static PredictionInput input(SourceSpec source, DataSchema known) {
    DatasetFile file = new DatasetFile(source, known);
    int rows = file.header.rows();
    return sink ->
        sink.accept(new Block(file.samples("", range(0, rows), 0, new float[rows]), List.of()));
  }

  private DataSchema schema() {
    if (header.classes.size() == 1) {
      throw source.refused("all labels are the same, but classification needs two classes");
    }
    return new DataSchema(COLUMNS, Target.ofClasses("", header.classes));
  }

  private DataSet labelled(String set, int[] rows, Target target) {
    if (target.isNumber() != header.classes.isEmpty()) {
      throw source.refused(
          "the model predicts %s, but the labels are not of that kind"
              .formatted(target.isNumber() ? "numbers" : "classes"));
    }
    int[] classOfLabel = header.classes.stream().mapToInt(target.classes()::indexOf).toArray();
    float[] targets = new float[rows.length];
    for (int i = 0; i < rows.length; i++) {
      float label = values.get(2 * rows[i] + 1);
      boolean isClass = label >= 0 && label < classOfLabel.length;
      targets[i] = isClass ? classOfLabel[(int) label] : label;
      if (isClass && targets[i] < 0) {
        throw source.refused(
            "the model has no class '%s'".formatted(header.classes.get((int) label)));
      }
    }
    return samples(set, rows, target.classes().size(), targets);
  }

  private DataSet samples(String set, int[] rows, int classes, float[] targets) {
    float[] features = new float[2 * rows.length];
    for (int i = 0; i < rows.length; i++) {
      features[2 * i] = values.get(2 * rows[i]);
      features[2 * i + ROW_FEATURE] = rows[i];
    }
    return new DataSet(source.path().getFileName() + set, 2, classes, features, targets)
        .withDatasetFile(source.path().toAbsolutePath());
  }

  private static int[] range(int from, int to) {
    return IntStream.range(from, to).toArray();
  }
}
