package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.SchemaChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The evaluation data that all nodes share when each node trains on its own private data. They
 * provide the validation and test sets for every model, and the schema that each node's data must
 * match. No learner trains on them, and the scaling is fitted on them alone, so it reveals nothing
 * about any node's data.
 *
 * <p>Data with a predefined test set use that set and the same validation set as in any other run.
 * A CSV or LIBSVM file, or a directory with only test images, is split into one third validation
 * and two thirds test. Immutable.
 */
public final class HeldOutData {
  private final SourceSpec source;
  private final DataSplit parts;

  /** The scaling in which {@link OwnData} reads samples; images come with their own. */
  private final DataSchema asRead;

  private HeldOutData(SourceSpec source, DataSplit parts) {
    this(source, parts, parts.schema());
  }

  private HeldOutData(SourceSpec source, DataSplit parts, DataSchema asRead) {
    this.asRead = asRead;
    this.source = source;
    this.parts = parts;
  }

  /**
   * Loads the data source {@code spec}, in the syntax of {@link DataSources}.
   *
   * @param folder fallback directory for files that are not at the path in {@code spec}; null for
   *     none
   * @throws DataException if the data do not exist or are unusable
   */
  public static HeldOutData open(String spec, long seed, Path folder) {
    SourceSpec source = DataSources.located(SourceSpec.parse(spec), folder);
    return switch (source.kind()) {
      case "csv", "libsvm" ->
          new HeldOutData(source, FileSamples.evaluationSets(source, seed, null));
      case "synthetic" ->
          throw new DataException(
              "data '%s': synthetic data cannot be the held-out set for node-local data; specify a file or folder"
                  .formatted(spec));
      default -> new HeldOutData(source, ofImages(source, seed));
    };
  }

  /**
   * Like {@link #open}, but with an existing {@code schema}.
   *
   * @throws DataException also if the data do not match the schema; the message describes both
   */
  public static HeldOutData like(String spec, long seed, Path folder, DataSchema schema) {
    SourceSpec source = DataSources.located(SourceSpec.parse(spec), folder);
    return DataSources.isFile(source)
        ? new HeldOutData(source, FileSamples.evaluationSets(source, seed, schema))
        : open(spec, seed, folder).rescaled(schema);
  }

  private HeldOutData rescaled(DataSchema schema) {
    return new HeldOutData(source, SchemaChange.of(parts, schema), asRead);
  }

  /** Converts a node's own samples, as they were read, to the scaling of the run. */
  DataSet rescaled(DataSet own) {
    return asRead.equals(schema()) ? own : SchemaChange.changed(own, asRead, schema());
  }

  private static DataSplit ofImages(SourceSpec source, long seed) {
    if (!source.kind().equals("idx") || !IdxFolder.hasOnlyTestSet(source.path())) {
      return DataSources.open(source, seed);
    }
    source.requireOptionsAmong(Set.of("classes"));
    DataSet all =
        IdxFolder.readPair(
            source.path(),
            IdxFolder.TEST_IMAGES,
            IdxFolder.TEST_LABELS,
            source.whole("classes", 0, 2));
    byte[] partOf = HoldOut.evaluationParts(all.name(), all.size(), seed);
    DataSet validation = all.subset(all.name() + " validation", HoldOut.rowsOf(0, partOf));
    return new DataSplit(
        validation,
        validation,
        all.subset(all.name() + " test", HoldOut.rowsOf(1, partOf)),
        IdxFolder.pixels(all.features(), IdxFolder.BRIGHTEST, all.classes()));
  }

  public DataSet validation() {
    return parts.validation();
  }

  public DataSet test() {
    return parts.test();
  }

  /** Returns the schema that applies to every node's data. */
  public DataSchema schema() {
    return parts.schema();
  }

  /** Returns notes on what was inferred and preprocessed, one line each. */
  public List<String> notes() {
    return parts.notes();
  }

  SourceSpec source() {
    return source;
  }
}
