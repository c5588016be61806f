package dev.starling.ops.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.learning.external.ModelShape;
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

    assertThat(LayoutJson.read(input).layout().description())
        .containsExactly("w [2, 3] float32", "mask [17] (copied)", "b [] ab12 (frozen)");
    assertThat(input.read()).isEqualTo('x');
  }

  @Test
  void shouldPlaceCopiedTensorsAfterTheMixedOnes() throws IOException {
    LayoutJson model = LayoutJson.read(new ByteArrayInputStream(bytes(LAYOUT)));

    assertThat(model.version()).isEqualTo(2);
    assertThat(model.layout().offsets()).containsExactly(0, 16, 48);
    assertThat(model.layout().shape()).isEqualTo(new ModelShape(16, 48));
  }

  @Test
  void shouldTakeALayoutWithoutAVersionForVersion1() throws IOException {
    byte[] line = bytes("{'tensors':[{'name':'w','shape':[1]}]}");

    assertThat(LayoutJson.read(new ByteArrayInputStream(line)).version()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "\"\" | must be one line of JSON",
        "{'tensors': | is not JSON",
        "{'version':3,'tensors':[]} | version 3 of the shared file, but this node knows versions 1",
        "{'version':0,'tensors':[]} | version 0 of the shared file",
        "{'version':'2','tensors':[]} | of the shared file",
        "{'tensors':[],'copied':[{'name':'m','shape':[1]}]} | no trainable parameters",
        "{'tensors':[],'copied':'m'} | must have an array as",
        "{'tensors':[],'frozen':7} | must have an array as",
        "{'tensors':[]} | no trainable parameters",
        "{'tensors':[{'name':'w'}]} | for tensor 0",
        "{'tensors':[{'name':'w','shape':[1.5]}]} | no integer",
        "{'tensors':[{'name':'w','shape':[-1]}]} | negative size",
        "{'tensors':[{'name':'w','shape':[30000,30000]}]} | 900,000,000 parameters"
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
        assertThat(LayoutJson.read(new ByteArrayInputStream(line)).layout().shape().blocks())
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
