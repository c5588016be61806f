package dev.starling.summary;

/**
 * The model of {@code run.from}, before any further training.
 *
 * @param saved whether the run has saved this model unchanged
 * @param trainedTestShare the share of the test rows on which this model was trained, from 0 to 1;
 *     0 if it is small or by chance, and null if the model has no record of its rows
 * @param weightedLoss comparable to {@link WeightedScore#loss}; null without weights
 * @param test its scores on the test set, or on the sample of a sharded table's
 */
public record StartSummary(
    boolean saved, Double trainedTestShare, Double weightedLoss, ModelScore test) {}
