/** The benchmark of growth with the number of learners, in virtual time. */
package dev.starling.ops.bench.simulation;
