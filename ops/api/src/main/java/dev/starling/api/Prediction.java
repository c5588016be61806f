package dev.starling.api;

import java.util.Map;

/**
 * What a model says of one sample.
 *
 * @param label the likeliest class; "" for numbers
 * @param probabilities of each class, from 0 to 1, likeliest first; empty for numbers
 * @param number in the unit of the target; NaN for classes
 */
public record Prediction(String label, Map<String, Double> probabilities, double number) {}
