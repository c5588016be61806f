/**
 * Reads Parquet files as blocks of columns, and writes predictions. No other package uses
 * parquet-java.
 */
package dev.starling.data.parquet;
