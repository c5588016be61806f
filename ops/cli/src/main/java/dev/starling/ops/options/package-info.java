/**
 * Command-line options shared by the commands that start a run or connect to a cluster.
 *
 * <p>{@code TrainKeyOption} lists the options that set configuration keys. The parsed options
 * become a {@link dev.starling.ops.request.TrainRequest}.
 */
package dev.starling.ops.options;
