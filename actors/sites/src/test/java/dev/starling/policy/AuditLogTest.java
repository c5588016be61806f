package dev.starling.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.starling.data.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
  @TempDir Path site;

  @Test
  void shouldWriteOneLinePerEvent() throws IOException {
    AuditLog log = open();
    log.accepted("r1", "alice", Map.of("rows", 30, "event", "forged"));
    log.released("r1", "model", List.of("north", "alice"), Map.of());
    log.refused("r\n2", "bob", new RefusedException(PolicyRule.SUBMITTERS, "no"));

    String start = "{'time':'1970-01-01T00:00:01Z',";
    assertThat(Files.readAllLines(site.resolve("audit.jsonl")))
        .map(line -> line.replace('"', '\''))
        .containsExactly(
            start + "'event':'accepted','run':'r1','rows':30,'submitter':'alice'}",
            start + "'event':'released','run':'r1','to':['north','alice'],'what':'model'}",
            start
                + "'event':'refused','run':'r\\n2','from':'bob',"
                + "'reason':'refused by rule submitters: no','rule':'submitters'}");
  }

  @Test
  void shouldRememberEndedRunsAfterARestart() {
    AuditLog before = open();
    before.accepted("left", "alice", Map.of());
    before.ended("done", "finished");

    for (AuditLog log : List.of(before, open())) {
      log.requireNotEnded("left");
      assertThatExceptionOfType(RefusedException.class)
          .isThrownBy(() -> log.requireNotEnded("done"))
          .withMessageContaining("rule replay");
    }
  }

  @Test
  void shouldContinueAfterALineThatACrashCutShort() throws IOException {
    Files.write(site.resolve("audit.jsonl"), new byte[] {'{', '"', 't', (byte) 0xc3});

    open().ended("r1", "finished");

    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> open().requireNotEnded("r1"));
  }

  @Test
  void shouldFailIfAReleaseCannotBeRecorded() throws IOException {
    AuditLog log = open();
    Files.createDirectory(site.resolve("audit.jsonl"));

    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(() -> log.released("r1", "model", List.of("alice"), Map.of()))
        .withMessageContaining("cannot write the audit log");
  }

  @Test
  void shouldHashAFileAsSha256sumDoes() throws IOException {
    // The one-block example of FIPS 180-2.
    assertThat(Digests.sha256(Files.writeString(site.resolve("train.csv"), "abc")))
        .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  }

  private AuditLog open() {
    return new AuditLog(site, () -> 1000);
  }
}
