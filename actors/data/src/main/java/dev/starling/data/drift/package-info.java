/**
 * Detection of data drift. A run records a {@link dev.starling.data.drift.ColumnProfile} of each
 * column, and {@link dev.starling.data.drift.DriftCheck} compares later rows with it.
 */
package dev.starling.data.drift;
