package dev.starling.cluster.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ModelPart;
import dev.starling.params.ParameterVector;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultFileTest {
  @TempDir private Path folder;

  @Test
  void shouldReturnAModelInPartsAndLeaveNoFile() {
    int most = ModelPart.MAX_PARAMETERS;
    try (ResultFile file = new ResultFile(folder);
        ParameterVector full = ParameterVector.allocate(most);
        ParameterVector longer = ParameterVector.allocate(most + 1)) {
      longer.set(most, 7);
      file.addModel(0, full);
      file.addModel(3, longer);

      assertThat(file.model(0, 0).isLast()).isFalse();
      assertThat(file.model(0, most))
          .matches(part -> part.from() == most && part.values().length == 0);
      assertThat(file.model(3, most).values()).containsExactly(7);
      assertThat(file.model(1, 0).values()).isEmpty();
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldReportAFailureToWriteWithoutThrowing() {
    try (ResultFile file = new ResultFile(folder.resolve("absent"));
        ParameterVector theta = ParameterVector.allocate(2)) {
      file.addModel(0, theta);

      assertThat(file.failure()).isPresent();
      assertThat(file.model(0, 0).values()).isEmpty();
      assertThat(file.links(0).sent()).isEmpty();
    }
  }
}
