/**
 * The messages between learners, and a learner's interface to its host. A {@link
 * dev.starling.learning.message.PeerMessage} is sent through {@link
 * dev.starling.learning.message.LearnerEffects} and arrives as frames, each a {@link
 * dev.starling.learning.message.FrameView} with a {@link dev.starling.learning.message.FrameKind}.
 * {@link dev.starling.learning.message.LearnerCounters} counts the outcomes.
 */
package dev.starling.learning.message;
