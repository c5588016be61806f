/**
 * Feature preprocessing: missing-value imputation ({@link
 * dev.starling.data.preprocessing.MedianImputer}), standardization ({@link
 * dev.starling.data.preprocessing.Scaling}) and the one-hot encoding of categorical columns ({@link
 * dev.starling.data.preprocessing.CategoryIndex}). {@link
 * dev.starling.data.preprocessing.RowScaler} applies a model's imputation and scaling to a row at
 * inference time.
 *
 * <p>Numeric features and regression targets are standardized with the training set's statistics,
 * so losses are in units of the scaled target. {@code scale=none} disables scaling.
 */
package dev.starling.data.preprocessing;
