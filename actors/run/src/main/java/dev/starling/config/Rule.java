package dev.starling.config;

import dev.starling.keys.Key;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Derives the value of one key that the user has left unset or {@code auto}. A rule is a pure
 * function of its inputs; {@link Resolver} lets it read no others.
 *
 * @param function returns null to keep the key's value
 * @param inputs the keys that the function reads; {@code data.source} also stands for the data
 * @param alsoFor a value for which the rule applies although the user has set it; null if none
 */
record Rule<T>(
    Key<T> key,
    Function<Resolver.Inputs, Choice<T>> function,
    List<Key<?>> inputs,
    String alsoFor) {

  static <T> Rule<T> of(Key<T> key, Function<Resolver.Inputs, Choice<T>> function) {
    return new Rule<>(key, function, List.of(), null);
  }

  Rule<T> reads(Key<?>... more) {
    return new Rule<>(
        key, function, Stream.concat(inputs.stream(), Stream.of(more)).toList(), alsoFor);
  }

  Rule<T> alsoFor(String text) {
    return new Rule<>(key, function, inputs, text);
  }

  /**
   * The result of a rule.
   *
   * @param isAnnounced whether the run prints the choice at its start, and records it in its
   *     summary
   * @param staysAuto whether the stored key remains {@code auto}, because the value may change
   *     during the run
   */
  record Choice<T>(T value, String reason, boolean isAnnounced, boolean staysAuto) {
    static <T> Choice<T> of(T value, String reason) {
      return new Choice<>(value, reason, false, false);
    }

    Choice<T> announced() {
      return new Choice<>(value, reason, true, staysAuto);
    }

    Choice<T> keptAuto() {
      return new Choice<>(value, reason, isAnnounced, true);
    }
  }
}
