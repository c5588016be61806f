/** Benchmarks of training in one JVM: SGD steps alone, and learners on a lane. */
package dev.starling.ops.bench.training;
