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
 * Passes the lanes' spans to a {@link TraceFile} through a ring buffer and a writer thread. Spans
 * that do not fit in the buffer are dropped and counted. Close only after all lanes have stopped.
 */
public final class TraceQueue implements Timeline, Agent, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TraceQueue.class);

  /** Holds about 100,000 spans, more than the lanes produce while the writer sleeps. */
  private static final int QUEUE_BYTES = 1 << 22;

  private static final int PAUSE_MS = 20;

  /** Flushes once per second. */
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

  /** Starts the writer thread. Takes ownership of {@code file} and closes it on close. */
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
      // Every lane announces a new run; only the first announcement restarts the file.
      run = what;
      file.begin(run);
    }
  }

  /** Drains the queue. Always reports no work, so that the idle strategy sleeps between passes. */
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
      // Drain the lanes' last spans.
    }
    file.close();
  }

  @Override
  public String roleName() {
    return "timeline";
  }

  /** Blocks until all queued spans are written. */
  @Override
  public void close() {
    CloseHelper.close(runner);
  }
}
