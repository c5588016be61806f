package dev.starling.run;

import dev.starling.learning.settings.Anneal;

/**
 * A learner's verdict on its validation curve.
 *
 * @param anneal {@link Anneal#NONE} to go on at the full learning rate
 * @param isFollowed whether the anneal was decided earlier, and the learner already follows it
 */
public record AnnealVote(int learner, Anneal anneal, boolean isFollowed) {}
