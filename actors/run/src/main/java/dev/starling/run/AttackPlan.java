package dev.starling.run;

import dev.starling.algorithm.robust.Attacks;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Assigns attacks to the Byzantine learners of a run. Immutable.
 *
 * <pre>  (nothing)                      all are honest
 *   sign-flip 3                    learner 3
 *   alie:1.5 0-1; noise:0.1 7      learners 0 and 1, and learner 7</pre>
 */
final class AttackPlan {
  private static final String KEY = "faults.attack";
  private static final Pattern PART = Pattern.compile("(\\S+) +([0-9,-]+)");

  private final List<Band> bands = new ArrayList<>();

  private AttackPlan() {}

  /** Parses the syntax shown in the class comment. */
  static AttackPlan parse(String text) {
    AttackPlan plan = new AttackPlan();
    for (String part : text.split(";", -1)) {
      if (!part.isBlank()) {
        plan.bands.add(band(part.strip()));
      }
    }
    return plan;
  }

  /** Returns a learner's attack in the syntax of {@link Attacks}; the first match wins. */
  String of(int learner) {
    return bands.stream()
        .filter(band -> band.learners.contains(learner, 0))
        .map(Band::attack)
        .findFirst()
        .orElse(Attacks.NONE);
  }

  /** Returns the highest learner id in the plan, or −1 if the plan is empty. */
  int highest() {
    return bands.stream().mapToInt(band -> band.learners.highest()).max().orElse(-1);
  }

  private static Band band(String part) {
    Matcher named = PART.matcher(part);
    if (!named.matches()) {
      throw new IllegalArgumentException(
          ("%s must be an attack and its learners, such as sign-flip 3 or alie:1.5 0-1,7;"
                  + " separate several with semicolons; was '%s'")
              .formatted(KEY, part));
    }
    Attacks.parse(named.group(1), 1, 0).close();
    return new Band(named.group(1), LinkSelection.parse(KEY, named.group(2) + ">*"));
  }

  /** An attack and its learners, which are stored as the sources of a link selection. */
  private record Band(String attack, LinkSelection learners) {}
}
