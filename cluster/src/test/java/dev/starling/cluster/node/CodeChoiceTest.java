package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.tls.TlsSettings;
import dev.starling.cluster.tls.Token;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeChoiceTest {
  @Test
  void shouldAcceptCodeWithCertificatesOrDataOnlyIfTheOwnerSaysSo(@TempDir Path folder) {
    NodeSettings plain = NodeSettings.builder("lab", "a", "127.0.0.1").tls(Token.random()).build();

    assertThat(plain.acceptsCode()).isTrue();
    assertThat(plain.withCodeChoice(Optional.of(false)).acceptsCode()).isFalse();
    for (NodeSettings guarded :
        List.of(
            plain.withData(Optional.of(folder)),
            plain.withTls(new TlsSettings(folder, folder, folder)))) {
      assertThat(guarded.acceptsCode()).isFalse();
      assertThat(guarded.withCodeChoice(Optional.of(true)).acceptsCode()).isTrue();
    }
  }
}
