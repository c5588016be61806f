package dev.starling.site;

import dev.starling.data.schema.SchemaJson;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteResults;
import dev.starling.policy.RunCheck;
import dev.starling.policy.RunKeys;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The files of one run in a site's directory. Thread-safe.
 *
 * <p>{@code request.json} and {@code state.json} have a key {@code format}, as the files of {@link
 * Approvals} do. A site refuses a format that it does not know, and ignores unknown keys. The state
 * has a checksum of its models, which is checked whenever the file is read. Starling 0.4 wrote
 * none, so such a state is compared with {@code model.npy}. A site whose state is damaged at a
 * restart leaves the run. If only {@code model.npy} is damaged, {@code fetch} gets the model and a
 * warning.
 *
 * <p>A site reads its tables when it enters a run, and compares their SHA-256 with the recorded one
 * after a restart and at the end.
 */
final class RunFiles {
  /** Holds the id of the run that the site has started last. */
  private static final String LATEST = "runs/.latest";

  private static final String HEADER = "request.json";
  private static final String STATE = "state.json";

  private static final String MODEL = "model.npy";
  private static final String PERSONAL = "personal";
  private static final String PAGE = "report.html";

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
  record Header(String submitter, SiteRequest request, byte[] ticket) {

    RunDescription describe() {
      return request.describe(RunKeys.ofStored(request.keys()));
    }

    ModelDescription describeModel(String version) {
      return SiteRequest.describeModel(
          version,
          describe().model(),
          SchemaJson.read(request.schema()).data(),
          request.embeddings());
    }
  }

  /** Returns the files of the run that the site has started last; empty for none. */
  static Optional<RunFiles> latest(SiteDisk disk) {
    return disk.read(LATEST)
        .map(bytes -> new RunFiles(disk, new String(bytes, StandardCharsets.UTF_8)));
  }

  String runId() {
    return runId;
  }

  /**
   * Writes the files of a new run. The site is in the run, also after a crash, once this returns.
   */
  void create(Header header, SavedRun initial) {
    RecordFiles.write(disk, path(HEADER), header);
    writeText("data.sha256", initial.dataHash());
    save(initial);
    disk.write(LATEST, runId.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the header; empty if the site has not started the run, or its files are gone. */
  Optional<Header> header() {
    return RecordFiles.read(disk, path(HEADER), Header.class);
  }

  /**
   * Returns the state; empty if there is none.
   *
   * @throws UnusableFileException if the file is malformed, or a model in it is not the saved one
   */
  Optional<SavedRun> state() {
    Optional<SavedRun> state = RecordFiles.read(disk, path(STATE), SavedRun.class);
    state.ifPresent(this::requireIntact);
    return state;
  }

  private void requireIntact(SavedRun state) {
    if (!state.modelsSha256().isEmpty()) {
      if (!state.modelsSha256().equals(state.checksum())) {
        throw UnusableFileException.damaged(
            path(STATE), "its models do not have the recorded SHA-256", null);
      }
    } else if (state.end() != SavedRun.End.NONE && !matchesModelFile(state.result())) {
      // Starling 0.4 records no checksum, but keeps a second copy of the result.
      throw UnusableFileException.damaged(
          "runs/" + runId, STATE + " and " + MODEL + " hold different models", null);
    }
  }

  /** Returns whether {@code model.npy} holds the result, or does not exist. */
  boolean matchesModelFile(FinalMix result) {
    try {
      return disk.readModel(path(MODEL))
          .map(theta -> Arrays.equals(theta, result.theta()))
          .orElse(true);
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  void save(SavedRun state) {
    RecordFiles.write(disk, path(STATE), state.withModelsSha256(state.checksum()));
  }

  /** Writes the model, if there is one, and {@code report.json}. */
  void writeResults(Header header, SavedRun state, ModelDescription model) {
    FinalMix result = state.result();
    if (result.theta().length > 0) {
      disk.writeModel(path(MODEL), result.theta());
      writeText("model.json", ModelJson.write(model));
    }
    writeReport(header, state);
  }

  /** Adds the shared model's formats for other programs, unless {@code model.npy} is damaged. */
  void exportShared(ModelDescription model, FinalMix result) {
    if (matchesModelFile(result)) {
      disk.exportModel("runs/" + runId, model);
    }
  }

  /** Writes the directory of the personal model. */
  void writePersonal(ModelDescription model, float[] theta) {
    disk.writeModelDirectory(path(PERSONAL), model, theta);
  }

  /** Returns the personal model's θ; empty if there is none. */
  Optional<float[]> personal() {
    return disk.readModel(path(PERSONAL + "/" + MODEL));
  }

  boolean hasPage() {
    return disk.read(path(PAGE)).isPresent();
  }

  void writePage(SiteResults results) {
    disk.writePage(path(PAGE), results);
  }

  void writeReport(Header header, SavedRun state) {
    FinalMix result = state.result();
    writeText(
        "report.json",
        SiteReportJson.ofSite(
            runId,
            header.submitter(),
            result.sites(),
            result.withheld(),
            state.report(),
            state.sites(),
            state.warningsAndFindings()));
  }

  private void writeText(String name, String text) {
    disk.write(path(name), text.getBytes(StandardCharsets.UTF_8));
  }

  private String path(String name) {
    return "runs/" + runId + "/" + name;
  }
}
