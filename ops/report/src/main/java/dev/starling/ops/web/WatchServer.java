package dev.starling.ops.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.starling.platform.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;

/**
 * HTTP server for the live page of one run. The static page and the Prometheus metrics are open to
 * anyone who can reach the port. The run's data, its files and the stop endpoint require the token
 * in the printed URL. Each browser has a thread that pushes the state once a second as server-sent
 * events. Thread-safe.
 */
public final class WatchServer implements AutoCloseable {
  /** Maximum number of concurrent viewers; further ones get HTTP 503. */
  static final int MAX_VIEWERS = 32;

  private static final int MORE_THREADS = 32;
  private static final int NO_BODY = -1;
  private static final int TOKEN_BYTES = 16;
  private static final int TIMEOUT_CHECK_MS = 250;

  /** Time allowed for a page to reload before its viewer counts as gone. */
  private static final int GRACE_SECONDS = 4;

  private static final byte[] ALIVE = ":\n\n".getBytes(StandardCharsets.UTF_8);
  private static final Map<String, String> PAGE =
      Map.of(
          "/", "page.html",
          "/watch.js", "watch.js",
          "/watch.css", "watch.css",
          "/uplot.js", "uplot.js",
          "/uplot.css", "uplot.css");
  private static final Map<String, String> TYPES =
      Map.of("html", "text/html", "js", "text/javascript", "css", "text/css");

  private final HttpServer server;
  private final RequestThreads threads =
      new RequestThreads(MAX_VIEWERS + MORE_THREADS, SystemNanoClock.INSTANCE);
  private final RunBoard board;
  private final SharedSnapshot snapshot;
  private final Runnable stop;
  private final String token;
  private final Viewers viewers = new Viewers(SystemNanoClock.INSTANCE);
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile boolean hasStopped;

  private WatchServer(HttpServer server, RunBoard board, Runnable stop) {
    this.server = server;
    this.board = board;
    this.stop = stop;
    snapshot = new SharedSnapshot(board, SystemNanoClock.INSTANCE);
    byte[] random = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(random);
    token = HexFormat.of().formatHex(random);
  }

  /**
   * Starts the server.
   *
   * @param address the bind address; port 0 picks a free port
   * @param stop stops the run early, keeping its result
   * @throws IllegalArgumentException if the address cannot be bound
   */
  public static WatchServer start(InetSocketAddress address, RunBoard board, Runnable stop) {
    try {
      InetAddress host = InetAddress.getByName(address.getHostString());
      HttpServer http = HttpServer.create(new InetSocketAddress(host, address.getPort()), 0);
      WatchServer server = new WatchServer(http, board, stop);
      server.open();
      return server;
    } catch (BindException taken) {
      throw new IllegalArgumentException(
          "--web %s:%d: %s; --web without a value picks a free local port"
              .formatted(address.getHostString(), address.getPort(), taken.getMessage()),
          taken);
    } catch (IOException fault) {
      throw new UncheckedIOException("--web cannot serve: " + fault.getMessage(), fault);
    }
  }

  private void open() {
    server.createContext("/", guarded("GET", false, this::sendPage));
    server.createContext("/events", guarded("GET", true, this::sendEvents));
    server.createContext("/metrics", guarded("GET", false, this::sendMetrics));
    server.createContext("/split", guarded("GET", true, this::sendSplit));
    server.createContext("/files/", guarded("GET", true, this::sendFile));
    server.createContext("/stop", guarded("POST", true, this::stopRun));
    server.setExecutor(threads);
    server.start();
    Daemons.start("web-timeouts", this::enforceTimeLimits);
  }

