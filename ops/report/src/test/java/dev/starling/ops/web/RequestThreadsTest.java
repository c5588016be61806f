package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RequestThreadsTest {
  private final AtomicLong nowNs = new AtomicLong();
  private final RequestThreads threads = new RequestThreads(1, nowNs::get);
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final CountDownLatch finish = new CountDownLatch(1);

  @AfterEach
  void close() {
    threads.close();
  }

  @Test
  void shouldInterruptAnExchangeAtTheTimeout() throws InterruptedException {
    stall(() -> {});
    checkAt(RequestThreads.TIMEOUT.toNanos());
    assertThat(events.take()).isEqualTo("interrupted");
  }

  @Test
  void shouldLetAnExchangeFinishJustBeforeTheTimeout() throws InterruptedException {
    stall(() -> {});
    checkAt(RequestThreads.TIMEOUT.toNanos() - 1);
    finish.countDown();
    assertThat(events.take()).isEqualTo("finished");
  }

  @Test
  void shouldNotInterruptAnExchangeWhoseLimitIsLifted() throws InterruptedException {
    stall(threads::liftTimeLimit);
    checkAt(100 * RequestThreads.TIMEOUT.toNanos());
    finish.countDown();
    assertThat(events.take()).isEqualTo("finished");
  }

  @Test
  void shouldInterruptSoonerAndServeTheNewestFirstWhenSaturated() throws InterruptedException {
    stall(() -> {});
    threads.execute(() -> events.add("older"));
    threads.execute(() -> events.add("newer"));
    checkAt(RequestThreads.TIMEOUT_WHEN_SATURATED.toNanos());
    assertThat(events.take()).isEqualTo("interrupted");
    assertThat(events.take()).isEqualTo("newer");
    assertThat(events.take()).isEqualTo("older");
  }

  private void checkAt(long timeNs) {
    nowNs.set(timeNs);
    threads.interruptOverdue();
  }

  private void stall(Runnable first) throws InterruptedException {
    threads.execute(
        () -> {
          first.run();
          events.add("started");
          try {
            finish.await();
            events.add(Thread.interrupted() ? "interrupted" : "finished");
          } catch (InterruptedException overdue) {
            events.add("interrupted");
          }
        });
    assertThat(events.take()).isEqualTo("started");
  }
}
