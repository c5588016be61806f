package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeSum;
import dev.starling.learning.LearnerView;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.measure.LaneCounter;
import dev.starling.params.Device;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.wire.FrameWriter;
import io.aeron.Publication;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * A resumable cursor that writes one learner's outgoing push, or message of the difference
 * exchange, into Aeron. It sends an optional value frame, then the version frames, then the
 * parameter frames, each written directly into a claimed range of the publication's term buffer.
 *
 * <p>Each slice of θ is copied when its frame is sent, so θ may change while the cursor is
 * back-pressured. The versions of a push are captured before its first frame, so they are a lower
 * bound for every frame. Used by the lane's thread.
 */
public final class FrameSender {
  private static final long[] NO_VERSIONS = {};

  /**
   * How long a push waits for its first frame to be accepted. If one machine in three runs at a
   * tenth of the speed, every third push goes to that straggler, and learners that waited for each
   * of them would hardly gossip with the others either.
   */
  private static final long TIMEOUT_NS = 20_000_000;

  /** A send result that cannot collide with Aeron's small negative error codes. */
  private static final long DIVERGED = Long.MIN_VALUE;

  private final LearnerView learner;
  private final DataPlane plane;
  private final Directory directory;
  private final int lane;
  private final FrameRun run;
  private final LaneLog log;
  private final NanoClock clock;
  private final EgressLimit egress;
  private final FrameRoom room;
  private final FrameWriter writer = new FrameWriter();
  private final long[] captured;

  private SendStream stream;
  private FrameKind headKind;
  private long headValue;
  private FrameKind versionsKind;
  private long[] versions;
  private int versionsSent;
  private FrameKind parametersKind;
  private ParameterVector parameters;
  private int parametersSent;
  private int parametersEnd;
  private final ParameterView slice = new ParameterView();
  private int target;
  private boolean isPush;
  private boolean isChecked;

  /** Whether this is a push to another machine under the node's controller. */
  private boolean isRemote;

  /** Bits per parameter of such a push. */
  private int bits;

  private long planningNs;
  private boolean begun;
  private long aimedNs;
  private boolean active;
  private Offer outcome;

  public FrameSender(
      LearnerView learner,
      DataPlane plane,
      Directory directory,
      int lane,
      FrameRun run,
      LaneLog log,
      NanoClock clock) {
    this.learner = learner;
    this.plane = plane;
    this.directory = directory;
    this.lane = lane;
    this.run = run;
    this.log = log;
    this.clock = clock;
    egress = run.egress();
    room = new FrameRoom(run.seal());
    this.captured = new long[learner.versions().count()];
  }

  /** Begins a push of the whole model. */
  public void push(int target) {
    isRemote = run.link().isRemote(target);
    NodeChoice choice = run.link().choice();
    bits = choice.bits();
    isPush = true;
    isChecked = false;
    if (aim(target)) {
      learner.versions().copyTo(captured);
      writer.push(
          run.key(),
          learner.id(),
          target,
          learner.pushSequence(),
          learner.versions().own(),
          learner.capacityIntegral());
      headKind = isRemote ? FrameKind.NODE_DEMAND : null;
      headValue = isRemote ? choice.demand().encode() : 0;
      load(isRemote ? FrameKind.NODE_VERSIONS : FrameKind.PUSH_VERSIONS, captured);
      load(
          isRemote ? FrameKind.NODE_PARAMETERS : FrameKind.PUSH_PARAMETERS,
          learner.parameters(),
          0,
          learner.parameters().length());
    }
  }

