package dev.starling.cluster.aeron;

import static dev.starling.cluster.aeron.LinkTransport.TCP;
import static dev.starling.cluster.aeron.LinkTransport.UDP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A link with a round trip of 20 ms in virtual time, sampled as the data plane samples it. */
class TransportSelectorTest {
  private static final long MS = 1_000_000;
  private static final long SECOND = 1000 * MS;
  private static final long TICK_NS = 250 * MS;

  /** Bytes per second; 0 for a blocked transport. */
  private final Map<LinkTransport, Double> rates = new EnumMap<>(Map.of(TCP, 80e6, UDP, 5e6));

  private final Map<LinkTransport, Long> pingEndsNs = new EnumMap<>(LinkTransport.class);
  private final Map<LinkTransport, Boolean> pingResults = new EnumMap<>(LinkTransport.class);
  private TransportSelector selector;
  private long nowNs = -5 * SECOND;
  private boolean isSending = true;
  private boolean isPeerStalled;
  private boolean hasReceiver = true;
  private long roundTripNs = 20 * MS;
  private long acknowledged;
  private double carried;
  private int switches;
  private int pings;

  private void start(boolean hasBbr, Set<LinkTransport> allowed) {
    selector = new TransportSelector(allowed, hasBbr, 128 * 1024, nowNs);
  }

  private void start(boolean hasBbr) {
    start(hasBbr, EnumSet.of(TCP, UDP));
  }

  private void run(double seconds) {
    for (long endNs = nowNs + (long) (seconds * SECOND); nowNs < endNs; nowNs += TICK_NS) {
      LinkTransport before = selector.transport();
      if (selector.isSettled()) {
        double bytes = isSending && !isPeerStalled ? rates.get(before) * TICK_NS / SECOND : 0;
        acknowledged += (long) bytes;
        carried += bytes;
        selector.onSample(
            new LinkSample(
                hasReceiver && rates.get(before) > 0,
                acknowledged,
                isSending,
                isSending,
                isSending),
            nowNs);
      }
      ping(TCP);
      ping(UDP);
      if (selector.transport() != before) {
        switches++;
        acknowledged = 0;
      }
    }
  }

  private void ping(LinkTransport over) {
    if (pingEndsNs.getOrDefault(over, Long.MAX_VALUE) <= nowNs) {
      pingEndsNs.remove(over);
      boolean isAnswered = pingResults.get(over);
      selector.onPing(
          over, isAnswered ? OptionalLong.of(roundTripNs) : OptionalLong.empty(), nowNs);
    }
    if (selector.beginPing(over, nowNs)) {
      pings++;
      pingResults.put(over, rates.get(over) > 0);
      pingEndsNs.put(over, nowNs + (rates.get(over) > 0 ? roundTripNs : 2 * SECOND));
    }
  }

  private double silentSeconds() {
    return (double) selector.monitor().silentNs(nowNs) / SECOND;
  }

  @Test
  void shouldUseTcpAndPingOnlyOnceWhereItWorks() {
    start(true);
    run(600);
    assertThat(selector.transport()).isEqualTo(TCP);
    assertThat(selector.roundTripNs()).isEqualTo(roundTripNs);
    assertThat(pings).isEqualTo(1);
    assertThat(silentSeconds()).isZero();
  }

  @Test
  void shouldBeginWithUdpAndWithoutAnAlarmWhereTcpIsBlockedAndReturnWhenItOpens() {
    rates.put(TCP, 0.0);
    start(true);
    run(60);
    assertThat(selector.transport()).isEqualTo(UDP);
    rates.put(TCP, 80e6);
    run(8);
    assertThat(selector.transport()).isEqualTo(TCP);
    assertThat(selector.monitor().silences()).isZero();
  }

  @Test
  void shouldChangeToUdpWithinFourSecondsAndCountOneSilence() {
    start(true);
    run(10);
    rates.put(TCP, 0.0);
    run(4);
    assertThat(selector.transport()).isEqualTo(UDP);
    run(60);
    assertThat(selector.monitor().isSilent()).isFalse();
    assertThat(selector.monitor().silences()).isEqualTo(1);
    assertThat(silentSeconds()).isBetween(3.0, 4.0);
  }

