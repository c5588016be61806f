/** Reads Parquet files as rows of cells. No other package uses parquet-java. */
package dev.starling.data.parquet;
