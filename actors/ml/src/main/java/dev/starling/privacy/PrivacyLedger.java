package dev.starling.privacy;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.concurrent.EpochClock;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A write-ahead log of the privacy loss of one table, over all runs: a file with one JSON object
 * per line. A line is on disk before the release that it pays for is computed, so a crash can waste
 * budget but never hide a release.
 *
 * <p>The ledger keeps no state in memory. Thread-safe.
 */
public final class PrivacyLedger {
  /** The steps of a run are charged in about this many blocks; a crash wastes at most one. */
  private static final int BLOCKS = 20;

  private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private final LedgerStore store;
  private final EpochClock clock;

  /**
   * One line of the file.
   *
   * @param time ISO 8601, in UTC
   * @param rows the noisy row count that was released; null for steps of DP-SGD
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Entry(
      String time,
      String run,
      double samplingRate,
      double noiseMultiplier,
      long steps,
      Integer rows) {
    SampledGaussian mechanism() {
      return new SampledGaussian(samplingRate, noiseMultiplier, steps);
    }
  }

  /**
   * @param file created, with its directory, at the first charge
   */
  public PrivacyLedger(Path file, EpochClock clock) {
    this(new LedgerFile(file), clock);
  }

  public PrivacyLedger(LedgerStore store, EpochClock clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Returns all that has been charged. */
  public RdpAccountant spent() {
    return accountant(entries());
  }

  /** Returns the steps of DP-SGD that have been charged to a run; empty if there are none. */
  public Optional<SampledGaussian> stepsOf(String run) {
    return stepsOf(run, entries());
  }

  /** Returns the noisy row count that was released in a run, with its cost; empty if none was. */
  public Optional<NoisyCount> rowCountOf(String run) {
    return rowCount(run::equals);
  }

  /** Returns the first noisy row count of any run; empty if none was released. */
  public Optional<NoisyCount> firstRowCount() {
    return rowCount(run -> true);
  }

  private Optional<NoisyCount> rowCount(Predicate<String> isRun) {
    return entries().stream()
        .filter(entry -> isRun.test(entry.run()) && entry.rows() != null)
        .map(entry -> new NoisyCount(entry.rows(), entry.noiseMultiplier()))
        .findFirst();
  }

  /**
   * Charges a noisy row count, which may be released afterwards.
   *
   * @param total the budget of all runs together, if there is one
   * @return false, and nothing is charged, if the count would exceed {@code total}
   */
  public boolean chargeRowCount(String run, NoisyCount count, Optional<PrivacyBudget> total) {
    return append(entries -> entry(run, count.mechanism(), count.rows()), total).isPresent();
  }

  /**
   * Returns an account that allows the steps of {@code planned}, less those that were charged to
   * the same run before, for example before a crash.
   *
   * @param total the budget of all runs together, if there is one; no step exceeds it
   */
  public StepAccount account(String run, SampledGaussian planned, Optional<PrivacyBudget> total) {
    return new StepAccount() {
      private long paidFor;
      private boolean isSpent;

      @Override
      public boolean charge() {
        if (paidFor == 0 && !isSpent) {
          paidFor = chargeBlock(run, planned, total);
          isSpent = paidFor == 0;
        }
        if (isSpent) {
          return false;
        }
        paidFor--;
        return true;
      }
    };
  }

  private long chargeBlock(String run, SampledGaussian planned, Optional<PrivacyBudget> total) {
    long block = Math.max(1, planned.steps() / BLOCKS);
    return append(
            entries -> {
              long charged = stepsOf(run, entries).map(SampledGaussian::steps).orElse(0L);
              long steps = Math.max(0, Math.min(block, planned.steps() - charged));
              return entry(run, planned.withSteps(steps), null);
            },
            total)
        .map(Entry::steps)
        .orElse(0L);
  }

  private Entry entry(String run, SampledGaussian mechanism, Integer rows) {
    return new Entry(
        Instant.ofEpochMilli(clock.time()).toString(),
        run,
        mechanism.samplingRate(),
        mechanism.noiseMultiplier(),
        mechanism.steps(),
        rows);
  }

  private static Optional<SampledGaussian> stepsOf(String run, List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.run().equals(run) && entry.rows() == null)
        .map(Entry::mechanism)
        .reduce((earlier, later) -> later.withSteps(earlier.steps() + later.steps()));
  }

  private static RdpAccountant accountant(List<Entry> entries) {
    RdpAccountant accountant = RdpAccountant.EMPTY;
    for (Entry entry : entries) {
      accountant = accountant.plus(entry.mechanism());
    }
    return accountant;
  }

  private List<Entry> entries() {
    return parse(store.lines());
  }

  /** Appends the entry that {@code next} derives from the earlier ones, if the budget allows. */
  private Optional<Entry> append(Function<List<Entry>, Entry> next, Optional<PrivacyBudget> total) {
    AtomicReference<Entry> appended = new AtomicReference<>();
    store.append(lines -> {
      List<Entry> entries = parse(lines);
      Entry entry = next.apply(entries);
      if (entry.steps() == 0
          || (total.isPresent()
              && !accountant(entries).plus(entry.mechanism()).isWithin(total.get()))) {
        return Optional.empty();
      }
      appended.set(entry);
      return Optional.of(JSON.valueToTree(entry).toString());
    });
    return Optional.ofNullable(appended.get());
  }

  private List<Entry> parse(List<String> lines) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      try {
        Entry entry = JSON.readValue(lines.get(i), Entry.class);
        if (entry == null || entry.run() == null || entry.mechanism().steps() == 0) {
          throw new IllegalArgumentException("no run or no steps");
        }
        entries.add(entry);
      } catch (JacksonException | IllegalArgumentException e) {
        throw new IllegalStateException(
            "%s:%d: the privacy ledger is damaged, so the spent budget is unknown; restore the file from a backup"
                .formatted(store, i + 1),
            e);
      }
    }
    return entries;
  }
}
