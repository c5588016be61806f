/**
 * Readers for delimited tables and LIBSVM files: delimiter detection, column type inference and
 * feature encoding.
 *
 * <p>The target is the last column unless {@code target=} selects another by name or number. Text
 * targets, or a few repeating integers, mean classification; anything else means regression.
 * Ambiguous targets are rejected until {@code task=classification}, {@code task=regression} or
 * {@code classes=K} is given.
 */
package dev.starling.data.table;
