package dev.starling.ops.command;

import dev.starling.ops.predict.OutputFile;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.lang3.exception.ExceptionUtils;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base of all subcommands. Holds the console, the Ctrl-C state and the command definition. */
public abstract class BaseCommand {
  Console console;
  Interruption interruption;
  @Spec CommandSpec spec;

  /** Connects the command to its process; must be called before it runs. */
  public final BaseCommand attach(Console output, Interruption ctrlC) {
    console = output;
    interruption = ctrlC;
    return this;
  }

  /** Reports on standard output what the command has done. */
  final void say(String line) {
    console.println("starling: " + line);
  }

  /** Claims and writes a file, and creates its directory if necessary. */
  void writeFile(Path file, byte[] bytes) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      OutputFile.write(file, interruption, out -> out.write(bytes));
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot write " + file + ": " + ExceptionUtils.getRootCause(fault).getMessage(), fault);
    }
  }
}
