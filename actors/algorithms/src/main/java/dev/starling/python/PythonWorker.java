package dev.starling.python;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

/**
 * A session in a {@link PythonProcess}: an instance of the class {@code Session} of a module of
 * {@code starling_worker}, its <i>role</i>. Used by one thread at a time, which may change.
 *
 * <p>A session survives the death of its process: {@link #retrying} starts another, which gets the
 * same shared memory and repeats the {@link #setUp}. A {@link PythonWatch} sees the call in
 * progress, and can end it.
 */
public final class PythonWorker implements AutoCloseable {
  /** The environment variable that names the interpreter. */
  public static final String VARIABLE = "STARLING_PYTHON";

  /** The system property that takes precedence over {@link #VARIABLE}. */
  public static final String PROPERTY = "starling.python";

  /** The deaths in a row after which a process is still replaced. */
  private static final int MAX_DEATHS = 2;

  /** A replacement that works for so long ends the row, so a slow leak never fails a run. */
  private static final long HEALTHY_NS = TimeUnit.MINUTES.toNanos(10);

  private static final double NANOS = 1e9;

  private final String role;
  private final PythonWatch watch = PythonWatch.current();
  private final List<AutoCloseable> shared = new ArrayList<>();
  private final Map<Object, Runnable> setUp = new LinkedHashMap<>();
  private final Map<String, Long> slowestNs = new HashMap<>();

  /** The methods that the present process has run. */
  private final Set<String> called = new HashSet<>();

  /** Null between two calls. Whoever clears it decides whether the call returns or is abandoned. */
  private final AtomicReference<Pending> pending = new AtomicReference<>();

  private PythonProcess process;
  private State state = State.LIVE;
  private int deaths;
  private long replacedNs;

  /** The calls of {@link #post} whose results have not been read. */
  private int unanswered;

  /** The time per row of the latest batch. */
  private long latestRowNs;

  private enum State {
    LIVE,
    DEAD,
    ABANDONED,
    CLOSED
  }

  private record Pending(
      String method, PythonProcess process, long startNs, boolean isFirst, long expectedNs) {}

  private PythonWorker(String role) {
    this.role = role;
    process = PythonProcess.acquire(role);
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
    PythonWorker worker = new PythonWorker(role);
    worker.watch.add(worker);
    return worker;
  }

  /** Calls a method whose argument is these texts, separated by NUL, and whose result is a text. */
  public String call(String method, String... texts) {
    return new String(call(method, String.join("\0", texts).getBytes(UTF_8)), UTF_8);
  }

  /**
   * Calls a method of the session, and waits for its result.
   *
   * @throws PythonException if the method raises an exception, after which the session remains
   *     usable, or if the process has ended or the call is abandoned
   */
  public byte[] call(String method, byte[] argument) {
    return call(method, argument, 0, _ -> Optional.empty());
  }

  /** Like {@link #call(String, byte[])}, for a call whose time grows with its rows. */
  public byte[] callOnBatch(String method, byte[] argument, int rows) {
    return call(method, argument, rows, _ -> Optional.empty());
  }

  /**
   * Like {@link #call(String, byte[])}, for a method that may reply with questions. The watch sees
   * all of it as one call, so that a loop of questions counts as a hang.
   *
   * @param answers gives what Python gets back, if a reply is a question
   */
  public byte[] converse(
      String method, byte[] argument, Function<byte[], Optional<byte[]>> answers) {
    return call(method, argument, 0, answers);
  }

  private byte[] call(
      String method, byte[] argument, int rows, Function<byte[], Optional<byte[]>> answers) {
    return watched(
        method,
        called.add(method),
        rows,
        () -> {
          byte[] result = process.call(method, argument);
          for (var next = answers.apply(result); next.isPresent(); next = answers.apply(result)) {
            result = process.call("answer", next.get());
          }
          return result;
        });
  }

  /**
   * Begins a call, whose result {@link #receive} returns. Results come in the order of the calls,
   * and no other kind of call may be made while one is outstanding.
   *
   * @throws PythonException at once if the process has ended
   */
  public void post(String method, byte[] argument) {
    requireLive();
    unanswered++;
    watched(
        method,
        false,
        0,
        () -> {
          process.post(method, argument);
          return null;
        });
  }

  /** Waits for the result of the oldest {@link #post}, and throws as {@link #call} does. */
  public byte[] receive(String method) {
    requireLive();
    watch.requireOpen();
    unanswered--;
    // Nothing tells the first batch from the calls before it.
    return watched(method, true, 0, process::receive);
  }

  private void requireLive() {
    if (state != State.LIVE) {
      throw new PythonException(
          "the Python worker that held the learners' vectors has ended", null);
    }
  }

  private interface Exchange {
    byte[] run() throws IOException;
  }

