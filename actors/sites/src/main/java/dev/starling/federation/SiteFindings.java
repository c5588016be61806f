package dev.starling.federation;

import java.util.List;
import java.util.stream.Stream;

/**
 * The lines that a pooled run would print about a site's split, and about leaks among its rows.
 *
 * @param aboutRows name columns and count rows; they leave only under {@code release.findings}
 * @param outliers quote cells, and never leave
 */
public record SiteFindings(List<String> aboutRows, List<String> outliers) {
  public List<String> all() {
    return Stream.concat(aboutRows.stream(), outliers.stream()).toList();
  }
}
