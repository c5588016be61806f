package dev.starling.ops.launch;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.platform.Daemons;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Ends this process when its parent exits for any reason. A pipe from the parent reaches EOF even
 * after a kill, when the parent's shutdown hooks do not run.
 */
public final class ParentWatch {
  private static final long MAX_LEAVING_SECONDS = 20;
  private static final long CHECK_MILLIS = 250;

  private ParentWatch() {}

  /** Starts a daemon thread that waits for EOF on {@code input}, a pipe that carries no data. */
  public static void start(InputStream input, Interruption interruption) {
    start(input, line -> {}, interruption);
  }

  /** Starts a daemon thread that passes on the lines of {@code input} until its EOF. */
  public static void start(InputStream input, Consumer<String> lines, Interruption interruption) {
    watch(() -> awaitEnd(input, lines), interruption);
  }

  /** Watches a process by its id, for a parent whose forked children keep its pipe open. */
  public static void start(long pid, Interruption interruption) {
    watch(() -> awaitEnd(pid), interruption);
  }

  private static void watch(Runnable awaitEnd, Interruption interruption) {
    Daemons.start(
        "parent-watch",
        () -> {
          awaitEnd.run();
          interruption.request();
          endAnyway();
        });
  }

  private static void awaitEnd(InputStream input, Consumer<String> lines) {
    try {
      new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8))
          .lines()
          .forEach(lines);
    } catch (UncheckedIOException broken) {
      // A broken pipe counts as EOF.
    }
  }

  /** A dead process stays visible until it is reaped, but its children get a new parent at once. */
  private static void awaitEnd(long pid) {
    ProcessHandle watched = ProcessHandle.of(pid).orElse(null);
    boolean isParent = parentPid() == pid;
    IdleStrategy idle = new SleepingMillisIdleStrategy(CHECK_MILLIS);
    while (watched != null && watched.isAlive() && (!isParent || parentPid() == pid)) {
      idle.idle();
    }
  }

  private static long parentPid() {
    return ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L);
  }

  private static void endAnyway() {
    try {
      new CountDownLatch(1).await(MAX_LEAVING_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
  }
}
