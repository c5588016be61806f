/**
 * Records every input and effect of one learner, in the simulator or on a cluster, and replays the
 * recording against a fresh learner. {@link dev.starling.recording.InputLogFormat} gives the
 * layout.
 */
package dev.starling.recording;
