package dev.starling.timeline;

/** The activities that a trace distinguishes on a run's threads. */
public enum Occupation {
  /** Training a learner on a mini-batch. */
  STEP("step"),
  /** Mixing a received model. */
  MIX("mix"),
  /** Handing a learner's model to the transport. */
  SEND("send"),
  /** Evaluating a learner's model on held-out data. */
  EVALUATE("evaluate"),
  /** Taking a learner's checkpoint. */
  SAVE("save"),
  /** Idle. */
  WAIT("wait"),
  /** Idle, with a push blocked by the transport's back-pressure. */
  HELD_BACK("held back"),
  /** Running the Aeron media driver, if it has no thread of its own. */
  DRIVE("driver"),
  /** Any other work. */
  OTHER("other");

  private final String label;

  Occupation(String label) {
    this.label = label;
  }

  /** Returns the activity's name in a trace. */
  public String label() {
    return label;
  }
}
