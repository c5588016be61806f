package dev.starling.summary;

import dev.starling.data.text.TextCell;
import java.util.List;

/** Names learners for people: by id, followed by the site if the partitions are sites. */
public final class LearnerNames {

  private static final int SITE_COLUMNS_MAX = 32;

  private LearnerNames() {}

  /**
   * Returns {@code 3}, or {@code 3 (cleveland)}.
   *
   * @param sites the site of each learner; empty without sites
   */
  public static String of(int learner, List<String> sites) {
    return learner >= 0 && learner < sites.size()
        ? learner + " (" + TextCell.cut(sites.get(learner), SITE_COLUMNS_MAX) + ")"
        : Integer.toString(learner);
  }
}
