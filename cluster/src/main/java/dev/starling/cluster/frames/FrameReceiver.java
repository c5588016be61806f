package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.push.LagSampler;
import dev.starling.measure.LaneCounter;
import dev.starling.run.PushFaults;
import dev.starling.wire.FrameFault;
import dev.starling.wire.FrameFlyweight;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * The receiving end of a lane's stream. Reads each fragment in place in the image's term buffer and
 * passes it to the target learner, which mixes it before the callback returns. Invalid or
 * undeliverable frames are dropped and counted by reason. Used by the lane's thread.
 */
public final class FrameReceiver implements FragmentHandler {
  /** Aeron limits a poll in frames, so a budget in bytes is spent in batches of this size. */
  private static final int FRAMES_PER_BATCH = 16;

  private final DataPlane plane;
  private final int lane;
  private final NanoClock clock;
  private final LaneLog log;
  private final FrameFlyweight frame = new FrameFlyweight();
  private final RemotePushes remote;
  private final DelayedFrames held = new DelayedFrames();
  private final DuplicatedPushes copies = new DuplicatedPushes(held);
  private FragmentHandler handler = this;

  /** Handles frames from other machines. */
  private FragmentHandler outerHandler = this;

  private FrameRun run;
  private long maxBytesPerPoll;
  private long receivedBytes;

  private final FragmentHandler onLocal =
      (buffer, offset, length, header) -> count(handler, buffer, offset, length, header);
  private final FragmentHandler onRemote =
      (buffer, offset, length, header) -> count(outerHandler, buffer, offset, length, header);

  public FrameReceiver(DataPlane plane, int lane, NanoClock clock, LaneLog log) {
    this.plane = plane;
    this.lane = lane;
    this.clock = clock;
    this.log = log;
    remote = new RemotePushes(log);
  }

  /** Accepts frames of {@code run} from now on; null drops all frames. */
  public void listenTo(FrameRun run) {
    this.run = run;
    held.clear();
    copies.clear();
    remote.close();
    handler = run == null ? this : run.watch().before(this);
    boolean isSealed = run != null && run.seal().isOn();
    outerHandler = isSealed ? new SealedFrames(run, handler, log) : handler;
    maxBytesPerPoll = run == null ? 0 : run.maxBytesPerPoll();
  }

  /**
   * Handles the frames that have arrived. Shared memory and the network each get a budget of {@link
   * FrameRun#maxBytesPerPoll}, which the last batch may exceed.
   *
   * @return the number of frames
   */
  public int poll() {
    int frames = pollWithinBudget(false) + pollWithinBudget(true);
    return held.isEmpty() ? frames : frames + deliverHeld();
  }

  /** Returns the bytes of all frames so far, valid or not, including Aeron's headers. */
  public long receivedBytes() {
    return receivedBytes;
  }

  private int pollWithinBudget(boolean isRemote) {
    long untilBytes = receivedBytes + maxBytesPerPoll;
    int frames = 0;
    int batch;
    frame.setDelayed(isRemote);
    do {
      batch =
          isRemote
              ? plane.pollRemote(lane, onRemote, FRAMES_PER_BATCH)
              : plane.pollIpc(lane, onLocal, FRAMES_PER_BATCH);
      frames += batch;
    } while (batch == FRAMES_PER_BATCH && receivedBytes < untilBytes);
    return frames;
  }

  private void count(
      FragmentHandler next, DirectBuffer buffer, int offset, int length, Header header) {
    receivedBytes += DataHeaderFlyweight.HEADER_LENGTH + length;
    next.onFragment(buffer, offset, length, header);
  }

  @Override
  public void onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    log.add(LaneCounter.FRAMES_RECEIVED, 1);
    if (run == null) {
      log.add(LaneCounter.DROPPED_FOREIGN, 1);
      return;
    }
    FrameFault fault = frame.wrap(buffer, offset, length, header.sessionId(), run.key());
    if (fault != FrameFault.NONE) {
      log.add(
          fault == FrameFault.FOREIGN_RUN
              ? LaneCounter.DROPPED_FOREIGN
              : LaneCounter.DROPPED_MALFORMED,
          1);
      return;
    }
    FrameRun.Taker taker = run.takerOf(frame.target());
    if (taker == null) {
      log.add(LaneCounter.DROPPED_ABSENT, 1);
    } else if (MachineExchange.isPartOf(frame.kind()) && run.exchanges() == null) {
      // A move would bypass the run's mixing rule.
      log.add(LaneCounter.DROPPED_MALFORMED, 1);
    } else if (MachineExchange.isMove(frame.kind())) {
      // Faults were injected on the way to the delegate.
      run.exchanges().onRelayed(frame);
    } else {
      injectFaults(taker, buffer, offset, length, header.sessionId());
    }
    frame.release();
  }

  private void deliver(FrameRun.Taker taker) {
    if (frame.kind().payload() == FrameKind.Payload.PARAMETERS) {
      run.watch().onMixed(frame.parameters().address(), frame.length() * Float.BYTES);
    }
    if (MachineExchange.handles(frame.kind())) {
      run.exchanges().onFrame(frame);
      return;
    }
    if (RemotePushes.handles(frame.kind())) {
      remote.onFrame(frame, run, taker, clock.nanoTime());
      return;
    }
    if (frame.kind() == FrameKind.PUSH_VERSIONS && run.link().isControlled()) {
      LagSampler.sample(
          frame,
          taker.learner().versions(),
          run.link().isRemote(frame.source()),
          run.link().measured());
    }
    taker.onFrame(frame, clock.nanoTime());
  }

  private void injectFaults(
      FrameRun.Taker taker, DirectBuffer buffer, int offset, int length, int session) {
    PushFaults faults = run.faults().of(frame);
    if (faults.losesPush()) {
      log.add(LaneCounter.DROPPED_FAULT, 1);
      return;
    }
    long delayNs = faults.latencyNs();
    if (faults.duplicatesPush()) {
      long dueNs = clock.nanoTime() + delayNs + InjectedFaults.SECOND_COPY_LAG_NS;
      if (DuplicatedPushes.handles(frame.kind())) {
        countHeld(copies.keep(frame, taker.parameters(), buffer, offset, length, dueNs));
      } else {
        hold(buffer, offset, length, session, dueNs);
      }
    }
    if (delayNs > 0) {
      hold(buffer, offset, length, session, clock.nanoTime() + delayNs);
    } else {
      deliver(taker);
    }
  }

  private void hold(DirectBuffer buffer, int offset, int length, int session, long dueNs) {
    countHeld(held.hold(buffer, offset, length, session, dueNs) ? 0 : 1);
  }

  private void countHeld(int lost) {
    log.add(LaneCounter.FRAMES_HELD, lost == 0 ? 1 : 0);
    log.add(LaneCounter.DROPPED_UNHELD, lost);
  }

  private int deliverHeld() {
    frame.setDelayed(true);
    int frames = 0;
    for (DelayedFrames.Held due = held.pollDue(clock.nanoTime());
        due != null;
        due = held.pollDue(clock.nanoTime())) {
      frame.wrap(due.bytes(), 0, due.length(), due.session(), run.key());
      FrameRun.Taker taker = run.takerOf(frame.target());
      if (taker == null) {
        log.add(LaneCounter.DROPPED_ABSENT, 1);
      } else {
        deliver(taker);
      }
      frame.release();
      held.giveBack(due);
      frames++;
    }
    return frames;
  }
}
