package dev.starling.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.PredictionInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowLayoutTest {
  @Test
  void shouldStoreOneValuePerCategoricalColumnAndExpandItOnRequest(@TempDir Path folder)
      throws IOException {
    List<Scale> three = Collections.nCopies(3, Scale.NONE);
    DataSchema schema =
        new DataSchema(
            List.of(
                new FeatureColumn("shop", List.of("a", "b", "c"), 0, three),
                FeatureColumn.ofNumbers("x", 7, new Scale(1, 2)),
                new FeatureColumn("town", List.of("p", "q"), 0, three, true, null)),
            Target.ofClasses("y", List.of("no", "yes")));
    Path file =
        Files.writeString(
            folder.resolve("t.csv"), "shop,x,town,y\nc,5,p,no\nunknown,,other,yes\na,-1,q,no\n");
    float[] oneHot = {0, 0, 1, 2, 1, 0, 0, 0, 0, 0, 3, 0, 0, 1, 1, 0, 0, -1, 0, 1, 0};

    DataSet data = DataSources.readAll(DataSource.parse(file.toString()), schema, warning -> {});

    assertThat(data.storedRows()).hasSize(3 * 3);
    DataSet reordered = data.subset(new int[] {2, 0, 1}).withWeights(new float[3]);
    assertThat(IntStream.range(0, 9).filter(i -> reordered.isMissing(i / 3, i % 3)))
        .containsExactly(7);
    List<Boolean> inPrediction = new ArrayList<>();
    PredictionInputs.open(SourceSpec.parse(file.toString()), schema)
        .forEachBlock(block -> inPrediction.add(block.rows().isMissing(1, 1)));
    assertThat(inPrediction).containsExactly(true);
    assertThat(data.featureArray()).containsExactly(oneHot);
    for (int i = 0; i < oneHot.length; i++) {
      assertThat(data.feature(i / 7, i % 7)).isEqualTo(oneHot[i]);
    }
    DataSet plain = new DataSet("plain", 7, 2, oneHot, new float[] {0, 1, 0});
    assertThat(DataFingerprint.of(new DataSplit(data, data, data), true))
        .isEqualTo(DataFingerprint.of(new DataSplit(plain, plain, plain), true));
  }
}
