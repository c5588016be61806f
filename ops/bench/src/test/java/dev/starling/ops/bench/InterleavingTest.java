package dev.starling.ops.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.bench.child.Orders;
import dev.starling.ops.bench.comparison.Amount;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.Samples;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterleavingTest {
  private final List<String> calls = new ArrayList<>();

  @Test
  void shouldMeasureInTurnAndCloseAll() {
    Comparison comparison = comparison(named("a", 1), named("b", 1));

    Interleaving.run("test", comparison, new Pace(2, 1, 1, true));

    assertThat(calls).containsExactly("a", "b", "a", "b", "a", "b", "close a", "close b");
  }

  @Test
  void shouldTakeTheRatioRoundByRound() {
    // A machine that gets twice as fast after each round: figures spread, their ratio does not.
    Comparison comparison = comparison(named("a", 1, 2, 4), named("b", 2, 4, 8));

    ComparisonResult result = Interleaving.run("test", comparison, new Pace(3, 0, 1, true));

    assertThat(result.lines().get(0).figure()).isEqualTo(new Samples(1, 2, 4));
    assertThat(result.lines().get(1).ratio()).isEqualTo(new Samples(0.5, 0.5, 0.5));
  }

  @Test
  void shouldPrintTheMedianAndRangeAndEndEachCsvRowWithTheRounds() {
    ComparisonResult result =
        Interleaving.run("test", comparison(named("a", 1, 2, 9)), new Pace(3, 0, 1, true));

    assertThat(BenchTable.text(result).lines().toList().get(1)).endsWith("2 (1 to 9)");
    assertThat(BenchTable.CSV_HEAD).endsWith(",rounds\n");
    assertThat(BenchTable.csv(result, 3)).endsWith(",3\n");
  }

  @Test
  void shouldTakeTheMeanOfTheMiddleTwoForAnEvenNumber() {
    assertThat(Samples.of(4, 1, 3, 2).median()).isCloseTo(2.5, within(1e-12));
  }

  @Test
  void shouldWriteAmountsWithThreeDigits() {
    assertThat(Amount.text(0.09876)).isEqualTo("0.0988");
    assertThat(Amount.text(9_999)).isEqualTo("10 k");
    assertThat(Amount.text(1_234)).isEqualTo("1230");
    assertThat(Amount.text(20.7e6)).isEqualTo("20.7 M");
    assertThat(Amount.text(Double.NaN)).isEqualTo("–");
  }

  @Test
  void shouldBringFiguresOverFromAnotherJvmAsTheyAre() {
    Samples ratio = new Samples(0.1, Double.POSITIVE_INFINITY, Double.NaN);
    ComparisonResult.Line line =
        new ComparisonResult.Line("bare loop", Samples.of(0.1, 1e9 / 3), ratio, "");

    assertThat(Orders.decode(Orders.encode(line), ComparisonResult.Line.class)).isEqualTo(line);
  }

  private static Comparison comparison(Contender... contenders) {
    return new Comparison("case", "units/s", () -> List.of(contenders), "nothing");
  }

  private Contender named(String name, double... figures) {
    return new Contender(name) {
      private int next;

      {
        own(() -> calls.add("close " + name));
      }

      @Override
      public double measure(double seconds) {
        calls.add(name);
        return figures[next++ % figures.length];
      }
    };
  }
}
