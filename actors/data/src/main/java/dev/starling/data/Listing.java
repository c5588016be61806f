package dev.starling.data;

import java.util.List;
import java.util.stream.Collectors;

/** Lists the first of possibly many items in a message: "a, b and 3 more". Stateless. */
public final class Listing {
  private Listing() {}

  public static String of(List<String> items, int max) {
    return items.stream().limit(max).collect(Collectors.joining(", "))
        + (items.size() > max ? " and %,d more".formatted(items.size() - max) : "");
  }

  /** Like {@link #of}, with each name in quotes. */
  public static String quoted(List<String> names, int max) {
    return of(names.stream().map(name -> "'" + name + "'").toList(), max);
  }
}
