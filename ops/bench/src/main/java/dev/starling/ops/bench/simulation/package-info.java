/**
 * Benchmarks in virtual time: the staleness-only simulator, and growth with the number of learners.
 */
package dev.starling.ops.bench.simulation;
