/**
 * Exchange: two learners average their models, so that the sum of all models is kept. One starts
 * it, the other answers, and both know whether it came to an end.
 */
package dev.starling.learning.exchange;
