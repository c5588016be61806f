package dev.starling.ops.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.SystemNanoClock;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/**
 * HTTP server for the live page of one run. The static page and the Prometheus metrics are open to
 * anyone who can reach the port. The run's data, its files and the stop endpoint require the token
 * in the printed URL. Each browser has a thread that pushes the state once a second as server-sent
 * events. Thread-safe.
 */
public final class WatchServer implements AutoCloseable {
  /** Maximum number of concurrent viewers; further ones get HTTP 503. */
  static final int MAX_VIEWERS = 32;

  /**
   * A connection that neither sends nor reads for this long, as of a suspended browser, is closed.
   */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  /** Keeps stalled clients from using up the file descriptors that the run needs. */
  private static final int MAX_CONNECTIONS = 512;

  private static final int MORE_THREADS = 32;
  private static final int TOKEN_BYTES = 16;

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

  private final Map<String, Endpoint> endpoints =
      Map.of(
          "/events", new Endpoint("GET", true, this::sendEvents),
          "/metrics", new Endpoint("GET", false, this::sendMetrics),
          "/split", new Endpoint("GET", true, this::sendSplit),
          "/files", new Endpoint("GET", true, this::sendFile),
          "/stop", new Endpoint("POST", true, this::stopRun));
  private final Endpoint page = new Endpoint("GET", false, this::sendPage);
  private final Server server;
  private final ServerConnector connector;
  private final InetAddress host;
  private final RunBoard board;
  private final SharedSnapshot snapshot;
  private final Runnable stop;
  private final String token;
  private final AtomicInteger viewers = new AtomicInteger();
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile boolean hasStopped;

  /**
   * Writes a whole response and completes {@code done}. Only one that needs the token may block.
   */
  private interface Responder {
    void respond(Request request, Response response, Callback done)
        throws IOException, InterruptedException;
  }

  private record Endpoint(String method, boolean needsToken, Responder responder) {}

