/**
 * Learners whose training loop runs outside Starling, such as in PyTorch or in DL4J's {@code fit}.
 *
 * <p>The <i>trainer</i> owns θ and is its only writer. The <i>node</i> pushes straight from θ, and
 * collects received models in an {@link dev.starling.learning.external.Inbox}, which the trainer
 * applies just before its optimizer step. Neither side waits for the other. {@link
 * dev.starling.learning.external.SharedModel} is the memory between them, {@link
 * dev.starling.learning.external.ExternalLearner} the node's side, and {@link
 * dev.starling.learning.external.InboxReader} the side of a trainer in the same JVM.
 */
package dev.starling.learning.external;
