package dev.starling.topology;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;

/** Opens text that people made, in whatever encoding; whoever opens it closes it. */
@FunctionalInterface
public interface TextOpener {

  BufferedReader open(Path file) throws IOException;
}
