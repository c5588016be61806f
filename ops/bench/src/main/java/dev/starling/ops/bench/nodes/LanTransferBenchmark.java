package dev.starling.ops.bench.nodes;

import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.ops.bench.lan.LinkShape;
import dev.starling.ops.bench.lan.ShapedLink;
import dev.starling.ops.bench.nodes.LinkContender.WarmUp;
import dev.starling.ops.bench.process.ChildGroup;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Measures model transfer between two nodes over a {@link ShapedLink}, in both directions and with
 * mixing, beside plain TCP over the same link.
 */
public final class LanTransferBenchmark extends Benchmark {
  private static final Pace PACE = new Pace(5, 0, 1.5, false);

  /** The packet size that a node chooses on Ethernet. */
  private static final int MTU_BYTES = 1472;

  /** A model of 2.5 MB. */
  private static final TransferCase MODEL = new TransferCase(800, 28, 10_000);

  private static final double JIT_SECONDS = 5;

  /** Without BBR a node compares both transports, which takes several pushes over each. */
  private static final double TRANSPORT_CHOICE_SECONDS = 15;

  private static final double MIN_WARM_UP_SECONDS = 0.5;

  /** Slow start doubles the rate per round trip. */
  private static final int WARM_UP_ROUND_TRIPS = 12;

  private static final String CPU = "the CPU time for copies and the kernel's packets";

  private record Case(String name, LinkShape shape, boolean isSealed, String limit) {}

  /** Needs every program that any case needs. */
  private static final Case WITHOUT_BBR =
      new Case(
          "without BBR, 20 ms round trip, 1 % loss",
          new LinkShape(1000, 20, 1, false),
          false,
          "Reno's window over TCP; one repaired gap per round trip over UDP");

  private static final List<Case> CASES =
      List.of(
          new Case("no rate limit, plaintext", LinkShape.UNLIMITED, false, CPU),
          new Case("no rate limit, encrypted", LinkShape.UNLIMITED, true, CPU + ", and encryption"),
          new Case(
              "no rate limit, 1 % loss",
              new LinkShape(0, 0, 1, true), false, "retransmissions, and " + CPU),
          new Case(
              "1 Gbit/s, 20 ms round trip", new LinkShape(1000, 20, 0, true), false, "the link"),
          new Case(
              "1 Gbit/s, 80 ms round trip",
              new LinkShape(1000, 80, 0, true),
              false,
              "the kernel's socket buffers"),
          new Case("100 Mbit/s", new LinkShape(100, 0, 0, true), false, "the link"),
          WITHOUT_BBR);

  public LanTransferBenchmark() {
    super(
        "transfer-lan",
        "model throughput over shaped Ethernet links, including mixing, in both directions,"
            + " beside plain TCP (only if named; needs root)",
        PACE);
  }

  @Override
  public void requireEnvironment() {
    new ShapedLink(WITHOUT_BBR.shape()).close();
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    return (pace.small() ? List.of(WITHOUT_BBR) : CASES)
        .stream()
            .map(each ->
                new Comparison(
                    each.name(), "bytes of model/s", () -> contenders(each, pace), each.limit()))
            .toList();
  }

  private static List<Contender> contenders(Case which, Pace pace) {
    LinkShape shape = which.shape();
    double laterSeconds = MIN_WARM_UP_SECONDS + WARM_UP_ROUND_TRIPS * shape.roundTripMs() / 1e3;
    WarmUp compiling = new WarmUp(pace.small() ? laterSeconds : JIT_SECONDS, laterSeconds);
    WarmUp choosing =
        shape.allowsBbr() || pace.small()
            ? compiling
            : new WarmUp(TRANSPORT_CHOICE_SECONDS, laterSeconds);
    ShapedLink link = new ShapedLink(shape);
    List<Contender> all = new ArrayList<>();
    try {
      all.add(starling(Contender.STARLING, TransportChoice.AUTO, which, link, choosing));
      if (!shape.allowsBbr() && !pace.small()) {
        all.add(starling("starling, UDP", TransportChoice.UDP, which, link, compiling));
      }
      all.add(plainTcp(link, compiling));
      return all;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietCloseAll(all);
      link.close();
      throw fault;
    }
  }

  private static Contender starling(
      String name, TransportChoice transport, Case which, ShapedLink link, WarmUp warmUp) {
    NodeGroup nodes = NodeGroup.start(MODEL.images(), link.hosts(), MTU_BYTES, transport);
    nodes.meterFrames(!which.isSealed());
    return new LinkContender(
        name,
        warmUp,
        (warmUpSeconds, seconds) ->
            nodes.run(MODEL.keys(), which.isSealed(), warmUpSeconds, seconds).traffic(),
        nodes);
  }

  /** Closes the link too, so it must be the last contender. */
  private static Contender plainTcp(ShapedLink link, WarmUp warmUp) {
    ChildGroup pair = PeerPair.overTcp(MODEL.parameters(), link.hosts());
    return new LinkContender(
        "plain TCP",
        warmUp,
        (warmUpSeconds, seconds) -> {
          pair.sum(end -> "go peer " + warmUpSeconds);
          long begunNs = SystemNanoClock.INSTANCE.nanoTime();
          double cpuBefore = pair.cpuSeconds();
          double bytesPerSecond = pair.sum(end -> "go peer " + seconds);
          double passed = (SystemNanoClock.INSTANCE.nanoTime() - begunNs) / Stopwatch.NS_PER_SECOND;
          return new Traffic(bytesPerSecond, (pair.cpuSeconds() - cpuBefore) / passed, 0, 0);
        },
        () -> CloseHelper.closeAll(pair, link));
  }
}
