package dev.starling.ops.launch;

import dev.starling.data.HeapFullException;
import dev.starling.ops.process.ExitCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Ends the process as it has to end when the heap is full, whichever thread finds that out: with
 * one line that names a larger heap, and {@link ExitCode#ENVIRONMENT}. Akka ends the JVM with a
 * code of its own when that happens in its threads, which only a shutdown hook hears of.
 */
public final class FullHeap {
  /** The share of memory for what lives long that is taken even after a collection. */
  private static final double FULL = 0.9;

  /** Made while there is memory for them. */
  private final byte[] line;

  private final FileOutputStream people = new FileOutputStream(FileDescriptor.err);

  private final int code = ExitCode.ENVIRONMENT.number();
  private final List<MemoryPoolMXBean> pools;
  private volatile boolean isOver;

  private FullHeap() {
    OutOfMemoryError full = new OutOfMemoryError("Java heap space");
    String text = HeapFullException.line(full, Runtime.getRuntime().maxMemory());
    line = ("starling: " + text + "\n").getBytes(StandardCharsets.UTF_8);
    pools =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .filter(pool -> pool.getName().contains("Old") || pool.getName().contains("Tenured"))
            .toList();
  }

  /** Begins to watch the threads of this process that nobody else watches. */
  public static FullHeap watched() {
    FullHeap heap = new FullHeap();
    Thread.setDefaultUncaughtExceptionHandler(heap::onUncaught);
    Runtime.getRuntime().addShutdownHook(new Thread(heap::onExit, "full-heap"));
    return heap;
  }

  /**
   * The code with which a process ends that ends by itself. One without memory fails in many ways:
   * collecting what is left takes all its time, and nobody hears of it any more.
   */
  public int leave(int own) {
    isOver = true;
    if (own != ExitCode.FAILED.number() || !isFull()) {
      return own;
    }
    tell();
    return code;
  }

  private void onUncaught(Thread thread, Throwable fault) {
    if (HeapFullException.isHeapFull(fault)) {
      end();
      return;
    }
    System.err.println("Exception in thread \"" + thread.getName() + "\"");
    fault.printStackTrace();
  }

  private void onExit() {
    if (!isOver && isFull()) {
      end();
    }
  }

  private boolean isFull() {
    for (MemoryPoolMXBean pool : pools) {
      MemoryUsage kept = pool.getCollectionUsage();
      if (kept != null && kept.getMax() > 0 && kept.getUsed() > FULL * kept.getMax()) {
        return true;
      }
    }
    return false;
  }

  private void end() {
    try {
      tell();
    } finally {
      Runtime.getRuntime().halt(code);
    }
  }

  private void tell() {
    try {
      people.write(line);
    } catch (IOException nobodyReads) {
      // The code says it too.
    }
  }
}
