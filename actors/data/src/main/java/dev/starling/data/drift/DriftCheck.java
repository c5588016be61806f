package dev.starling.data.drift;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.text.TextCell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Compares a sample of new rows with what a model recorded of its training rows, column by column.
 * Used by one thread.
 *
 * <p>A changed unit shows as many more numbers or regression targets outside the training range, or
 * nearer to 0. A model without a profile reports only unknown categories, and numbers far from
 * their scale or median; {@code tabular} also has the share of each category. A run with {@code
 * run.from} records the profile of the new rows, and under DP-SGD compares only categories.
 */
public final class DriftCheck {
  private static final int MAX_LINES = 20;

  /** Limits the search for swapped columns, which is quadratic. */
  private static final int MAX_SWAP_CANDIDATES = 200;

  private static final double MIN_DISTANCE = 0.1;

  /** √(ln(2/α)/2) for α = 10⁻⁶: the critical value of the two-sample Kolmogorov–Smirnov test. */
  private static final double CRITICAL_VALUE = 2.7;

  private final List<ColumnProfile> profile;

  /** Empty for images and other data without columns. */
  private final Optional<RowSample> sample;

  /**
   * @param profile see {@link ColumnProfile#of}; may lack columns at the end, or be empty
   * @param hasTargets whether the rows will have targets
   */
  public DriftCheck(DataSchema schema, List<ColumnProfile> profile, boolean hasTargets) {
    this.profile = profile;
    sample =
        profile.isEmpty() && !schema.isNamed()
            ? Optional.empty()
            : Optional.of(new RowSample(schema, hasTargets));
  }

  /** Adds rows that are encoded by the model's schema. */
  public DriftCheck add(DataSet rows) {
    sample.filter(any -> !rows.isSparse()).ifPresent(sampled -> sampled.add(rows));
    return this;
  }

  /**
   * Returns one line for each column that has drifted.
   *
   * @param earlier lines that are returned too; one with "column 'NAME':" takes up that column's
   *     finding
   */
  public List<String> warnings(List<String> earlier) {
    List<ColumnSample> columns = sample.map(RowSample::columns).orElse(List.of());
    int[] partners = swaps(columns);
    List<String> lines = new ArrayList<>(earlier);
    int findings = 0;
    for (int i = 0; i < columns.size(); i++) {
      Optional<String> finding = finding(columns, i, partners[i]);
      if (finding.isPresent() && ++findings <= MAX_LINES) {
        addTo(lines, "column '" + columns.get(i).column().name() + "':", finding.get());
      }
    }
    if (findings > MAX_LINES) {
      lines.add("further columns that differ from those in training: " + (findings - MAX_LINES));
    }
    return lines;
  }

  private static void addTo(List<String> lines, String subject, String finding) {
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).contains(subject)) {
        lines.set(i, lines.get(i) + "; " + finding);
        return;
      }
    }
    lines.add(TextCell.plain(subject + " " + finding));
  }

  private Optional<String> finding(List<ColumnSample> columns, int index, int partner) {
    if (partner >= 0) {
      return Optional.of(
          "the values are like those of '%s' in training, and the reverse; the two seem to be swapped"
              .formatted(columns.get(partner).column().name()));
    }
    return known(index).rows() == 0
        ? ColumnDrift.of(columns.get(index))
        : ColumnDrift.of(columns.get(index), known(index));
  }

  private ColumnProfile known(int column) {
    return column < profile.size() ? profile.get(column) : ColumnProfile.NONE;
  }

  /** Returns for each column the one with which it seems to be swapped, or −1. */
  private int[] swaps(List<ColumnSample> columns) {
    int[] partners = new int[columns.size()];
    Arrays.fill(partners, -1);
    int[] moved =
        IntStream.range(0, columns.size())
            .filter(i -> hasMoved(columns.get(i), known(i)))
            .limit(MAX_SWAP_CANDIDATES)
            .toArray();
    for (int a : moved) {
      for (int b : moved) {
        if (partners[a] < 0
            && partners[b] < 0
            && resembles(columns.get(a), known(b), known(a))
            && resembles(columns.get(b), known(a), known(b))) {
          partners[a] = b;
          partners[b] = a;
        }
      }
    }
    return partners;
  }

  private static boolean hasMoved(ColumnSample now, ColumnProfile own) {
    return now.values().length > 0
        && own.values() > 0
        && now.distanceFrom(own) > tolerance(now, own);
  }

  private static boolean resembles(ColumnSample now, ColumnProfile other, ColumnProfile own) {
    return now.distanceFrom(other) < Math.min(tolerance(now, other), now.distanceFrom(own) / 2);
  }

  private static double tolerance(ColumnSample now, ColumnProfile known) {
    return Math.max(
        MIN_DISTANCE, CRITICAL_VALUE * Math.sqrt(1.0 / now.values().length + 1.0 / known.values()));
  }
}
