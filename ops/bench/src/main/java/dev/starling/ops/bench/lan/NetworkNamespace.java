package dev.starling.ops.bench.lan;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * An anonymous network namespace, held by a process that exits with this JVM, so that nothing is
 * left after a crash. Needs Linux, root and util-linux.
 */
final class NetworkNamespace implements AutoCloseable {
  private final Process holder;

  NetworkNamespace() throws IOException {
    holder =
        new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat")
            .redirectErrorStream(true)
            .start();
    // The empty line proves that the namespace exists; before it, commands would change the host's.
    String line = holder.inputReader(StandardCharsets.UTF_8).readLine();
    if (!"".equals(line)) {
      close();
      throw new IOException(String.valueOf(line));
    }
  }

  /** Returns the process id by which {@code ip} finds the namespace. */
  long pid() {
    return holder.pid();
  }

  /** Returns a new list of the words that precede a command to run it in the namespace. */
  List<String> prefix() {
    return new ArrayList<>(List.of("nsenter", "--net", "--target", Long.toString(pid())));
  }

  /**
   * Runs a command, whose words are separated by single spaces.
   *
   * @throws IOException with the command's output if it fails
   */
  void run(String command) throws IOException {
    List<String> words = prefix();
    words.addAll(List.of(command.split(" ", -1)));
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(command + ": " + output.strip());
    }
  }

  @Override
  public void close() {
    holder.destroy();
  }
}
