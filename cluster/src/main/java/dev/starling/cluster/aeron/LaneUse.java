package dev.starling.cluster.aeron;

/**
 * The lanes of one node in one run. {@link LaneAssignment} says which runs a learner.
 *
 * @param lanes the number of lanes that the run uses
 * @param occupied how many of those can ever have a learner, and so need streams
 * @param omitted the further lanes that the run would use if their streams fitted
 * @param exchanges whether machines communicate through their delegates
 */
public record LaneUse(int lanes, int occupied, int omitted, boolean exchanges) {
  public LaneUse {
    if (occupied < 1 || occupied > lanes || omitted < 0) {
      throw new IllegalArgumentException(
          "a run cannot occupy " + occupied + " of " + lanes + " lanes and omit " + omitted);
    }
  }

  /** Returns the use of a run in which each of these lanes may send to any lane. */
  public static LaneUse of(int lanes) {
    return new LaneUse(lanes, lanes, 0, false);
  }
}
