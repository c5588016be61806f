package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.Map;
import org.bytedeco.openblas.global.openblas;
import org.junit.jupiter.api.Test;

/** The tests' own JVM has other kernels, so a program compares the products. */
final class TiledProductsTest {
  private static final long SEED = 91;
  private static final int PRODUCTS = 300;
  private static final int MAX_SIDE = 1400;

  @Test
  void shouldGiveTheValuesOfOneCallForRandomShapes() throws Exception {
    assumeTrue(KernelSet.SKYLAKEX.missingOn(Processor.here()).isEmpty(), "platform: needs AVX-512");

    assertThat(OpenBlasTest.run(Program.class, System.getProperty("java.class.path"), Map.of()))
        .endsWith(PRODUCTS + " products are equal\n");
  }

  static final class Program {
    private Program() {}

    public static void main(String[] arguments) {
      RandomStream random = RandomStream.named(SEED, "products", 0);
      int equal = 0;
      try (ParameterVector values = ParameterVector.allocate(2 * MAX_SIDE * MAX_SIDE)) {
        for (int i = 0; i < values.length(); i++) {
          values.set(i, (float) random.nextDouble() - 0.5f);
        }
        compareSquare(values);
        for (int tries = 0; tries < 100 * PRODUCTS && equal < PRODUCTS; tries++) {
          MatrixView b = new MatrixView().wrap(values, 0, side(random), side(random));
          MatrixView c = new MatrixView().wrap(values, 0, side(random), b.columns());
          if (TiledProducts.suits(b, c)) {
            compare(values, c.rows(), b, random);
            equal++;
          }
        }
      }
      System.out.println(equal + " products are equal");
    }

    private static void compareSquare(ParameterVector values) {
      int side = 128;
      MatrixView a = new MatrixView().wrap(values, 0, side, side);
      try (ParameterVector square = ParameterVector.allocate(side * side)) {
        MatrixView c = new MatrixView().wrap(square, 0, side, side);
        Kernels.multiply(a, new MatrixView().wrap(values, 0, side, side), c);
        float[] ofTwoViews = square.toArray();

        Kernels.multiply(a, a, c);

        assertThat(square.toArray()).isEqualTo(ofTwoViews);
      }
    }

    private static int side(RandomStream random) {
      return 1 + random.nextInt(MAX_SIDE >> random.nextInt(6));
    }

    private static void compare(
        ParameterVector values, int rows, MatrixView b, RandomStream random) {
      boolean isTransposed = random.nextInt(2) == 0;
      int transA = isTransposed ? openblas.CblasTrans : openblas.CblasNoTrans;
      MatrixView a =
          new MatrixView()
              .wrap(
                  values,
                  random.nextInt(MAX_SIDE),
                  isTransposed ? b.rows() : rows,
                  isTransposed ? rows : b.rows());
      try (ParameterVector expected = ParameterVector.allocate(rows * b.columns());
          ParameterVector actual = ParameterVector.allocate(expected.length())) {
        expected.copyFrom(values.slice(1, expected.length()));
        actual.copyFrom(expected);
        openblas.cblas_sgemm(
            openblas.CblasRowMajor,
            transA,
            openblas.CblasNoTrans,
            rows,
            b.columns(),
            b.rows(),
            1,
            a.cursor(),
            a.columns(),
            b.cursor(),
            b.columns(),
            0,
            expected.cursorAt(0, expected.length()),
            b.columns());

        MatrixView c = new MatrixView().wrap(actual, 0, rows, b.columns());
        if (!isTransposed) {
          Kernels.multiply(a, b, c);
        } else {
          Kernels.multiplyTransposedLeft(a, b, c);
        }

        assertThat(Arrays.mismatch(actual.toArray(), expected.toArray()))
            .as("seed %d: A %s, transposed %s, B %s", SEED, a, isTransposed, b)
            .isEqualTo(-1);
      }
    }
  }
}
