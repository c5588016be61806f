/**
 * Discovery, bootstrap, and the checks made before a node or client connects to a cluster: that a
 * node answers at the address, has matching TLS settings and runs the same build. Bootstrap decides
 * which of the waiting nodes forms the cluster.
 */
package dev.starling.cluster.joining;
