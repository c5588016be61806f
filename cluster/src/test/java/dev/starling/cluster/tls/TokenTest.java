package dev.starling.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.joining.JoinProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenTest {
  @TempDir Path home;

  @Test
  void thoseWhoAskAtOnceGetOneTokenInAPrivateFile() throws Exception {
    int threads = 8;
    CyclicBarrier start = new CyclicBarrier(threads);
    Callable<String> ask =
        () -> {
          start.await();
          return Token.of(Map.of("HOME", home.toString())).reveal();
        };
    Set<String> tokens = new HashSet<>();
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    for (Future<String> token : pool.invokeAll(Collections.nCopies(threads, ask))) {
      tokens.add(token.get());
    }
    pool.shutdown();

    Path file = home.resolve(".config/starling/token");
    assertThat(tokens).containsExactly(Files.readString(file).strip());
    assertThat(tokens.iterator().next()).matches("[0-9a-f]{32}");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(file.getParent().toFile().list()).containsExactly("token");
  }

  @Test
  void aVariableOrAFileOverridesTheOwnTokenAndLeavesItAlone() throws IOException {
    String config = home.toString();
    String own = Token.of(Map.of("XDG_CONFIG_HOME", config)).reveal();
    String shared = Token.random().reveal();
    String file = Files.writeString(home.resolve("shared"), shared + "\r\n").toString();

    assertThat(Token.of(Map.of("XDG_CONFIG_HOME", config, Token.VARIABLE, shared)).reveal())
        .isEqualTo(shared);
    assertThat(Token.of(Map.of("XDG_CONFIG_HOME", config, Token.FILE_VARIABLE, file)).reveal())
        .isEqualTo(shared);
    assertThat(Token.of(Map.of("XDG_CONFIG_HOME", config)).reveal()).isEqualTo(own);
  }

  @Test
  void theOwnTokenIsNeverInTheWorkingDirectory() {
    for (String relative : List.of("", "?", "home")) {
      assertThat(Token.ownFile(Map.of("HOME", relative, "XDG_CONFIG_HOME", relative)))
          .isEqualTo(Path.of(System.getProperty("user.home"), ".config/starling/token"));
    }
  }

  @Test
  void aMalformedTokenIsRefusedWithoutBeingQuoted() {
    String token = Token.random().reveal();
    for (String text : List.of("", "secret", token.substring(1), token + "0", "g".repeat(32))) {
      assertThatThrownBy(() -> Token.of(Map.of(Token.VARIABLE, text)))
          .isInstanceOf(NodeException.class)
          .hasMessage(
              "STARLING_TOKEN must hold a token of 32 hexadecimal digits, as 'starling token'"
                  + " prints it");
    }
    assertThatThrownBy(() -> Token.of(Map.of(Token.FILE_VARIABLE, home + "/absent")))
        .hasMessageStartingWith("cannot read the token in '" + home + "/absent'");
  }

  @Test
  void onlyAHolderOfTheSameTokenCompletesAHandshake() {
    Token token = Token.random();
    ActorSystem<Void> system =
        AkkaSettings.start(
            Behaviors.empty(),
            "lab",
            AkkaSettings.ofClient("127.0.0.1", 0, ConfigFactory.empty()),
            token);
    try {
      HostPort node = new HostPort("127.0.0.1", system.address().getPort().orElseThrow());

      assertThat(JoinProbe.require(node, Token.parse(token.reveal(), "a copy"), 30_000))
          .isEqualTo(node);
      assertThatThrownBy(() -> JoinProbe.require(node, Token.random(), 30_000))
          .hasMessageContainingAll("has another token", "starling token", "STARLING_TOKEN");
      assertThat(system.settings().config().root().render() + token).doesNotContain(token.reveal());
    } finally {
      AkkaSettings.terminate(system, 30);
    }
  }
}
