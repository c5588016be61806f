/**
 * The terms of a benchmark: cases, contenders and targets, and how contenders are measured in
 * alternation.
 */
package dev.starling.ops.bench.comparison;