  private byte[] watched(String method, boolean isFirst, int rows, Exchange exchange) {
    if (state == State.CLOSED) {
      throw new IllegalStateException("the Python session is closed");
    }
    process = process.orNewIfBroken();
    long expectedNs = slowestNs.getOrDefault(method, rows * latestRowNs);
    Pending call = new Pending(method, process, watch.nowNs(), isFirst, expectedNs);
    pending.set(call);
    byte[] result;
    try {
      // Not earlier: a watch that closes now must either see the call or refuse it.
      watch.requireOpen();
      result = exchange.run();
    } catch (IOException broken) {
      end(call);
      state = State.DEAD;
      throw new PythonException(process.describeEnd(), broken);
    } catch (RuntimeException raised) {
      end(call);
      throw raised;
    }
    end(call);
    long tookNs = watch.nowNs() - call.startNs;
    slowestNs.merge(method, tookNs, Math::max);
    if (rows > 0) {
      latestRowNs = tookNs / rows;
    }
    return result;
  }

  private void end(Pending call) {
    if (pending.getAndSet(null) == null) {
      state = State.ABANDONED;
      throw new PythonException(viewOf(call).text() + ", so that process was ended", null);
    }
  }

  /** Returns the call in progress. Any thread may call this. */
  Optional<PythonCall> pendingCall() {
    return Optional.ofNullable(pending.get()).map(this::viewOf);
  }

  private PythonCall viewOf(Pending call) {
    return new PythonCall(
        call.method,
        call.process.pid(),
        (watch.nowNs() - call.startNs) / NANOS,
        call.isFirst,
        call.expectedNs / NANOS,
        () -> {
          if (pending.compareAndSet(call, null)) {
            call.process.kill();
          }
        });
  }

  /** Calls a method now, and in every replacement of the process, which must reply the same. */
  public String setUp(String method, String... texts) {
    String first = call(method, texts);
    setUp.put(
        method,
        () -> {
          if (!call(method, texts).equals(first)) {
            throw new PythonException("the Python code has changed during the run", null);
          }
        });
    return first;
  }

  /** Makes a replacement of the process fail if the user's loaded files have changed by then. */
  public void requireSameCode() {
    setUp("_code");
  }

  /** Runs {@code calls} now, and in every replacement of the process until {@link #forget}. */
  public void setUpWith(Object key, Runnable calls) {
    calls.run();
    setUp.put(key, calls);
  }

  public void forget(Object key) {
    setUp.remove(key);
  }

  /**
   * Runs {@code calls}, and runs them again in a new process if this one dies. They must write all
   * the shared memory that they depend on. An abandoned call is not repeated.
   *
   * @throws PythonException also if the process keeps dying
   */
  public <T> T retrying(Supplier<T> calls) {
    while (true) {
      if (state == State.DEAD || state == State.ABANDONED) {
        replaceProcess();
      }
      try {
        T result = calls.get();
        if (deaths > 0 && watch.nowNs() - replacedNs > HEALTHY_NS) {
          deaths = 0;
        }
        return result;
      } catch (PythonException failure) {
        if (state != State.DEAD) {
          throw failure;
        }
        if (++deaths > MAX_DEATHS) {
          throw new PythonException(
              failure.getMessage() + "; %d workers in a row have ended".formatted(deaths), failure);
        }
        watch.tellReplaced(failure.getMessage() + "; a new worker takes over");
      }
    }
  }

  private void replaceProcess() {
    watch.requireOpen();
    process.end();
    process = PythonProcess.acquire(role);
    state = State.LIVE;
    called.clear();
    setUp.values().forEach(Runnable::run);
    replacedNs = watch.nowNs();
  }

  /**
   * Returns zeroed memory in native byte order, which Python appends to {@code Session.shared}. It
   * is an anonymous file, so nothing can be left behind. It must not be used after {@link #close}.
   */
  public ByteBuffer share(int bytes) {
    Path file = Path.of(call("_share", Integer.toString(bytes)));
    try {
      Object key = fileKeyOf(file);
      // The channel stays open, so that another process can open the file through it.
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
      shared.add(channel);
      ByteBuffer memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes);
      shared.add(() -> BufferUtil.free(memory));
      setUp.put(channel, () -> call("_map", ownDescriptorOf(key).toString()));
      return memory.order(ByteOrder.nativeOrder());
    } catch (IOException failure) {
      throw new PythonException("cannot share memory with Python: " + failure, failure);
    }
  }

  private static Path ownDescriptorOf(Object key) {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd").toRealPath())) {
      return descriptors.filter(each -> fileKeyOf(each).equals(key)).findFirst().orElseThrow();
    } catch (IOException failure) {
      throw new PythonException("cannot share memory with Python: " + failure, failure);
    }
  }

  private static Object fileKeyOf(Path descriptor) {
    try {
      return Files.readAttributes(descriptor, BasicFileAttributes.class).fileKey();
    } catch (IOException closedMeanwhile) {
      return descriptor;
    }
  }

  /** Ends the session, and keeps a healthy process for the next. Idempotent. */
  @Override
  public void close() {
    if (state == State.LIVE && !watch.hasFailed() && unanswered == 0) {
      process.release();
    } else if (state != State.CLOSED) {
      process.end();
    }
    state = State.CLOSED;
    watch.remove(this);
    CloseHelper.closeAll(shared);
    shared.clear();
  }
}
