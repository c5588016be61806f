package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;

/**
 * A chunk of a learner's parameters θ. The submitter fetches models this way after the clocks have
 * stopped, outside the data plane. A chunk shorter than {@link #MAX_PARAMETERS} is the last; an
 * empty first chunk means that the learner is absent.
 *
 * @param from the index in θ of the first of {@code values}
 */
public record ModelPart(int learner, int from, float[] values) implements ControlMessage {
  /** At 4 bytes each this leaves half of Akka's largest message free. */
  public static final int MAX_PARAMETERS = 1 << 15;

  public static ModelPart none(int learner) {
    return new ModelPart(learner, 0, new float[0]);
  }

  public boolean isLast() {
    return values.length < MAX_PARAMETERS;
  }
}
