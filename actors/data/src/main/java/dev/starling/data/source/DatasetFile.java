package dev.starling.data.source;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.DatasetReference;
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
import java.util.ArrayList;
import java.util.Arrays;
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
  private static final List<FeatureColumn> COLUMNS =
      List.of(
          FeatureColumn.ofNumbers("first value of the sample", 0, Scale.NONE),
          FeatureColumn.ofNumbers("row of the dataset", 0, Scale.NONE));

  private static final int MAGIC = 0x53444631; // "SDF1"

  /** The class index of a sample whose label the loss ignores. */
  private static final int IGNORED = -1;

  /** The rows that a float32 can number. */
  private static final int MAX_ROWS = 1 << 24;

  /**
   * The sizes of the sets, whose rows follow each other; 0 for a set that is to be held out.
   *
   * @param classes empty for regression, and for samples without labels
   * @param augmented whether the training set draws random transforms; null for false
   * @param lossBatch see {@link DatasetReference}; null unless the task is custom
   */
  private record Header(
      int train,
      int validation,
      int test,
      List<String> classes,
      Boolean augmented,
      Integer lossBatch) {
    int rows() {
      return train + validation + test;
    }

    boolean isValid() {
      return classes != null
          && !classes.contains(null)
          && train > 0
          && (lossBatch == null || (lossBatch > 0 && classes.isEmpty()))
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
    int[] labelled = file.withLabels(0, sizes.train);
    byte[] drawn =
        HoldOut.parts(source.text(), labelled.length, seed, drawsValidation, sizes.test == 0);
    byte[] setOfRow = new byte[sizes.train];
    for (int i = 0; i < labelled.length; i++) {
      setOfRow[labelled[i]] = drawn[i];
    }
    int firstTest = sizes.train + sizes.validation;
    int[] validation =
        sizes.validation == 0
            ? HoldOut.rowsOf(1, setOfRow)
            : file.withLabels(sizes.train, firstTest);
    int[] test =
        sizes.test == 0 ? HoldOut.rowsOf(2, setOfRow) : file.withLabels(firstTest, sizes.rows());
    DataSet train = file.labelled(" train", HoldOut.rowsOf(0, setOfRow), schema.target());
    List<String> notes = new ArrayList<>();
    if (labelled.length < sizes.train) {
      notes.add(
          ("%,d training samples have the label that the loss ignores; they are not scored, and the"
                  + " partitions count each under the class of a labelled sample")
              .formatted(sizes.train - labelled.length));
    }
    if (Boolean.TRUE.equals(sizes.augmented) && (drawsValidation || sizes.test == 0)) {
      notes.add(
          "the Dataset has random transforms, so the samples that are held out from it are augmented"
              + " too, which lowers their scores; pass %s without augmentation"
                  .formatted(
                      sizes.test > 0
                          ? "'validation'"
                          : drawsValidation ? "'validation' and 'test'" : "'test'"));
    }
    return new DataSplit(
            train,
            source.validates() ? file.labelled(" validation", validation, schema.target()) : train,
            file.labelled(" test", test, schema.target()),
            schema)
        .withNotes(notes)
        .withSourceRows(SourceRows.of(setOfRow));
  }

  /** Returns all samples that have a label, with the classes of a saved model. */
  static DataSet readAll(SourceSpec source, DataSchema known) {
    DatasetFile file = new DatasetFile(source, known);
    return file.labelled("", file.withLabels(0, file.header.rows()), known.target());
  }

  /** Returns all samples for inference, without columns to pass through. */
  static PredictionInput input(SourceSpec source, DataSchema known) {
    DatasetFile file = new DatasetFile(source, known);
    int rows = file.header.rows();
    return sink ->
        sink.accept(
            new Block(
                file.samples("", IntStream.range(0, rows).toArray(), null, new float[rows]),
                List.of()));
  }

  private DataSchema schema() {
    if (header.classes.size() == 1) {
      throw source.refused("all labels are the same, but classification needs two classes");
    }
    return new DataSchema(
        COLUMNS, isCustom() ? Target.CUSTOM : Target.ofClasses("", header.classes));
  }

  private boolean isCustom() {
    return header.lossBatch != null;
  }

  private DataSet labelled(String set, int[] rows, Target target) {
    if (target.isCustom() != isCustom()) {
      throw source.refused(
          "the model's task is %s, but that of these samples is %s"
              .formatted(isCustom() ? "not custom" : "custom", isCustom() ? "custom" : "not"));
    }
    if (target.isNumber() != header.classes.isEmpty()) {
      throw source.refused(
          "the model predicts %s, but the labels are not of that kind"
              .formatted(target.isNumber() ? "numbers" : "classes"));
    }
    int[] classOfLabel = header.classes.stream().mapToInt(target.classes()::indexOf).toArray();
    float[] targets = new float[rows.length];
    // Partitions need a class for every row. The worker gives the loss the ignored label itself.
    int[] standIns = Arrays.stream(rows).filter(this::hasLabel).toArray();
    for (int i = 0; i < rows.length; i++) {
      float label =
          values.get(2 * (hasLabel(rows[i]) ? rows[i] : standIns[i % standIns.length]) + 1);
      boolean isClass = label >= 0 && label < classOfLabel.length;
      targets[i] = isClass ? classOfLabel[(int) label] : label;
      if (isClass && targets[i] < 0) {
        throw source.refused(
            "the model has no class '%s'".formatted(header.classes.get((int) label)));
      }
    }
    return samples(set, rows, target, targets);
  }

  /**
   * @param target null for samples to predict
   */
  private DataSet samples(String set, int[] rows, Target target, float[] targets) {
    List<String> classes = target == null ? List.of() : target.classes();
    float[] features = new float[2 * rows.length];
    for (int i = 0; i < rows.length; i++) {
      features[2 * i] = values.get(2 * rows[i]);
      features[2 * i + DatasetReference.ROW_FEATURE] = rows[i];
    }
    return new DataSet(source.path().getFileName() + set, 2, classes.size(), features, targets)
        .withDataset(
            new DatasetReference(
                source.path().toAbsolutePath(),
                target != null,
                classes,
                isCustom() ? header.lossBatch : 0));
  }

  private boolean hasLabel(int row) {
    return header.classes.isEmpty() || values.get(2 * row + 1) != IGNORED;
  }

  private int[] withLabels(int from, int to) {
    int[] rows = IntStream.range(from, to).filter(this::hasLabel).toArray();
    if (rows.length == 0) {
      throw source.refused("all samples of a set have the label that the loss ignores");
    }
    return rows;
  }
}
