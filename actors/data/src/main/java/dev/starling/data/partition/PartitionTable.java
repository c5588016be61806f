package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;

/**
 * Formats partitions as a text table with one line per learner, for at most {@value #LEARNERS_MAX}
 * learners. Up to {@value #CLASSES_MAX} classes get a column each. With more classes, a line shows
 * the number of classes present and the most frequent one with its share. For regression it shows
 * the minimum, mean and maximum target in the original unit.
 */
final class PartitionTable {
  private static final int LEARNERS_MAX = 32;
  private static final int CLASSES_MAX = 12;
  private static final int NAME_COLUMNS_MAX = 24;
  private static final int COUNT_COLUMNS = 5;
  private static final String NAME_HEADING = "site";
  private static final String HEADER = "learner samples";

  private final DataSet train;
  private final Partitions partitions;
  private final Target target;
  private final int[] widths;

  /** Width of the column of client names; 0 without clients. */
  private final int clientColumns;

  private final StringBuilder text = new StringBuilder();

  PartitionTable(DataSet train, Partitions partitions, Target target, int columns) {
    this.train = train;
    this.partitions = partitions;
    this.target = target;
    clientColumns =
        partitions.clientNames().stream()
            .limit(LEARNERS_MAX)
            .mapToInt(name ->
                Math.max(
                    NAME_HEADING.length(), TextCell.width(TextCell.cut(name, NAME_COLUMNS_MAX))))
            .max()
            .orElse(0);
    widths = widths(clientColumns == 0 ? columns : columns - clientColumns - 1);
    addHeader();
    int shown = Math.min(LEARNERS_MAX, partitions.learners());
    for (int learner = 0; learner < shown; learner++) {
      text.append('\n');
      if (clientColumns > 0) {
        text.append(TextCell.left(partitions.clientNames().get(learner), clientColumns))
            .append(' ');
      }
      add("%7d %7d", learner, partitions.size(learner));
      addContent(learner);
    }
    if (shown < partitions.learners()) {
      add("\n… and %d more learners", partitions.learners() - shown);
    }
  }

  /**
   * Returns the widest class columns that fit in {@code columns}, or the minimum widths if none
   * fit.
   */
  private int[] widths(int columns) {
    int longest = NAME_COLUMNS_MAX;
    while (longest > COUNT_COLUMNS
        && HEADER.length() + Arrays.stream(widthsUpTo(longest)).map(each -> each + 1).sum()
            > columns) {
      longest--;
    }
    return widthsUpTo(longest);
  }

  private int[] widthsUpTo(int longest) {
    return target.classes().stream()
        .mapToInt(name -> TextCell.width(TextCell.cut(name, longest)))
        .map(width -> Math.max(COUNT_COLUMNS, width))
        .toArray();
  }

  private void addHeader() {
    if (clientColumns > 0) {
      text.append(TextCell.left(NAME_HEADING, clientColumns)).append(' ');
    }
    add(HEADER);
    if (train.hasCustomTask()) {
      return;
    }
    if (train.classes() == 0) {
      add(" %10s %10s %10s", "min", "mean", "max");
    } else if (train.classes() > CLASSES_MAX) {
      add(" classes largest");
    } else {
      for (int label = 0; label < widths.length; label++) {
        text.append(' ').append(TextCell.right(target.classes().get(label), widths[label]));
      }
    }
  }

  private void addContent(int learner) {
    if (train.hasCustomTask()) {
      return;
    }
    if (train.classes() == 0) {
      addTargets(learner);
    } else if (train.classes() > CLASSES_MAX) {
      addClassesHeld(learner);
    } else {
      int[] counts = partitions.classCounts(learner);
      for (int label = 0; label < widths.length; label++) {
        add(" %" + widths[label] + "d", counts[label]);
      }
    }
  }

  private void addTargets(int learner) {
    DoubleSummaryStatistics targets =
        Arrays.stream(partitions.rows(learner)).mapToDouble(train::target).summaryStatistics();
    Scale scale = target.scale();
    add(
        " %10.4g %10.4g %10.4g",
        scale.undo(targets.getMin()),
        scale.undo(targets.getAverage()),
        scale.undo(targets.getMax()));
  }

  private void addClassesHeld(int learner) {
    int[] counts = partitions.classCounts(learner);
    int largest = 0;
    for (int label = 0; label < counts.length; label++) {
      largest = counts[label] > counts[largest] ? label : largest;
    }
    add(
        " %7d %6.0f%% %s",
        Arrays.stream(counts).filter(count -> count > 0).count(),
        100.0 * counts[largest] / partitions.size(learner),
        TextCell.cut(target.classes().get(largest), NAME_COLUMNS_MAX));
  }

  private void add(String format, Object... values) {
    text.append(String.format(Locale.ROOT, format, values));
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
