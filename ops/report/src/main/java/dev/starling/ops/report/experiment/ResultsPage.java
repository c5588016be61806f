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
      # Theory beside measurement

      ```
      starling experiment all
      ```

      This page is what that command writes to `runs/results.md`. It runs every bundled experiment in \
      virtual time, where results depend on the seeds and on nothing else. One that was stopped goes \
      on where it was.

      A cell is *measured / theory*: the mean over the runs of its row, one for each seed, beside the \
      closed form. Unmarked cells agree within 3 % or four standard errors. The others say:

      | Mark | Meaning |
      | --- | --- |
      | ≈ | theory gives the leading order only, so nothing is judged |
      | too coarse | fewer than 20 runs, or a standard error above 1 %: too few to judge |
      | not met | the measurement disagrees with theory |
      | ± | no theory; half of the 95 % interval over the seeds |
      | – / | theory alone: the row was not run |

      Staleness is in updates. Rates and times are per time unit and in time units; λ is the gossip rate \
      of one learner and n the number of learners.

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
        text.append(name.equals(names.get(names.size() - 1)) ? "" : "\n");
      }
      return Files.writeString(page, text);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + page + ": " + e.getMessage(), e);
    }
  }
}
