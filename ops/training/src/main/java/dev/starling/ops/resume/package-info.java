/**
 * Resuming a stopped run, or reattaching to one that another process submitted, from the contents
 * of its run directory.
 */
package dev.starling.ops.resume;
