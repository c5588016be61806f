/**
 * Vectors in fewer bytes: a {@link dev.starling.algorithm.compress.Compressor} loses a part of
 * each, and whoever uses it sends the rest with what comes next. {@link
 * dev.starling.algorithm.compress.Compressors} lists them.
 */
package dev.starling.algorithm.compress;
