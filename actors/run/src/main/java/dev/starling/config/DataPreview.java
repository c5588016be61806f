package dev.starling.config;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.ReadingVersion;
import dev.starling.data.sample.NearDuplicates;
import dev.starling.data.sample.ResidualVariance;
import dev.starling.data.source.DataSources;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the data ahead of a run for the defaults that depend on them: the number of sites, the
 * weight decay for a small table, and the steps on sparse data. Unreadable data give no answer
 * here, because the run reports them itself. Not thread-safe.
 */
final class DataPreview {

  /** Larger files are not read twice; they rarely have few rows per feature. */
  private static final long SMALL_TABLE_BYTES = 2_000_000;

  private static final Set<String> LINEAR_MODELS = Set.of("linear", "logistic", "softmax");
  private static final int MAX_COUNTED_PER_COLUMN = 10;
  private static final double MIN_ADAM_DECAY = 0.1;
  private static final double MAX_ADAM_DECAY = 10;
  private static final double MAX_SGD_DECAY = 0.1;

  /** A target of which a linear model leaves this share or more gets the full decay. */
  private static final double USUAL_RESIDUAL_SHARE = 0.1;

  private final Settings settings;
  private boolean isRead;
  private DataSplit data;

  DataPreview(Settings settings) {
    this.settings = settings;
  }

  boolean hasFilesPerSite() {
    try {
      return DataSources.hasFilesPerSite(settings.get(Keys.SOURCE));
    } catch (DataException reportedByTheRun) {
      return false;
    }
  }

  /** Returns the number of sites with training samples; empty if there are none. */
  Optional<Integer> sites() {
    return data().map(split -> split.sites().names().size()).filter(sites -> sites > 0);
  }

  /** Returns the weight decay for a built-in model on a small table; empty for any other run. */
  Optional<String> weightDecay(String optimizer) {
    String model = settings.get(Keys.MODEL);
    boolean isNetwork = model.startsWith("mlp");
    boolean applies =
        (isNetwork || LINEAR_MODELS.contains(model))
            && settings.get(Keys.READING) >= ReadingVersion.V3.number()
            && settings.get(Keys.FROM).isEmpty()
            && (isRead || isSmallTable());
    return applies
        ? data()
            .map(split -> weightDecay(optimizer.equals("adam"), isNetwork, split))
            .map(
                decay ->
                    new BigDecimal(decay, new MathContext(2)).stripTrailingZeros().toPlainString())
        : Optional.empty();
  }

  /**
   * Counts a cluster of near duplicates as one sample. As in ridge regression, the decay is in
   * proportion to the noise of a nearly linear target, which the usual decay would underfit.
   */
  private static double weightDecay(boolean isAdam, boolean isNetwork, DataSplit data) {
    int samples = data.train().size() / NearDuplicates.clusterRows(data.train(), data.schema());
    double decay = weightDecay(isAdam, isNetwork, samples, countedFeatures(data.schema()));
    double noise = Math.min(1, ResidualVariance.share(data.train()) / USUAL_RESIDUAL_SHARE);
    // A network's spare units need some decay even without noise.
    return Math.max(isAdam && isNetwork ? MIN_ADAM_DECAY : 0, decay * noise);
  }

  /**
   * Returns a decay that falls as 1/n, as the weight of a fixed prior does. AdamW's decoupled decay
   * d bounds each weight by 1/d, so it must also grow with the number of features. The factors were
   * chosen on small UCI tables.
   */
  static double weightDecay(boolean isAdam, boolean isNetwork, int samples, int features) {
    if (!isAdam) {
      return Math.min(MAX_SGD_DECAY, (isNetwork ? 6.0 : 1.0) / samples);
    }
    double decay = (isNetwork ? 20.0 * features + 50 : 3.0 * features) / samples;
    return Math.max(MIN_ADAM_DECAY, Math.min(MAX_ADAM_DECAY, decay));
  }

  /**
   * Returns the defaults for a built-in linear model on sparse data; empty for any other run, or if
   * the user chose Adam, a learning rate or a momentum.
   */
  Optional<SparseDefaults> sparseDefaults() {
    boolean applies =
        LINEAR_MODELS.contains(settings.get(Keys.MODEL))
            && settings.text(Keys.STEP_SIZE.name()).equals(Key.AUTO)
            && settings.text(Keys.MOMENTUM.name()).equals(Key.AUTO)
            && !settings.text(Keys.OPTIMIZER.name()).equals("adam")
            && settings.get(Keys.READING) >= ReadingVersion.V3.number()
            && settings.get(Keys.FROM).isEmpty()
            && isLibsvm();
    return applies
        ? data().map(split -> split.train().sparseRows()).map(SparseDefaults::of)
        : Optional.empty();
  }

  private boolean isLibsvm() {
    try {
      return DataSources.isLibsvm(settings.get(Keys.SOURCE));
    } catch (DataException reportedByTheRun) {
      return false;
    }
  }

  /**
   * Counts the features, but few for a column with many categories: each of those is 0 in nearly
   * all rows, and a large decay would erase its weights.
   */
  private static int countedFeatures(DataSchema schema) {
    return schema.columns().stream()
        .mapToInt(column -> Math.min(column.features(), MAX_COUNTED_PER_COLUMN))
        .sum();
  }

  private boolean isSmallTable() {
    try {
      return DataSources.isSmallTable(settings.get(Keys.SOURCE), SMALL_TABLE_BYTES);
    } catch (DataException reportedByTheRun) {
      return false;
    }
  }

  private Optional<DataSplit> data() {
    if (!isRead) {
      isRead = true;
      try {
        data = DataSources.preview(TableKeys.source(settings), settings.get(Keys.SEED));
      } catch (DataException reportedByTheRun) {
        data = null;
      }
    }
    return Optional.ofNullable(data);
  }
}
