/**
 * The child JVMs of {@code starling bench}: nodes, and the bare loops that give their upper bounds.
 * Each reads commands line by line from standard input, writes a one-line reply to each on standard
 * output, and exits at EOF.
 */
package dev.starling.ops.bench.child;
