package dev.starling.ops.training;

import dev.starling.config.DerivedValue;
import dev.starling.ops.terminal.Console;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints the result of {@code --dry-run}. Stateless. */
public final class DryRun {
  private DryRun() {}

  /** Prints each value with its reason on standard output, as a line of text or in JSON. */
  public static void print(List<DerivedValue> values, boolean isJson, Console console) {
    if (isJson) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      ArrayNode list = json.putArray("derived");
      values.forEach(each ->
          list.addObject()
              .put("key", each.key())
              .put("value", each.value())
              .put("reason", each.reason()));
      console.println(json.toPrettyString());
    } else {
      values.forEach(each ->
          console
              .result()
              .printf("%-33s # %s%n", each.key() + " = " + each.value(), each.reason()));
    }
    console.result().flush();
  }
}
