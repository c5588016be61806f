/**
 * Standing clusters: a node that outlives its runs, how the cluster stands, and how it is stopped.
 */
package dev.starling.ops.nodes;
