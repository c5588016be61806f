/**
 * {@code starling bench}: benchmarks of Starling against upper bounds and baselines on the current
 * machine.
 *
 * <p>Speed varies between machines, and on one machine from minute to minute, so an absolute number
 * says little. Every measurement is therefore part of a {@link
 * dev.starling.ops.bench.comparison.Comparison} with other implementations of the same work: upper
 * bounds (the {@code Bare*} classes), which do only the unavoidable part, and baselines (peers).
 * They are measured in alternation (A B A B …) within one run. The result is the ratio of
 * measurements from the same round, reported as the median and range over the rounds.
 *
 * <p>Baselines that are not among Starling's own libraries are never loaded into this JVM.
 */
package dev.starling.ops.bench;
