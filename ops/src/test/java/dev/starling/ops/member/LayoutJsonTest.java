package dev.starling.ops.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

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
      "{'tensors':[{'name':'w','shape':[2,3],'type':'float32'}],"
          + "'frozen':[{'name':'b','shape':[],'hash':'ab12'}]}";

  @Test
  void shouldReadOneLineAndLeaveTheRest() throws IOException {
    InputStream input = new ByteArrayInputStream(bytes(LAYOUT + "\nx"));

    assertThat(LayoutJson.read(input).layout().description())
        .containsExactly("w [2, 3] float32", "b [] ab12 (frozen)");
    assertThat(input.read()).isEqualTo('x');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "\"\" | must be one line of JSON",
        "{'tensors': | is not JSON",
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
