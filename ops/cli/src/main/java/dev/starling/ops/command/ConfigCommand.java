package dev.starling.ops.command;

import dev.starling.config.ConfigReference;
import dev.starling.ops.text.AlgorithmsText;
import picocli.CommandLine.Command;

/** {@code starling config}: prints every key that a configuration file or {@code --set} accepts. */
@Command(
    name = "config",
    header = "Prints every configuration key with its default and description.",
    description = {
      "",
      "The output is a valid configuration file that contains the defaults. Copy the"
          + " keys that you want to change to your own file for 'starling train --config"
          + " FILE', or set single keys with --set.",
      ""
    })
public final class ConfigCommand extends BaseCommand implements Runnable {

  @Override
  public void run() {
    console.print(ConfigReference.hocon());
    console.print(AlgorithmsText.configComments());
  }
}
