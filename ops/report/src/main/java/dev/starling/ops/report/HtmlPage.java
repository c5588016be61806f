package dev.starling.ops.report;

import dev.starling.data.text.TextCell;
import dev.starling.ops.text.FactList;
import dev.starling.ops.text.FactTable;
import dev.starling.ops.text.FactTable.Cell;
import dev.starling.summary.NumberFormats;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * Renders a report as one HTML file: a header, then sections. The file is self-contained, with
 * inline styles and plots and no scripts or external links, so it looks the same on screen, in
 * print and offline. Every method takes raw text, and escapes it. Not thread-safe.
 */
public final class HtmlPage {
  private static final int NAME_COLUMNS_MAX = 40;
  private static final int HALF_WIDTH = 560;

  /** The kinds of paragraphs that {@code report.css} sets apart. */
  public enum Role {
    LEAD,
    PROBLEM,
    FACTS,
    CAPTION,
    WARNING,
    BAD
  }

  private final StringBuilder out = new StringBuilder(1 << 16);

  /** The element that the next section or the end of the page closes. */
  private String openPart = "header";

  /**
   * Begins a page with its header, which takes everything up to the first section.
   *
   * @param title shown in the browser's tab, and in small letters above the headline
   */
  public HtmlPage(String title, String headline, boolean hasFailed) {
    out.append(
        """
        <!DOCTYPE html>
        <html lang="en"><head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s</title>
        <style>%s</style></head>
        <body><main>
        """
            .formatted(escaped(title), styleSheet()));
    open("header", "class", hasFailed ? "failed" : "");
    element("p", title, "class", "kicker").element("h1", headline);
  }

  private static String styleSheet() {
    return Uncheck.get(
        () -> IOUtils.toString(HtmlPage.class.getResource("report.css"), StandardCharsets.UTF_8));
  }

  /** Ends the header or the last section, and begins a section; "" gives it no title. */
  public HtmlPage section(String title) {
    close(openPart).line().open("section");
    openPart = "section";
    return title.isEmpty() ? this : element("h2", title).line();
  }

  /** Adds a section with a paragraph per text, unless there is none. */
  public void section(String title, List<String> texts) {
    if (!texts.isEmpty()) {
      section(title);
      texts.forEach(this::paragraph);
    }
  }

  HtmlPage heading(String title) {
    return element("h3", title);
  }

  public HtmlPage paragraph(String text) {
    return element("p", text).line();
  }

  public HtmlPage paragraph(Role role, String text) {
    return element("p", text, "class", role.name().toLowerCase(Locale.ROOT)).line();
  }

  /** Adds a paragraph that begins with a statement in bold. */
  void finding(String statement, String detail, boolean isProblem) {
    open("p", "class", isProblem ? "problem" : "").element("strong", statement);
    out.append(' ').append(escaped(detail));
    close("p").line();
  }

  /** Adds preformatted text, such as a command. */
  public HtmlPage code(String text) {
    return element("pre", text);
  }

  void bullets(List<String> items) {
    open("ul");
    items.forEach(item -> element("li", item).line());
    close("ul");
  }

  /** Wraps what {@code content} adds in a box with this class of {@code report.css}. */
  void group(String style, Runnable content) {
    open("div", "class", style);
    content.run();
    close("div").line();
  }

  /** Adds a large figure between its name and a note. */
  void tile(String style, String name, String value, String note) {
    open("div", "class", ("tile " + style).strip()).element("div", name, "class", "name");
    element("div", value, "class", "value").element("div", note, "class", "note").close("div");
  }

  /** Adds the facts, with their details, as a table of labels and texts. */
  void facts(FactList facts) {
    open("table", "class", "keys").open("tbody").line();
    for (FactList.Line fact : facts.lines()) {
      open("tr").element("th", fact.label()).element("td", fact.text()).close("tr").line();
    }
    close("tbody").close("table").line();
  }

  /** Adds a table with this class of {@code report.css}, and its notes. */
  public HtmlPage table(String style, FactTable<?> table) {
    open("div", "class", "wide").open("table", "class", style).open("thead").open("tr");
    table.titles().forEach(this::title);
    close("tr").close("thead").open("tbody").line();
    List<List<Cell>> rows = table.rows();
    for (int row = 0; row < rows.size(); row++) {
      out.append(table.isMarked(row) ? "<tr class=\"marked\">" : "<tr>");
      for (int column = 0; column < rows.get(row).size(); column++) {
        cell(column == 0 ? "th" : "td", rows.get(row).get(column));
      }
      close("tr").line();
    }
    close("tbody").close("table").close("div").line();
    table.notes().forEach(note -> paragraph(Role.CAPTION, sentence(note)));
    return this;
  }

  /** The titles of shaded columns are the names of classes. */
  private void title(Cell title) {
    if (title.content() == FactTable.Content.SHADED) {
      name(title.text(), "label");
    } else {
      element("th", title.text());
    }
  }

  private void cell(String tag, Cell cell) {
    switch (cell.content()) {
      case NAME -> name(cell.text(), "name");
      case WORDS, FIGURE -> element(tag, cell.text());
      case SHADED -> {
        String shade = "background:" + Palette.hex(Palette.heat(cell.share()));
        element(tag, cell.text(), "style", shade + (cell.share() > 0.5 ? ";color:#fff" : ""));
      }
      case BAR -> {
        String width = "width:" + NumberFormats.percent(cell.share()) + "%";
        open(tag, "class", "bar").element("div", "", "style", width).close(tag);
      }
    }
  }

  /** Adds a name from the data; a truncated name gets a tooltip with the full text. */
  private void name(String name, String style) {
    String cut = TextCell.cut(name, NAME_COLUMNS_MAX);
    if (cut.equals(TextCell.plain(name))) {
      element("th", cut, "class", style);
    } else {
      element("th", cut, "class", style, "title", TextCell.plain(name));
    }
  }

  /** Adds a plot at its own size, with its caption below. */
  public void figure(Plot plot) {
    figure(plot, plot.toSvg());
  }

  /** Adds a plot of the given size in pixels, with its caption below. */
  void figure(Plot plot, int width, int height) {
    figure(plot, plot.toSvg(width, height));
  }

  /** Adds plots of this height in pixels, two beside each other. */
  void pairs(List<Plot> plots, int height) {
    group("pair", () -> plots.forEach(plot -> figure(plot, HALF_WIDTH, height)));
  }

  private void figure(Plot plot, String svg) {
    open("figure").open("div", "role", "img", "aria-label", plot.caption());
    out.append(svg);
    close("div").element("figcaption", plot.caption()).close("figure").line();
  }

  public String finish() {
    return close(openPart).close("main").close("body").close("html").line().out.toString();
  }

  /** Turns a clause into a sentence. */
  static String sentence(String clause) {
    return clause.isEmpty()
        ? ""
        : Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
  }

  /**
   * @param attributes alternating names and values
   */
  private HtmlPage open(String tag, String... attributes) {
    out.append('<').append(tag);
    for (int i = 0; i < attributes.length; i += 2) {
      out.append(' ').append(attributes[i]).append("=\"" + escaped(attributes[i + 1]) + "\"");
    }
    out.append('>');
    return this;
  }

  private HtmlPage close(String tag) {
    out.append("</").append(tag).append('>');
    return this;
  }

  private HtmlPage line() {
    out.append('\n');
    return this;
  }

  private HtmlPage element(String tag, String text, String... attributes) {
    open(tag, attributes).out.append(escaped(text));
    return close(tag);
  }

  /** Escapes text for use in element content or a quoted attribute. */
  static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
