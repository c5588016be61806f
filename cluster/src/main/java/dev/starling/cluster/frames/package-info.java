/**
 * Sends the frames that carry a model between two lanes, and validates received ones.
 *
 * <p>A push is copied from θ directly into a claimed range of a term buffer, and mixed from there
 * directly into the receiver's θ inside the fragment callback: no array, no intermediate buffer, no
 * allocation.
 *
 * <pre>
 *   θ ──FrameSender──▶ term buffer ──FrameReceiver──▶ Learner.onFrame ──▶ θ
 *      (one copy)        (Aeron)        (in place)         (mix)
 * </pre>
 *
 * <p>{@link dev.starling.wire} defines the byte layout of a frame. The fault-injection classes here
 * emulate a bad network for tests and experiments.
 *
 * <h2>Delivery guarantees</h2>
 *
 * <p>Aeron delivers the frames of a connected stream in order. Frames are still lost when a stream
 * disconnects, a driver dies or a learner changes its node.
 *
 * <ul>
 *   <li>Under push gossip, frames already mixed stay in the model, but the version vector is not
 *       merged.
 *   <li>If the reply to a slice of an exchange between machines is lost, only the responder's model
 *       has changed, as after a push.
 *   <li>A compressed push, or a message of an asynchronous algorithm, is applied whole or not at
 *       all; a newer one follows.
 *   <li>Under the algorithm {@code exchange} and in synchronous rounds, the missing part is
 *       requested again, and applied exactly once.
 *   <li>Pipeline stages drop the micro-batch after a timeout.
 * </ul>
 */
package dev.starling.cluster.frames;
