/**
 * Discovery, bootstrap, and the checks made before a node or client connects to a cluster: that a
 * node answers at the address, has matching TLS settings and runs the same build. Bootstrap decides
 * which of the waiting nodes forms the cluster.
 *
 * <p>Two clusters can still form if the elected node is cut off before its voters have joined it,
 * so that their votes expire, or if the seed list is incomplete: a downed node also counts former
 * members outside the list, but a new process knows only its list. The smaller cluster then joins
 * the larger.
 *
 * <p>A node that does not find itself in its list only joins. It waits a shorter time for its seeds
 * if the list has several entries and a host name, which may be the node's own and not yet in DNS.
 *
 * <p>Host names are resolved again while a node waits. The {@code starling} command therefore
 * limits the JVM's DNS cache to 2 s, unless {@code networkaddress.cache.ttl} or {@code
 * networkaddress.cache.negative.ttl} is set. A program that embeds a node keeps its own settings.
 */
package dev.starling.cluster.joining;
