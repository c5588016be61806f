/** Long-running clusters: nodes that outlive their runs, cluster status, and graceful shutdown. */
package dev.starling.ops.nodes;
