/**
 * Export of a saved model as one ONNX file, for inference from Python, JavaScript or Java without
 * Starling. The graph contains imputation, one-hot encoding, standardization and the network.
 * {@link dev.starling.ops.onnx.OnnxFile} is the entry point. The protobuf classes are those that
 * ship with ND4J.
 */
package dev.starling.ops.onnx;
