package dev.starling.timeline;

import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands what lanes did to a file, by a thread of its own. What finds no room in the queue is left
 * out and counted. To be closed when no lane runs any more.
 */
public final class TraceQueue implements Timeline, Agent, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TraceQueue.class);

  /** Some 100,000 spans, which is more than lanes make while the thread sleeps. */
  private static final int QUEUE_BYTES = 1 << 22;

  private static final int PAUSE_MS = 20;

  /** Once a second. */
  private static final int PASSES_PER_FLUSH = 50;

  private static final int SPAN = 1;
  private static final int RUN = 2;
  private static final int WHAT = 0;
  private static final int FROM = 8;
  private static final int UNTIL = 16;
  private static final int THREAD = 24;
  private static final int LENGTH = 28;

  private final TraceFile file;
  private final RingBuffer queue;
  private final AtomicLong full = new AtomicLong();
  private final MessageHandler reader = this::read;
  private final AgentRunner runner;
  private long run;
  private int passes;

  private TraceQueue(TraceFile file) {
    this.file = file;
    queue =
        new ManyToOneRingBuffer(
            new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(
                    QUEUE_BYTES + RingBufferDescriptor.TRAILER_LENGTH, Long.BYTES)));
    runner =
        new AgentRunner(
            new SleepingMillisIdleStrategy(PAUSE_MS),
            fault -> LOG.warn("the timeline has a gap", fault),
            null,
            this);
  }

  /** Closes {@code file} when it is closed. */
  public static TraceQueue start(TraceFile file) {
    TraceQueue started = new TraceQueue(file);
    AgentRunner.startOnThread(started.runner);
    return started;
  }

  @Override
  public void begin(long newRun) {
    put(RUN, 0, newRun, 0, 0);
  }

  @Override
  public void add(int thread, long what, long fromNs, long untilNs) {
    put(SPAN, thread, what, fromNs, untilNs);
  }

  private void put(int type, int thread, long what, long fromNs, long untilNs) {
    int index = queue.tryClaim(type, LENGTH);
    if (index < 0) {
      full.incrementAndGet();
      return;
    }
    UnsafeBuffer buffer = (UnsafeBuffer) queue.buffer();
    buffer.putLong(index + WHAT, what);
    buffer.putLong(index + FROM, fromNs);
    buffer.putLong(index + UNTIL, untilNs);
    buffer.putInt(index + THREAD, thread);
    queue.commit(index);
  }

  private void read(int type, MutableDirectBuffer buffer, int index, int length) {
    long what = buffer.getLong(index + WHAT);
    if (type == SPAN) {
      int thread = buffer.getInt(index + THREAD);
      file.add(thread, what, buffer.getLong(index + FROM), buffer.getLong(index + UNTIL));
    } else if (what != run) {
      // Each lane says so; the first has it begin.
      run = what;
      file.begin(run);
    }
  }

  /** Says that there is no more to do, so that the thread rests before it looks again. */
  @Override
  public int doWork() {
    drain();
    passes++;
    if (passes % PASSES_PER_FLUSH == 0) {
      file.flush();
    }
    return 0;
  }

  private int drain() {
    int messages = queue.read(reader);
    file.leaveOut(full.getAndSet(0));
    return messages;
  }

  @Override
  public void onClose() {
    while (drain() > 0) {
      // What the lanes said last is of interest too.
    }
    file.close();
  }

  @Override
  public String roleName() {
    return "timeline";
  }

  /** Returns when all is written. */
  @Override
  public void close() {
    CloseHelper.close(runner);
  }
}
