package dev.starling.timeline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.function.IntFunction;

/**
 * A trace on disk. Each block is written with the end of the file behind it, and the next one over
 * that end, so that a process may stop at any moment and leave valid JSON. Used by one thread.
 *
 * <p>A quick lane makes 200,000 spans a second, and a run takes hours. So the file has the
 * beginning of a run, until it is half full, and then stretches of {@value #STRETCH_SPANS} spans:
 * one in each second at first, later one in each fifth of the time so far. What is between them,
 * and whatever goes beyond {@value #MAX_SPANS} spans, is counted, and shown as a span on a thread
 * of its own.
 */
public final class TraceFile implements Timeline, AutoCloseable {
  /** About 120 MB, which Perfetto opens in a browser. */
  public static final int MAX_SPANS = 1_000_000;

  private static final int STRETCH_SPANS = 10_000;
  static final long LEAST_PAUSE_NS = 1_000_000_000;

  /** As long as the beginning is. */
  private static final int STRETCHES = 50;

  private static final int PAUSES_SO_FAR = 4;
  private static final int BLOCK_CHARS = 1 << 16;

  private final FileChannel file;
  private final String process;
  private final IntFunction<String> threads;
  private final int stretchSpans;
  private final StringBuilder block = new StringBuilder(BLOCK_CHARS + 1_000);
  private final ChromeTrace trace = new ChromeTrace(ProcessHandle.current().pid(), block);
  private final BitSet named = new BitSet();
  private long endPosition;
  private long spans;
  private long leftOut;

  /** Of the first span. */
  private long startNs;

  /** Spans that there is room for before {@link #nextStretchNs}. */
  private int room;

  private long nextStretchNs;
  private long gapFromNs;
  private long gapUntilNs;
  private long gapSpans;
  private IOException fault;

  private TraceFile(
      FileChannel file, String process, IntFunction<String> threads, int stretchSpans) {
    this.file = file;
    this.process = process;
    this.threads = threads;
    this.stretchSpans = stretchSpans;
    trace.head(process);
    flush();
  }

  /**
   * Makes the file, or writes over the one that is there, and makes the directory that it is in.
   *
   * @param process name of the process
   * @param threads name of each thread
   * @throws UncheckedIOException when it cannot be written
   */
  public static TraceFile create(Path path, String process, IntFunction<String> threads) {
    return create(path, process, threads, STRETCH_SPANS);
  }

  /** With stretches of so many spans. */
  static TraceFile create(
      Path path, String process, IntFunction<String> threads, int stretchSpans) {
    try {
      Files.createDirectories(path.toAbsolutePath().getParent());
      FileChannel file =
          FileChannel.open(
              path,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE);
      return new TraceFile(file, process, threads, stretchSpans);
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot write the timeline " + path + ": " + fault, fault);
    }
  }

  @Override
  public void begin(long run) {
    block.setLength(0);
    named.clear();
    endPosition = 0;
    spans = 0;
    leftOut = 0;
    gapSpans = 0;
    try {
      file.truncate(0);
    } catch (IOException refused) {
      fault = refused;
    }
    trace.head(process);
    flush();
  }

  @Override
  public void add(int thread, long what, long fromNs, long untilNs) {
    if (!hasRoom(fromNs)) {
      gapFromNs = gapSpans == 0 ? fromNs : gapFromNs;
      gapUntilNs = untilNs;
      gapSpans++;
      leftOut++;
      return;
    }
    if (gapSpans > 0) {
      trace.gap(gapFromNs, fromNs, gapSpans);
      gapSpans = 0;
    }
    if (!named.get(thread)) {
      named.set(thread);
      trace.thread(thread, threads.apply(thread));
    }
    spans++;
    room--;
    trace.span(thread, what, fromNs, untilNs);
    if (block.length() >= BLOCK_CHARS) {
      flush();
    }
  }

  private boolean hasRoom(long nowNs) {
    if (spans == 0) {
      startNs = nowNs;
      nextStretchNs = nowNs;
      room = STRETCHES * stretchSpans;
    }
    if (nowNs >= nextStretchNs) {
      room = Math.max(room, stretchSpans);
      nextStretchNs = nowNs + Math.max(LEAST_PAUSE_NS, (nowNs - startNs) / PAUSES_SO_FAR);
    }
    return room > 0 && spans < MAX_SPANS && fault == null;
  }

  /** So many spans never came here. */
  void leaveOut(long more) {
    leftOut += more;
  }

  /** Spans in the file, once it is closed. */
  public long spans() {
    return spans;
  }

  /** Spans that are not in the file. */
  public long leftOut() {
    return leftOut;
  }

  /** Why the disk took no more; null as long as it does. */
  public IOException fault() {
    return fault;
  }

  /** Writes what it was given so far. */
  public void flush() {
    if (fault != null) {
      return;
    }
    int events = block.length();
    trace.tail(spans, leftOut);
    ByteBuffer bytes = ByteBuffer.wrap(block.toString().getBytes(StandardCharsets.UTF_8));
    int tail = block.length() - events;
    long position = endPosition;
    endPosition += bytes.remaining() - tail;
    block.setLength(0);
    try {
      while (bytes.hasRemaining()) {
        position += file.write(bytes, position);
      }
    } catch (IOException refused) {
      fault = refused;
    }
  }

  @Override
  public void close() {
    if (gapSpans > 0) {
      trace.gap(gapFromNs, gapUntilNs, gapSpans);
    }
    flush();
    try {
      file.close();
    } catch (IOException refused) {
      fault = fault == null ? refused : fault;
    }
  }
}
