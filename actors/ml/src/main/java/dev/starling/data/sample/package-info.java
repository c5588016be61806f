/**
 * Splitting and preprocessing of samples. {@link dev.starling.data.sample.SampleReader} splits a
 * file into training, validation and test sets, imputes missing values and scales features; {@link
 * dev.starling.data.sample.RowScaler} applies the same preprocessing to a row at inference time.
 *
 * <p>Numeric features and regression targets are standardized with the training set's statistics,
 * so losses are in units of the scaled target. {@code scale=none} disables scaling.
 */
package dev.starling.data.sample;