  private WatchServer(InetAddress host, int port, RunBoard board, Runnable stop) {
    QueuedThreadPool threads = new QueuedThreadPool(MAX_VIEWERS + MORE_THREADS, 1);
    threads.setName("web");
    threads.setDaemon(true);
    server = new Server(threads, new ScheduledExecutorScheduler("web-timeouts", true), null);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(http));
    connector.setHost(host.getHostAddress());
    connector.setPort(port);
    connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    server.addConnector(connector);
    NetworkConnectionLimit limit = new NetworkConnectionLimit(MAX_CONNECTIONS, server);
    limit.setEndPointIdleTimeout(TimeUnit.SECONDS.toMillis(1));
    server.addBean(limit);
    server.setHandler(new Router());
    this.host = host;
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
      WatchServer watch = new WatchServer(host, address.getPort(), board, stop);
      watch.connector.open();
      LifeCycle.start(watch.server);
      return watch;
    } catch (IOException fault) {
      if (fault.getCause() instanceof BindException taken) {
        throw new IllegalArgumentException(
            "--web %s:%d: %s; --web without a value picks a free local port"
                .formatted(address.getHostString(), address.getPort(), taken.getMessage()),
            taken);
      }
      throw new UncheckedIOException("--web cannot serve: " + fault.getMessage(), fault);
    }
  }

  /** Returns the page's URL with its token; with the loopback address if bound to all addresses. */
  public String url() {
    String name = host.isAnyLocalAddress() ? "127.0.0.1" : host.getHostAddress();
    return "http://%s:%d/?token=%s"
        .formatted(name.contains(":") ? "[" + name + "]" : name, connector.getLocalPort(), token);
  }

  /** Returns whether the run was stopped from the page. */
  public boolean hasStopped() {
    return hasStopped;
  }

  /** Returns whether any browser that is not suspended shows the page. */
  public boolean isWatched() {
    return viewers.get() > 0;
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
    LifeCycle.stop(server);
  }

  /** Selects the endpoint by the first segment of the path, and checks the method and the token. */
  private final class Router extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback done) {
      Endpoint endpoint = endpoints.getOrDefault(path(request).replaceFirst("(?<=.)/.*", ""), page);
      List<String> allowed =
          endpoint.method().equals("GET") ? List.of("GET", "HEAD") : List.of(endpoint.method());
      response
          .getHeaders()
          .put("Cache-Control", "no-store")
          .put("X-Content-Type-Options", "nosniff")
          .put("Referrer-Policy", "no-referrer");
      try {
        if (!allowed.contains(request.getMethod())) {
          response.getHeaders().put("Allow", String.join(", ", allowed));
          send(response, done, 405, "this endpoint only accepts " + endpoint.method());
        } else if (endpoint.needsToken() && !hasToken(request)) {
          send(
              response,
              done,
              403,
              "missing or wrong token: use the full URL that Starling printed");
        } else {
          endpoint.responder().respond(request, response, done);
        }
      } catch (IOException | InterruptedException ended) {
        // A browser that leaves is no fault to log.
        done.failed(new EofException(ended));
      }
      return true;
    }
  }

  private static String path(Request request) {
    return Objects.requireNonNullElse(request.getHttpURI().getDecodedPath(), "");
  }

  private boolean hasToken(Request request) {
    String query = request.getHttpURI().getQuery();
    byte[] right = ("token=" + token).getBytes(StandardCharsets.UTF_8);
    return query != null
        && Arrays.stream(query.split("&"))
            .anyMatch(part -> MessageDigest.isEqual(part.getBytes(StandardCharsets.UTF_8), right));
  }

  private void sendPage(Request request, Response response, Callback done) throws IOException {
    String file = PAGE.get(path(request));
    if (file == null) {
      send(response, done, 404, "there is no such page");
      return;
    }
    try (InputStream resource = WatchServer.class.getResourceAsStream(file)) {
      String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
      response
          .getHeaders()
          .put(
              "Content-Security-Policy",
              "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
                  + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
      send(response, done, 200, type + "; charset=utf-8", resource.readAllBytes());
    }
  }

  private void sendMetrics(Request request, Response response, Callback done) {
    send(response, done, 200, PrometheusText.CONTENT_TYPE, PrometheusText.of(board.reading()));
  }

  private void sendSplit(Request request, Response response, Callback done) {
    byte[] split = board.split().getBytes(StandardCharsets.UTF_8);
    send(response, done, 200, "application/json", split);
  }

  @SuppressWarnings("ReferenceEquality") // Each snapshot is a new array.
  private void sendEvents(Request request, Response response, Callback done)
      throws IOException, InterruptedException {
    response.getHeaders().put("Content-Type", "text/event-stream");
    if (request.getMethod().equals("HEAD")) {
      done.succeeded();
      return;
    }
    try {
      if (viewers.incrementAndGet() > MAX_VIEWERS) {
        send(response, done, 503, MAX_VIEWERS + " browsers are already connected to this run");
        return;
      }
      byte[] sent = null;
      do {
        byte[] next = snapshot.get();
        // Always write, if only a keep-alive: a failed write is the only sign of a disconnected
        // browser.
        Content.Sink.write(response, false, ByteBuffer.wrap(next == sent ? ALIVE : next));
        sent = next;
      } while (!closing.await(1, TimeUnit.SECONDS));
      done.succeeded();
    } finally {
      viewers.decrementAndGet();
    }
  }

  private void sendFile(Request request, Response response, Callback done) throws IOException {
    String path = path(request);
    String name = path.substring(path.lastIndexOf('/') + 1);
    WatchedFile file =
        board.files().stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    if (file == null) {
      send(response, done, 404, "there is no such file yet");
      return;
    }
    response.getHeaders().put("Content-Type", file.type());
    if (file.name().equals(WatchedFile.REPORT)) {
      response
          .getHeaders()
          .put(
              "Content-Security-Policy",
              "default-src 'none'; style-src 'unsafe-inline'; img-src data:");
    } else {
      response
          .getHeaders()
          .put("Content-Disposition", "attachment; filename=\"" + name.replace('"', '_') + "\"");
    }
    file.copyTo(Content.Sink.asOutputStream(response));
    done.succeeded();
  }

  private void stopRun(Request request, Response response, Callback done) {
    if (!board.canStop()) {
      send(response, done, 409, "there is nothing to stop now");
      return;
    }
    hasStopped = true;
    board.enter("stopping", false);
    stop.run();
    send(response, done, 200, "stopping");
  }

  private static void send(Response response, Callback done, int status, String text) {
    send(
        response, done, status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }

  private static void send(Response response, Callback done, int status, String type, byte[] body) {
    response.setStatus(status);
    response.getHeaders().put("Content-Type", type);
    response.write(true, ByteBuffer.wrap(body), done);
  }
}
