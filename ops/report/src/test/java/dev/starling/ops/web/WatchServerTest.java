package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class WatchServerTest {
  private final RunBoard board =
      new RunBoard(new RunFacts("a-run", 2, List.of(), 0, false, 0, null));
  private final WatchServer server =
      WatchServer.start(InetSocketAddress.createUnresolved("127.0.0.1", 0), board, () -> {});
  private final URI page = URI.create(server.url());
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void close() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /metr", "POST /stop HTTP/1.1\r\nContent-Length: 9\r\n\r\nhalf"})
  void shouldServeMetricsWhileMoreRequestsStallThanThereAreThreads(String unfinished)
      throws Exception {
    List<Socket> stalled = new ArrayList<>();
    try {
      for (int i = 0; i < 100; i++) {
        Socket socket = new Socket(page.getHost(), page.getPort());
        stalled.add(socket);
        socket.getOutputStream().write(unfinished.getBytes(StandardCharsets.US_ASCII));
      }
      assertThat(send("GET", "/metrics").body()).contains("starling_training 0.0");
      stalled.get(0).setSoTimeout(60_000);
      // Returns only once the server has closed the connection.
      assertThat(new String(stalled.get(0).getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .doesNotContain("200 OK");
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/metrics", "/watch.js", "/absent", "/events"})
  void shouldAnswerHeadWithTheStatusAndHeadersOfGet(String path) throws Exception {
    HttpResponse<String> get = send("GET", path);
    HttpResponse<String> head = send("HEAD", path);
    assertThat(head.statusCode()).isEqualTo(get.statusCode());
    for (String name : List.of("Content-Type", "Content-Length")) {
      assertThat(head.headers().allValues(name)).isEqualTo(get.headers().allValues(name));
    }
  }

  @Test
  void shouldOpenNoEventStreamAndStopNoRunOnHead() throws Exception {
    assertThat(send("HEAD", "/events?" + page.getQuery()).statusCode()).isEqualTo(200);
    assertThat(server.isWatched()).isFalse();
    HttpResponse<String> stop = send("HEAD", "/stop?" + page.getQuery());
    assertThat(stop.statusCode()).isEqualTo(405);
    assertThat(stop.headers().allValues("Allow")).containsExactly("POST");
  }

  @Test
  void shouldExportTheExpiryOfACertificateOnlyWhereThereIsOne() throws Exception {
    assertThat(send("GET", "/metrics").body()).doesNotContain("certificate");
    board.setCertificateExpiry(Instant.ofEpochSecond(86_400));
    assertThat(send("GET", "/metrics").body())
        .contains("starling_certificate_expiry_timestamp_seconds 86400.0");
  }

  private HttpResponse<String> send(String method, String path) throws Exception {
    return client.send(
        HttpRequest.newBuilder(page.resolve(path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
