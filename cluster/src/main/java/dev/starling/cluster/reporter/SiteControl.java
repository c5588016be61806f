package dev.starling.cluster.reporter;

import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.Optional;

/** The decisions that a site takes away from the coordinator. Thread-safe. */
public interface SiteControl {

  /**
   * A run that the site has admitted.
   *
   * @param secret replaces the coordinator's
   * @param releasesLosses whether validation scores may leave the site
   */
  record Admitted(RunAssembly assembly, RunSecret secret, boolean releasesLosses) {}

  /**
   * Returns why a coordinator on this site refuses a run without asking the nodes, which would drop
   * the results of their last run; empty if it does not.
   */
  Optional<String> refusal(RunDescription run);

  /**
   * Admits the run that the coordinator asks for, if a submitter has signed it and the site's
   * policy allows it. Blocks.
   *
   * @throws RuntimeException otherwise
   */
  Admitted admit(RunDescription run);

  /** Returns whether a coordinator on this site may obey a request to end the run early. */
  boolean mayEnd(String runId);

  /** Records that the site has ignored the coordinator's order to leave. */
  void refuseToLeave();

  /**
   * Mixes the final models and writes the site's results. Blocks. Only the first call for a run has
   * an effect.
   *
   * @param theta the final model of the site's learner; empty if it has none
   */
  void finish(ReporterMessage.Mix mix, float[] theta, double seconds);
}
