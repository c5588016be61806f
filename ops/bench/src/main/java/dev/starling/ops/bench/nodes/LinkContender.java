package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Amount;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A contender of {@link LanTransferBenchmark}. Each measurement follows a warm-up, and the note
 * gives the medians of CPU time and frame age over all measurements.
 */
final class LinkContender extends Contender {
  private static final double NS_PER_MS = 1e6;

  /** Transfers models in both directions. */
  @FunctionalInterface
  interface Transfer {
    Traffic measure(double warmUpSeconds, double seconds);
  }

  /**
   * @param firstSeconds before the first measurement, for the JIT compiler and the choice of a
   *     transport
   * @param laterSeconds before each other measurement, for congestion control to find the rate
   */
  record WarmUp(double firstSeconds, double laterSeconds) {}

  private final WarmUp warmUp;
  private final Transfer transfer;
  private final List<Traffic> rounds = new ArrayList<>();

  LinkContender(String name, WarmUp warmUp, Transfer transfer, AutoCloseable resources) {
    super(name);
    this.warmUp = warmUp;
    this.transfer = transfer;
    own(resources);
  }

  @Override
  public double measure(double seconds) {
    Traffic traffic =
        transfer.measure(rounds.isEmpty() ? warmUp.firstSeconds() : warmUp.laterSeconds(), seconds);
    rounds.add(traffic);
    return traffic.bytesPerSecond();
  }

  /** The figures program parses this text. */
  @Override
  public String note() {
    String cpu = Amount.text(median(Traffic::cpuSecondsPerGigabyte)) + " CPU seconds per GB";
    double ageNs = median(Traffic::medianAgeNs);
    return ageNs == 0
        ? cpu
        : "%s; age of a frame: median %s ms, 99th percentile %s ms"
            .formatted(
                cpu,
                Amount.text(ageNs / NS_PER_MS),
                Amount.text(median(Traffic::p99AgeNs) / NS_PER_MS));
  }

  private double median(ToDoubleFunction<Traffic> figure) {
    return Samples.of(rounds.stream().mapToDouble(figure).toArray()).median();
  }
}