  /** Begins sending a message, which must not be modified until the outcome has been taken. */
  public void send(PeerMessage peerMessage) {
    isPush = peerMessage.isPush();
    isChecked = peerMessage.isChecked();
    isRemote = false;
    if (aim(peerMessage.target())) {
      writer.push(
          run.key(),
          learner.id(),
          peerMessage.target(),
          peerMessage.sequence(),
          peerMessage.sourceVersion(),
          peerMessage.capacityIntegral());
      headKind = peerMessage.headKind();
      headValue = peerMessage.value();
      load(
          peerMessage.versionsKind(),
          peerMessage.versions() == null ? NO_VERSIONS : peerMessage.versions());
      load(
          peerMessage.parametersKind(),
          peerMessage.parameters(),
          peerMessage.firstParameter(),
          peerMessage.endParameter());
    }
  }

  /** Returns whether the latest message is a push, compressed or not. */
  public boolean isPush() {
    return isPush;
  }

  /** Returns the target learner of the latest message. */
  public int target() {
    return target;
  }

  public boolean isActive() {
    return active;
  }

  /** Returns whether a push to another machine is in progress under the node's controller. */
  public boolean isActiveRemotely() {
    return active && isRemote;
  }

  public boolean hasOutcome() {
    return outcome != null;
  }

  /** Returns the remaining network delay of the last frame sent; see {@link SendStream}. */
  public long transitNs() {
    return stream.transitNs();
  }

  public Offer takeOutcome() {
    Offer taken = outcome;
    outcome = null;
    return taken;
  }

  /**
   * Sends frames until the message is complete or Aeron refuses a claim.
   *
   * @param maxBytes no further frame begins once this call has sent so many bytes
   * @return the number of frames sent
   */
  public int advance(long maxBytes) {
    int frames = 0;
    long bytesBefore = log.get(LaneCounter.BYTES_SENT);
    while (active) {
      if (isDone()) {
        log.add(LaneCounter.PUSHES_REMOTE, isRemote ? 1 : 0);
        end(Offer.SENT);
        break;
      }
      if (log.get(LaneCounter.BYTES_SENT) - bytesBefore >= maxBytes) {
        break;
      }
      long result = sendNext();
      if (result < 0) {
        onRefused(result);
        break;
      }
      begun = true;
      frames++;
    }
    log.add(LaneCounter.FRAMES_SENT, frames);
    return frames;
  }

  private boolean aim(int to) {
    if (active) {
      throw new IllegalStateException("learner " + learner.id() + " is already sending");
    }
    target = to;
    stream = plane.streamTo(directory.nodeOf(target), target, lane);
    if (stream == null || !stream.isConnected()) {
      countStuck();
      end(Offer.NOT_CONNECTED);
      return false;
    }
    room.moveTo(stream);
    begun = false;
    aimedNs = clock.nanoTime();
    active = true;
    return true;
  }

  private void load(FrameKind kind, long[] all) {
    versionsKind = kind;
    versions = all;
    versionsSent = 0;
  }

  private void load(FrameKind kind, ParameterVector all, int from, int to) {
    parametersKind = kind;
    parameters = all;
    parametersSent = from;
    parametersEnd = to;
  }

  private boolean isDone() {
    return headKind == null && versionsSent == versions.length && parametersSent == parametersEnd;
  }

  private long sendNext() {
    if (egress.isLimited() && !egress.isFree(clock.nanoTime())) {
      log.add(LaneCounter.HELD_BY_EGRESS, 1);
      return Publication.BACK_PRESSURED;
    }
    if (headKind != null) {
      return sendHead();
    }
    return versionsSent < versions.length ? sendVersions() : sendParameters();
  }

  private long sendHead() {
    long result = claim(FrameWriter.valueFrameBytes());
    if (result > 0) {
      writer.encodeValue(room.buffer(), room.offset(), headKind, headValue);
      room.commit();
      headKind = null;
    }
    return result;
  }

  private long sendVersions() {
    int most = FrameWriter.maxVersionsPerFrame(room.maxFrameBytes());
    int count = Math.min(versions.length - versionsSent, most);
    long result = claim(FrameWriter.versionFrameBytes(count));
    if (result > 0) {
      writer.encodeVersions(
          room.buffer(), room.offset(), versionsKind, versions, versionsSent, count);
      room.commit();
      versionsSent += count;
    }
    return result;
  }

