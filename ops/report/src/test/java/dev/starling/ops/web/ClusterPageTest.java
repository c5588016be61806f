package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.ops.training.LiveLineTest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClusterPageTest {
  private static final ClusterStatus RUNNING =
      new ClusterStatus(
          List.of(),
          List.of(),
          "a-run",
          "RUNNING",
          16,
          1,
          List.of(LiveLineTest.progress(12, 1000, 0)),
          List.of(),
          List.of(),
          "",
          List.of(),
          false,
          List.of(),
          List.of());

  private final BlockingQueue<String> stopped = new LinkedBlockingQueue<>();

  @Test
  void shouldStopTheRunByTheNodeThatHasStartedAnew() throws Exception {
    try (ClusterPage page =
        ClusterPage.open(InetSocketAddress.createUnresolved("127.0.0.1", 0), "test")) {
      follow(page, "first");
      follow(page, "second");
      HttpRequest stop =
          HttpRequest.newBuilder(URI.create(page.url().replace("/?", "/stop?")))
              .POST(HttpRequest.BodyPublishers.noBody())
              .build();
      HttpResponse<String> answer =
          HttpClient.newHttpClient().send(stop, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.body()).isEqualTo("stopping");
      assertThat(stopped).containsExactly("second a-run");
    }
  }

  /** Returns when the page has shown what the node tells: it asks again only then. */
  private void follow(ClusterPage page, String node) throws InterruptedException {
    CountDownLatch asked = new CountDownLatch(2);
    page.follow(
        () -> {
          asked.countDown();
          return RUNNING;
        },
        run -> stopped.add(node + " " + run));
    assertThat(asked.await(60, TimeUnit.SECONDS)).isTrue();
  }
}
