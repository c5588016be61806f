package dev.starling.ops.bench.lan;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.function.Uncheck;

/**
 * An anonymous network namespace, held by a process that exits with this JVM, so that nothing is
 * left after a crash. Needs Linux, root and util-linux.
 */
final class NetworkNamespace implements AutoCloseable {
  /** In {@code /proc/net/dev}, a device's name is followed by eight counters of reception. */
  private static final int SENT_BYTES_FIELD = 9;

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

  /** Returns the kernel's count of the bytes that a device has sent, with packet headers. */
  long sentBytes(String device) {
    return Uncheck.get(() -> Files.readAllLines(Path.of("/proc/" + pid() + "/net/dev"))).stream()
        .map(line -> line.strip().split("[: ]+", -1))
        .filter(fields -> fields[0].equals(device))
        .mapToLong(fields -> Long.parseLong(fields[SENT_BYTES_FIELD]))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("the network namespace has no device " + device));
  }

  @Override
  public void close() {
    holder.destroy();
  }
}
