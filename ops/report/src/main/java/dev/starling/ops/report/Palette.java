package dev.starling.ops.report;

import java.awt.Color;
import java.util.HexFormat;
import java.util.List;

/**
 * The colours of all plots: greys and the colour-blind-safe Okabe-Ito palette ("Color Universal
 * Design", 2008). Colour never carries meaning alone: lines also differ in dash or weight.
 */
public final class Palette {
  public static final Color INK = new Color(0x22, 0x2B, 0x34);
  public static final Color QUIET = new Color(0x5F, 0x6B, 0x76);
  public static final Color GRID = new Color(0xE3, 0xE7, 0xEB);
  public static final Color AXIS = new Color(0x9A, 0xA5, 0xB1);
  public static final Color BLUE = new Color(0x00, 0x72, 0xB2);
  public static final Color VERMILLION = new Color(0xD5, 0x5E, 0x00);
  public static final Color GREEN = new Color(0x00, 0x9E, 0x73);
  public static final Color PURPLE = new Color(0xAA, 0x4C, 0x8F);
  public static final Color ORANGE = new Color(0xE6, 0x9F, 0x00);
  public static final Color SKY = new Color(0x56, 0xB4, 0xE9);
  private static final Color BROWN = new Color(0x7A, 0x48, 0x0C);

  /** Colour cycle for compared runs. The second half is also dashed: see {@link Pen#ofRun}. */
  public static final List<Color> RUNS =
      List.of(BLUE, ORANGE, PURPLE, GREEN, VERMILLION, SKY, INK, BROWN);

  private static final Color NONE = new Color(0xF7, 0xF9, 0xFB);
  private static final Color MOST = new Color(0x08, 0x40, 0x81);

  private Palette() {}

  /** Maps a fraction from 0 to 1 to a colour from near-white to dark blue. */
  static Color heat(double share) {
    return new Color(
        mix(NONE.getRed(), MOST.getRed(), share),
        mix(NONE.getGreen(), MOST.getGreen(), share),
        mix(NONE.getBlue(), MOST.getBlue(), share));
  }

  /** Returns the colour in CSS hex notation. */
  static String hex(Color color) {
    return "#" + HexFormat.of().toHexDigits(color.getRGB(), 6);
  }

  private static int mix(int none, int most, double share) {
    return (int) Math.round(none + share * (most - none));
  }

  /** Returns a translucent version of the colour, for bands on a white background. */
  public static Color faint(Color color) {
    return new Color(color.getRed(), color.getGreen(), color.getBlue(), 44);
  }
}
