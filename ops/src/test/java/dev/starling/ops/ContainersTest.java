package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.NodePorts;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.tls.Token;
import dev.starling.ops.command.NodeCommand;
import dev.starling.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.ObjectMapper;

/** The files for Docker, Kubernetes and systemd, as far as they can be read without these. */
class ContainersTest {
  private static final Path FOLDER = Path.of("src/dist/containers");

  /** In YAML these lists are written as JSON has them. */
  private static final Pattern COMMAND =
      Pattern.compile("(?:command|args): (\\[.*?\\])", Pattern.DOTALL);

  @ParameterizedTest
  @ValueSource(strings = {"compose.yaml", "kubernetes.yaml"})
  void shouldStartNodesOfOneListAsTheCommandTakesThem(String file) throws IOException {
    List<String> lists = new ArrayList<>();
    for (String[] command : commands(Files.readString(FOLDER.resolve(file)))) {
      assertThat(command[0]).isEqualTo("node");
      // Throws where an option is unknown.
      new CommandLine(new NodeCommand())
          .setCaseInsensitiveEnumValuesAllowed(true)
          .parseArgs(Arrays.copyOfRange(command, 1, command.length));
      lists.add(command[Arrays.asList(command).indexOf("--join") + 1]);
    }
    assertThat(lists).isNotEmpty().containsOnly(lists.get(0));
    assertThat(lists.get(0).split(",")).hasSize(3);
  }

  @Test
  void shouldTakeTheArchiveOfEitherArchitectureAndInstallLibgomp() throws IOException {
    assertThat(Files.readString(FOLDER.resolve("Dockerfile")))
        .contains("ADD starling-*-linux-*.tar.gz /opt/", " libgomp1 ");
  }

  @Test
  void shouldInstallWhatAHeadlessJavaNeedsToDrawText() {
    assertThat(FOLDER.resolve("Dockerfile"))
        .content()
        .contains(" fontconfig ", " fonts-dejavu-core ", " libharfbuzz0b ");
  }

  @Test
  void shouldKeepTheServiceRunningIfAWorkerIsKilledForLackOfMemory() throws IOException {
    assertThat(Files.readAllLines(FOLDER.resolveSibling("systemd/starling.service")))
        .containsSubsequence("[Service]", "OOMPolicy=continue", "[Install]");
  }

  @Test
  void shouldRunPodsAsTheNumericUserOfTheImageUnderTheRestrictedPolicy() throws IOException {
    assertThat(Files.readString(FOLDER.resolve("Dockerfile")))
        .contains("useradd --uid 10001 ", "\nUSER 10001:10001\n");
    // The fields that kubernetes.io/docs/concepts/security/pod-security-standards requires.
    assertThat(Files.readString(FOLDER.resolve("kubernetes.yaml")))
        .contains(
            "runAsNonRoot: true",
            "runAsUser: 10001",
            "seccompProfile: {type: RuntimeDefault}",
            "allowPrivilegeEscalation: false",
            "capabilities: {drop: [ALL]}");
  }

  @Test
  void shouldGiveTheServiceACacheThatNeedsNoHomeDirectory() throws IOException {
    assertThat(Files.readAllLines(FOLDER.resolveSibling("systemd/starling.service")))
        .contains("CacheDirectory=starling", "Environment=XDG_CACHE_HOME=/var/cache");
  }

  @Test
  void shouldGiveAllNodesOneTokenWithoutHoldingIt() throws IOException {
    Path own = Token.ownFile(Map.of("HOME", "/var/lib/starling")).getParent();
    assertThat(FOLDER.resolve("compose.yaml")).content().contains("\"token:" + own + "\"");
    assertThat(FOLDER.resolve("Dockerfile")).content().containsPattern("-o starling .* " + own);
    assertThat(FOLDER.resolve("kubernetes.yaml"))
        .content()
        .containsPattern("name: " + Token.VARIABLE + "\\s+valueFrom: .secretKeyRef");
    assertThat(Files.readAllLines(FOLDER.resolveSibling("systemd/starling.service")))
        .contains("Environment=" + Token.FILE_VARIABLE + "=/etc/starling/token");
  }

  @Test
  void shouldKeepUnfetchedResultsInAVolume() {
    Path state =
        Platform.userDirectory(
            Map.of("HOME", "/var/lib/starling"), "XDG_STATE_HOME", ".local/state");
    assertThat(FOLDER.resolve("Dockerfile")).content().contains(" " + state + "\n");
    assertThat(FOLDER.resolve("compose.yaml")).content().contains("\"results:" + state + "\"");
    assertThat(FOLDER.resolve("kubernetes.yaml"))
        .content()
        .contains("{name: results, mountPath: " + state + "}")
        .containsPattern("volumeClaimTemplates:\\s+- metadata: .name: results");
  }

  @Test
  void shouldDeclareBothDefaultDataPorts() throws IOException {
    int udp = NodePorts.data(NodePorts.DEFAULT_CONTROL);
    int tcp = TcpPort.beside(udp);
    assertThat(Files.readString(FOLDER.resolve("Dockerfile"))).contains(tcp + "/tcp", udp + "/udp");
    assertThat(Files.readString(FOLDER.resolve("kubernetes.yaml")))
        .contains(" port: " + tcp + ", protocol: TCP", "containerPort: " + tcp + ", protocol: TCP")
        .contains(" port: " + udp + ", protocol: UDP", "containerPort: " + udp + ", protocol: UDP");
  }

  @Test
  void shouldLimitTheCoresOfPodsAndServeTheirPageOnLocalhostToo() throws IOException {
    String manifest = Files.readString(FOLDER.resolve("kubernetes.yaml"));
    assertThat(manifest).contains("limits: {cpu: ");
    assertThat(commands(manifest).get(0)).containsSequence("--web", "0.0.0.0:8080");
  }

  @Test
  void shouldNotRollANewBuildIntoRunningPods() throws IOException {
    assertThat(Files.readString(FOLDER.resolve("kubernetes.yaml")))
        .contains("\n  updateStrategy: {type: OnDelete}\n");
  }

  @Test
  void shouldBuildTheImageOnceAndSetTheLanesInCompose() throws IOException {
    String compose = Files.readString(FOLDER.resolve("compose.yaml"));
    assertThat(compose).containsOnlyOnce("build: .");
    assertThat(compose.substring(0, compose.indexOf("\nservices:"))).doesNotContain("build:");
    assertThat(commands(compose)).allSatisfy(command -> assertThat(command).contains("--lanes"));
  }

  private static List<String[]> commands(String yaml) throws IOException {
    List<String[]> commands = new ArrayList<>();
    for (MatchResult each : COMMAND.matcher(yaml).results().toList()) {
      commands.add(new ObjectMapper().readValue(each.group(1), String[].class));
    }
    return commands;
  }
}
