package dev.starling.ops.web;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A headless Chromium, driven by its chromedriver in the WebDriver protocol (W3C). Both are found
 * on the path. Used by one thread.
 */
final class Browser implements AutoCloseable {
  private static final Pattern STARTED = Pattern.compile("started successfully on port (\\d+)");
  private static final int TIMEOUT_MILLIS = 40_000;

  /** Without those for the background it would look for hosts outside. */
  private static final List<String> FLAGS =
      List.of(
          "--headless",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process driver;
  private final String session;

  private Browser(Process driver, int port, Path chromium, Path profile)
      throws IOException, InterruptedException {
    this.driver = driver;
    String sessions = "http://127.0.0.1:" + port + "/session";
    ObjectNode asked = JSON.createObjectNode();
    ObjectNode wanted = asked.putObject("capabilities").putObject("alwaysMatch");
    wanted.putObject("timeouts").put("script", TIMEOUT_MILLIS);
    ObjectNode options = wanted.putObject("goog:chromeOptions").put("binary", chromium.toString());
    arguments(profile).forEach(options.putArray("args")::add);
    session = sessions + "/" + send("POST", sessions, asked).get("sessionId").asString();
  }

  /** Starts one; empty where there is none on this machine. */
  static Optional<Browser> start(Path profile) throws IOException, InterruptedException {
    Optional<Path> chromium = onPath("chromium");
    Optional<Path> chromedriver = onPath("chromedriver");
    if (chromium.isEmpty() || chromedriver.isEmpty()) {
      return Optional.empty();
    }
    Process driver =
        new ProcessBuilder(chromedriver.get().toString(), "--port=0")
            .redirectErrorStream(true)
            .start();
    try {
      return Optional.of(new Browser(driver, port(driver), chromium.get(), profile));
    } catch (IOException | InterruptedException | RuntimeException | Error fault) {
      driver.destroy();
      throw fault;
    }
  }

  private static List<String> arguments(Path profile) throws IOException {
    boolean isRoot = Files.getOwner(Path.of("/proc/self")).getName().equals("root");
    List<String> all = new ArrayList<>(FLAGS);
    all.add("--user-data-dir=" + profile);
    if (isRoot) {
      // Chromium does not start as root otherwise; anybody else keeps its protection.
      all.add("--no-sandbox");
    }
    return all;
  }

  private static int port(Process driver) throws IOException {
    BufferedReader said = driver.inputReader(StandardCharsets.UTF_8);
    for (String line = said.readLine(); line != null; line = said.readLine()) {
      Matcher started = STARTED.matcher(line);
      if (started.find()) {
        return Integer.parseInt(started.group(1));
      }
    }
    throw new IOException("chromedriver ended before it listened");
  }

  private static Optional<Path> onPath(String program) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  void open(String url) throws IOException, InterruptedException {
    send("POST", session + "/url", JSON.createObjectNode().put("url", url));
  }

  void reload() throws IOException, InterruptedException {
    send("POST", session + "/refresh", JSON.createObjectNode());
  }

  /** The value of an expression in the page. */
  JsonNode read(String expression) throws IOException, InterruptedException {
    return run("/execute/sync", "return " + expression + ";");
  }

  /** Returns when an expression in the page is true. */
  void await(String expression) throws IOException, InterruptedException {
    run(
        "/execute/async",
        "const done = arguments[0]; const look = () => (%s) ? done(true) : setTimeout(look, 50); look();"
            .formatted(expression));
  }

  /** Makes the page as wide as a phone's. */
  void narrow(int pixels) throws IOException, InterruptedException {
    ObjectNode size = JSON.createObjectNode().put("width", pixels).put("height", 800);
    develop(
        "Emulation.setDeviceMetricsOverride", size.put("deviceScaleFactor", 1).put("mobile", true));
  }

  void darken() throws IOException, InterruptedException {
    ObjectNode media = JSON.createObjectNode();
    media.putArray("features").addObject().put("name", "prefers-color-scheme").put("value", "dark");
    develop("Emulation.setEmulatedMedia", media);
  }

  private void develop(String command, ObjectNode parameters)
      throws IOException, InterruptedException {
    ObjectNode asked = JSON.createObjectNode().put("cmd", command);
    asked.set("params", parameters);
    send("POST", session + "/goog/cdp/execute", asked);
  }

  private JsonNode run(String path, String script) throws IOException, InterruptedException {
    ObjectNode asked = JSON.createObjectNode().put("script", script);
    asked.set("args", JSON.createArrayNode());
    return send("POST", session + path, asked);
  }

  private JsonNode send(String method, String url, JsonNode body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .method(method, BodyPublishers.ofString(body.toString()))
            .build();
    JsonNode value =
        JSON.readTree(http.send(request, BodyHandlers.ofString()).body()).path("value");
    if (value.has("error")) {
      throw new IOException(value.path("error") + " of " + body + ": " + value.path("message"));
    }
    return value;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    try {
      send("DELETE", session, JSON.createObjectNode());
    } finally {
      driver.destroy();
      driver.waitFor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
