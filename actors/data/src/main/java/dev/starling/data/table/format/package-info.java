/**
 * The first step of reading a table: infers its format, and decodes delimited text, JSON lines,
 * ARFF, Parquet and folders of parts into blocks. Start at {@link
 * dev.starling.data.table.format.TableInput}.
 */
package dev.starling.data.table.format;
