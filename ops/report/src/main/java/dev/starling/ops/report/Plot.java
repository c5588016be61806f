package dev.starling.ops.report;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.util.Objects;

/**
 * A renderable plot with a file name and a caption. Text is drawn as outlines, so that it does not
 * depend on the viewer's fonts. Not thread-safe.
 */
public final class Plot {
  /** Default width of a standalone plot, in CSS pixels. */
  static final int WIDTH = 900;

  /** Default height of a standalone plot, in CSS pixels. */
  static final int HEIGHT = 500;

  /** Keeps a PNG sharp on high-density screens and in print. */
  private static final int PNG_PIXELS_PER_UNIT = 2;

  static {
    // Plots are drawn on servers, and AWT would otherwise look for a display on first use.
    System.setProperty("java.awt.headless", "true");
  }

  private final String name;
  private final String caption;
  private final int width;
  private final int height;
  private final Painter painter;

  /** Draws the plot at any size, without scaling the text. */
  @FunctionalInterface
  public interface Painter {
    void paint(Graphics2D graphics, int width, int height);
  }

  Plot(String name, String caption, Painter painter) {
    this(name, caption, WIDTH, HEIGHT, painter);
  }

  /** Creates a plot with a custom standalone size, in CSS pixels. */
  public Plot(String name, String caption, int width, int height, Painter painter) {
    this.width = width;
    this.height = height;
    this.name = Objects.requireNonNull(name, "name");
    this.caption = Objects.requireNonNull(caption, "caption");
    this.painter = Objects.requireNonNull(painter, "painter");
  }

  /** Returns the file name without extension: lower-case letters and hyphens. */
  public String name() {
    return name;
  }

  /** Returns a description of one or two sentences. */
  public String caption() {
    return caption;
  }

  /** Renders the plot as PNG, at two pixels per SVG unit. */
  public byte[] toPng() {
    BufferedImage image =
        new BufferedImage(
            PNG_PIXELS_PER_UNIT * width, PNG_PIXELS_PER_UNIT * height, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    graphics.scale(PNG_PIXELS_PER_UNIT, PNG_PIXELS_PER_UNIT);
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
    painter.paint(graphics, width, height);
    graphics.dispose();
    return PngEncoder.encode(image);
  }

  /** Renders the plot as SVG, usable standalone or inline in HTML. */
  public String toSvg() {
    return toSvg(width, height);
  }

  /**
   * Renders the plot as SVG at another size; a smaller plot has the same font size and fewer ticks.
   */
  String toSvg(int across, int down) {
    SvgDocument document = new SvgDocument(name, across, down);
    painter.paint(new SvgGraphics(document), across, down);
    return document.toString();
  }
}
