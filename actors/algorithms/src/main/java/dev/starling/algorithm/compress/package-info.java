/**
 * Lossy vector compression by quantization and sparsification. A {@link
 * dev.starling.algorithm.compress.Compressor} drops part of each vector, and its caller carries the
 * residual into the next message (error feedback). {@link
 * dev.starling.algorithm.compress.Compressors} lists the compressors.
 */
package dev.starling.algorithm.compress;
