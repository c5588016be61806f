package dev.starling.ops;

import dev.starling.data.text.Pipes;
import dev.starling.ops.launch.ParentWatch;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the {@code predict}, {@code evaluate} and {@code export} commands of a Python script one
 * after another, so that only the first waits for a JVM to start. Each command reads its model and
 * its data anew.
 *
 * <p>A request is a line with the command's words as a JSON array. The command's messages end with
 * a NUL, the exit code and a line end. Its result goes to a file of its own, because the JVM's logs
 * and a user's model may print to standard output.
 */
final class CommandServer {
  /**
   * The first argument. The requests' pipe, the results' file and the script's process id follow.
   */
  static final String NAME = "serve-script";

  private CommandServer() {}

  /** Serves until the pipe closes or the script ends, which halts the JVM even within a command. */
  static void serve(String[] args, PrintStream messages, Interruption interruption)
      throws IOException, InterruptedException {
    Console console =
        new Console(
            new PrintStream(new FileOutputStream(args[2], true), true, StandardCharsets.UTF_8),
            messages,
            0);
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    ParentWatch.start(new FileInputStream(args[1]), requests::add, interruption);
    ParentWatch.start(Long.parseLong(args[3]), interruption);
    JsonMapper json = new JsonMapper();
    // Building this takes longer than a small prediction. Each parse resets the options.
    CommandLine predict = Starling.commandLine(console, interruption, Set.of("predict"));
    while (!interruption.isRequested()) {
      String[] words = json.readValue(requests.take(), String[].class);
      int code =
          words[0].equals("predict")
              ? predict.execute(words)
              : Starling.run(words, console, interruption);
      Pipes.releaseAll();
      // The stream would keep its error for all later commands.
      if (console.result().checkError()) {
        throw new IOException("cannot write the result to a temporary file: is the disk full?");
      }
      messages.println("\0" + code);
    }
  }
}
