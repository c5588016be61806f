/**
 * The controller for {@code gossip.between-machines = push}, which holds the staleness target on a
 * slow link by slowing the learners down. Used by {@code --algorithm gossip}, and by runs that fix
 * the length of an update. The default uses {@link dev.starling.gossiprate.ExchangeController}
 * instead.
 */
package dev.starling.gossiprate.pacing;
