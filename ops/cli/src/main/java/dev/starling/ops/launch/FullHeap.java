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
 * Handles heap exhaustion in any thread: prints one line that suggests a larger heap, and exits
 * with {@link ExitCode#ENVIRONMENT}. If the error occurs in one of Akka's threads, Akka exits the
 * JVM with its own code, which only a shutdown hook can intercept.
 */
public final class FullHeap {
  /** Old-generation occupancy after a collection above which the heap counts as full. */
  private static final double FULL = 0.9;

  /** The error message, allocated up front while memory is still available. */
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

  /** Installs the default uncaught-exception handler and the shutdown hook. */
  public static FullHeap watched() {
    FullHeap heap = new FullHeap();
    Thread.setDefaultUncaughtExceptionHandler(heap::onUncaught);
    Runtime.getRuntime().addShutdownHook(new Thread(heap::onExit, "full-heap"));
    return heap;
  }

  /**
   * Returns the exit code for an orderly exit: {@code own}, unless the command failed with a full
   * heap. Heap exhaustion causes many kinds of failure, since garbage collection takes all the time
   * and the process stops responding.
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
    } catch (IOException pipeClosed) {
      // The exit code still reports the failure.
    }
  }
}
