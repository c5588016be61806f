package dev.starling.ops.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The HTML head common to all pages: the title and the inline style sheet. Stateless. */
public final class PageHead {
  private PageHead() {}

  /** Writes everything from the doctype to the opening {@code main} tag. */
  public static void open(Markup page, String title) {
    page.raw("<!DOCTYPE html>\n").open("html", "lang", "en").open("head").line();
    page.raw("<meta charset=\"utf-8\">\n");
    page.raw("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    page.element("title", title).line();
    page.open("style").raw(style()).close("style").close("head").line();
    page.open("body").open("main").line();
  }

  private static String style() {
    try (InputStream css = PageHead.class.getResourceAsStream("report.css")) {
      return new String(
          Objects.requireNonNull(css, "report.css is not on the class path").readAllBytes(),
          StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read report.css: " + e.getMessage(), e);
    }
  }
}
