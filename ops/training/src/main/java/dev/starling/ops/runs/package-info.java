/** Runs that are kept in a folder: what they are called, and what is told of them. */
package dev.starling.ops.runs;
