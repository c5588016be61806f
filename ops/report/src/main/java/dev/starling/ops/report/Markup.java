package dev.starling.ops.report;

/**
 * HTML builder. External strings must go through {@link #text} or an attribute value, both of which
 * escape them. Not thread-safe.
 */
public final class Markup {
  private final StringBuilder out = new StringBuilder(1 << 16);

  /**
   * Opens an element.
   *
   * @param attributes alternating names and values; the values are escaped
   */
  public Markup open(String tag, String... attributes) {
    out.append('<').append(tag);
    for (int i = 0; i < attributes.length; i += 2) {
      out.append(' ').append(attributes[i]).append("=\"");
      out.append(escaped(attributes[i + 1])).append('"');
    }
    out.append('>');
    return this;
  }

  public Markup close(String tag) {
    out.append("</").append(tag).append('>');
    return this;
  }

  public Markup line() {
    out.append('\n');
    return this;
  }

  public Markup text(String text) {
    out.append(escaped(text));
    return this;
  }

  /** Adds an element that contains only text. */
  public Markup element(String tag, String text, String... attributes) {
    return open(tag, attributes).text(text).close(tag);
  }

  /** Opens a table, writes its header row, and opens its body. */
  public Markup openTable(String style, String... titles) {
    open("table", "class", style).open("thead").open("tr");
    for (String title : titles) {
      element("th", title);
    }
    return close("tr").close("thead").open("tbody").line();
  }

  /** Adds a table row with {@code name} as its header cell. */
  public Markup row(String name, String... cells) {
    open("tr").element("th", name);
    for (String cell : cells) {
      element("td", cell);
    }
    return close("tr").line();
  }

  public Markup closeTable() {
    return close("tbody").close("table").line();
  }

  /** Adds a plot at its own size, with its caption below. */
  public Markup figure(Plot plot) {
    return figure(plot, plot.toSvg());
  }

  /** Adds a plot of the given size, with its caption below. */
  public Markup figure(Plot plot, int width, int height) {
    return figure(plot, plot.toSvg(width, height));
  }

  private Markup figure(Plot plot, String svg) {
    open("figure").open("div", "role", "img", "aria-label", plot.caption());
    raw(svg).close("div");
    return element("figcaption", plot.caption()).close("figure").line();
  }

  /** Appends trusted markup, such as a plot or the style sheet, without escaping. */
  public Markup raw(String markup) {
    out.append(markup);
    return this;
  }

  /** Escapes text for use in element content or a quoted attribute. */
  static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
