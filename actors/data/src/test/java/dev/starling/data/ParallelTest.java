package dev.starling.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelTest {
  @Test
  void shouldDeliverTheResultsOfNestedCallsInOrder() {
    List<Integer> sums = new ArrayList<>();
    Parallel.<Integer>inOrder(
        5,
        tasks ->
            IntStream.range(0, 100)
                .forEach(count ->
                    tasks.accept(() -> {
                      AtomicInteger calls = new AtomicInteger();
                      Parallel.forEach(count, any -> calls.incrementAndGet());
                      return calls.get();
                    })),
        sums::add);

    assertThat(sums).isEqualTo(IntStream.range(0, 100).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void shouldReportTheFirstErrorWithoutShowingItToTheSource(int ahead) {
    Parallel.Source<Integer> source =
        tasks -> {
          try {
            tasks.accept(() -> {
              throw new DataException("first");
            });
          } catch (DataException seen) {
            throw new DataException("wrapped", seen);
          }
          throw new DataException("second");
        };

    assertThatThrownBy(() -> Parallel.inOrder(ahead, source, any -> {})).hasMessage("first");
  }
}
