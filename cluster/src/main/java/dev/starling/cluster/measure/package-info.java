/**
 * Measurements taken on a node: the counters of lanes, the consensus sample and the node's
 * capacity.
 */
package dev.starling.cluster.measure;
