package dev.starling.ops.options;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class OptionNamesTest {

  @Test
  void shouldNameTheOptionsOfTheCommandAndNoOthers() {
    assertThat(
            OptionNames.in(
                "choose another cluster.port, or another aeron.mtu",
                new CommandLine(new Narrow()).getCommandSpec()))
        .isEqualTo("choose another --port, or another aeron.mtu");
  }

  @Test
  void shouldNameTheOptionBesideTheKeyWhereBothCanBeTyped() {
    assertThat(
            OptionNames.in(
                "cluster.tls.key = a.key does not exist; cluster.name",
                new CommandLine(new Wide()).getCommandSpec()))
        .isEqualTo("--tls-key (cluster.tls.key) = a.key does not exist; cluster.name");
  }

  @Command(name = "wide")
  static final class Wide {
    @Option(names = "--set")
    String set;

    @Option(names = "--tls-key")
    String key;

    @Option(names = "--cluster-name")
    String name;
  }

  @Command(name = "narrow")
  static final class Narrow {
    @Option(names = "--port")
    int port;
  }
}
