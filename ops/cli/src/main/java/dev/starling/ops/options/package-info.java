/**
 * What can be typed behind a command that makes a run or talks to a cluster, and what it asks for.
 *
 * <p>{@code TrainKeyOption} has the options that stand for keys of the configuration; what comes of
 * all of them is a {@link dev.starling.ops.request.TrainRequest}.
 */
package dev.starling.ops.options;
