package dev.starling.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsIdentity;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.ops.Capture;
import dev.starling.ops.Installation;
import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("concurrent")
class CertificateCommandTest {
  @TempDir Path folder;

  @Test
  void shouldSignOnlyTheNameAndRoleThatTheAuthorityStates() throws Exception {
    // Its JVMs have the C2 compiler, and so generate the keys sooner than this one.
    Installation installation = Installation.ofBuild(folder);
    installation.starling("certificate", "authority", "ca");
    Installation.Answer request =
        installation.starling(
            "certificate", "request", "north", "--name", "north", "--role", "site");
    String sign = "certificate sign @north/tls.csr --authority @ca --name north --role ";

    Capture refused = run(sign + "submitter");
    assertThat(refused.exit()).isEqualTo(ExitCode.USAGE);
    assertThat(refused.err()).contains("asks for site north, not for submitter north");
    assertThat(folder.resolve("north/tls.pem")).doesNotExist();

    Capture signed = run(sign + "site");
    assertThat(signed.exit()).isEqualTo(ExitCode.OK);
    assertThat(signed.out())
        .contains(request.text().replaceAll("(?s).*(fingerprint \\S+).*", "$1"));
    assertThat(TlsIdentity.read(TlsSettings.of(folder.resolve("north"))).subject())
        .contains(new Subject("north", Role.SITE));
  }

  @Test
  void shouldRefuseBadArgumentsBeforeItWritesAnything() {
    assertThat(run("certificate").exit()).isEqualTo(ExitCode.USAGE);
    assertThat(run("certificate authority @ca --days 0").err()).contains("--days must lie in");
    assertThat(run("certificate request @a --name a,OU=x --role site").err())
        .contains("a name must be");
    assertThat(run("certificate request @a --name a --role admin").exit())
        .isEqualTo(ExitCode.USAGE);
    assertThat(run("certificate sign @a.csr --authority @ca --name a --role site").err())
        .contains("a.csr does not exist");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldTakeADirectoryOrAllThreeTlsFiles() throws IOException {
    try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String status = "status --cluster 127.0.0.1:" + own.getLocalPort();

      assertThat(run(status + " --tls @alice").err()).contains("alice/tls.key does not exist");

      Capture partial = run(status + " --tls-key @alice.key");
      assertThat(partial.exit()).isEqualTo(ExitCode.USAGE);
      assertThat(partial.err()).contains("must be given together");
    }
  }

  /** Runs a command line in which @ stands for the test's folder. */
  private Capture run(String line) {
    return Capture.of(line.replace("@", folder + "/").split(" ", -1));
  }
}
