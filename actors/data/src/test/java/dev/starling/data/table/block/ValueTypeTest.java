package dev.starling.data.table.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValueTypeTest {
  @Test
  void shouldGiveFloatsOfEveryExponentTheValueOfTheirShortestDecimal() {
    IntStream powersOfTwo = IntStream.range(0, 512).map(signAndExponent -> signAndExponent << 23);
    assertThat(
            IntStream.concat(powersOfTwo, IntStream.range(0, 200_000).map(i -> i * 0x9E3779B9))
                .mapToObj(Float::intBitsToFloat)
                .filter(Float::isFinite)
                .filter(value ->
                    ValueType.bitsOf(value)
                        != Double.doubleToRawLongBits(
                            Double.parseDouble(Float.toString(value.floatValue())))))
        .isEmpty();
  }
}
