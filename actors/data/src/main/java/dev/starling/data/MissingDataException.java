package dev.starling.data;

import java.nio.file.Path;

/** A data file does not exist. */
public final class MissingDataException extends DataException {
  private static final long serialVersionUID = 1L;

  public MissingDataException(Path file) {
    super(file + " does not exist");
    ShareableText.attach(
        this,
        "the file does not exist on this node: submit with --send-data, or copy it there (a node started with --data DIR also looks for data files in DIR)");
  }
}
