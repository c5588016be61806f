package dev.starling.ops.report;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.awt.geom.Point2D;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Builds compact SVG, usable standalone or inline in HTML. Coordinates have two decimals, and lines
 * that continue each other in one style form one path. A null clip is none. Not thread-safe.
 */
final class SvgDocument {
  /** The command and the number of coordinates of each segment type of {@link PathIterator}. */
  private static final String COMMANDS = "MLQCZ";

  private static final int[] COORDINATES = {2, 2, 4, 6, 0};

  /** Indexed by the constants of {@link BasicStroke}. */
  private static final List<String> CAPS = List.of("butt", "round", "square");

  private static final List<String> JOINS = List.of("miter", "round", "bevel");
  private static final String END_OF_PATH = "\"/>\n";
  private static final int OPAQUE = 255;

  private final StringBuilder out = new StringBuilder();
  private final Map<String, String> clipIdByPath = new HashMap<>();
  private final String idPrefix;

  /** The attributes of the last element, if it is a stroke. */
  private String lastStroke = "";

  /** The start of the path data that would continue that stroke. */
  private String continuation = "";

  /**
   * @param idPrefix keeps this plot's ids unique within a page
   */
  SvgDocument(String idPrefix, int width, int height) {
    this.idPrefix = idPrefix;
    out.append(
        String.format(
            Locale.ROOT,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%1$dpx\" height=\"%2$dpx\" viewBox=\"0 0 %1$d %2$d\">\n",
            width,
            height));
  }

  void fill(Shape shape, Color color, Shape clip) {
    StringBuilder attributes = paint("fill", color, clip);
    if (shape.getPathIterator(null).getWindingRule() == PathIterator.WIND_EVEN_ODD) {
      attributes.append(" fill-rule=\"evenodd\"");
    }
    addPath(attributes, pathData(shape));
    lastStroke = "";
  }

  void stroke(Shape shape, Color color, BasicStroke stroke, Shape clip) {
    String attributes = paint("stroke", color, clip).append(pen(stroke)).toString();
    String data = pathData(shape);
    if (attributes.equals(lastStroke) && data.startsWith(continuation)) {
      out.insert(out.length() - END_OF_PATH.length(), data.substring(continuation.length() - 1));
    } else {
      addPath(attributes, data);
    }
    lastStroke = attributes;
    continuation = "M" + data.substring(data.lastIndexOf('L') + 1) + "L";
  }

  void text(String text, Point2D start, Font font, Color color) {
    out.append("<text font-family=\"sans-serif\"").append(paint("fill", color, null));
    out.append(font.isBold() ? " font-weight=\"bold\"" : "");
    number(out.append(" font-size=\""), font.getSize2D());
    number(out.append("\" x=\""), start.getX());
    number(out.append("\" y=\""), start.getY());
    out.append("\">").append(HtmlPage.escaped(text)).append("</text>\n");
    lastStroke = "";
  }

  @Override
  public String toString() {
    return out + "</svg>\n";
  }

  private void addPath(CharSequence attributes, String data) {
    out.append("<path").append(attributes).append(" d=\"").append(data).append(END_OF_PATH);
  }

  private StringBuilder paint(String property, Color color, Shape clip) {
    StringBuilder text = new StringBuilder();
    text.append(' ').append(property).append("=\"").append(Palette.hex(color)).append('"');
    if (color.getAlpha() < OPAQUE) {
      number(text.append(" opacity=\""), color.getAlpha() / (double) OPAQUE).append('"');
    }
    if (clip != null) {
      String id = clipIdByPath.computeIfAbsent(pathData(clip), this::defineClip);
      text.append(" clip-path=\"url(#").append(id).append(")\"");
    }
    return text;
  }

  private String defineClip(String data) {
    String id = idPrefix + "-clip" + clipIdByPath.size();
    out.append("<clipPath id=\"").append(id).append("\">");
    addPath("", data);
    out.append("</clipPath>\n");
    return id;
  }

  private static StringBuilder pen(BasicStroke stroke) {
    StringBuilder text = new StringBuilder(" fill=\"none\" stroke-width=\"");
    number(text, stroke.getLineWidth());
    text.append("\" stroke-linecap=\"").append(CAPS.get(stroke.getEndCap()));
    text.append("\" stroke-linejoin=\"").append(JOINS.get(stroke.getLineJoin()));
    float[] dashes = stroke.getDashArray();
    for (int i = 0; dashes != null && i < dashes.length; i++) {
      number(text.append(i == 0 ? "\" stroke-dasharray=\"" : " "), dashes[i]);
    }
    return text.append('"');
  }

  private static String pathData(Shape shape) {
    StringBuilder data = new StringBuilder();
    double[] coordinates = new double[6];
    for (PathIterator path = shape.getPathIterator(null); !path.isDone(); path.next()) {
      int type = path.currentSegment(coordinates);
      data.append(COMMANDS.charAt(type));
      for (int i = 0; i < COORDINATES[type]; i++) {
        number(i == 0 ? data : data.append(' '), coordinates[i]);
      }
    }
    return data.toString();
  }

  private static StringBuilder number(StringBuilder text, double value) {
    long hundredths = Math.round(Math.abs(value) * 100);
    if (value < 0 && hundredths > 0) {
      text.append('-');
    }
    text.append(hundredths / 100);
    if (hundredths % 100 > 0) {
      text.append('.').append((char) ('0' + hundredths / 10 % 10));
    }
    return hundredths % 10 > 0 ? text.append((char) ('0' + hundredths % 10)) : text;
  }
}
