package dev.starling.api;

import java.util.Map;

/**
 * A model's prediction for one sample.
 *
 * @param label the most probable class, unless {@link TrainedModel#withThreshold} decides; "" for
 *     regression
 * @param probabilities probability of each class, from 0 to 1, in descending order; empty for
 *     regression
 * @param number the predicted value in the unit of the target; NaN for classification
 */
public record Prediction(String label, Map<String, Double> probabilities, double number) {}
