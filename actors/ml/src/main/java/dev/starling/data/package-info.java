/**
 * Data: what learners learn from. A {@link dev.starling.data.DataSplit} has training, validation
 * and test data, each a {@link dev.starling.data.DataSet} of float32 in memory, and a {@link
 * dev.starling.data.DataSchema}, which tells what their columns mean and how they were scaled.
 *
 * <p>Where they come from is {@code data.source}, how files are read {@code data.text}, {@code
 * data.table} and {@code data.sample}, and who gets which part {@code data.partition}. None of them
 * is seen from here. What cannot be used is refused with a {@link dev.starling.data.DataException}
 * of one line. Everything drawn at random follows from one seed, by named streams: {@code split},
 * {@code synthetic} and {@code partition}.
 */
package dev.starling.data;
