package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users with home directories of their own meet one node. */
@Tag("system")
@Tag("concurrent")
class TokenEndToEndTest {
  /** The owner's node has a terminal, and the guest's has a log. */
  private static final String SCRIPT =
      """
      as() { HOME=$PWD/$1 XDG_CONFIG_HOME= "${@:2}"; }
      await() { until grep -q "$1" "$2"; do sleep 0.1; done; }
      mount -t tmpfs tmpfs /dev/shm
      ip address add 10.0.0.1/24 dev lo
      STARLING_JAVA_OPTS=-Dstarling.terminal.width=80 as owner starling node --bind 10.0.0.1 --lanes 1 >terminal 2>&1 &
      as guest starling token >guest.token
      await 'submit a run' terminal
      as guest bash -c "$(sed -n 's/.*add nodes with: //p' terminal) --port 25600 --lanes 1" >guest.log 2>&1 &
      as stranger starling stop --cluster 10.0.0.1 --all-nodes >stranger.log 2>&1 || echo "exit $?" >>stranger.log
      await 'refused a peer' terminal
      await 'submit a run' guest.log
      cp owner/.config/starling/token former.token
      as owner starling token --new >new.token
      """;

  @TempDir private Path folder;

  @Test
  void thePrintedCommandJoinsAndAStrangerIsRefusedAtBothEnds() throws Exception {
    new ManualShell(folder).runIsolated(SCRIPT);

    String token = Files.readString(folder.resolve("former.token")).strip();
    assertThat(folder.resolve("terminal"))
        .content()
        .contains(
            "submit a run with: STARLING_TOKEN=" + token + " starling train --cluster 10.0.0.1",
            "refused a peer that has another token");
    assertThat(folder.resolve("guest.log"))
        .content()
        .contains("control 10.0.0.1:25600/tcp", "'starling token' prints")
        .doesNotContain(token);
    assertThat(folder.resolve("guest/.config/starling/token"))
        .hasSameTextualContentAs(folder.resolve("guest.token"));
    assertThat(folder.resolve("stranger.log"))
        .content()
        .contains("has another token", "set STARLING_TOKEN", "exit 4");
    assertThat(folder.resolve("owner/.config/starling/token"))
        .hasSameTextualContentAs(folder.resolve("new.token"))
        .content()
        .doesNotContain(token);
  }
}
