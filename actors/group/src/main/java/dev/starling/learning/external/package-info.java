/**
 * Learners whose training loop runs outside Starling, such as in PyTorch or in DL4J's {@code fit}.
 *
 * <p>The <i>trainer</i> keeps θ in its own memory and is its only writer. The <i>node</i> asks for
 * fragments through an outbox, which the trainer serves after its optimizer step, and returns moves
 * through an inbox, which the trainer applies before that step. Neither side waits for the other.
 * {@link dev.starling.learning.external.SharedModel} is the memory between them, {@link
 * dev.starling.learning.external.ExternalLearner} with its {@link
 * dev.starling.learning.external.ModelMirror} the node's side, and {@link
 * dev.starling.learning.external.BufferTrainer} the side of a trainer in the same JVM.
 */
package dev.starling.learning.external;
