package dev.starling.ops.member;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.starling.cluster.group.SharedFile;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.ops.process.Failure;
import java.io.PrintStream;
import java.util.Optional;

/** Writes the lines of JSON that tell a trainer how its node starts; see docs/formats.md. */
public final class MemberEvents {
  private final PrintStream out;

  public MemberEvents(PrintStream out) {
    this.out = out;
  }

  /** Tells where everything lies in the shared file, in bytes. */
  public void mapped(SharedFile file, TensorLayout layout) {
    ObjectNode json =
        event("mapped")
            .put("version", SharedFile.VERSION)
            .put("bytes", file.bytes())
            .put("blocks", layout.blocks())
            .put("blockLength", SharedModel.BLOCK_LENGTH)
            .put("parameters", file.parametersOffset());
    json.putArray("inboxes").add(file.inboxOffset(0)).add(file.inboxOffset(1));
    json.putArray("weights").add(file.weightsOffset(0)).add(file.weightsOffset(1));
    ArrayNode tensors = json.putArray("tensors");
    int[] offsets = layout.offsets();
    for (int i = 0; i < layout.shared().size(); i++) {
      tensors.add(file.parametersOffset() + (long) offsets[i] * Float.BYTES);
    }
    print(json);
  }

  /**
   * Tells that the trainer may start.
   *
   * @param page the URL of the live page
   */
  public void joined(String address, long slot, boolean hasAdopted, Optional<String> page) {
    print(
        event("joined")
            .put("address", address)
            .put("slot", slot)
            .put("adopted", hasAdopted)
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
