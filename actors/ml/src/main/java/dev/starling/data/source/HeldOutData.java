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
 * What all nodes of a run hold in common when each trains on data of its own: the samples by which
 * every model is judged, and what own data have to be like. Nobody trains on it, and the scale that
 * own data are brought to is taken from it alone, so that it tells nothing of anybody's.
 *
 * <p>Data that bring a test part are judged by that and the validation part that they would have in
 * any run. Of a CSV or LIBSVM file, and of a folder of test images alone, a third validates and the
 * rest tests. Immutable.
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
   * Reads what {@code spec} names, as {@link DataSources} has it.
   *
   * @param folder in which files are looked for that are not where {@code spec} says; null for none
   * @throws DataException when there are no such data or they cannot be used
   */
  public static HeldOutData open(String spec, long seed, Path folder) {
    SourceSpec source = DataSources.located(SourceSpec.parse(spec), folder);
    return switch (source.kind()) {
      case "csv" -> new HeldOutData(source, FileSamples.judging(source, true, seed));
      case "libsvm" -> new HeldOutData(source, FileSamples.judging(source, false, seed));
      case "synthetic" ->
          throw new DataException(
              "data '"
                  + spec
                  + "': nobody has own data like those that are made; name data that come from"
                  + " files");
      default -> new HeldOutData(source, ofImages(source, seed));
    };
  }

  /**
   * As {@link #open}, read as the data were that {@code schema} is of.
   *
   * @throws DataException also when they do not fit, with what both have
   */
  public static HeldOutData like(String spec, long seed, Path folder, DataSchema schema) {
    SourceSpec source = DataSources.located(SourceSpec.parse(spec), folder);
    boolean isTable = source.kind().equals("csv");
    return isTable || source.kind().equals("libsvm")
        ? new HeldOutData(source, FileSamples.judgingLike(source, isTable, schema, seed))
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
    if (!source.kind().equals("idx") || !IdxFolder.isTestAlone(source.path())) {
      return DataSources.open(source, seed);
    }
    source.requireOptionsAmong(Set.of("classes"));
    DataSet all =
        IdxFolder.readPair(
            source.path(),
            IdxFolder.TEST_IMAGES,
            IdxFolder.TEST_LABELS,
            source.whole("classes", 0, 2));
    DataSet[] cut = HoldOut.validationAndTest(all, seed);
    return new DataSplit(
        cut[0],
        cut[0],
        cut[1],
        IdxFolder.pixels(all.features(), IdxFolder.BRIGHTEST, all.classes()));
  }

  public DataSet validation() {
    return parts.validation();
  }

  public DataSet test() {
    return parts.test();
  }

  /** What features and targets mean, for everybody's data. */
  public DataSchema schema() {
    return parts.schema();
  }

  /** What was guessed of them and done to them, a line each. */
  public List<String> notes() {
    return parts.notes();
  }

  /** As the user named it. */
  String name() {
    return source.text();
  }

  SourceSpec source() {
    return source;
  }

  int features() {
    return test().features();
  }

  /** Number of classes; 0 for regression. */
  int classes() {
    return test().classes();
  }
}
