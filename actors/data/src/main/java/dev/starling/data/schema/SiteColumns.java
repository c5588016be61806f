package dev.starling.data.schema;

import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.SplitWarnings;
import java.util.function.Predicate;

/**
 * The use that a site's policy and a run allow of the site's columns, by their agreed names.
 *
 * @param isFeature selects the columns that may become features of a merged schema
 * @param isListed selects those that the owner has listed by name
 * @param holdoutBy the value of {@code --holdout-by}; empty to find a column
 * @param minCount the least number of persons behind a released category or moment, at least 1
 */
public record SiteColumns(
    Predicate<String> isFeature, Predicate<String> isListed, String holdoutBy, int minCount) {
  /** Returns the rules of an owner who has listed no column, in a run without options. */
  public static SiteColumns of(Predicate<String> isFeature, int minCount) {
    return new SiteColumns(isFeature, name -> false, "", minCount);
  }

  /** An identifier is read even if it is no feature. */
  boolean isRead(String name) {
    return isFeature.test(name)
        || SplitWarnings.IDENTIFIER.matcher(name).matches()
        || SplitWarnings.mayNamePersons(name)
        || name.equals(heldBy().name());
  }

  HoldOutColumn heldBy() {
    return HoldOutColumn.parse(holdoutBy);
  }
}
