package dev.starling.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real workers that die or hang, under a watch whose clock the test moves. */
class PythonWorkerTest {
  /** Gives the session a method that evaluates an expression. */
  private static final String CODE =
      """
      import os, signal, time, starling
      from starling_worker import algorithm
      algorithm.Session.run = lambda self, text: str(eval(text))

      class Rule(starling.SynchronousAlgorithm):
          pass
      """;

  private static final String DIE = "os.kill(os.getpid(), 9)";

  private final AtomicLong nowNs = new AtomicLong();
  private final List<PythonCall> slow = new ArrayList<>();
  private final List<String> replacements = new ArrayList<>();
  private final PythonWatch watch = new PythonWatch(nowNs::get, slow::addAll, replacements::add);
  private PythonWatch outer;
  private Path file;

  @BeforeAll
  static void findPython() throws IOException, InterruptedException {
    System.setProperty(
        PythonWorker.PROPERTY,
        System.getenv().getOrDefault(PythonWorker.VARIABLE, "/usr/bin/python3"));
    ProcessBuilder probe =
        new ProcessBuilder("env", PythonWorker.interpreter(), "-c", "import numpy");
    assumeTrue(probe.start().waitFor() == 0, "no Python with NumPy");
  }

  @AfterAll
  static void forgetPython() {
    System.clearProperty(PythonWorker.PROPERTY);
  }

  @BeforeEach
  void bindWatch(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("probe.py"), CODE);
    outer = watch.bind();
  }

  @AfterEach
  void closeWatch() {
    watch.close();
    outer.bind();
  }

  @Test
  void shouldGiveAReplacementTheSetUpAndTheSharedMemory() {
    try (PythonWorker worker = open()) {
      ByteBuffer memory = worker.share(4).put(0, (byte) 41);

      dieOnce(worker);

      assertThat(worker.call("run", "self.shared[0][0]")).isEqualTo("41");
      worker.call("run", "self.shared[0].write(b'*')");
      assertThat(memory.get(0)).isEqualTo((byte) '*');
      assertThat(replacements).singleElement().asString().contains("exit code 137");
      assertThat(worker.call("run", "open('/proc/self/oom_score_adj').read()")).startsWith("1000");
    }
  }

  @Test
  void shouldGiveUpOnlyAfterThreeDeathsInARow() {
    try (PythonWorker worker = open()) {
      dieOnce(worker);
      nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
      worker.retrying(() -> worker.call("run", "0"));

      assertThatThrownBy(() -> worker.retrying(() -> worker.call("run", DIE)))
          .hasMessageContainingAll("exit code 137", "3 workers in a row");
      assertThat(replacements).hasSize(3);
    }
  }

  @Test
  void shouldEndAHungCallThatIgnoresSignalsAndServeTheNext() {
    try (PythonWorker worker = open()) {
      worker.call("run", "signal.signal(signal.SIGTERM, signal.SIG_IGN)");
      CompletableFuture<String> hung = hang(worker);

      assertThat(slow.getFirst().isOverdue()).isTrue();
      slow.getFirst().abandon().run();

      assertThatThrownBy(hung::join).hasMessageContaining("the call of run has not returned");
      assertThat(worker.retrying(() -> worker.call("run", "1 + 1"))).isEqualTo("2");
      slow.getFirst().abandon().run();
      assertThat(worker.call("run", "1 + 2")).isEqualTo("3");
      assertThat(replacements).isEmpty();
    }
  }

  @Test
  void shouldRunNothingAfterTheWatchHasClosed() {
    try (PythonWorker worker = open()) {
      CompletableFuture<String> hung = hang(worker);

      watch.close();

      assertThatThrownBy(hung::join).hasMessageContaining("so that process was ended");
      assertThatThrownBy(() -> worker.retrying(() -> worker.call("run", "0")))
          .hasMessage("the run has ended");
    }
  }

  @Test
  void shouldNotPassOnAProcessThatEarlierCodeHasBrokenOrFailedIn() {
    try (PythonWorker worker = open()) {
      worker.call("run", "setattr(self, '_close', lambda: os._exit(1))");
    }
    String failed;
    try (PythonWorker worker = open()) {
      failed = worker.call("run", "os.getpid()");
      watch.markFailed();
    }
    try (PythonWorker worker = open()) {
      assertThat(worker.call("run", "os.getpid()")).isNotEqualTo(failed);
    }
  }

  @Test
  void shouldNotLetAReplacementRunAFileThatHasChanged() throws IOException {
    try (PythonWorker worker = open()) {
      worker.requireSameCode();
      dieOnce(worker);
      Files.writeString(file, CODE + "rate = 2");

      assertThatThrownBy(() -> dieOnce(worker)).hasMessageContaining("code has changed");
    }
  }

  @Test
  void shouldSeeALoopOfQuestionsAsOneHungCall() {
    try (PythonWorker worker = open()) {
      worker.call("run", "setattr(self, 'answer', lambda _: 'again')");
      Function<byte[], Optional<byte[]>> answers =
          reply -> {
            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
            watch.poll();
            slow.stream().filter(PythonCall::isOverdue).forEach(call -> call.abandon().run());
            return Optional.of(reply);
          };

      assertThatThrownBy(() -> worker.converse("run", new byte[] {'0'}, answers))
          .hasMessageContaining("the call of run has not returned");
    }
  }

  private PythonWorker open() {
    PythonWorker worker = PythonWorker.acquire("algorithm");
    worker.setUp("describe", file.toString(), "Rule");
    return worker;
  }

  private static void dieOnce(PythonWorker worker) {
    List<String> expressions = new ArrayList<>(List.of(DIE, "0"));
    worker.retrying(() -> worker.call("run", expressions.removeFirst()));
  }

  /** Returns once the watch has reported the call. */
  private CompletableFuture<String> hang(PythonWorker worker) {
    CompletableFuture<String> hung =
        CompletableFuture.supplyAsync(
            () -> worker.retrying(() -> worker.call("run", "time.sleep(1e6)")));
    while (slow.isEmpty() && !hung.isDone()) {
      LockSupport.parkNanos(1_000_000);
      nowNs.addAndGet(TimeUnit.SECONDS.toNanos(21));
      watch.poll();
    }
    return hung;
  }
}
