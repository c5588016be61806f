/**
 * Samples of a file on their way to a model: {@link dev.starling.data.sample.SampleReader} divides
 * them into training, validation and test, fills gaps and scales them; {@link
 * dev.starling.data.sample.RowScaler} does the same with a row to predict for.
 *
 * <p>Numbers are standardised by the training part, a target too, so that losses are in units of
 * the scaled target; {@code scale=none} leaves them as they are.
 */
package dev.starling.data.sample;
