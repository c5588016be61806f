package dev.starling.timeline;

/** What a thread of a run can be busy with. */
public enum Occupation {
  /** A learner makes a mini-batch. */
  STEP("step"),
  /** A model that has arrived is mixed. */
  MIX("mix"),
  /** A learner's model is handed to the transport. */
  SEND("send"),
  /** A learner's model is tried on data that it has not seen. */
  EVALUATE("evaluate"),
  /** A learner's checkpoint is taken. */
  SAVE("save"),
  /** There is nothing to do. */
  WAIT("wait"),
  /** There is nothing to do but a push that the transport does not take yet. */
  HELD_BACK("held back"),
  /** The media driver is run, where it has no thread of its own. */
  DRIVE("driver"),
  /** All else. */
  OTHER("other");

  private final String label;

  Occupation(String label) {
    this.label = label;
  }

  /** The word for it in a trace. */
  public String label() {
    return label;
  }
}
