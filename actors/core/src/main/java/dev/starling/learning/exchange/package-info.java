/**
 * Pairwise averaging that conserves the sum of all models. One learner initiates an exchange, the
 * other responds, and both learn whether it completed.
 */
package dev.starling.learning.exchange;
