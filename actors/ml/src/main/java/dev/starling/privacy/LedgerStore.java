package dev.starling.privacy;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The lines of a {@link PrivacyLedger}, wherever they are kept. Both methods throw an {@link
 * UncheckedIOException} if the storage fails. Implementations must be thread-safe.
 */
public interface LedgerStore {
  /** Returns all complete lines, oldest first. */
  List<String> lines();

  /**
   * Appends the line, if any, that {@code next} derives from the earlier lines. No other writer may
   * come between the two, and the line must survive a crash once this method has returned.
   */
  void append(Function<List<String>, Optional<String>> next);
}
