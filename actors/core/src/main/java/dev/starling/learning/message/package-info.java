/**
 * What a learner sends and receives, and how it asks its host for it: a {@link
 * dev.starling.learning.message.PeerMessage} goes out through {@link
 * dev.starling.learning.message.LearnerEffects}, and comes in as frames, each a {@link
 * dev.starling.learning.message.FrameView} of its {@link dev.starling.learning.message.FrameKind}.
 * {@link dev.starling.learning.message.LearnerCounters} count what became of them.
 */
package dev.starling.learning.message;
