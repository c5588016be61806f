package dev.starling.sim;

import dev.starling.gossiprate.ControlSettings;
import dev.starling.keys.Keys;
import dev.starling.run.NetworkOptions;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The simulated machines, whose learners share cores and an outbound link. Immutable.
 *
 * @param count the learners are assigned to this many machines in equal blocks; 0 for no machines
 * @param cores per machine; 1.5 means two worker threads at three quarters of the speed
 * @param bandwidths bytes per second of each machine's link, in successive periods; the last one
 *     stays. 0 for no limit
 * @param periodSeconds how long each of the bandwidths lasts
 * @param latencySeconds one way, between machines of one region
 * @param regions the machines are assigned to this many regions in equal blocks
 * @param regionLatencySeconds one way, between regions
 * @param parameters the model size by which pushes cost bytes and CPU time; 0 for the true size
 * @param mixSeconds CPU time to copy or mix a million parameters
 * @param transport decides the overhead of headers and CPU time, and how much may wait for a link
 * @param packetSeconds CPU time to send or receive one UDP packet, including quantization
 * @param control what each machine's controller may choose
 * @param stalenessTarget the controllers' target, in updates
 */
@RecordBuilder
public record MachineOptions(
    int count,
    double cores,
    List<Double> bandwidths,
    double periodSeconds,
    double latencySeconds,
    int regions,
    double regionLatencySeconds,
    int parameters,
    double mixSeconds,
    MachineTransport transport,
    double packetSeconds,
    ControlSettings control,
    double stalenessTarget)
    implements MachineOptionsBuilder.With {

  /** Every learner has a core of its own, and only {@link NetworkOptions} apply. */
  public static final MachineOptions NONE =
      new MachineOptions(
          0, 1, List.of(0.0), 1, 0, 1, 0, 0, 0, MachineTransport.TCP, 0, ControlSettings.OFF, 1);

  public MachineOptions {
    Keys.MACHINES.require(count);
    Keys.MACHINE_CORES.require(cores);
    bandwidths = List.copyOf(bandwidths);
    Keys.MACHINE_BANDWIDTH.require(bandwidths);
    Keys.MACHINE_BANDWIDTH_PERIOD.require(periodSeconds);
    Keys.MACHINE_LATENCY.require(latencySeconds);
    Keys.MACHINE_REGIONS.require(regions);
    Keys.MACHINE_REGION_LATENCY.require(regionLatencySeconds);
    Keys.MACHINE_PARAMETERS.require(parameters);
    Keys.MACHINE_MIX_TIME.require(mixSeconds);
    Keys.MACHINE_PACKET_TIME.require(packetSeconds);
    if (count > 0 && regions > count) {
      throw new IllegalArgumentException(
          "machines.regions must be at most machines.count, " + count + ", but is " + regions);
    }
  }

  /** Returns the bytes per second of a link at a time of the run; infinite for no limit. */
  double bandwidthAt(double seconds) {
    double rate = bandwidths.get((int) Math.min(bandwidths.size() - 1, seconds / periodSeconds));
    return rate == 0 ? Double.POSITIVE_INFINITY : rate;
  }
}
