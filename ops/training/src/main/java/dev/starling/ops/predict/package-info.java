/**
 * What a saved model says of rows: {@link dev.starling.ops.predict.Predictions} takes them in as
 * they come, a {@link dev.starling.ops.predict.Predictor} asks the model, and a {@link
 * dev.starling.ops.predict.PredictionWriter} writes each row with its answer.
 */
package dev.starling.ops.predict;
