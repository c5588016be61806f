package dev.starling.data;

import java.nio.file.Path;
import java.util.List;

/**
 * The {@code dataset:} file from which a Python model takes some rows' samples, by the row numbers
 * among their features.
 *
 * @param isLabelled whether the samples end with a label
 * @param classes the classes of the model, whose indices the labels get; empty for regression
 */
public record DatasetReference(Path file, boolean isLabelled, List<String> classes) {}
