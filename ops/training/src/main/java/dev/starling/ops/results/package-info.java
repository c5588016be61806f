/** What a run leaves: its summary, its curves, its hashes, and the files in its directory. */
package dev.starling.ops.results;
