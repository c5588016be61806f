package dev.starling.gossiprate;

import dev.starling.check.Check;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The choices that a run leaves to its {@link NodeController}s.
 *
 * @param isOn whether nodes on different machines run a controller at all
 * @param choosesBits whether it may quantize pushes
 * @param maxUpdateLength the most configured updates that it may count as one, from 1 to {@value
 *     #MAX_IID_LENGTH}; with {@code exchanges} up to {@value #MAX_EXCHANGE_LENGTH}, see {@link
 *     #savesCpu}
 * @param choosesPace whether it may slow learners down
 * @param choosesLead whether it may widen the learners' lead (the staleness bound)
 * @param isIid whether the partitions are IID, so that long updates do little harm
 * @param exchanges whether machines exchange in pairs, under an {@link ExchangeController}, which
 *     ignores {@code choosesPace} and {@code isIid}
 * @param maxStaleness the mean staleness, in configured updates, above which that controller slows
 *     the learners down; infinite for no bound
 * @param relievesLanes whether that controller also slows down learners that share a lane, to keep
 *     their models fresh; see "Shared lanes" at {@link ExchangeController}
 * @param minUpdateLength the fewest updates that it counts as one, however little gossip costs,
 *     unless {@code maxUpdateLength} is lower
 */
@RecordBuilder
public record ControlSettings(
    boolean isOn,
    boolean choosesBits,
    int maxUpdateLength,
    boolean choosesPace,
    boolean choosesLead,
    boolean isIid,
    boolean exchanges,
    double maxStaleness,
    boolean relievesLanes,
    int minUpdateLength) {

  /** With non-IID data, longer updates let the machines drift apart, which costs accuracy. */
  public static final int MAX_NON_IID_LENGTH = 4;

  public static final int MAX_IID_LENGTH = 64;

  /** Ends the growth of the update if gossip has a cost that does not fall with its rate. */
  public static final int MAX_EXCHANGE_LENGTH = 1 << 10;

  /** The built-in models gain nothing from fresher ones on IID data, and their steps are cheap. */
  public static final int MIN_CHEAP_LENGTH = 8;

  public static final ControlSettings OFF =
      new ControlSettings(false, false, 1, false, false, false);

  /** Leaves every choice to the controller, for non-IID data. */
  public static final ControlSettings AUTO =
      new ControlSettings(true, true, MAX_NON_IID_LENGTH, true, true, false);

  /** Creates the settings of a {@code PacingController}. */
  public ControlSettings(
      boolean isOn,
      boolean choosesBits,
      int maxUpdateLength,
      boolean choosesPace,
      boolean choosesLead,
      boolean isIid) {
    this(
        isOn,
        choosesBits,
        maxUpdateLength,
        choosesPace,
        choosesLead,
        isIid,
        false,
        Double.POSITIVE_INFINITY,
        false,
        1);
  }

  /** Returns the settings of an {@link ExchangeController} that may lengthen updates freely. */
  public static ControlSettings ofExchange(
      boolean choosesBits, int maxUpdateLength, double maxStaleness) {
    return new ControlSettings(
        true,
        choosesBits,
        maxUpdateLength,
        false,
        true,
        false,
        true,
        maxStaleness,
        false,
        MIN_CHEAP_LENGTH);
  }

  /** Returns these settings with updates of a single step, as far as gossip stays cheap. */
  public ControlSettings withShortUpdates() {
    return ControlSettingsBuilder.builder(this).minUpdateLength(1).build();
  }

  public ControlSettings relievingLanes() {
    return ControlSettingsBuilder.builder(this).relievesLanes(true).build();
  }

  /**
   * Returns whether an {@link ExchangeController} lengthens the update until gossip takes a small
   * share of the CPU time, also on a single machine.
   */
  public boolean savesCpu() {
    return exchanges && maxUpdateLength > 1;
  }

  public ControlSettings {
    int limit = exchanges ? MAX_EXCHANGE_LENGTH : MAX_IID_LENGTH;
    Check.within("the longest update", maxUpdateLength, 1, limit);
  }
}
