package dev.starling.saved;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;

/**
 * Breaks lines between the keys of a document and between the entries of its lists, and leaves each
 * entry on one: hundreds of columns are read as a table is. Stateless.
 */
final class LinePerEntry implements DefaultPrettyPrinter.Indenter {
  private static final int ENTRIES = 2;

  @Override
  public void writeIndentation(JsonGenerator json, int level) throws IOException {
    // The level is one lower before an end, which is to stand where its beginning does.
    boolean withinEntry = json.getOutputContext().getNestingDepth() > ENTRIES;
    json.writeRaw(withinEntry ? " " : "\n" + "  ".repeat(level));
  }

  @Override
  public boolean isInline() {
    return false;
  }
}
