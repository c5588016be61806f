package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The target is a function of the row plus Gaussian noise, so the best possible RMSE on new rows is
 * that of the noise.
 */
@Tag("compute")
class TabularQualityTest {
  private static final long SEED = 1;
  private static final double NOISE = 0.5;
  private static final int SHOPS = 30;

  /**
   * The most that the test RMSE may be, as a multiple of the best possible. With the run seeds 1 to
   * 4, tabular has 1.019 to 1.022. It has 1.10 with a weight decay of 3, and 1.35 with ten times
   * its learning rate. mlp:64 has 1.8, and linear 3.0.
   */
  private static final double MAX_RMSE_RATIO = 1.04;

  /** The same for the orders, of which the few largest make up most of the error. */
  private static final double MAX_ORDERS_RMSE_RATIO = 2;

  @TempDir Path folder;
  private final RandomStream random = RandomStream.named(SEED, "rows", 0);
  private final double[] shopEffects =
      DoubleStream.generate(random::nextGaussian).limit(SHOPS).toArray();

  @Test
  void shouldComeCloseToTheBestPossibleLossWhichALinearModelMisses() throws IOException {
    write("train.csv", 12_000);
    double best = write("test.csv", 4_000);

    assertThat(testRmse("tabular") / best).as("seed %d", SEED).isBetween(1.0, MAX_RMSE_RATIO);
    assertThat(testRmse("linear") / best).as("seed %d", SEED).isGreaterThan(2);
  }

  @Test
  void shouldFollowACostInProportionToAHeavyTailedQuantity() throws IOException {
    writeOrders("train.csv", 12_000, 2000);
    double best = writeOrders("test.csv", 6_000, 1000);

    assertThat(testRmse("tabular") / best).as("seed %d", SEED).isLessThan(MAX_ORDERS_RMSE_RATIO);
  }

  /** Writes orders with 2 % of noise, and returns the RMSE of the true function on them. */
  private double writeOrders(String name, int rows, double largest) throws IOException {
    StringBuilder text = new StringBuilder("price,quantity,cost\n");
    double squares = 0;
    for (int row = 0; row < rows; row++) {
      double price = 10 + random.nextGaussian();
      double quantity = Math.min(largest, StrictMath.exp(2 + 1.5 * random.nextGaussian()));
      double noise = 0.02 * price * quantity * random.nextGaussian();
      squares += noise * noise;
      text.append("%s,%s,%s\n".formatted(price, quantity, price * quantity + noise));
    }
    Files.writeString(folder.resolve(name), text);
    return Math.sqrt(squares / rows);
  }

  /** Writes a table, and returns the RMSE of the true function on its rows. */
  private double write(String name, int rows) throws IOException {
    StringBuilder text = new StringBuilder("wave,amount,price,shop,channel,unrelated,y\n");
    double squares = 0;
    for (int row = 0; row < rows; row++) {
      double wave = 6 * random.nextDouble() - 3;
      double logAmount = random.nextGaussian();
      double price = random.nextGaussian();
      boolean hasPrice = random.nextDouble() < 0.85;
      int shop = random.nextInt(SHOPS);
      boolean isOnline = random.nextInt(2) == 0;
      double noise = NOISE * random.nextGaussian();
      // A missing price has an effect of its own, which the median price does not have.
      double ofPrice = hasPrice ? (isOnline ? price : -price) : 1.5;
      double y =
          StrictMath.sin(3 * wave) + Math.abs(logAmount) + shopEffects[shop] + ofPrice + noise;
      squares += noise * noise;
      text.append(
          "%s,%s,%s,s%d,%s,%s,%s\n"
              .formatted(
                  wave,
                  StrictMath.exp(logAmount),
                  hasPrice ? price : "",
                  shop,
                  isOnline ? "online" : "store",
                  random.nextGaussian(),
                  y));
    }
    Files.writeString(folder.resolve(name), text);
    return Math.sqrt(squares / rows);
  }

  private double testRmse(String model) {
    Path run = folder.resolve(model);
    Capture done =
        Capture.of(
            "simulate",
            "--data",
            folder.resolve("train.csv").toString(),
            "--test",
            folder.resolve("test.csv").toString(),
            "--model",
            model,
            "--seed",
            "" + SEED,
            "--no-baselines",
            "--set",
            "output.report=false",
            "--out",
            run.toString());
    assertThat(done.exit()).as(done.err()).isEqualTo(ExitCode.OK);

    return RunDirectory.open(run).readSummary().rmse().median();
  }
}
