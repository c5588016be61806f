package dev.starling.ops.report;

import java.awt.Color;
import java.awt.Dimension;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.SVGGeneratorContext;
import org.apache.batik.svggen.SVGGraphics2D;
import org.apache.batik.svggen.SVGIDGenerator;
import org.w3c.dom.Element;

/** A renderable plot with a file name and a caption. Thread-safe. */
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
  interface Painter {
    void paint(Graphics2D graphics, int width, int height);
  }

  Plot(String name, String caption, Painter painter) {
    this(name, caption, WIDTH, HEIGHT, painter);
  }

  /** Creates a plot with a custom standalone size, in CSS pixels. */
  Plot(String name, String caption, int width, int height, Painter painter) {
    this.width = width;
    this.height = height;
    this.name = Objects.requireNonNull(name, "name");
    this.caption = Objects.requireNonNull(caption, "caption");
    this.painter = Objects.requireNonNull(painter, "painter");
  }

  /** Returns one plot that shows the panels below each other. */
  public static Plot stacked(String name, String caption, List<Plot> panels) {
    return new Plot(
        name,
        caption,
        WIDTH,
        panels.stream().mapToInt(panel -> panel.height).sum(),
        (graphics, width, height) -> {
          for (Plot panel : panels) {
            panel.painter.paint(graphics, width, panel.height);
            graphics.translate(0, panel.height);
          }
        });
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
    graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
    graphics.setRenderingHint(
        RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
    paint(graphics, width, height);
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
    // Batik formats all numbers with one static DecimalFormat, which is not thread-safe.
    synchronized (Plot.class) {
      try {
        SVGGraphics2D graphics = new SVGGraphics2D(svgContext(), false);
        graphics.setSVGCanvasSize(new Dimension(across, down));
        paint(graphics, across, down);
        Element root = graphics.getRoot();
        root.setAttribute("viewBox", "0 0 " + across + " " + down);
        // The empty first child has the same id in every plot.
        root.removeChild(root.getFirstChild());
        StringWriter file = new StringWriter();
        graphics.stream(root, file, false, false);
        // HTML allows no XML prolog.
        return file.getBuffer().substring(file.getBuffer().indexOf("<svg"));
      } catch (IOException | ParserConfigurationException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
  }

  private SVGGeneratorContext svgContext() throws ParserConfigurationException {
    SVGGeneratorContext context =
        SVGGeneratorContext.createDefault(
            DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument());
    context.setComment(null);
    context.setPrecision(2);
    // Keeps this plot's ids unique within a page.
    context.setIDGenerator(
        new SVGIDGenerator() {
          @Override
          public String generateID(String prefix) {
            return name + "-" + super.generateID(prefix);
          }
        });
    return context;
  }

  private synchronized void paint(Graphics2D graphics, int across, int down) {
    // Antialiasing would compute the coverage of every pixel of the background.
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, 0, across, down);
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    painter.paint(graphics, across, down);
    graphics.dispose();
  }
}
