/**
 * Feature preprocessing: missing-value imputation ({@link
 * dev.starling.data.preprocessing.MedianImputer}), standardization ({@link
 * dev.starling.data.preprocessing.Scaling}) and the one-hot encoding of categorical columns ({@link
 * dev.starling.data.preprocessing.CategoryIndex}). {@link
 * dev.starling.data.preprocessing.CompactRows} applies a schema to blocks of samples.
 *
 * <p>Numeric features and regression targets are standardized with the training set's statistics,
 * so losses are in units of the scaled target. {@code scale=none} disables scaling.
 */
package dev.starling.data.preprocessing;
