/** Benchmarks between JVMs on one machine: model transfer, gossip and synchronous rounds. */
package dev.starling.ops.bench.nodes;
