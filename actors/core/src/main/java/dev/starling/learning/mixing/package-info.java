/**
 * Components shared by all gossip protocols: the {@link dev.starling.learning.mixing.MixedModel}
 * that peers' models are mixed into, the reachable {@link dev.starling.learning.mixing.LivePeers},
 * the {@link dev.starling.learning.mixing.GossipProcess} that schedules gossip, and the guards that
 * reject diverged models. Each {@link dev.starling.learning.mixing.GossipProtocol} builds on them.
 */
package dev.starling.learning.mixing;
