package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FashionMnistTest {
  private static final Path INSTALLED = Path.of("/usr/share/datasets/fashion-mnist");

  @Test
  void shouldSayInOneLineHowToGetIt(@TempDir Path empty) {
    assertThatThrownBy(() -> FashionMnist.open(List.of(empty), 7, true))
        .isInstanceOf(DataException.class)
        .hasMessage(
            "Fashion-MNIST is not installed: run 'apt-get install dataset-fashion-mnist', or name"
                + " the folder of its four files with idx:DIR (looked in "
                + empty
                + ")");
  }

  @Test
  void shouldTakeTheFirstPlaceThatHoldsIt(@TempDir Path empty) {
    assumeThat(INSTALLED).as("needs dataset-fashion-mnist").isDirectory();

    DataSplit split = FashionMnist.open(List.of(empty, INSTALLED), 7, true);

    assertThat(split.train().size()).isEqualTo(54_000);
    assertThat(split.validation().size()).isEqualTo(6_000);
    assertThat(split.test().size()).isEqualTo(10_000);
    assertThat(split.test().features()).isEqualTo(784);
  }

  @Test
  void shouldNameTheClassesOfItsSmallTwinToo() {
    DataSchema schema = DataSources.open(FashionMini.NAME, 7).schema();

    assertThat(schema.target().classes())
        .hasSize(FashionMnist.CLASSES)
        .startsWith("T-shirt/top", "Trouser")
        .endsWith("Bag", "Ankle boot");
    assertThat(schema.features()).isEqualTo(196);
  }
}
