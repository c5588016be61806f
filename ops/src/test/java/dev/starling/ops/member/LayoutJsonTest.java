package dev.starling.ops.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.learning.external.ModelShape;
import dev.starling.learning.external.TensorLayout;
import dev.starling.random.RandomStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutJsonTest {
  private static final String LAYOUT =
      "{'version':2,'tensors':[{'name':'w','shape':[2,3],'type':'float32'}],"
          + "'copied':[{'name':'mask','shape':[17]}],"
          + "'frozen':[{'name':'b','shape':[],'hash':'ab12'}]}";

  @Test
  void shouldReadOneLineAndLeaveTheRest() throws IOException {
    InputStream input = new ByteArrayInputStream(bytes(LAYOUT + "\nx"));

    assertThat(LayoutJson.read(input).description())
        .containsExactly("w [2, 3] float32", "mask [17] (copied)", "b [] ab12 (frozen)");
    assertThat(input.read()).isEqualTo('x');
  }

  @Test
  void shouldPlaceCopiedTensorsAfterTheMixedOnes() throws IOException {
    TensorLayout layout = LayoutJson.read(new ByteArrayInputStream(bytes(LAYOUT)));

    assertThat(layout.offsets()).containsExactly(0, 16, 48);
    assertThat(layout.shape()).isEqualTo(new ModelShape(16, 48));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "\"\" | must be one line of JSON",
        "{'tensors': | is not JSON",
        "{'version':3,'tensors':[]} | install the node that came with the client",
        "{'version':1,'tensors':[]} | install the node that came with the client",
        "{'version':'2','tensors':[]} | the version of the shared file",
        "{'tensors':[]} | the version of the shared file",
        "{'version':2,'tensors':[],'copied':[{'name':'m','shape':[1]}]} | no trainable parameters",
        "{'version':2,'tensors':[],'copied':'m'} | must have an array as",
        "{'version':2,'tensors':[],'frozen':7} | must have an array as",
        "{'version':2,'tensors':[]} | no trainable parameters",
        "{'version':2,'tensors':[{'name':'w'}]} | for tensor 0",
        "{'version':2,'tensors':[{'name':'w','shape':[1.5]}]} | no integer",
        "{'version':2,'tensors':[{'name':'w','shape':[-1]}]} | negative size",
        "{'version':2,'tensors':[{'name':'w','shape':[30000,30000]}]} | 900,000,000 parameters"
      })
  void shouldSayWhatIsWrong(String line, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LayoutJson.read(new ByteArrayInputStream(bytes(line))))
        .withMessageContaining(problem);
  }

  @Test
  void shouldAcceptOrRefuseEveryMutation() throws IOException {
    for (int seed = 0; seed < 500; seed++) {
      RandomStream random = RandomStream.named(seed, "layout", 0);
      byte[] line = bytes(LAYOUT);
      line[random.nextInt(line.length)] = (byte) random.nextInt(256);
      try {
        assertThat(LayoutJson.read(new ByteArrayInputStream(line)).shape().blocks())
            .as("seed %d", seed)
            .isPositive();
      } catch (IllegalArgumentException refused) {
        assertThat(refused).as("seed %d", seed).hasMessageMatching("(?s)(the|tensor) .*");
      }
    }
  }

  private static byte[] bytes(String line) {
    return line.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }
}
