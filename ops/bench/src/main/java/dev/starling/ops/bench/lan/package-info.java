/**
 * Network namespaces with shaped links, and the benchmark of time to accuracy on them, beside
 * PyTorch.
 */
package dev.starling.ops.bench.lan;