  @Test
  void shouldKeepItsStreamsAndReportTheWholeSilenceIfBothAreBlocked() {
    start(true);
    run(10);
    rates.putAll(Map.of(TCP, 0.0, UDP, 0.0));
    run(30);
    assertThat(selector.monitor().isSilent()).isTrue();
    assertThat(silentSeconds()).isBetween(30.0, 30.5);
    assertThat(switches).isZero();
  }

  @Test
  void shouldKeepAForcedTransport() {
    rates.put(TCP, 0.0);
    start(true, EnumSet.of(TCP));
    run(60);
    assertThat(selector.transport()).isEqualTo(TCP);
    assertThat(selector.monitor().isSilent()).isTrue();
  }

  @Test
  void shouldRaiseNoAlarmForALinkThatNobodyWantsToUse() {
    isSending = false;
    start(true);
    run(10);
    rates.putAll(Map.of(TCP, 0.0, UDP, 0.0));
    run(60);
    assertThat(selector.monitor().silences()).isZero();
  }

  @Test
  void shouldKeepItsStreamsToABusyPeerAndReportOnlyALongStall() {
    start(true);
    run(10);
    isPeerStalled = true;
    run(14);
    assertThat(selector.monitor().silences()).isZero();
    run(100);
    isPeerStalled = false;
    run(10);
    assertThat(selector.monitor().silences()).isEqualTo(1);
    assertThat(switches).isZero();
    assertThat(selector.wantsNewStreams()).isFalse();
  }

  /** Reno's and UDP's rates at a round trip of 20 ms with 1 % loss, measured between namespaces. */
  @Test
  void shouldPreferUdpWithoutBbrOnALossyPath() {
    rates.putAll(Map.of(TCP, 0.8e6, UDP, 2.2e6));
    start(false);
    run(3600);
    assertThat(carried / 3600).isGreaterThan(0.99 * 2.2e6);
    assertThat(selector.monitor().silences()).isZero();
  }

  @Test
  void shouldReturnToTcpAtOnceIfTheLinkIsMerelySlow() {
    rates.putAll(Map.of(TCP, 1.2e6, UDP, 1.25e6));
    start(false);
    run(30);
    assertThat(selector.transport()).isEqualTo(TCP);
    assertThat(switches).isEqualTo(2);
  }

  @Test
  void shouldNotTryUdpWithBbr() {
    rates.put(TCP, 1.2e6);
    start(true);
    run(600);
    assertThat(switches).isZero();
  }

  @Test
  void shouldNotTryUdpOnASaturatedLan() {
    roundTripNs = MS / 5;
    rates.putAll(Map.of(TCP, 12e6, UDP, 12.2e6));
    start(false);
    run(600);
    assertThat(switches).isZero();
  }

  @Test
  void shouldAskForNewStreamsIfTheyDoNotConnectAlthoughThePeerAnswers() {
    hasReceiver = false;
    start(true, EnumSet.of(TCP));
    run(14);
    assertThat(selector.wantsNewStreams()).isFalse();
    run(3);
    assertThat(selector.wantsNewStreams()).isTrue();
  }

  @Test
  void shouldForgetOldFaultsAfterALongTimeOnTcp() {
    start(true);
    for (int fault = 0; fault < 10; fault++) {
      run(700);
      rates.put(TCP, 0.0);
      run(4);
      assertThat(selector.transport()).isEqualTo(UDP);
      rates.put(TCP, 80e6);
      run(10);
      assertThat(selector.transport()).isEqualTo(TCP);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 50);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldFindAWorkingTransportWithinSecondsAfterAnyHistory(long seed) {
    Random random = new Random(seed);
    start(random.nextBoolean());
    for (int phase = 0; phase < 40; phase++) {
      rates.replaceAll(
          (transport, rate) -> random.nextBoolean() ? 0 : 1e5 + random.nextInt(5_000_000));
      double seconds = 0.25 * (1 + random.nextInt(80));
      run(seconds);
      if (seconds >= 8 && rates.get(TCP) + rates.get(UDP) > 0) {
        assertThat(rates.get(selector.transport())).as("phase %d", phase).isPositive();
        assertThat(selector.monitor().isSilent()).as("phase %d", phase).isFalse();
      }
    }
  }
}
