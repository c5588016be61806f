/**
 * Ways to mix a model with those of others of which some may be wrong on purpose, and what such
 * learners send: {@link dev.starling.algorithm.robust.RobustRules} and {@link
 * dev.starling.algorithm.robust.Attacks} list them. None of the rules keeps the mean of all models.
 *
 * <p>Formulas after epfml/byzantine-robust-decentralized-optimizer, codes/aggregator.py and
 * attacks.py.
 */
package dev.starling.algorithm.robust;
