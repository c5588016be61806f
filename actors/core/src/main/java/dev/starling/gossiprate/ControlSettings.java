package dev.starling.gossiprate;

/**
 * The choices that a run leaves to its {@link NodeController}s.
 *
 * @param isOn whether nodes on different machines run a controller at all
 * @param choosesBits whether it may quantize pushes
 * @param choosesLength whether it may lengthen updates
 * @param choosesPace whether it may slow learners down
 */
public record ControlSettings(
    boolean isOn, boolean choosesBits, boolean choosesLength, boolean choosesPace) {

  public static final ControlSettings OFF = new ControlSettings(false, false, false, false);

  /** Leaves every choice to the controller. */
  public static final ControlSettings AUTO = new ControlSettings(true, true, true, true);
}
