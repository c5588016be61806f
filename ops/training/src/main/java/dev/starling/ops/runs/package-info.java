/** The run store: naming, looking up, listing and removing run directories. */
package dev.starling.ops.runs;
