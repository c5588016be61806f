package dev.starling.ops.report;

import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.SVGGeneratorContext;
import org.apache.batik.svggen.SVGGraphics2D;
import org.apache.batik.svggen.SVGIDGenerator;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.util.Matrix;
import org.w3c.dom.Element;

/** A renderable plot with a file name and a caption. Thread-safe. */
public final class Plot {
  /** Default width of a standalone plot, in CSS pixels. */
  static final int WIDTH = 900;

  /** Default height of a standalone plot, in CSS pixels. */
  static final int HEIGHT = 500;

  /** At this width in CSS pixels, the text has 8 points in a column of {@link #COLUMN_POINTS}. */
  static final int COLUMN_WIDTH = 410;

  /** 3.25 inches, the column of ICML and CVPR. */
  private static final float COLUMN_POINTS = 234;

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

  /** The figure for a paper, which has no title, and its height at {@link #COLUMN_WIDTH}. */
  private Painter forColumn;

  private int columnHeight;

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

  /** Sets a narrow version of a plot that has just been made. */
  Plot withColumnFigure(Painter figure, int figureHeight) {
    forColumn = figure;
    columnHeight = figureHeight;
    return this;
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
    paint(painter, graphics, width, height);
    return PngEncoder.encode(image);
  }

  /**
   * Renders the plot as a PDF for one column of a paper, or for both if it has no narrow version.
   * The text is drawn as outlines, so the file needs no fonts.
   */
  public byte[] toPdf() {
    int across = forColumn == null ? width : COLUMN_WIDTH;
    int down = forColumn == null ? height : columnHeight;
    float scale = COLUMN_POINTS / COLUMN_WIDTH;
    try (PDDocument document = new PDDocument()) {
      PdfBoxGraphics2D graphics = new PdfBoxGraphics2D(document, across, down);
      paint(forColumn == null ? painter : forColumn, graphics, across, down);
      PDPage page = new PDPage(new PDRectangle(scale * across, scale * down));
      document.addPage(page);
      try (PDPageContentStream content = new PDPageContentStream(document, page)) {
        content.transform(Matrix.getScaleInstance(scale, scale));
        content.drawForm(graphics.getXFormObject());
      }
      // The default id has the time, and the same results are to give the same file.
      document.setDocumentId(0L);
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      document.save(file);
      return file.toByteArray();
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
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
        paint(painter, graphics, across, down);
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

  private synchronized void paint(Painter version, Graphics2D graphics, int across, int down) {
    // Antialiasing would compute the coverage of every pixel of the background.
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, 0, across, down);
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    version.paint(graphics, across, down);
    graphics.dispose();
  }
}
