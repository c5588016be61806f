/**
 * Inference with a saved model. {@link dev.starling.ops.predict.Predictions} regroups the input
 * blocks into chunks. On each core, a {@link dev.starling.ops.predict.Predictor} runs the model on
 * a chunk, and a {@link dev.starling.ops.predict.PredictionWriter} encodes it. The chunks are
 * written in the order of the input.
 */
package dev.starling.ops.predict;
