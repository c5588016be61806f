package dev.starling.site;

import dev.starling.data.DataSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteData;
import dev.starling.federation.Benefit;
import dev.starling.federation.PersonalModel;
import dev.starling.federation.SiteHoldOut;
import dev.starling.federation.SiteTraining;
import dev.starling.run.PrivacySettings;
import java.util.List;
import java.util.Optional;

/**
 * Gives a site its personal model and exports the shared one, after a run has ended. The submitter
 * has its results by then, and the site is free for the next run. The step reads the tables anew
 * and without the protections of a run, because its model never leaves the site. A site that stops
 * during the step repeats it at its next start. Stateless.
 */
final class PersonalStep {
  private PersonalStep() {}

  /**
   * Takes the step on the site's worker, if it is due, and then writes the run's page. A fault
   * costs only the personal model.
   *
   * @param localOnly the run's baseline; empty to train it here
   */
  static void start(Site site, RunFiles files, Optional<float[]> localOnly) {
    site.worker()
        .run(
            () -> {
              Optional<SavedRun> due = files.state().filter(PersonalStep::isDue);
              try {
                due.ifPresent(saved -> take(site, files, saved, localOnly));
              } finally {
                ReportPageStep.take(site, files, localOnly, due.isPresent());
              }
              return true;
            },
            done -> {},
            fault ->
                site.log()
                    .error(
                        "run {}: no personal model: {}; the site tries again at its next start",
                        files.runId(),
                        fault.toString()));
  }

  private static boolean isDue(SavedRun saved) {
    return saved.end() == SavedRun.End.FINISHED
        && saved.report().benefit().stream().anyMatch(benefit -> benefit.choice().isEmpty());
  }

  private static void take(Site site, RunFiles files, SavedRun saved, Optional<float[]> localOnly) {
    RunFiles.Header header = files.header().orElseThrow();
    // The run's split, and so its baseline, fit only the tables that the run has read.
    boolean isDataSame = !saved.isDataChanged() && site.disk().dataHash().equals(saved.dataHash());
    SiteTraining training = training(site, header, saved, isDataSame);
    float[] shared = saved.result().theta();
    float[] alone =
        localOnly.filter(any -> isDataSame).orElseGet(() -> training.localOnly(saved.progress()));
    PersonalModel personal = training.personal(shared, alone, saved.progress());
    Benefit known = saved.report().benefit().get(0);
    Benefit benefit =
        training.completed(known, shared, alone, personal, header.request().start().length > 0);
    SavedRun last = saved.withReport(saved.report().withBenefit(List.of(benefit)));
    // The state comes last, so a crash repeats all; whoever waits for the model finds its report.
    files.writeReport(header, last);
    files.exportShared(training.model(), saved.result());
    DataSchema own = training.model().data().withMapping(site.disk().tables().mapping().columns());
    files.writePersonal(training.model().withData(own), personal.theta());
    files.save(last);
    if (!known.verdict().isPresent()) {
      RunEnding.logVerdict(site, files.runId(), benefit.verdict());
    }
    site.log()
        .info(
            "run {}: the personal model in runs/{}/personal is the {} model{}{}",
            files.runId(),
            files.runId(),
            personal.kind().label(),
            personal.kind() == PersonalModel.Kind.SHARED
                ? ""
                : ", which beat the shared one on the site's validation rows",
            last.report().privacy().isPrivate() ? "; " + Benefit.NOT_PRIVATE : "");
  }

  /** Holds out the run's own validation rows, on which the shared model has not trained. */
  private static SiteTraining training(
      Site site, RunFiles.Header header, SavedRun saved, boolean isDataSame) {
    SiteData data =
        site.disk()
            .tables()
            .read(
                SchemaJson.read(header.request().schema()),
                SiteRules.columns(site, header.request()));
    return new SiteTraining(
        header.describe().withPrivacy(PrivacySettings.OFF),
        header.describeModel(site.version()),
        data.train(),
        new SiteHoldOut(
            isDataSame ? Math.max(0, data.train().size() - saved.report().trainRows()) : 0,
            site.policy().minCount(),
            saved.splitSeed(),
            saved.reading(),
            data),
        site.seeds(),
        Optional.empty());
  }
}
