/**
 * The description of a run, and the assembly that builds its learners for the cluster, the
 * simulator and the baselines.
 */
package dev.starling.run;
