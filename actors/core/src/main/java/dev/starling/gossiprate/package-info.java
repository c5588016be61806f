/**
 * How often a learner gossips.
 *
 * <p>A {@link dev.starling.gossiprate.CapacityController} asks for a rate from what the learner
 * itself sees; {@link dev.starling.gossiprate.StalenessTargetCapacity} follows the {@link
 * dev.starling.gossiprate.StalenessLaw}. {@link dev.starling.gossiprate.BackPressureLimiter} lowers
 * the rate to what the links carry.
 */
package dev.starling.gossiprate;
