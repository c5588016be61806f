/** Tables whose reading and rows are divided among the nodes of a run. */
package dev.starling.run.shard;
