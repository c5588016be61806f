package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSplit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validation and test sets that lie in files of their own. */
class OtherPartsTest {
  @TempDir Path folder;
  private Path all;

  @BeforeEach
  void writeAll() throws IOException {
    all = Files.writeString(folder.resolve("all.csv"), "a,b,y\n" + "1,x,yes\n3,z,no\n".repeat(10));
  }

  @Test
  void shouldTrainOnEverythingWhenBothComeFromElsewhere() throws IOException {
    Files.writeString(folder.resolve("v.csv"), "y,b,a\nno,x,5\n");
    Files.writeString(folder.resolve("t.csv"), "a,b,y\n2,w,yes\n2,,no\n");

    DataSplit data = DataSources.open(all + "?validation=v.csv&test=" + folder.resolve("t.csv"), 7);

    assertThat(data.train().size()).isEqualTo(20);
    assertThat(data.validation().size()).isEqualTo(1);
    assertThat(data.test().size()).isEqualTo(2);
    // By the mean 2 and the deviation 1 of the file that trains.
    assertThat(data.validation().featureArray()[0]).isEqualTo(3);
    assertThat(data.validation().target(0)).isZero();
  }

  @Test
  void shouldHoldOutThePartThatIsNotNamed() throws IOException {
    Files.writeString(folder.resolve("t.csv"), "a,b,y\n2,x,yes\n");

    DataSplit data = DataSources.open(all + "?test=t.csv", 7);

    assertThat(data.train().size()).isEqualTo(18);
    assertThat(data.validation().size()).isEqualTo(2);
    assertThat(data.test().size()).isEqualTo(1);
  }

  @Test
  void shouldRefuseAPartWithOtherClassesOrColumns() throws IOException {
    Files.writeString(folder.resolve("t.csv"), "a,b,y\n2,x,maybe\n");
    Files.writeString(folder.resolve("v.csv"), "a,c,y\n2,x,yes\n");

    assertThatThrownBy(() -> DataSources.open(all + "?test=t.csv", 7))
        .hasMessageEndingWith("t.csv: row 2 has the label 'maybe'; the classes are no, yes");
    assertThatThrownBy(() -> DataSources.open(all + "?validation=v.csv", 7))
        .hasMessageEndingWith(
            "v.csv has the columns a, c, y, but the model needs 'b'; row 1 was taken for the header, and the nearest names are 'a', 'c', 'y'");
    assertThatThrownBy(() -> DataSources.open(all + "?test=none.csv", 7))
        .hasMessageEndingWith("none.csv does not exist");
  }
}
