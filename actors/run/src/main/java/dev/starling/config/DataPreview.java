package dev.starling.config;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.SparseRows;
import dev.starling.data.Target;
import dev.starling.data.partition.PartitionsFile;
import dev.starling.data.sample.NearDuplicates;
import dev.starling.data.sample.ResidualVariance;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.source.SyntheticData;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.EmbeddingFit;
import dev.starling.model.Model;
import dev.starling.model.ModelTraits;
import dev.starling.model.Models;
import dev.starling.run.shard.TableWorkers;
import dev.starling.saved.SavedModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the files of a run for the rules that depend on them, and only when a rule asks. Unreadable
 * data give no answer here, because the run reports them itself. Not thread-safe.
 */
final class DataPreview {
  /** A category is 0 in nearly all rows, and a decay that counted it would erase its weights. */
  private static final int MAX_COUNTED_PER_COLUMN = 10;

  /**
   * The training set of a dense table.
   *
   * @param samples the rows, of which a cluster of near duplicates counts as one
   * @param features the features, of which a column counts at most 10
   * @param residualShare share of the target's variance that a linear fit leaves; 1 for classes
   */
  record Table(int samples, int features, double residualShare) {}

  /**
   * A sparse training set.
   *
   * @param squaredNorm mean of ‖x‖² over the samples; 1 for normalized TF-IDF rows
   */
  record Sparse(int samples, double squaredNorm) {}

  private final Settings settings;
  private DataSource source;
  private boolean isRead;

  /** Only a sample if the table is sharded. */
  private DataSplit data;

  private int trainingRows;

  DataPreview(Settings settings) {
    this.settings = settings;
  }

  /** Returns the source with the options that the keys add. */
  DataSource source() {
    if (source == null) {
      source = new DataSource(TableKeys.source(settings));
    }
    return source;
  }

  /** Returns the seed with which the source is read. */
  long seed() {
    return settings.unlessAuto(Keys.DATA_SEED).orElseGet(() -> settings.get(Keys.SEED));
  }

  /** Returns the schema of the model that the run continues; null for a new model. */
  DataSchema knownSchema() {
    String from = FilePaths.absolute(Keys.FROM.name(), settings.get(Keys.FROM));
    return from.isEmpty() ? null : SavedModel.read(Path.of(from)).description().data();
  }

  boolean isSharded() {
    return source().name().has(SourceSpec.SHARDED);
  }

  boolean isTable() {
    return settings.checked(Keys.SOURCE.name(), source()::isTable);
  }

  boolean isDataset() {
    return source().name().kind() == SourceKind.DATASET;
  }

  boolean hasFilesPerClient() {
    return readable(source()::hasClients).orElse(false);
  }

  /** Returns the number of clients with training samples; empty if there are none. */
  Optional<Integer> clients() {
    return data().map(split -> split.clients().names().size()).filter(count -> count > 0);
  }

  int learners(PartitionsFile file) {
    return required(Keys.SPLIT, file::learners);
  }

  /** Returns the size of the training set; empty if the data are unreadable. */
  Optional<Integer> trainingRows() {
    return source().name().kind() == SourceKind.SYNTHETIC
        ? readable(() -> SyntheticData.trainingRows(source().name()))
        : data().map(split -> trainingRows);
  }

  /** Returns empty unless the data are a dense table. */
  Optional<Table> table() {
    return isTable()
        ? data().filter(split -> !split.train().isSparse()).map(this::table)
        : Optional.empty();
  }

  private Table table(DataSplit split) {
    return new Table(
        trainingRows / NearDuplicates.clusterRows(split.train(), split.schema()),
        split.schema().columns().stream()
            .mapToInt(column -> Math.min(column.features(), MAX_COUNTED_PER_COLUMN))
            .sum(),
        ResidualVariance.share(split.train()));
  }

  /** Returns empty unless the data are sparse. */
  Optional<Sparse> sparse() {
    return readable(source()::isLibsvm).orElse(false)
        ? data().map(split -> split.train().sparseRows()).map(DataPreview::sparse)
        : Optional.empty();
  }

  private static Sparse sparse(SparseRows train) {
    double sum = 0;
    for (int entry = 0; entry < train.entries(); entry++) {
      sum += (double) train.value(entry) * train.value(entry);
    }
    return new Sparse(train.rows(), sum / train.rows());
  }

  /** Returns the size of a model for these data; empty if they are unreadable or do not fit it. */
  Optional<Integer> parameters(String model) {
    return data()
        .flatMap(split -> inspect(model, split, Model::parameters))
        .filter(parameters -> parameters > 0);
  }

  /** Returns {@link Models#layerParameters} for these data; empty like {@link #parameters}. */
  Optional<long[]> layerParameters(String model) {
    return data().flatMap(split -> inspect(model, split, Models::layerParameters));
  }

  private <T> Optional<T> inspect(String name, DataSplit split, Function<Model, T> property) {
    DataSet train = split.train();
    try (Model model =
        Models.parse(name)
            .withEmbeddings(
                ModelTraits.of(name).embedsColumns()
                    ? EmbeddingFit.of(split.schema(), train, settings.get(Keys.SPLIT_BINS))
                    : List.of())
            .create(train.features(), train.classes(), 1)) {
      return Optional.of(property.apply(model));
    } catch (RuntimeException reportedByTheRun) {
      return Optional.empty();
    }
  }

  /** Returns the kind of a saved model; empty if it is gone, as that of a finished run may be. */
  Optional<String> savedModel(String path) {
    return path.isEmpty() || !Files.exists(Path.of(path))
        ? Optional.empty()
        : Optional.of(required(Keys.FROM, () -> SavedModel.open(Path.of(path)).kind()));
  }

  Target schemaTarget() {
    return required(
        Keys.SCHEMA, () -> SchemaJson.read(Path.of(settings.get(Keys.SCHEMA))).data().target());
  }

  private Optional<DataSplit> data() {
    if (!isRead) {
      isRead = true;
      data = readable(this::read).orElse(null);
    }
    return Optional.ofNullable(data);
  }

  private DataSplit read() {
    if (isSharded()) {
      ShardedTable.Summary summary = TableWorkers.NONE.survey(source(), seed(), knownSchema());
      trainingRows =
          (int) Math.min(Integer.MAX_VALUE, summary.rowsOfSets().get(StratifiedHoldOut.TRAIN));
      return summary.sample();
    }
    DataSplit whole = DataSources.preview(source(), seed());
    trainingRows = whole.train().size();
    return whole;
  }

  private <T> T required(Key<String> key, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (DataException fault) {
      throw new RunConfigException(
          settings.place(key.name()) + key + ": " + fault.getMessage(), fault);
    }
  }

  private static <T> Optional<T> readable(Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (DataException reportedByTheRun) {
      return Optional.empty();
    }
  }
}
