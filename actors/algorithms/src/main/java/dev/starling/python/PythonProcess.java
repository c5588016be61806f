package dev.starling.python;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.platform.Daemons;
import dev.starling.platform.Platform;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A process of {@code starling_worker}, and the pipes to it. Used by one thread at a time, except
 * for {@link #kill}.
 *
 * <p>A process has one session at a time, so sessions never share the GIL. Importing PyTorch takes
 * seconds, so a process outlasts its session by a minute, and serves the next one of its role. It
 * ends when its pipes close, and so with this JVM, however that ends.
 *
 * <p>A request is a method's name and an argument, and a reply is a flag for failure and a result.
 * All Python output goes to {@link System#err}.
 */
final class PythonProcess {
  private static final long IDLE_SECONDS = 60;

  /** The time in which a process must have closed its previous session. */
  private static final long REOPEN_SECONDS = 10;

  /**
   * Drops the working directory from the path: its files must not replace a library's modules. The
   * jar comes first, because an installed package {@code starling} may be of another release.
   */
  private static final String MAIN =
      "import sys; sys.path[:] = [sys.argv[1], *filter(None, sys.path)];"
          + " import starling_worker; starling_worker.main()";

  /** The newest first. */
  private static final Deque<PythonProcess> IDLE = new ConcurrentLinkedDeque<>();

  private final String role;
  private final Process process;
  private final DataOutputStream requests;
  private final DataInputStream replies;
  private final boolean wasUsed;
  private boolean isOpen;

  private PythonProcess(String role, Process process, boolean wasUsed) {
    this.role = role;
    this.process = process;
    this.wasUsed = wasUsed;
    requests = new DataOutputStream(process.getOutputStream());
    replies = new DataInputStream(process.getInputStream());
  }

  /** Returns an idle process, or else a new one. */
  static PythonProcess acquire(String role) {
    for (PythonProcess idle : List.copyOf(IDLE)) {
      if (idle.role.equals(role) && IDLE.remove(idle) && idle.process.isAlive()) {
        return idle;
      }
    }
    return start(role);
  }

  private static PythonProcess start(String role) {
    Platform.current().requireLinux("Python code");
    String interpreter = PythonWorker.interpreter();
    try {
      Path jar =
          Path.of(PythonWorker.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      ProcessBuilder builder =
          new ProcessBuilder(interpreter, "-u", "-c", MAIN, jar + "/python", role);
      // The order of a set of strings must not differ between runs.
      builder.environment().putIfAbsent("PYTHONHASHSEED", "0");
      Process process = builder.start();
      Daemons.start("starling-python-output", () -> forwardOutput(process));
      return new PythonProcess(role, process, false);
    } catch (IOException | URISyntaxException failure) {
      throw new PythonException(
          "cannot start %s: set %s to the path of a Python interpreter"
              .formatted(interpreter, PythonWorker.VARIABLE),
          failure);
    }
  }

  /** Unlike an inherited descriptor, this cannot make {@code print} fail once a terminal closes. */
  private static void forwardOutput(Process process) {
    try {
      process.getErrorStream().transferTo(System.err);
    } catch (IOException closed) {
      // The process has ended, which its next call reports.
    }
  }

  long pid() {
    return process.pid();
  }

  /** Returns this process, or a new one if the code of an earlier session has broken it. */
  PythonProcess orNewIfBroken() {
    if (isOpen || !wasUsed) {
      return this;
    }
    CompletableFuture<Boolean> isLate =
        new CompletableFuture<Boolean>().completeOnTimeout(true, REOPEN_SECONDS, TimeUnit.SECONDS);
    CompletableFuture<Void> _ = isLate.thenRun(this::kill);
    try {
      open();
      return isLate.cancel(false) ? this : start(role);
    } catch (IOException | PythonException broken) {
      isLate.complete(true);
      return start(role);
    }
  }

  /**
   * Calls a method of the session, which the first call opens.
   *
   * @throws IOException if the process has ended
   */
  byte[] call(String method, byte[] argument) throws IOException {
    post(method, argument);
    return receive();
  }

  /** Begins a call. The replies come in the order of the calls. */
  void post(String method, byte[] argument) throws IOException {
    if (!isOpen) {
      open();
    }
    send(method, argument);
  }

  private void open() throws IOException {
    send("_open", new byte[0]);
    while (replies.readByte() != 0) {
      // Skips what a wrapper script or sitecustomize has printed before the worker took the pipe.
    }
    receive();
    isOpen = true;
  }

  private void send(String method, byte[] argument) throws IOException {
    requests.writeShort(method.length());
    requests.writeInt(argument.length);
    requests.writeBytes(method);
    requests.write(argument);
    requests.flush();
  }

  byte[] receive() throws IOException {
    boolean hasFailed = replies.readBoolean();
    byte[] result = new byte[replies.readInt()];
    replies.readFully(result);
    if (hasFailed) {
      throw new PythonException(new String(result, UTF_8), null);
    }
    return result;
  }

  /**
   * Ends the process, and its descendants, since the interpreter may be a wrapper script. Python
   * gets a second to print where it is.
   */
  void kill() {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    all.forEach(ProcessHandle::destroy);
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> all.forEach(ProcessHandle::destroyForcibly));
  }

  /** Says how the process has ended, after its pipes have closed. */
  String describeEnd() {
    // The pipes close a moment before the exit code is known.
    process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join();
    int code = process.destroyForcibly().onExit().join().exitValue();
    return "the Python worker (%s, process %d) has ended with exit code %d%s"
        .formatted(
            PythonWorker.interpreter(),
            process.pid(),
            code,
            code == 137 ? ": it was killed, perhaps for lack of memory" : "");
  }

  /** Ends the session, and keeps the process for the next. */
  void release() {
    try {
      if (isOpen) {
        send("_close", new byte[0]);
      }
    } catch (IOException ended) {
      return;
    }
    PythonProcess next = new PythonProcess(role, process, wasUsed || isOpen);
    IDLE.addFirst(next);
    CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> {
          if (IDLE.remove(next)) {
            next.end();
          }
        });
  }

  /** Ends the process. Unlike a signal, this ends its whole process group. */
  void end() {
    CloseHelper.quietClose(requests);
  }
}
