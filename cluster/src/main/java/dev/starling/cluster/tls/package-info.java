/**
 * Mutual TLS between nodes: the user's settings, and the keys and certificates loaded from them.
 */
package dev.starling.cluster.tls;
