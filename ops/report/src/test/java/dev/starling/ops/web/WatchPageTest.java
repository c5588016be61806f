package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.rundir.SplitTable;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page as people have it: in a real browser, which is skipped where there is none. */
@Tag("system")
class WatchPageTest {
  private static final String MARKUP = "<img src=x onerror=\"document.title='mark'\">";
  private static final String TITLE = "document.querySelector('#title').textContent";

  private final AtomicInteger stopped = new AtomicInteger();
  private final RunBoard board =
      new RunBoard(
          new RunFacts(
              "a-run",
              2,
              List.of(MARKUP),
              100,
              false,
              0,
              new SplitTable("iid", List.of(MARKUP, "fir"), new int[][] {{3, 0}, {1, 4}})));

  @Test
  void shouldShowARunInABrowserAsItGoesOn(@TempDir Path profile) throws Exception {
    Optional<Browser> found = Browser.start(profile);
    assumeTrue(found.isPresent(), "needs chromium and chromedriver on the path");
    try (Browser browser = found.get();
        WatchServer server =
            WatchServer.start(
                InetSocketAddress.createUnresolved("127.0.0.1", 0),
                board,
                stopped::incrementAndGet)) {
      board.enter("training", true);
      board.add(row(1, 20));
      board.add(row(2, 40));
      browser.open(server.url());
      browser.await(TITLE + " === 'a-run'");
      browser.await("document.querySelectorAll('.chart canvas').length > 1");

      board.add(row(3, 61));
      board.add(
          new ClusterStatus(
              List.of(lost(MARKUP), lost("n2")),
              List.of(),
              "",
              "",
              0,
              1,
              List.of(),
              List.of(),
              List.of(),
              "",
              List.of(),
              false,
              List.of(),
              List.of()));
      browser.await("document.querySelector('#phase').textContent.includes('61 % done')");
      browser.await("document.querySelectorAll('.node.unwell').length === 2");
      browser.reload();
      browser.await("document.querySelector('#phase').textContent.includes('61 % done')");
      browser.await("document.querySelectorAll('#split li').length === 2");
      assertThat(browser.read("document.querySelectorAll('main img').length").asInt())
          .as("names of data, classes and nodes are text")
          .isZero();
      assertThat(browser.read("document.querySelector('#split li').textContent").asString())
          .isEqualTo(MARKUP);

      String paper = "getComputedStyle(document.body).backgroundColor";
      String light = browser.read(paper).asString();
      browser.narrow(390);
      browser.darken();
      browser.await(paper + " !== '" + light + "'");
      browser.await("document.documentElement.scrollWidth <= 390");

      browser.read("document.querySelector('#stop').click()");
      browser.await("document.querySelector('#phase').textContent === 'stopping'");
      assertThat(stopped).hasValue(1);
      server.close();
      browser.await("document.querySelector('#phase').textContent.includes('has exited')");
    }
  }

  private static NodeStatus lost(String name) {
    return new NodeStatus(name, "host:1", false, "RUNNING", 7, List.of());
  }

  private static MetricsRow row(double seconds, long updates) {
    return MetricsRow.at(seconds, (double) updates)
        .with(MetricsColumn.UPDATES_MIN, updates)
        .with(MetricsColumn.UPDATES_MAX, updates)
        .with(MetricsColumn.ACCURACY_MIN, 0.5)
        .with(MetricsColumn.ACCURACY_MEDIAN, 0.6)
        .with(MetricsColumn.ACCURACY_MAX, 0.7)
        .with(MetricsColumn.LOSS_MIN, 0.1)
        .with(MetricsColumn.LOSS_MEDIAN, 0.2)
        .with(MetricsColumn.LOSS_MAX, 0.3);
  }
}
