package dev.starling.saved;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;

/**
 * JSON indenter that puts each top-level key and each list entry on a single line of its own, so
 * that hundreds of columns read like a table. Stateless.
 */
final class LinePerEntry implements DefaultPrettyPrinter.Indenter {
  private static final int ENTRIES = 2;

  @Override
  public void writeIndentation(JsonGenerator json, int level) throws IOException {
    // Use the nesting depth: level is one lower before a closing bracket, to align it with the
    // opening one.
    boolean withinEntry = json.getOutputContext().getNestingDepth() > ENTRIES;
    json.writeRaw(withinEntry ? " " : "\n" + "  ".repeat(level));
  }

  @Override
  public boolean isInline() {
    return false;
  }
}
