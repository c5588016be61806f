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
 * A trace on disk. Each block is written with a JSON trailer, which the next block overwrites, so
 * the file is valid JSON whenever the process stops. Used by one thread.
 *
 * <p>A fast lane produces 200,000 spans per second, and a run takes hours, so the trace is sampled.
 * The file records the start of the run until it is half full, and then bursts of {@value
 * #STRETCH_SPANS} spans, spaced by one second or a quarter of the elapsed time, whichever is
 * longer. Spans between bursts, and those beyond {@value #MAX_SPANS}, are counted and shown as gaps
 * on a separate thread.
 */
public final class TraceFile implements Timeline, AutoCloseable {
  /** About 120 MB, which Perfetto opens in a browser. */
  public static final int MAX_SPANS = 1_000_000;

  private static final int STRETCH_SPANS = 10_000;
  static final long LEAST_PAUSE_NS = 1_000_000_000;

  /** The length of the unsampled start, in bursts. */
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

  /** The start time of the first span. */
  private long startNs;

  /** The remaining span budget until {@link #nextStretchNs}. */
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
   * Creates or truncates the file, creating its directory if needed.
   *
   * @param process name of the process
   * @param threads name of each thread
   * @throws UncheckedIOException if the file cannot be written
   */
  public static TraceFile create(Path path, String process, IntFunction<String> threads) {
    return create(path, process, threads, STRETCH_SPANS);
  }

  /** Creates the file with a custom burst length, in spans. */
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

  /** Counts spans that were dropped before they reached this file. */
  void leaveOut(long more) {
    leftOut += more;
  }

  /** Returns the number of spans that the file contains once it is closed. */
  public long spans() {
    return spans;
  }

  /** Returns the number of dropped spans. */
  public long leftOut() {
    return leftOut;
  }

  /** Returns the I/O error that stopped writing; null if there was none. */
  public IOException fault() {
    return fault;
  }

  /** Writes the buffered spans to disk. */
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
