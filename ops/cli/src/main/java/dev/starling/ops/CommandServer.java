package dev.starling.ops;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.starling.data.text.Pipes;
import dev.starling.ops.launch.ParentWatch;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import picocli.CommandLine;

/**
 * Runs the {@code predict} and {@code evaluate} commands of a Python script one after another, so
 * that only the first waits for a JVM to start. Each command reads its model and its data anew.
 *
 * <p>A request is a line with the command's words as a JSON array. The command prints as usual, and
 * its standard error ends with a NUL, the exit code and a line end.
 */
final class CommandServer {
  /** The first argument. The path of the requests' pipe and the script's process id follow. */
  static final String NAME = "serve-script";

  private CommandServer() {}

  /** Serves until the pipe closes or the script ends, which halts the JVM even within a command. */
  static void serve(String[] args, Console console, Interruption interruption)
      throws IOException, InterruptedException {
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    ParentWatch.start(new FileInputStream(args[1]), requests::add, interruption);
    ParentWatch.start(Long.parseLong(args[2]), interruption);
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
      console.result().flush();
      console.people().println("\0" + code);
    }
  }
}
