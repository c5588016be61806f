package dev.starling.ops.command;

import dev.starling.cluster.tls.Token;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling token}: prints or replaces the user's token. */
@Command(
    name = "token",
    header = "Prints the token that admits to your clusters and groups.",
    description = {
      "",
      "Processes without certificates accept only peers with the same token. It is the value of"
          + " STARLING_TOKEN, or else the content of the file that STARLING_TOKEN_FILE names, or"
          + " else your own, which is made on first use: starling/token in $XDG_CONFIG_HOME or"
          + " ~/.config.",
      ""
    },
    footer = {"", "Examples:", "  starling token", "  starling token --new"})
public final class TokenCommand extends BaseCommand implements Runnable {
  @Option(
      names = "--new",
      description =
          "Replaces your own token. Running nodes keep the former one until they are restarted.")
  private boolean replaces;

  @Override
  public void run() {
    Map<String, String> environment = System.getenv();
    if (replaces) {
      Path file = Token.ownFile(environment);
      if (environment.containsKey(Token.VARIABLE) || environment.containsKey(Token.FILE_VARIABLE)) {
        throw new IllegalArgumentException(
            "--new replaces the token in %s, which is not in use: unset %s and %s first"
                .formatted(file, Token.VARIABLE, Token.FILE_VARIABLE));
      }
      Token.create(file, true);
      console.note("replaced " + file + ": restart the nodes, and pass the new token on");
    }
    console.println(Token.of(environment).reveal());
  }
}
