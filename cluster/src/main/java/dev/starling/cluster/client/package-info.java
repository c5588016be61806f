/**
 * Access to a cluster from outside: the client with which a program submits or follows a run, and
 * the actor on each node that answers it.
 */
package dev.starling.cluster.client;
