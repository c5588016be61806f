package dev.starling.site;

import dev.starling.algorithm.compress.SliceQuantizer;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeDemand;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.Offer;
import dev.starling.learning.push.LagSampler;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.run.LearnerHost;
import dev.starling.version.Origins;
import dev.starling.version.VersionVector;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Carries a learner's pushes to and from other sites, in quantized slices, and measures them for
 * the controller. Used by one thread.
 */
final class SitePushes implements AutoCloseable {
  /** Small, so that a heartbeat never waits long behind a slice. */
  private static final int SLICE_WORDS = 2048;

  /** The usual size of a slice's other fields as JSON, and of one entry of its versions. */
  private static final int HEADER_BYTES = 190;

  private static final int VERSION_BYTES = 16;

  private final Site site;
  private final String runId;
  private final RunPeers peers;
  private final LearnerHost host;
  private final Learner learner;
  private final NodeMeasurements measured;
  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final ParameterVector encoded = ParameterVector.allocate(SLICE_WORDS);
  private final UnsafeBuffer encodedBytes =
      new UnsafeBuffer(encoded.address(), SLICE_WORDS * Float.BYTES);
  private final ParameterVector decoded =
      ParameterVector.allocate(SliceQuantizer.capacity(SLICE_WORDS, Byte.SIZE));
  private final ParameterView view = new ParameterView();

  /** The receiver of the push in progress; null if there is none. */
  private RunPeer target;

  /** The next slice of that push, without its values. */
  private RunMessage.Push next;

  private int bits;
  private long bytesSent;

  SitePushes(Site site, String runId, RunPeers peers, LearnerHost host, NodeMeasurements measured) {
    this.site = site;
    this.runId = runId;
    this.peers = peers;
    this.host = host;
    learner = host.learner();
    this.measured = measured;
  }

  /** Estimates the bytes of one push among so many sites. */
  static double pushBytes(int sites, int parameters, int bits) {
    double slices = Math.ceil((double) parameters / SliceQuantizer.capacity(SLICE_WORDS, bits));
    return slices * HEADER_BYTES
        + sites * VERSION_BYTES
        + (double) Float.BYTES * SliceQuantizer.words(parameters, bits);
  }

  boolean isSending() {
    return target != null;
  }

  long bytesSent() {
    return bytesSent;
  }

  /** Returns the bits per parameter of the latest push; 0 before the first. */
  int bits() {
    return bits;
  }

  /** Begins a push to the learner with that id, which must be a peer's. */
  void begin(int slot, NodeChoice choice) {
    target = peers.all().stream().filter(peer -> peer.slot == slot).findFirst().orElseThrow();
    bits = choice.bits();
    VersionVector known = learner.versions();
    Map<String, Long> versions = new TreeMap<>(Map.of(site.name(), known.own()));
    peers.all().forEach(peer -> versions.put(peer.name, known.of(peer.slot)));
    next =
        RunMessagePushBuilder.builder()
            .runId(runId)
            .sequence(learner.pushSequence())
            .version(known.own())
            .integral(learner.capacityIntegral())
            .demand(choice.demand().encode())
            .versions(versions)
            .build();
  }

  /**
   * Sends as many slices as the peer's window allows, and returns the outcome if the push is over.
   */
  Optional<Offer> advance() {
    int parameters = learner.parameters().length();
    while (target.isLinked() && target.window.isOpen() && next.offset() < parameters) {
      sendSlice(Math.min(parameters - next.offset(), SliceQuantizer.capacity(SLICE_WORDS, bits)));
    }
    if (next.offset() < parameters && target.isLinked()) {
      return Optional.empty();
    }
    target = null;
    return Optional.of(
        next.offset() == parameters
            ? Offer.SENT
            : next.offset() == 0 ? Offer.NOT_CONNECTED : Offer.ABANDONED);
  }

  private void sendSlice(int count) {
    int words = SliceQuantizer.words(count, bits);
    long startNs = site.nanos().nanoTime();
    quantizer.encode(
        learner.parameters(), next.offset(), count, bits, view.wrap(encoded, 0, words));
    long nowNs = site.nanos().nanoTime();
    if (bits < Float.SIZE) {
      measured.addEncoded(count, nowNs - startNs);
    }
    byte[] values = new byte[words * Float.BYTES];
    encodedBytes.getBytes(0, values);
    int bytes = HEADER_BYTES + next.versions().size() * VERSION_BYTES + values.length;
    measured.addLinkBytes(bytes);
    bytesSent += bytes;
    site.network()
        .send(
            target.name,
            next.with()
                .sentNs(nowNs)
                .sentBytes(target.window.onSent(bytes))
                .values(values)
                .build());
    next = next.with().offset(next.offset() + count).versions(Map.of()).build();
  }

  /**
   * Hands a slice to the learner, which validates it. A slice that cannot be decoded is dropped.
   */
  void receive(RunPeer source, RunMessage.Push push, long learnerNs) {
    int words = push.values().length / Float.BYTES;
    if (words > SLICE_WORDS || push.offset() < 0) {
      return;
    }
    encodedBytes.putBytes(0, push.values(), 0, words * Float.BYTES);
    int count = SliceQuantizer.count(view.wrap(encoded, 0, words));
    if (count < 0 || push.offset() > learner.parameters().length() - count) {
      return;
    }
    if (push.offset() == 0) {
      FrameView versions = PushFrame.ofVersions(push, source.slot, learner.id(), columns(push));
      LagSampler.sample(versions, learner.versions(), true, measured);
      if (NodeDemand.isValid(push.demand())) {
        measured.addDemand(push.demand());
      }
      host.onFrame(versions, learnerNs);
    }
    ParameterVector own = learner.state().isActive() ? learner.parameters() : null;
    quantizer.decode(view, own, push.offset(), decoded);
    view.wrap(decoded, 0, count);
    host.onFrame(PushFrame.ofParameters(push, source.slot, learner.id(), view), learnerNs);
  }

  /** Returns a push's versions in the order of this learner's own vector. */
  private long[] columns(RunMessage.Push push) {
    Origins origins = learner.versions().origins();
    long[] columns = new long[origins.count()];
    push.versions()
        .forEach(
            (name, version) -> {
              int slot =
                  name.equals(site.name())
                      ? learner.id()
                      : peers.find(name).map(peer -> peer.slot).orElse(-1);
              if (slot >= 0 && origins.columnOf(slot) >= 0) {
                columns[origins.columnOf(slot)] = version;
              }
            });
    return columns;
  }

  @Override
  public void close() {
    encoded.close();
    decoded.close();
  }
}
