package dev.starling.ops.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Minifies the SVG output of VectorGraphics2D for inlining in HTML: drops the prolog, makes ids
 * unique, rounds thirteen decimals to two, and merges connected line segments into polylines. This
 * shrinks a curve to a fifth of its size. Relies on that library's format of one element per line,
 * and passes unrecognized lines through. Not thread-safe.
 */
final class CompactSvg {
  private static final Pattern LONG_DECIMAL = Pattern.compile("-?\\d+\\.\\d+(?:E-?\\d+)?");
  private static final Pattern CLIP_ID =
      Pattern.compile("(?<=\")clip-?\\w+(?=\")|(?<=#)clip-?\\w+");
  private static final Pattern LINE =
      Pattern.compile(
          "\\s*<line style=\"([^\"]*)\" x1=\"([^\"]*)\" x2=\"([^\"]*)\" y1=\"([^\"]*)\""
              + " y2=\"([^\"]*)\"/>");

  private final Map<String, String> ids = new LinkedHashMap<>();
  private final String prefix;
  private final StringBuilder out = new StringBuilder();
  private String style = "";
  private String end = "";

  /**
   * @param prefix prefix for this plot's ids, which keeps them unique within a page
   */
  CompactSvg(String prefix) {
    this.prefix = prefix;
  }

  String of(String svg) {
    svg.substring(svg.indexOf("<svg")).lines().map(this::shorten).forEach(this::append);
    endLine();
    return out.toString();
  }

  private void append(String line) {
    Matcher segment = LINE.matcher(line);
    if (!segment.matches()) {
      endLine();
      out.append(line.strip()).append('\n');
      return;
    }
    String from = segment.group(2) + "," + segment.group(4);
    String to = segment.group(3) + "," + segment.group(5);
    if (!(segment.group(1).equals(style) && from.equals(end))) {
      endLine();
      style = segment.group(1);
      out.append("<polyline style=\"").append(style).append("\" points=\"").append(from);
    }
    out.append(' ').append(to);
    end = to;
  }

  private void endLine() {
    if (!style.isEmpty()) {
      out.append("\"/>\n");
      style = "";
      end = "";
    }
  }

  private String shorten(String line) {
    String named =
        CLIP_ID
            .matcher(line)
            .replaceAll(
                id -> ids.computeIfAbsent(id.group(), any -> prefix + "-clip" + ids.size()));
    return LONG_DECIMAL.matcher(named).replaceAll(number -> twoDecimals(number.group()));
  }

  private static String twoDecimals(String number) {
    BigDecimal rounded = new BigDecimal(number).setScale(2, RoundingMode.HALF_EVEN);
    return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
  }
}
