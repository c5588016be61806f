/**
 * Inference with a saved model. {@link dev.starling.ops.predict.Predictions} batches the incoming
 * rows, a {@link dev.starling.ops.predict.Predictor} runs the model, and a {@link
 * dev.starling.ops.predict.PredictionWriter} writes each row with its prediction.
 */
package dev.starling.ops.predict;
