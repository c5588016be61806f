/**
 * A saved model as one ONNX file, so that Python, JavaScript or Java predict without Starling:
 * filling, words, scaling and network are nodes of its graph. {@link
 * dev.starling.ops.onnx.OnnxFile} writes it. The classes of the format are those that ND4J brings.
 */
package dev.starling.ops.onnx;
