package dev.starling.ops.member;

import dev.starling.cluster.group.SharedFile;
import dev.starling.learning.external.TensorLayout;
import dev.starling.learning.external.TensorLayout.Tensor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads the line of JSON with which a trainer describes its model. */
public final class LayoutJson {
  private static final int MAX_BYTES = 16 << 20;

  private LayoutJson() {}

  /**
   * Reads the first line of {@code input}, and nothing beyond it.
   *
   * @throws IllegalArgumentException if the line is no valid layout
   */
  public static TensorLayout read(InputStream input) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = input.read(); next >= 0 && next != '\n'; next = input.read()) {
      if (line.size() == MAX_BYTES) {
        throw invalid("is longer than " + MAX_BYTES + " bytes");
      }
      line.write(next);
    }
    JsonNode root;
    try {
      root = new ObjectMapper().readTree(line.toByteArray());
    } catch (JacksonException malformed) {
      throw invalid("is not JSON: " + malformed.getOriginalMessage());
    }
    if (!root.path("tensors").isArray()) {
      throw invalid("must be one line of JSON with the array \"tensors\"");
    }
    JsonNode version = root.path("version");
    if (!version.isInt() || version.intValue() != SharedFile.VERSION) {
      throw invalid(
          "must have \"version\": %d, the version of the shared file that this node writes: install the node that came with the client"
              .formatted(SharedFile.VERSION));
    }
    return new TensorLayout(
        tensors(root, "tensors"), tensors(root, "copied"), tensors(root, "frozen"));
  }

  private static List<Tensor> tensors(JsonNode root, String key) {
    JsonNode array = root.path(key);
    if (root.hasNonNull(key) && !array.isArray()) {
      throw invalid("must have an array as \"" + key + "\"");
    }
    List<Tensor> tensors = new ArrayList<>();
    for (JsonNode tensor : array) {
      if (!tensor.path("name").isString() || !tensor.path("shape").isArray()) {
        throw invalid("needs a \"name\" and a \"shape\" for tensor " + tensors.size());
      }
      String name = tensor.path("name").asString("");
      List<Long> shape = new ArrayList<>();
      for (JsonNode size : tensor.path("shape")) {
        if (!size.isIntegralNumber() || !size.canConvertToLong()) {
          throw invalid("has the size " + size + " in tensor " + name + ", which is no integer");
        }
        shape.add(size.longValue());
      }
      String details = tensor.path("type").asString("") + " " + tensor.path("hash").asString("");
      tensors.add(new Tensor(name, shape, details.strip()));
    }
    return tensors;
  }

  private static IllegalArgumentException invalid(String problem) {
    return new IllegalArgumentException("the layout on standard input " + problem);
  }
}
