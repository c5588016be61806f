package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.RunEvent;
import dev.starling.config.RunConfig;
import dev.starling.ops.terminal.Console;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveViewTest {
  private static final String CLEAR = "\r\u001b[K";
  private static final RunEvent.MembershipChange ARRIVED_AT_21_5 =
      new RunEvent.Arrived(new NodeArrival("d", 20, 1.5, 0, Double.NaN));

  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  @Test
  void shouldPutWhoComesAboveTheLineThatIsWrittenOver() {
    LiveView view = view(79, false);
    view.show(LiveLineTest.progress(20, 800, 0));
    said.reset();
    view.tell(ARRIVED_AT_21_5);
    view.show(LiveLineTest.progress(22, 900, 0));
    assertThat(lines().get(0))
        .isEqualTo(CLEAR + "0:22  node d has joined: it started training 1.5 s later");
    assertThat(lines().get(1)).startsWith(CLEAR + " 45 %  0:27 left");
  }

  @Test
  void shouldGiveWhoComesAPlainLineWhereThereIsNoTerminal() {
    LiveView view = view(0, false);
    view.tell(ARRIVED_AT_21_5);
    assertThat(lines()).singleElement().asString().startsWith("0:22  node d has joined");
  }

  @Test
  void shouldTellWhenItHeardOfALossThatNobodyCouldDate() {
    LiveView view = view(0, false);
    view.show(LiveLineTest.progress(65, 800, 0));
    said.reset();
    view.tell(
        new RunEvent.Departed(
            new NodeDeparture(
                "a", "lost", Double.NaN, Double.NaN, Double.NaN, Double.NaN, 4, 0, 0, 0, "")));
    assertThat(lines()).containsExactly("1:05  node a was lost; 4 learners affected");
  }

  @Test
  void shouldSayInFewLinesHowFarTheScoresAre() {
    LiveView view = view(0, false);
    for (int scored = 0; scored <= 64; scored++) {
      view.show("scored " + scored, scored / 64.0);
    }
    assertThat(lines())
        .containsExactly("scored 0", "scored 16", "scored 32", "scored 48", "scored 64");
  }

  @Test
  void shouldStayQuietWhenTold() {
    LiveView view = view(0, true);
    view.tell(ARRIVED_AT_21_5);
    assertThat(lines()).isEmpty();
  }

  private LiveView view(int width, boolean quiet) {
    PrintStream people = new PrintStream(said, true, StandardCharsets.UTF_8);
    PrintStream nobody =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    return new LiveView(
        new Console(nobody, people, width),
        RunConfig.load(Optional.empty(), List.of()).describe("run"),
        quiet,
        false);
  }

  private List<String> lines() {
    String all = said.toString(StandardCharsets.UTF_8);
    return all.isEmpty() ? List.of() : List.of(all.split("\n"));
  }
}
