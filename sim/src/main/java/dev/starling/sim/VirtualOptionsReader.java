package dev.starling.sim;

import dev.starling.check.Check;
import dev.starling.config.LearnerRanges;
import dev.starling.config.VirtualConfig;
import dev.starling.keys.Keys;
import dev.starling.run.ChurnOptions;
import dev.starling.run.Latency;
import dev.starling.run.NetworkOptions;
import dev.starling.run.NetworkPartition;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@link VirtualOptions} from a run's configuration. */
public final class VirtualOptionsReader {
  private static final Pattern PARTITION = Pattern.compile("([0-9.]+)-([0-9.]+):([-,0-9]+)");

  private VirtualOptionsReader() {}

  /**
   * Returns the options for {@code run}.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the key and its
   *     source
   */
  public static VirtualOptions read(VirtualConfig config, RunDescription run) {
    config.requireSharedData(run);
    Latency latency =
        config.make(
            () -> Latency.parse(Keys.NETWORK_LATENCY.name(), config.get(Keys.NETWORK_LATENCY)));
    List<NetworkPartition> partitions =
        config.parse(Keys.NETWORK_PARTITIONS, text -> partitions(text, run.learners()));
    Bursts bursts =
        config.make(() -> new Bursts(config.get(Keys.BURSTS), config.get(Keys.BURST_PERIOD)));
    return config.make(() ->
        new VirtualOptions(
            config.get(Keys.STEP_TIME),
            config.get(Keys.STEP_JITTER),
            config.get(Keys.EVALUATED_LEARNERS),
            new NetworkOptions(
                config.get(Keys.NETWORK_FRAME),
                latency,
                config.get(Keys.NETWORK_BANDWIDTH),
                config.get(Keys.NETWORK_BANDWIDTH_FACTORS),
                config.get(Keys.NETWORK_LOSS),
                config.get(Keys.NETWORK_FRAME_LOSS),
                config.get(Keys.NETWORK_DUPLICATION),
                config.get(Keys.NETWORK_REORDERING),
                config.get(Keys.NETWORK_REORDERING_DELAY),
                partitions),
            new ChurnOptions(
                run.churn().events(),
                config.get(Keys.CHURN_MEAN_UP),
                config.get(Keys.CHURN_MEAN_DOWN),
                config.get(Keys.CHURN_CRASHES),
                run.churn().detectionSeconds(),
                config.get(Keys.CHURN_CHECKPOINT)),
            bursts,
            machines(config, run, bursts)));
  }

  private static List<NetworkPartition> partitions(String text, int learners) {
    List<NetworkPartition> partitions = new ArrayList<>();
    Stream.of(text.split(";", -1))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .forEach(part -> partitions.add(partition(part, learners)));
    return partitions;
  }

  private static NetworkPartition partition(String text, int learners) {
    Matcher parts = PARTITION.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "must be FROM-UNTIL:LEARNERS in seconds, such as 10-20:0-7,12, was '" + text + "'");
    }
    return new NetworkPartition(
        Double.parseDouble(parts.group(1)),
        Double.parseDouble(parts.group(2)),
        LearnerRanges.parse(parts.group(3), learners));
  }

  private static MachineOptions machines(VirtualConfig config, RunDescription run, Bursts bursts) {
    int count = config.get(Keys.MACHINES);
    double cores = config.get(Keys.MACHINE_CORES);
    boolean hasLinksOfLearners = config.get(Keys.NETWORK_BANDWIDTH) > 0;
    if (count == 0
        && !hasLinksOfLearners
        && bursts.hasPauses()
        && run.gossip().control().exchanges()) {
      // Each duty cycle is that of a machine, and machines exchange. As without simulated machines,
      // every learner has a core of its own.
      count = Math.min(bursts.shares().size(), run.learners());
      cores = Math.ceil((double) run.learners() / count);
    } else if (count == 0 && !hasLinksOfLearners && run.gossip().control().savesCpu()) {
      // Only a machine has a controller, which chooses the update length.
      count = 1;
      cores = Math.min(run.learners(), Keys.MACHINE_CORES.range().max());
    }
    if (count == 0) {
      return MachineOptions.NONE;
    }
    Check.argument(
        count <= run.learners(),
        "machines.count must be at most the number of learners, %s, but is %s",
        run.learners(),
        count);
    MachineTransport transport =
        MachineTransport.valueOf(config.get(Keys.MACHINE_TRANSPORT).toUpperCase(Locale.ROOT));
    return new MachineOptions(
        count,
        cores,
        config.get(Keys.MACHINE_BANDWIDTH),
        config.get(Keys.MACHINE_BANDWIDTH_PERIOD),
        config.get(Keys.MACHINE_LATENCY),
        config.get(Keys.MACHINE_REGIONS),
        config.get(Keys.MACHINE_REGION_LATENCY),
        config.get(Keys.MACHINE_PARAMETERS),
        config.get(Keys.MACHINE_MIX_TIME),
        transport,
        config.get(Keys.MACHINE_PACKET_TIME),
        run.gossip().control(),
        run.gossip().stalenessTarget());
  }
}
