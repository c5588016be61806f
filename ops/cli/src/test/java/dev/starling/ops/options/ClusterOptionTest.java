package dev.starling.ops.options;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ClusterOptionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--cluster n1",
        "--cluster n1 --cluster-name lab --tls alice",
        "--cluster n1 --tls-key a.key --tls-certificate a.pem --tls-authority ca.pem"
      })
  void aSuggestedCommandReachesTheClusterAsThisOneDid(String options) {
    assertThat(CommandLine.populateCommand(new ClusterOption(), options.split(" ", -1)).text())
        .isEqualTo(options);
  }
}
