/**
 * Control of a learner's gossip rate.
 *
 * <p>A {@link dev.starling.gossiprate.CapacityController} requests a rate from local observations;
 * {@link dev.starling.gossiprate.StalenessTargetCapacity} derives it from the analytical prediction
 * in {@link dev.starling.gossiprate.StalenessLaw}. {@link
 * dev.starling.gossiprate.BackPressureLimiter} lowers the rate to what the links sustain.
 */
package dev.starling.gossiprate;
