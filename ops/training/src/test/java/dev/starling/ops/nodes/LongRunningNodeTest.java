package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import dev.starling.platform.Daemons;
import dev.starling.timeline.Timeline;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node ends when it is asked to. */
class LongRunningNodeTest {
  private static final long TIMEOUT_SECONDS = 90;

  private final NodesHere nodes;
  private final AtomicBoolean endedAtOnce = new AtomicBoolean();
  private final Interruption interruption = new Interruption(() -> endedAtOnce.set(true));

  LongRunningNodeTest(@TempDir Path folder) {
    nodes = new NodesHere("standing", folder);
  }

  @Test
  void shouldLeaveWhenItIsAskedInTheMomentInWhichItTellsWhereItIs() throws Exception {
    LongRunningNode node =
        new LongRunningNode(
            nodes.settings("ward-1", List.of()),
            new Console(interruptingAt("add nodes with"), silent(), 0),
            interruption,
            Timeline.NONE,
            started -> {});
    CompletableFuture<ExitCode> end =
        Daemons.supply(
            "node",
            () -> {
              try {
                return node.run();
              } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
              }
            });
    try {
      assertThat(end.copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join())
          .isEqualTo(ExitCode.OK);
      assertThat(endedAtOnce).as("the node ended without a word to the others").isFalse();
    } finally {
      interruption.request();
      end.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Brings the wish while a line with {@code words} is being said. */
  private PrintStream interruptingAt(String words) {
    return new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
      @Override
      public void print(String line) {
        if (line.contains(words)) {
          interruption.request();
        }
      }
    };
  }

  private static PrintStream silent() {
    return new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
  }
}