  private long sendParameters() {
    int most = FrameWriter.maxParametersPerFrame(room.maxFrameBytes());
    int left = parametersEnd - parametersSent;
    int count = isRemote ? planQuantized(left, most) : Math.min(left, most);
    if (Device.holds(parameters)) {
      // Waits for the device now, because a claimed frame holds up its whole stream.
      slice.wrap(parameters, parametersSent, count).address();
    }
    long result = isRemote ? writeQuantized(count) : writeExact(count);
    if (result < 0) {
      return result;
    }
    // After the copy the slice is in the CPU cache, and a refused claim has cost no scan.
    boolean isSane =
        isVouchedFor()
            || DivergenceGuard.isSane(
                parametersSent,
                slice.wrap(parameters, parametersSent, count),
                learner.tensors(),
                run.parameterBound());
    if (!isSane) {
      room.abort();
      return DIVERGED;
    }
    room.commit();
    parametersSent += count;
    return result;
  }

  private long writeExact(int count) {
    long result = claim(FrameWriter.parameterFrameBytes(count));
    if (result > 0) {
      MutableDirectBuffer frame = run.watch().room(room.buffer());
      writer.encodeParameters(
          frame, room.offset(), parametersKind, parameters, parametersSent, count);
      run.watch()
          .onWritten(
              frame.addressOffset() + room.offset() + FrameWriter.headerBytes(),
              count * Float.BYTES);
    }
    return result;
  }

  private int planQuantized(int maxCount, int maxWords) {
    long startNs = clock.nanoTime();
    int count =
        run.link()
            .encoder()
            .plan(parameters, learner.tensors(), parametersSent, maxCount, bits, maxWords);
    planningNs = clock.nanoTime() - startNs;
    return count;
  }

  private long writeQuantized(int count) {
    int words = run.link().encoder().words();
    long result = claim(FrameWriter.parameterFrameBytes(words));
    if (result > 0) {
      writer.encodeQuantizedHeader(room.buffer(), room.offset(), parametersSent, words, slice);
      long startNs = clock.nanoTime();
      run.link().encoder().encode(parameters, parametersSent, slice);
      if (bits < Float.SIZE) {
        run.link().measured().addEncoded(count, planningNs + clock.nanoTime() - startNs);
      }
    }
    return result;
  }

  /**
   * Returns whether the divergence check can be skipped. The learner checks θ when a push begins,
   * but may train while the rest of the push waits.
   */
  private boolean isVouchedFor() {
    return isChecked || (isPush && learner.isKnownSane());
  }

  /** Claims space and counts the advance of the stream position, including end-of-term padding. */
  private long claim(int bytes) {
    long before = stream.position();
    long result = room.tryClaim(bytes);
    long moved = Math.max(before, stream.position()) - before;
    log.add(LaneCounter.BYTES_SENT, moved);
    if (isRemote) {
      log.add(LaneCounter.LINK_BYTES, moved);
      run.link().measured().add(NodeSum.LINK_BYTES, moved);
    }
    if (egress.isLimited()) {
      egress.occupy(moved, clock.nanoTime());
    }
    return result;
  }

  private void onRefused(long result) {
    if (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
      log.add(LaneCounter.BACK_PRESSURED, 1);
      if (isPush
          && !begun
          && !egress.isLimited()
          && stream.isFull()
          && clock.nanoTime() - aimedNs > TIMEOUT_NS) {
        end(Offer.PEER_FULL);
      }
    } else {
      countStuck();
      end(begun ? Offer.ABANDONED : Offer.NOT_CONNECTED);
    }
  }

  private void countStuck() {
    if (stream != null && stream.isStuck()) {
      log.add(LaneCounter.PUSHES_STUCK, 1);
    }
  }

  private void end(Offer with) {
    active = false;
    outcome = with;
  }
}
