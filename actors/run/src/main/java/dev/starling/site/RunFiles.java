package dev.starling.site;

import dev.starling.federation.SiteReportJson;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.RunCheck;
import dev.starling.policy.RunKeys;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The files of one run in a site's directory. Thread-safe. */
final class RunFiles {
  /** Holds the id of the run that the site has started last. */
  private static final String LATEST = "runs/.latest";

  private static final String HEADER = "request.json";
  private static final String STATE = "state.json";

  /** The format of the two files above. */
  private static final int FORMAT = 1;

  private final SiteDisk disk;
  private final String runId;

  RunFiles(SiteDisk disk, String runId) {
    RunCheck.requireRunId(runId);
    this.disk = disk;
    this.runId = runId;
  }

  /**
   * The part of a run that never changes.
   *
   * @param ticket the request as the submitter signed it
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Header(int format, String submitter, SiteRequest request, byte[] ticket) {
    static Header of(String submitter, SiteRequest request, byte[] ticket) {
      return new Header(FORMAT, submitter, request, ticket);
    }

    RunDescription describe() {
      return request.describe(RunKeys.admit(request.keys()));
    }
  }

  /** Returns the files of the run that the site was in when it last stopped; empty for none. */
  static Optional<RunFiles> unfinished(SiteDisk disk) {
    return disk.read(LATEST)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .filter(runId -> !disk.audit().hasEnded(runId))
        .map(runId -> new RunFiles(disk, runId));
  }

  String runId() {
    return runId;
  }

  /**
   * Writes the files of a new run. The site is in the run, also after a crash, once this returns.
   */
  void create(Header header, SavedRun initial) {
    disk.write(path(HEADER), SiteCodec.write(header));
    writeText("data.sha256", initial.dataHash());
    save(initial);
    disk.write(LATEST, runId.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the header; empty if the site has not started the run, or its files are gone. */
  Optional<Header> header() {
    return disk.read(path(HEADER)).map(json -> SiteCodec.read(json, Header.class));
  }

  Optional<SavedRun> state() {
    return disk.read(path(STATE)).map(json -> SiteCodec.read(json, SavedRun.class));
  }

  void save(SavedRun state) {
    disk.write(path(STATE), SiteCodec.write(state));
  }

  /** Writes the model, if there is one, and {@code report.json}. */
  void writeResults(Header header, SavedRun state, ModelDescription model) {
    FinalMix result = state.result();
    if (result.theta().length > 0) {
      disk.writeModel(path("model.npy"), result.theta());
      writeText("model.json", ModelJson.write(model));
    }
    writeText(
        "report.json",
        SiteReportJson.ofSite(
            runId,
            header.submitter(),
            result.sites(),
            result.withheld(),
            state.report(),
            state.sites(),
            state.warnings()));
  }

  private void writeText(String name, String text) {
    disk.write(path(name), text.getBytes(StandardCharsets.UTF_8));
  }

  private String path(String name) {
    return "runs/" + runId + "/" + name;
  }
}
