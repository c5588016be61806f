/** Benchmarks of a learner's SGD steps. */
package dev.starling.ops.bench.training;
