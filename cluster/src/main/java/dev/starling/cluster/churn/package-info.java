/**
 * Who came and went in the course of a run: nodes that left, were lost or joined, and what became
 * of their learners.
 *
 * <p>{@link dev.starling.cluster.churn.MembershipLog} is written by the coordinator of a run,
 * {@link dev.starling.cluster.churn.MembershipEvents} is what can be read in it. Times are seconds
 * of run time.
 */
package dev.starling.cluster.churn;
