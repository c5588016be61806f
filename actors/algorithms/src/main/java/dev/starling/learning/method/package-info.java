/**
 * Pairs each algorithm that the kernel does not know with the protocol that runs it in a learner.
 */
package dev.starling.learning.method;