  private void enforceTimeLimits() {
    try {
      while (!closing.await(TIMEOUT_CHECK_MS, TimeUnit.MILLISECONDS)) {
        threads.interruptOverdue();
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the page's URL with its token; with the loopback address if bound to all addresses. */
  public String url() {
    InetSocketAddress bound = server.getAddress();
    InetAddress address = bound.getAddress();
    String host = address.isAnyLocalAddress() ? "127.0.0.1" : address.getHostAddress();
    return "http://%s:%d/?token=%s"
        .formatted(host.contains(":") ? "[" + host + "]" : host, bound.getPort(), token);
  }

  /** Returns whether the run was stopped from the page. */
  public boolean hasStopped() {
    return hasStopped;
  }

  /** Returns whether any browser that is not suspended shows the page. */
  public boolean isWatched() {
    return viewers.isAnyAwake();
  }

  /** Blocks until no browser shows the page any more, or {@code enough} is counted down. */
  public void awaitLastViewer(CountDownLatch enough) throws InterruptedException {
    int idleSeconds = isWatched() ? 0 : GRACE_SECONDS;
    while (idleSeconds < GRACE_SECONDS && !enough.await(1, TimeUnit.SECONDS)) {
      idleSeconds = isWatched() ? 0 : idleSeconds + 1;
    }
  }

  @Override
  public void close() {
    closing.countDown();
    server.stop(0);
    threads.close();
  }

  private HttpHandler guarded(String method, boolean isSecret, HttpHandler handler) {
    List<String> allowed = method.equals("GET") ? List.of("GET", "HEAD") : List.of(method);
    return exchange -> {
      try (exchange) {
        // Drains a request body while the time limit still applies.
        exchange.getRequestBody().close();
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
        if (!allowed.contains(exchange.getRequestMethod())) {
          exchange.getResponseHeaders().set("Allow", String.join(", ", allowed));
          send(exchange, 405, "this endpoint only accepts " + method);
        } else if (isSecret && !hasToken(exchange)) {
          send(exchange, 403, "missing or wrong token: use the full URL that Starling printed");
        } else {
          if (isSecret) {
            threads.liftTimeLimit();
          }
          handler.handle(exchange);
        }
      }
    };
  }

  private boolean hasToken(HttpExchange exchange) {
    String query = exchange.getRequestURI().getRawQuery();
    byte[] right = ("token=" + token).getBytes(StandardCharsets.UTF_8);
    return query != null
        && Arrays.stream(query.split("&"))
            .anyMatch(part -> MessageDigest.isEqual(part.getBytes(StandardCharsets.UTF_8), right));
  }

  private void sendPage(HttpExchange exchange) throws IOException {
    String file = PAGE.get(exchange.getRequestURI().getPath());
    if (file == null) {
      send(exchange, 404, "there is no such page");
      return;
    }
    try (InputStream resource = WatchServer.class.getResourceAsStream(file)) {
      String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
      exchange
          .getResponseHeaders()
          .set(
              "Content-Security-Policy",
              "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
                  + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
      send(exchange, 200, type + "; charset=utf-8", resource.readAllBytes());
    }
  }

  private void sendMetrics(HttpExchange exchange) throws IOException {
    send(exchange, 200, PrometheusText.CONTENT_TYPE, PrometheusText.of(board.reading()));
  }

  private void sendSplit(HttpExchange exchange) throws IOException {
    byte[] split = board.split().getBytes(StandardCharsets.UTF_8);
    send(exchange, 200, "application/json", split);
  }

  private void sendEvents(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    if (isHead(exchange)) {
      exchange.sendResponseHeaders(200, NO_BODY);
      return;
    }
    try (Viewers.Viewer viewer = viewers.add()) {
      if (viewers.count() > MAX_VIEWERS) {
        send(exchange, 503, MAX_VIEWERS + " browsers are already connected to this run");
        return;
      }
      exchange.sendResponseHeaders(200, 0);
      OutputStream out = exchange.getResponseBody();
      byte[] sent = null;
      do {
        byte[] next = snapshot.get();
        // Always write, if only a keep-alive: a failed write is the only sign of a disconnected
        // browser.
        viewer.beginToSend();
        out.write(next == sent ? ALIVE : next);
        out.flush();
        viewer.endSending();
        sent = next;
      } while (!closing.await(1, TimeUnit.SECONDS));
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendFile(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    WatchedFile file =
        board.files().stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    if (file == null) {
      send(exchange, 404, "there is no such file yet");
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", file.type());
    if (file.name().equals(WatchedFile.REPORT)) {
      exchange
          .getResponseHeaders()
          .set(
              "Content-Security-Policy",
              "default-src 'none'; style-src 'unsafe-inline'; img-src data:");
    } else {
      exchange
          .getResponseHeaders()
          .set("Content-Disposition", "attachment; filename=\"" + name.replace('"', '_') + "\"");
    }
    if (isHead(exchange)) {
      exchange.sendResponseHeaders(200, NO_BODY);
      return;
    }
    exchange.sendResponseHeaders(200, 0);
    file.copyTo(exchange.getResponseBody());
  }

  private void stopRun(HttpExchange exchange) throws IOException {
    if (!board.canStop()) {
      send(exchange, 409, "there is nothing to stop now");
      return;
    }
    hasStopped = true;
    board.enter("stopping", false);
    stop.run();
    send(exchange, 200, "stopping");
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    send(exchange, status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    if (isHead(exchange)) {
      // The JDK logs a warning when the length of a HEAD response is passed as an argument.
      exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
      exchange.sendResponseHeaders(status, NO_BODY);
      return;
    }
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  private static boolean isHead(HttpExchange exchange) {
    return exchange.getRequestMethod().equals("HEAD");
  }
}
