/**
 * Concerns of the {@code starling} process that an embedding program handles itself: signals, log
 * configuration, a full heap, and the end of the parent process.
 */
package dev.starling.ops.launch;
