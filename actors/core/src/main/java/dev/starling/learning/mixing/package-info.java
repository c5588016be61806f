/**
 * What every way to gossip works with: the {@link dev.starling.learning.mixing.MixedModel} that
 * others' models are mixed into, the {@link dev.starling.learning.mixing.LivePeers} to talk to, the
 * {@link dev.starling.learning.mixing.GossipProcess} that says when, and the guards that keep a
 * diverged model out. A {@link dev.starling.learning.mixing.GossipProtocol} puts them to use.
 */
package dev.starling.learning.mixing;
