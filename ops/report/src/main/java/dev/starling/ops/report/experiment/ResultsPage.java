package dev.starling.ops.report.experiment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Concatenates the Markdown sections of several experiments into one page. Stateless. */
public final class ResultsPage {
  private static final String NAME = "results.md";

  private static final String HEAD =
      """
      # Measurements and analytical predictions

      ```
      starling experiment all
      ```

      This command runs every bundled experiment and writes this page to `runs/results.md`. \
      Experiments run in virtual time, so results depend only on the seeds. An interrupted \
      experiment resumes where it stopped.

      A cell is *measured / predicted*: the mean over seeds, and the analytical prediction. \
      Unmarked cells agree within 3 % or four standard errors.

      | Mark | Meaning |
      | --- | --- |
      | ≈ | the prediction is approximate, so agreement is not tested |
      | too coarse | inconclusive: fewer than 20 runs, or a standard error above 1 % |
      | not met | the measurement disagrees with the prediction |
      | ± | no prediction; half-width of the 95 % confidence interval over seeds |
      | (a … b) | no prediction; the same interval, clipped to the metric's range |
      | – / | prediction only: the row was not simulated |

      Staleness is in updates. Rates and times use an arbitrary time unit; λ is the gossip rate \
      per learner and n the number of learners.

      """;

  private ResultsPage() {}

  /**
   * Writes the page.
   *
   * @param directory contains one subdirectory per experiment, and receives the page
   * @param names the experiments, in page order
   * @return the path of the page
   */
  public static Path write(Path directory, List<String> names) {
    Path page = directory.resolve(NAME);
    try {
      StringBuilder text = new StringBuilder(HEAD);
      for (String name : names) {
        text.append(Files.readString(directory.resolve(name).resolve(ExperimentRun.SECTION)));
        text.append(name.equals(names.getLast()) ? "" : "\n");
      }
      return Files.writeString(page, text);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + page + ": " + e.getMessage(), e);
    }
  }
}
