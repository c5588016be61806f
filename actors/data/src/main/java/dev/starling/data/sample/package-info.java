/**
 * Splitting of samples. {@link dev.starling.data.sample.SampleReader} splits a file into training,
 * validation and test sets and applies {@code data.preprocessing} to them.
 */
package dev.starling.data.sample;
