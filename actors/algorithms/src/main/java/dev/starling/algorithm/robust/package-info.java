/**
 * Byzantine-robust aggregation rules and Byzantine attacks, listed in {@link
 * dev.starling.algorithm.robust.RobustRules} and {@link dev.starling.algorithm.robust.Attacks}.
 * None of the rules preserves the average model.
 *
 * <p>The formulas follow epfml/byzantine-robust-decentralized-optimizer, codes/aggregator.py and
 * attacks.py.
 */
package dev.starling.algorithm.robust;
