package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.SchemaChange;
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

  private HeldOutData(SourceSpec source, DataSplit parts, DataSchema asRead) {
    this.asRead = asRead;
    this.source = source;
    this.parts = parts;
  }

  /**
   * Loads the held-out data.
   *
   * @param known an existing schema; null to fit one
   * @throws DataException if the data do not exist, are unusable or do not match the schema; the
   *     message then describes both
   */
  public static HeldOutData open(DataSource source, long seed, DataSchema known) {
    return open(source, seed, known, new byte[0]);
  }

  /** Loads the held-out data with a stored split; see {@link DataSources#open}. */
  public static HeldOutData open(DataSource source, long seed, DataSchema known, byte[] setOfRow) {
    if (source.kind() == SourceKind.SYNTHETIC || source.kind() == SourceKind.DATASET) {
      throw new DataException(
          "data '%s': %s data cannot be the held-out set for node-local data; specify a file or folder"
              .formatted(
                  source.spec(), source.kind() == SourceKind.DATASET ? "Python" : "synthetic"));
    }
    if (source.kind().hasRows()) {
      DataSplit sets = FileSamples.evaluationSets(source, seed, known, setOfRow);
      return new HeldOutData(source.spec(), sets, sets.schema());
    }
    DataSplit images =
        source.kind() == SourceKind.IMAGES && IdxFolder.hasOnlyTestSet(source.path())
            ? ofTestImages(source.spec(), seed)
            : DataSources.open(source, seed, null);
    return new HeldOutData(
        source.spec(), known == null ? images : SchemaChange.of(images, known), images.schema());
  }

  /** Converts a node's own samples, as they were read, to the scaling of the run. */
  DataSet rescaled(DataSet own) {
    return asRead.equals(parts.schema()) ? own : SchemaChange.changed(own, asRead, parts.schema());
  }

  private static DataSplit ofTestImages(SourceSpec source, long seed) {
    source.requireOptionsAmong(Set.of("classes"));
    DataSet all =
        IdxFolder.readPair(
            source.path(),
            IdxFolder.TEST_IMAGES,
            IdxFolder.TEST_LABELS,
            source.whole("classes", 0, 2));
    byte[] partOf = HoldOut.evaluationParts(all.name(), all.size(), seed);
    DataSet validation = all.subset(all.name() + " validation", HoldOut.rowsOf(1, partOf));
    return new DataSplit(
        validation,
        validation,
        all.subset(all.name() + " test", HoldOut.rowsOf(2, partOf)),
        IdxFolder.pixels(all.features(), IdxFolder.BRIGHTEST, all.classes()));
  }

  /**
   * Returns the validation and test sets, with the schema that applies to every node's data. The
   * training set is a placeholder of the right shape.
   */
  public DataSplit sets() {
    return parts.withTrain(parts.validation());
  }

  SourceSpec source() {
    return source;
  }
}
