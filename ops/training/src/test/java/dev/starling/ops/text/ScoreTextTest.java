package dev.starling.ops.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ModelScore;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScoreTextTest {

  @Test
  void shouldHoldAnAccuracyAgainstTheLargestClass() {
    ClassesSummary classes =
        new ClassesSummary(
            "運動靴",
            0.75,
            0.8333,
            List.of(
                new ClassScore("運動靴", 3, 2.0 / 3, 1.0),
                new ClassScore(
                    "a name that is much longer than what the table has room for", 1, 1.0, 0.5),
                new ClassScore("%s\n\u001b[31m", 0, null, null)));
    ModelScore score = new ModelScore(4, 0.5, 0.75, null, null, classes);

    assertThat(ScoreText.details(score, Target.ofClasses("", List.of("a", "b", "c"))))
        .isEqualTo(
            """
                        majority-class baseline (always predict 運動靴): 75.0 %
            balanced    83.3 %  balanced accuracy of this model (mean recall per class)
                        class                             samples   recall  precision
                        運動靴                                  3   66.7 %    100.0 %
                        a name that is much longer than…        1  100.0 %     50.0 %
                        %s��[31m                                0        –          –
            """);
  }

  @Test
  void shouldTellTheErrorOfNumbersInTheirUnit() {
    Target price = Target.ofNumber("price in €", new Scale(100, 20));

    assertThat(ScoreText.details(new ModelScore(4, 0.0416, null, 5.7735, 0.875, null), price))
        .isEqualTo(
            """
            rmse        5.77  in units of price in €
            R²          0.875  1 is perfect, 0 no better than predicting the mean
            """);
    assertThat(ScoreText.details(new ModelScore(4, null, null, null, null, null), price)).isEmpty();
  }

  @Test
  void shouldShowOfManyClassesThoseThatAreToldWorst() {
    List<ClassScore> rows =
        IntStream.range(0, 100).mapToObj(i -> new ClassScore("k" + i, 1, i / 100.0, 1.0)).toList();
    ModelScore score =
        new ModelScore(100, 0.5, 0.5, null, null, new ClassesSummary("k0", 0.01, 0.5, rows));

    assertThat(ScoreText.details(score, Target.ofClasses("", List.of("a", "b"))))
        .contains("k19 ", "showing 20 of 100 classes, those with the lowest recall")
        .doesNotContain("k20 ");
  }
}
