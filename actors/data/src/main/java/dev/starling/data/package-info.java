/**
 * In-memory data sets. A {@link dev.starling.data.DataSplit} holds the training, validation and
 * test sets, each a {@link dev.starling.data.DataSet} of float32, and a {@link
 * dev.starling.data.DataSchema} that describes their columns and scaling.
 *
 * <p>{@code data.source} resolves data sources; {@code data.text}, {@code data.table}, {@code
 * data.parquet}, {@code data.libsvm} and {@code data.sample} read files; {@code data.preprocessing}
 * imputes, scales and encodes features; {@code data.schema} lets sites agree on that without
 * sharing rows; and {@code data.partition} assigns samples to learners. This package depends on
 * none of them. Unusable data are rejected with a one-line {@link dev.starling.data.DataException}.
 * All randomness derives from one seed, through the named streams {@code split}, {@code synthetic}
 * and {@code partition}.
 */
package dev.starling.data;
