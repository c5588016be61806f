/**
 * Network namespaces with shaped links, and the benchmarks of whole runs beside PyTorch: time to
 * accuracy, and speed-up over one learner.
 */
package dev.starling.ops.bench.lan;
