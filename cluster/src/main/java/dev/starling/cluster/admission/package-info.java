/**
 * Authentication among sites. Mutual TLS shows only that the other end of a connection holds some
 * certificate of the authority, and messages are relayed by a coordinator that a site does not
 * trust. Requests are therefore signed end to end, and confidential answers are encrypted to the
 * requester's certificate ({@link dev.starling.cluster.admission.Credentials}). {@link
 * dev.starling.cluster.admission.SiteGate} then decides by the name and the role in the
 * certificate.
 */
package dev.starling.cluster.admission;
