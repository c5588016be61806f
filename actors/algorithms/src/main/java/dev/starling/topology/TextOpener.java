package dev.starling.topology;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;

/** Opens a user's text file in whatever encoding it has. The caller closes the reader. */
@FunctionalInterface
public interface TextOpener {

  BufferedReader open(Path file) throws IOException;
}
