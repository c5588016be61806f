package dev.starling.python;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.platform.Daemons;
import dev.starling.platform.Platform;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

/**
 * A session in a Python process: an instance of the class {@code Session} of a module of {@code
 * starling_worker}, its <i>role</i>. Used by one thread at a time, which may change.
 *
 * <p>A process has one session at a time, so sessions never share the GIL. Importing PyTorch takes
 * seconds, so a process outlasts its session by a minute, and serves the next one of its role. It
 * ends when its pipes close, and so with this JVM, however that ends.
 *
 * <p>A request is a method's name and an argument, and a reply is a flag for failure and a result.
 * All Python output goes to {@link System#err}.
 */
public final class PythonWorker implements AutoCloseable {
  /** The environment variable that names the interpreter. */
  public static final String VARIABLE = "STARLING_PYTHON";

  /** The system property that takes precedence over {@link #VARIABLE}. */
  public static final String PROPERTY = "starling.python";

  private static final long IDLE_SECONDS = 60;

  /**
   * Drops the working directory from the path: its files must not replace a library's modules. The
   * jar comes first, because an installed package {@code starling} may be of another release.
   */
  private static final String MAIN =
      "import sys; sys.path[:] = [sys.argv[1], *filter(None, sys.path)];"
          + " import starling_worker; starling_worker.main()";

  /** Sessions that have not begun, the newest first. */
  private static final Deque<PythonWorker> IDLE = new ConcurrentLinkedDeque<>();

  private final String role;
  private final Process process;
  private final DataOutputStream requests;
  private final DataInputStream replies;
  private final List<ByteBuffer> shared = new ArrayList<>();
  private boolean isOpen;
  private boolean isClosed;

  private PythonWorker(String role, Process process) {
    this.role = role;
    this.process = process;
    requests = new DataOutputStream(process.getOutputStream());
    replies = new DataInputStream(process.getInputStream());
  }

  /** Returns the command that starts Python. No run's configuration can change it. */
  public static String interpreter() {
    return System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, "python3"));
  }

  /**
   * Returns a new session, without waiting for Python. Closing it unused therefore starts a process
   * ahead of time.
   *
   * @throws PythonException if there is no such interpreter
   */
  public static PythonWorker acquire(String role) {
    for (PythonWorker idle : List.copyOf(IDLE)) {
      if (idle.role.equals(role) && IDLE.remove(idle) && idle.process.isAlive()) {
        return idle;
      }
    }
    return new PythonWorker(role, start(role));
  }

  private static Process start(String role) {
    Platform.current().requireLinux("Python code");
    try {
      Path jar =
          Path.of(PythonWorker.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      ProcessBuilder builder =
          new ProcessBuilder(interpreter(), "-u", "-c", MAIN, jar + "/python", role);
      // The order of a set of strings must not differ between runs.
      builder.environment().putIfAbsent("PYTHONHASHSEED", "0");
      Process process = builder.start();
      Daemons.start("starling-python-output", () -> forwardOutput(process));
      return process;
    } catch (IOException | URISyntaxException failure) {
      throw new PythonException(
          "cannot start %s: set %s to the path of a Python interpreter"
              .formatted(interpreter(), VARIABLE),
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

  /** Calls a method whose argument is these texts, separated by NUL, and whose result is a text. */
  public String call(String method, String... texts) {
    return new String(call(method, String.join("\0", texts).getBytes(UTF_8)), UTF_8);
  }

  /**
   * Calls a method of the session, and waits for its result.
   *
   * @throws PythonException if the method raises an exception, after which the session remains
   *     usable, or if the process has ended
   */
  public byte[] call(String method, byte[] argument) {
    if (isClosed) {
      throw new IllegalStateException("the Python session is closed");
    }
    try {
      if (!isOpen) {
        open();
      }
      send(method, argument);
      return receive();
    } catch (IOException broken) {
      throw ended(broken);
    }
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

  private byte[] receive() throws IOException {
    boolean hasFailed = replies.readBoolean();
    byte[] result = new byte[replies.readInt()];
    replies.readFully(result);
    if (hasFailed) {
      throw new PythonException(new String(result, UTF_8), null);
    }
    return result;
  }

  private PythonException ended(IOException broken) {
    // The pipes close a moment before the exit code is known.
    process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join();
    int code = process.destroyForcibly().onExit().join().exitValue();
    return new PythonException(
        "the Python worker (%s, process %d) has ended with exit code %d%s"
            .formatted(
                interpreter(),
                process.pid(),
                code,
                code == 137 ? ": it was killed, perhaps for lack of memory" : ""),
        broken);
  }

  /**
   * Returns zeroed memory in native byte order, which Python appends to {@code Session.shared}. It
   * is an anonymous file, so nothing can be left behind. It must not be used after {@link #close}.
   */
  public ByteBuffer share(int bytes) {
    Path file = Path.of(call("_share", Integer.toString(bytes)));
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes);
      shared.add(memory);
      return memory.order(ByteOrder.nativeOrder());
    } catch (IOException failure) {
      throw new PythonException("cannot share memory with Python: " + failure, failure);
    }
  }

  /** Ends the session, and keeps the process for the next. Idempotent. */
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    shared.forEach(BufferUtil::free);
    try {
      if (isOpen) {
        send("_close", new byte[0]);
      }
    } catch (IOException ended) {
      return;
    }
    PythonWorker next = new PythonWorker(role, process);
    IDLE.addFirst(next);
    CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, Runnable::run)
        .execute(next::endIfIdle);
  }

  private void endIfIdle() {
    if (IDLE.remove(this)) {
      CloseHelper.quietClose(requests); // Unlike a signal, this ends its children too.
    }
  }
}
