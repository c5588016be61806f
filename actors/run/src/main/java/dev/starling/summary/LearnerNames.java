package dev.starling.summary;

import dev.starling.data.text.TextCell;
import java.util.List;

/** Names learners for people: by id, followed by the client if the partitions are clients. */
public final class LearnerNames {

  private static final int CLIENT_COLUMNS_MAX = 32;

  private LearnerNames() {}

  /**
   * Returns {@code 3}, or {@code 3 (cleveland)}.
   *
   * @param clients the client of each learner; empty without clients
   */
  public static String of(int learner, List<String> clients) {
    return learner >= 0 && learner < clients.size()
        ? learner + " (" + TextCell.cut(clients.get(learner), CLIENT_COLUMNS_MAX) + ")"
        : Integer.toString(learner);
  }
}
