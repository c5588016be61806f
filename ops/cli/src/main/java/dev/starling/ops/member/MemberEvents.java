package dev.starling.ops.member;

import dev.starling.cluster.group.SharedFile;
import dev.starling.learning.external.FragmentQueue;
import dev.starling.learning.external.TensorLayout;
import dev.starling.ops.process.Failure;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Optional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the lines of JSON that tell a trainer how its node starts. */
public final class MemberEvents {
  private final PrintStream out;

  public MemberEvents(PrintStream out) {
    this.out = out;
  }

  /** Tells where everything lies in the shared file. */
  public void mapped(SharedFile file, TensorLayout layout) {
    ObjectNode json = event("mapped").put("version", SharedFile.VERSION).put("bytes", file.bytes());
    int[] offsets = Arrays.copyOf(layout.offsets(), layout.offsets().length - 1);
    Arrays.stream(offsets).forEach(json.putArray("offsets")::add);
    json.put("length", layout.shape().length());
    describe(json.putObject("inbox"), file, 0, file.model().inbox());
    describe(json.putObject("outbox"), file, 2, file.model().outbox());
    print(json);
  }

  private static void describe(ObjectNode json, SharedFile file, int region, FragmentQueue queue) {
    json.put("records", file.offsetOf(region))
        .put("values", file.offsetOf(region + 1))
        .put("slots", queue.slots())
        .put("capacity", queue.values().length());
  }

  /**
   * Tells that the trainer may start.
   *
   * @param donor the address of the peer whose model the trainer has taken
   * @param page the URL of the live page
   */
  public void joined(String address, long slot, Optional<String> donor, Optional<String> page) {
    print(
        event("joined")
            .put("address", address)
            .put("slot", slot)
            .put("adopted", donor.isPresent())
            .put("donor", donor.orElse(null))
            .put("web", page.orElse(null)));
  }

  public void error(Failure failure) {
    print(event("error").put("code", failure.code().number()).put("message", failure.line()));
  }

  private static ObjectNode event(String name) {
    return JsonNodeFactory.instance.objectNode().put("event", name);
  }

  private void print(ObjectNode json) {
    out.println(json);
    out.flush();
  }
}
