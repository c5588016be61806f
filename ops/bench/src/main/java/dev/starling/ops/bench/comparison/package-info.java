/**
 * The terms of a benchmark: cases and contenders, and how contenders are measured in alternation.
 */
package dev.starling.ops.bench.comparison;
