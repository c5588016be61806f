/**
 * Child processes of a benchmark (JVMs, the launcher and PyTorch scripts), and their temporary
 * files.
 */
package dev.starling.ops.bench.process;
