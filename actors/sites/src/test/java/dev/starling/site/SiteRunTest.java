package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.policy.SitePolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Site a, in a run that a, b and c start and that d may join. */
@Tag("compute")
class SiteRunTest {
  @TempDir private Path tables;

  private VirtualFederation federation;
  private VirtualSite site;

  @BeforeEach
  void open() throws IOException {
    MemoryDisk.writeTables(tables);
    federation = new VirtualFederation(tables, 1);
    federation.submitter.selected = List.of("a", "b", "c", "d");
    site = federation.add("a", "");
    federation.start("bce", "min-steps = 1");
    federation.add("d", "min-steps = 1");
  }

  @AfterEach
  void close() {
    federation.close();
  }

  private void submit() {
    site.start();
    assertThat(federation.submitter.submit()).isTrue();
  }

  @Test
  void shouldAnswerOnlySitesThatTheRunAdmits() {
    submit();
    federation.site("d").start();
    federation.onSend =
        (sender, message) -> {
          if (message instanceof RunMessage.Heartbeat && sender.name.equals("b")) {
            for (RunMessage.Item item : RunMessage.Item.values()) {
              site.callAt(
                  0,
                  asked -> asked.onMessage("e", new RunMessage.Ask(VirtualFederation.RUN, item)));
            }
          }
        };

    federation.clock.run(15);

    assertThat(federation.submitter.outcomes).containsOnlyKeys("a", "b", "c", "d");
    assertThat(
            site.disk.audited("event", "released").stream()
                .map(entry -> entry.path("to").toString()))
        .anyMatch(receivers -> receivers.contains("\"d\""))
        .noneMatch(receivers -> receivers.contains("\"e\""));
  }

  @ParameterizedTest
  @CsvSource({"41, 0", "40, 40"})
  void shouldReleaseScoresOnlyAfterTheLeastStepsEvenIfTheOthersReleaseTheModel(
      int minSteps, int scoredRows) {
    federation.site("d").start();
    submit();
    federation.finish(20);
    site.crash();
    site.policy = SitePolicy.parse("min-steps = " + minSteps);
    site.start();

    Answer.Outcome outcome =
        (Answer.Outcome)
            federation.submitter.ask("a", new Question.GetOutcome(VirtualFederation.RUN));

    assertThat(outcome.mean().theta()).isNotEmpty();
    assertThat(outcome.report().steps()).isEqualTo(40);
    assertThat(outcome.report().together().rows()).isEqualTo(scoredRows);
    assertThat(outcome.report().alone().rows()).isEqualTo(scoredRows);
  }

  @Test
  void shouldNameTheSitesThatMayJoinLaterInTheAuditLog() {
    submit();
    federation.clock.run(1);

    assertThat(site.disk.audited("event", "accepted").get(0).path("joiners"))
        .map(JsonNode::asString)
        .contains("d")
        .doesNotContain("e");
    assertThat(site.disk.audited("what", "updates").get(0).path("to"))
        .map(JsonNode::asString)
        .containsExactly("b", "c", "d");
  }

  @Test
  void shouldFollowTheDefaultsOfTheRequestAndNotItsOwn() {
    federation.submitter.settings.remove("run.updates");
    federation.submitter.defaults = Map.of("run.updates", "17");
    federation.site("d").start();
    submit();

    federation.finish(20);

    assertThat(site.report().path("steps").asInt()).isEqualTo(17);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldEndItsRunAlthoughItsPeersSendGarbage(long seed) {
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    int[] delivered = {0};
    federation.site("d").start();
    submit();
    federation.onSend =
        (sender, message) -> {
          for (int i = 0; i < 8 && !sender.equals(site); i++) {
            if (garble(message, random) instanceof RunMessage garbage) {
              delivered[0]++;
              site.callAt(0, protocol -> protocol.onMessage(sender.name, garbage));
            }
          }
        };

    federation.finish(200);

    assertThat(delivered[0]).isGreaterThan(100);
    assertThat(site.disk.audited("event", "error")).isEmpty();
    assertThat(FinalMix.isUsable(site.model(), 3)).isTrue();
  }

  /** Returns null if the garbled bytes are no message. */
  private static Object garble(RunMessage message, Random random) {
    if (message instanceof RunMessage.Push push && random.nextBoolean()) {
      byte[] values = new byte[random.nextBoolean() ? push.values().length : random.nextInt(9000)];
      random.nextBytes(values);
      return push.with()
          .values(values)
          .offset(random.nextInt(-1, 4))
          .demand(random.nextLong())
          .integral(Double.longBitsToDouble(random.nextLong()))
          .sentBytes(random.nextLong())
          .build();
    }
    try {
      return SiteCodec.decode(SiteCodecTest.garble(SiteCodec.encode(message), random));
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }
}
