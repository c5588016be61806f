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
 */
package dev.starling.cluster.frames;
