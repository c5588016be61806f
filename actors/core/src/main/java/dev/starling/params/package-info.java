/**
 * Off-heap parameter storage: owned vectors, borrowed slices, and arithmetic on them.
 *
 * <p>A model is one flat, off-heap {@link dev.starling.params.ParameterVector} of float32, which
 * exactly one learner owns and ND4J can view without a copy. A {@link
 * dev.starling.params.ParameterView} is a borrowed slice, such as the payload of a frame in Aeron's
 * term buffer; its owner determines how long it is valid, and this package never retains one. A
 * {@link dev.starling.params.MatrixView} views a slice of a vector as a matrix. {@link
 * dev.starling.params.Kernels} implements the arithmetic, mostly as BLAS calls through reusable
 * pointers.
 */
package dev.starling.params;
