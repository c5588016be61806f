package dev.starling.data;

import java.nio.file.Path;
import java.util.List;

/**
 * The {@code dataset:} file from which a Python model takes some rows' samples, by the row numbers
 * among their features.
 *
 * @param isLabelled whether the samples end with a label
 * @param classes the classes of the model, whose indices the labels get; empty for regression
 * @param lossBatch under {@link Target#CUSTOM}, the samples in a batch of an evaluation, since the
 *     user's loss may depend on it; otherwise 0
 */
public record DatasetReference(Path file, boolean isLabelled, List<String> classes, int lossBatch) {
  /** The feature that has a sample's row number, as in the worker. */
  public static final int ROW_FEATURE = 1;

  /** Returns whether the model predicts, for each sample, the user's loss of its batch. */
  public boolean isCustom() {
    return lossBatch > 0;
  }
}
