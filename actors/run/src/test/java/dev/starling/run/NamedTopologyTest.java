package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.topology.Topology;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedTopologyTest {
  @TempDir Path directory;

  @Test
  void shouldReadEdgesInAnyEncoding() throws IOException {
    String edges = "# von Jörg\n0 1\n1 2\n";

    assertPath(edges.getBytes(StandardCharsets.ISO_8859_1));
    assertPath(("\uFEFF0 1\n" + edges).getBytes(StandardCharsets.UTF_8));
    assertPath(("\uFEFF" + edges).getBytes(StandardCharsets.UTF_16LE));
  }

  private void assertPath(byte[] text) throws IOException {
    Path file = directory.resolve("path.edges");
    Files.write(file, text);

    Topology path = NamedTopology.open("edges:" + file, 3, 1);

    assertThat(path.degree(0)).isEqualTo(1);
    assertThat(path.degree(1)).isEqualTo(2);
  }

  @Test
  void shouldGuessWhatWasMeant() {
    assertThatThrownBy(() -> NamedTopology.open("toruss", 4, 1))
        .hasMessageStartingWith("there is no topology 'toruss' (did you mean torus?); choose");
    assertThatThrownBy(() -> NamedTopology.open("edges:" + directory.resolve("none"), 4, 1))
        .hasMessage(directory.resolve("none") + " does not exist");
  }
}
