package dev.starling.run;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.check.Check;
import dev.starling.data.DataException;
import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.LoadProgress;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.drift.ColumnProfile;
import dev.starling.data.partition.OwnHeldOutSets;
import dev.starling.data.partition.Partitions;
import dev.starling.data.sample.Screening;
import dev.starling.learning.Learner;
import dev.starling.learning.LocalTask;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.learning.stage.StageLoad;
import dev.starling.learning.stage.StageNetwork;
import dev.starling.learning.stage.StagePlace;
import dev.starling.model.Batch;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.Criterion;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.ModelTraits;
import dev.starling.model.Models;
import dev.starling.model.PartitionTask;
import dev.starling.model.PersonalTask;
import dev.starling.model.PersonalTensors;
import dev.starling.model.StagedModel;
import dev.starling.model.TorchSpec;
import dev.starling.params.ParameterVector;
import dev.starling.privacy.DpSgdTask;
import dev.starling.privacy.NoiseSource;
import dev.starling.privacy.StepAccount;
import dev.starling.random.RandomStream;
import dev.starling.run.shard.LearnerRows;
import dev.starling.saved.DataPlan;
import dev.starling.saved.SavedModel;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import dev.starling.version.Origins;
import dev.starling.version.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Builds the learners of a run: opens the data, partitions them, and creates each learner on the
 * workspace of the thread that will run it. Immutable once open, and shared by all threads of a
 * node. Both hosts and the baselines get their learners here, so all start from identical bits.
 */
public final class RunAssembly {
  /** The most rows of {@link #curvePart}. */
  public static final int MAX_CURVE_SAMPLES = 1_000;

  private final RunDescription description;
  private final NodeShare share;
  private final Optional<SavedModel> from;
  private final Screening screening;
  private final DataSplit data;
  private final DataSet curvePart;
  private final DataSet selectionPart;
  private final Partitions partitions;
  private final Optional<OwnHeldOutSets> ownSets;
  private final ModelSpec model;
  private final Topology topology;
  private final Origins origins;
  private final double meanSamples;
  private final TrainingFrequencies frequencies;
  private final float[] classWeights;
  private final Optional<PrivacyPlans> privacyPlans;
  private final OptimizerSettings optimizer;
  private final UnaryOperator<LocalTask> tasks;

  private RunAssembly(RunDescription description, NodeShare share, Optional<SavedModel> from) {
    this(
        description,
        share,
        share.screening(description),
        from.map(model -> model.withKnots(share.embeddings())));
  }

  private RunAssembly(
      RunDescription description, NodeShare share, Screening screening, Optional<SavedModel> from) {
    this(
        description,
        share,
        screening,
        from,
        UnaryOperator.identity(),
        PartitionPlans.of(description, share));
  }

  private RunAssembly(
      RunDescription description,
      NodeShare share,
      Screening screening,
      Optional<SavedModel> from,
      UnaryOperator<LocalTask> tasks,
      Optional<PrivacyPlans> privacyPlans) {
    Check.argument(
        privacyPlans.isPresent() == description.privacy().isEnabled(),
        "a run has plans of DP-SGD if and only if it has a budget");
    this.privacyPlans = privacyPlans;
    this.tasks = tasks;
    this.description = description;
    this.share = share;
    this.from = from;
    this.screening = screening;
    ownSets =
        description.personal().ownSets(description, share.data(), share.partitions(), screening);
    data = share.data().withHeldOut(screening.validation(), share.data().test());
    curvePart = data.validation().sample(MAX_CURVE_SAMPLES);
    selectionPart =
        description.validatesBySteps()
            ? data.validation().sample(ValidationSpacing.MAX_ROWS)
            : curvePart;
    partitions = share.partitions();
    meanSamples = share.meanSamples();
    frequencies = new TrainingFrequencies(description, partitions);
    model =
        RunInput.MODEL
            .open(description, () -> RunModel.of(description, from))
            .withEmbeddings(share.embeddings());
    // A node that lacks the user's class says so before any learner is created.
    AlgorithmRegistry.get(description.gossip().algorithm().name());
    topology =
        RunInput.TOPOLOGY.open(
            description,
            () ->
                NamedTopology.open(
                    description.topology(), description.learners(), description.seed()));
    origins = originsOf(description);
    // Class weights must agree on all nodes, so they cannot come from node-local data.
    boolean isLocal = description.data().placement().isLocal();
    classWeights = ClassWeights.of(description, isLocal ? data.validation() : data.train());
    if (data.train().weights() != null && description.isStaged()) {
      throw new IllegalArgumentException(
          "sample weights cannot be used with run.stages, because stages exchange only targets");
    }
    optimizer = description.privacy().limit(description, meanSamples);
  }

  /**
   * Opens and partitions the data of a run. With local placement, opens only the held-out data,
   * from which no learner can be built.
   *
   * @throws RuntimeException with a one-line message if the data, the split, the model or the
   *     topology are invalid
   */
  public static RunAssembly open(RunDescription description) {
    return open(description, NodeData.NONE);
  }

  /**
   * Reads a node's own data, validates them against the run's schema, and counts the samples.
   *
   * @throws RuntimeException with a one-line message that names the node, if the data are missing
   *     or do not match
   */
  public static int countOwn(RunDescription description, NodeData node) {
    return NodeShare.countOwn(
        description, node, schemaOf(description, StartingModel.of(description, node)));
  }

  /**
   * Opens a run on one of its nodes; see {@link #open(RunDescription)}.
   *
   * @throws DataException also if the data do not match the run's fingerprint
   */
  public static RunAssembly open(RunDescription description, NodeData node) {
    return open(description, node, 1);
  }

  /**
   * Opens a run on a site's own data, on all of which any learner trains.
   *
   * @param tasks wraps the task of each learner
   * @param privacyPlans the site's DP-SGD; empty if the run has no privacy
   */
  public static RunAssembly ofSite(
      RunDescription description,
      DataSplit data,
      List<ColumnEmbedding> embeddings,
      Optional<SavedModel> from,
      UnaryOperator<LocalTask> tasks,
      Optional<PrivacyPlans> privacyPlans) {
    Partitions whole = Partitions.whole(data.train(), description.learners());
    double meanSamples = description.data().placement().meanSamples();
    NodeShare share = new NodeShare(data, whole, meanSamples, embeddings);
    return new RunAssembly(
        description, share, share.screening(description), from, tasks, privacyPlans);
  }

  /** Like {@link #open(RunDescription)}, and checks that all learners fit this machine's memory. */
  public static RunAssembly openForAllLearners(RunDescription description) {
    return open(description, NodeData.NONE, description.learners());
  }

  private static RunAssembly open(RunDescription description, NodeData node, int learnersHere) {
    Optional<RunAssembly> opened = node.opened().filter(known -> known.hasDataOf(description));
    RunAssembly assembly =
        opened.isPresent()
            ? new RunAssembly(
                description, opened.get().share, opened.get().screening, opened.get().from)
            : read(description, node);
    try (Workspace trial = RunInput.MODEL.open(description, assembly::newTrialWorkspace)) {
      assembly.sentParameters(trial); // Refuses a name in run.personal that the model lacks.
      long parametersOfLearner = assembly.parametersOfLearner(trial.model(), learnersHere);
      ModelMemory.require(
          description,
          trial.parameters(),
          parametersOfLearner,
          learnersHere,
          ModelMemory.machineBytes());
    }
    return assembly;
  }

  /**
   * Returns the parameters that this process must hold for each learner.
   *
   * @throws IllegalArgumentException if the model cannot be cut into the run's stages
   */
  private long parametersOfLearner(Model whole, int learnersHere) {
    if (!description.isStaged()) {
      return whole.parameters();
    }
    int[] cut = cutOf(whole);
    if (description.stageLayers().isEmpty() || learnersHere > 1) {
      return whole.parameters() / description.stages();
    }
    // A small node is meant to get a small stage. The coordinator checks the stage that it gets.
    long[] layers = Models.layerParameters(whole);
    return IntStream.range(0, description.stages())
        .mapToLong(stage -> Arrays.stream(layers, cut[stage], cut[stage + 1]).sum())
        .min()
        .orElseThrow();
  }

  private int[] cutOf(Model whole) {
    return Models.cut(whole, description.stages(), description.stageLayers());
  }

  private static RunAssembly read(RunDescription description, NodeData node) {
    if (description.privacy().isEnabled()) {
      PartitionPlans.requireProtectable(description);
    }
    Optional<SavedModel> from = StartingModel.of(description, node);
    Optional<DataSchema> known = schemaOf(description, from);
    NodeShare share =
        known.isPresent()
            ? NodeShare.of(description, node, known)
            : NodeShare.scaledForModel(description, node);
    String fingerprint = fingerprintOf(description, share, from);
    String expected = description.data().fingerprint();
    DataPlan plan = description.data().dataPlan();
    if (plan.columns().isPresent() && from.isEmpty() && !fits(expected, fingerprint)) {
      // A schema takes a held-out 7.0 for its category 7, which the run that fitted it did not.
      share = NodeShare.scaledForModel(description, node);
      fingerprint = fingerprintOf(description, share, from);
    }
    requireSame(expected, fingerprint, node);
    return new RunAssembly(
        description.withData(
            description.data().withFingerprint(fingerprint).withPlan(share.plan())),
        (plan.columns().isPresent() ? share.withNotes(plan.notes()) : share)
            .withEmbeddings(description, from),
        from);
  }

  private static String fingerprintOf(
      RunDescription run, NodeShare share, Optional<SavedModel> from) {
    return DataFingerprint.of(share.data(), !run.data().placement().isLocal())
        + (share.shards().isPresent()
            ? ", files %08x".formatted(share.plan().digest().hashCode())
            : "")
        + StartingModel.fingerprint(from)
        + RunInput.MODEL.open(run, () -> modelFingerprint(run.model()));
  }

  private static Optional<DataSchema> schemaOf(RunDescription run, Optional<SavedModel> from) {
    return run.data().dataPlan().schema().or(() -> from.map(model -> model.description().data()));
  }

  /** Reads the held-out data again under a plan, and so gives the run another fingerprint. */
  RunAssembly withPlan(DataPlan plan) {
    return open(description.withData(description.data().withDataPlan(plan).withFingerprint("")));
  }

  private boolean hasDataOf(RunDescription run) {
    return run.seed() == description.seed()
        && run.learners() == description.learners()
        && run.screensHeldOutRows() == description.screensHeldOutRows()
        && ModelTraits.of(run.model()) == ModelTraits.of(description.model())
        && run.privacy().equals(description.privacy())
        && run.from().equals(description.from())
        && run.data().equals(description.data());
  }

  private static String modelFingerprint(String name) {
    String fingerprint = Models.parse(name).fingerprint();
    return fingerprint.isEmpty() ? "" : ", network " + fingerprint;
  }

  private static boolean fits(String known, String read) {
    return known.isEmpty() || known.equals(read);
  }

  private static void requireSame(String known, String read, NodeData node) {
    if (!fits(known, read)) {
      throw ShareableText.attach(
          new DataException(
              "%sthe data are not those of the run: %s here, and %s where it was submitted"
                  .formatted(
                      node.node().isEmpty() ? "" : "node " + node.node() + ": ", read, known)),
          "the data are not those of the run: the files that data.source, run.from or run.model name differ from the submitter's; copy the same files to this node");
    }
  }

  /** Returns the run's description, including the fingerprint of its data. */
  public RunDescription description() {
    return description;
  }

  /** Returns the model's architecture, with its {@link #embeddings}. */
  public ModelSpec model() {
    return model;
  }

  /** Returns the constants of the model's embeddings; empty if it has none. */
  public List<ColumnEmbedding> embeddings() {
    return share.embeddings();
  }

  /** Returns the data, whose validation set is that of {@link #screening}. */
  public DataSplit data() {
    return data;
  }

  public Screening screening() {
    return screening;
  }

  /** Returns the fingerprint of the data as they were read. */
  public String dataFingerprint() {
    return DataFingerprint.of(share.data(), !description.data().placement().isLocal());
  }

  /** Returns the weight that each row has in the training loss, by its sample and its class. */
  public double[] lossWeights(DataSet rows) {
    double[] weights = new double[rows.size()];
    Arrays.setAll(
        weights,
        row ->
            rows.weight(row) * (classWeights == null ? 1 : classWeights[(int) rows.target(row)]));
    return weights;
  }

  /**
   * Returns the warm-start θ, which must not be modified; empty if the model initializes itself.
   */
  public Optional<float[]> start() {
    return from.map(SavedModel::theta);
  }

  /** Returns the column profiles of the warm start's model; empty if there are none. */
  public List<ColumnProfile> startProfile() {
    return from.map(saved -> saved.description().knownProfile()).orElse(List.of());
  }

  /** Returns a sample of the validation set, from which learning curves are computed. */
  public DataSet curvePart() {
    return curvePart;
  }

  /** Returns the validation rows that select a learner's best model and detect a plateau. */
  DataSet selectionPartOf(int learner) {
    int most = description.validatesBySteps() ? ValidationSpacing.MAX_ROWS : MAX_CURVE_SAMPLES;
    return ownSets.map(sets -> sets.validation(learner).sample(most)).orElse(selectionPart);
  }

  /** Returns the number of rows that {@link #selectionPartOf} has without own sets. */
  int selectionRows() {
    return selectionPart.size();
  }

  /** Returns the learners' own held-out rows; empty if all are scored on the whole sets. */
  public Optional<OwnHeldOutSets> ownSets() {
    return ownSets;
  }

  /**
   * Returns the rows on which a learner is scored.
   *
   * @param part the test set, the validation set, or a sample of that such as {@link #curvePart}
   */
  public DataSet partOf(int learner, DataSet part) {
    if (ownSets.isEmpty()) {
      return part;
    }
    if (part.equals(data.test())) {
      return ownSets.get().test(learner);
    }
    DataSet validation = ownSets.get().validation(learner);
    return part.equals(data.validation()) ? validation : validation.sample(part.size());
  }

  /** Scores a model that all learners have: on a whole set, or by the mean over their own rows. */
  public Evaluation evaluateCommon(Workspace workspace, ParameterVector model, DataSet part) {
    return ownSets.isEmpty()
        ? workspace.evaluate(model, part)
        : Evaluation.mean(
            IntStream.range(0, description.learners())
                .mapToObj(learner -> workspace.evaluate(model, partOf(learner, part)))
                .toList());
  }

  /** Returns the length of a learner's θ, which is that of the model without personal tensors. */
  public int sentParameters(Workspace workspace) {
    return personalTensors(workspace)
        .map(PersonalTensors::sharedLength)
        .orElse(workspace.parameters());
  }

  private Optional<PersonalTensors> personalTensors(Workspace workspace) {
    return Optional.of(description.personal().tensors())
        .filter(patterns -> !patterns.isEmpty())
        .map(workspace::personalTensors);
  }

  /** Returns the size of the training set. At a site, that is the site's own. */
  public long trainingRows() {
    if (shards().isPresent()) {
      return share.plan().trainingRows();
    }
    DataPlacement placement = description.data().placement();
    boolean countsAllNodes = !placement.shares().isEmpty() && !description.data().isAtSites();
    return countsAllNodes ? placement.samples() : data.train().size();
  }

  /** Returns the training rows of a sharded table, of which {@link #data} is only a sample. */
  public Optional<LearnerRows> shards() {
    return share.shards();
  }

  /** Returns the share of an epoch that one learner's update is; NaN with local data or DP-SGD. */
  public double epochsPerUpdate() {
    if (description.data().placement().isLocal() || privacyPlans.isPresent()) {
      return Double.NaN;
    }
    double batch =
        Math.min(meanSamples, (double) description.steps().batch() / description.stages());
    return batch * description.steps().perUpdate() * frequencies.mean() / trainingRows();
  }

  public TrainingFrequencies frequencies() {
    return frequencies;
  }

  /** Rejects a decision by the accuracy if the task has none, so that it would never be made. */
  public void requireScoresOfLimits() {
    RunDescription.Limits limits = description.limits();
    boolean isTargeted =
        limits.until().isPresent() && limits.until().criterion().equals(Criterion.ACCURACY);
    if ((isTargeted || limits.monitor().equals(Criterion.ACCURACY))
        && data().train().classes() == 0) {
      throw new IllegalArgumentException(
          "%s accuracy, but %s is %s: name the loss or a metric of the model"
              .formatted(
                  isTargeted ? "run.until is a target" : "run.monitor is the",
                  SourceSpec.displayName(description.data().source().text()),
                  data().train().hasCustomTask() ? "for a custom task" : "a regression data set"));
    }
  }

  /** Returns the run with a limit of updates, at which its learning-rate schedule then ends. */
  public RunAssembly limitedTo(long updates) {
    return new RunAssembly(
        description
            .withChurn(new ChurnPlan(List.of(), 0))
            .withLimits(
                new RunDescription.Limits(
                    updates,
                    0,
                    ScoreTarget.NONE,
                    0,
                    false,
                    description.limits().keepsBest(),
                    description.limits().monitor())),
        share,
        screening,
        from,
        tasks,
        privacyPlans);
  }

  /** Returns the run without the learners' own held-out rows, for a model of all training rows. */
  public RunAssembly withSharedSets() {
    PersonalSettings shared = new PersonalSettings(List.of(), PersonalSettings.Rows.SHARED);
    return ownSets.isEmpty()
        ? this
        : new RunAssembly(
            description.withPersonal(shared), share, screening, from, tasks, privacyPlans);
  }

  public Partitions partitions() {
    return partitions;
  }

  /** Returns the tracked origins of a run, which depend only on its description. */
  public static Origins originsOf(RunDescription run) {
    VersionSettings versions = run.versions();
    return Origins.of(run.learners(), versions.fullUpTo(), versions.tracked(), run.seed());
  }

  public Origins origins() {
    return origins;
  }

  /** Returns a workspace for one thread, which must close it. */
  public Workspace newWorkspace() {
    return newWorkspace(description.steps().batch());
  }

  /** Returns a workspace for a thread that hosts the run's learners, with their device. */
  public Workspace newLearnersWorkspace() {
    if (!(model instanceof TorchSpec module && module.usesDevice())) {
      return newWorkspace();
    }
    return new Workspace(
        module.forLearners(DeviceUse.guard(description)),
        data.train().features(),
        data.train().classes(),
        description.steps().batch(),
        Workspace.EVALUATION_ROWS_ON_DEVICE,
        classWeights);
  }

  /**
   * Returns a workspace for a node's worker thread. With pipeline stages it has minimal buffers,
   * because the thread never evaluates a whole model.
   */
  public Workspace newNodeWorkspace() {
    DataSet train = data.train();
    return description.isStaged()
        ? new Workspace(model, train.features(), train.classes(), 1, 1, classWeights)
        : newLearnersWorkspace();
  }

  /** Returns a workspace that has allocated nothing of the size of θ yet. */
  private Workspace newTrialWorkspace() {
    if (description.isStaged()) {
      // The activations of the whole model may not fit the heap of a small node.
      return newNodeWorkspace();
    }
    DataSet train = data.train();
    return new Workspace(
        model,
        train.features(),
        train.classes(),
        description.steps().batch(),
        Workspace.EVALUATION_ROWS,
        classWeights);
  }

  /** Returns a workspace for mini-batches of {@code batch} samples. */
  public Workspace newWorkspace(int batch) {
    DataSet train = data.train();
    return new Workspace(model, train.features(), train.classes(), batch, classWeights);
  }

  /**
   * Evaluates one replica of a pipeline-parallel model on a data set.
   *
   * @param stages supplies θ of each stage; only one stage is in memory at a time
   */
  public Evaluation evaluateStages(DataSet part, IntFunction<float[]> stages) {
    int rows = Math.min(part.size(), MAX_CURVE_SAMPLES);
    try (Model whole = model.create(part.features(), data.train().classes(), 1);
        Model staged = new StagedModel(whole, cutOf(whole), stages);
        ParameterVector none = ParameterVector.allocate(0);
        Batch batch = Batch.allocate(rows, part.features())) {
      return Evaluator.evaluate(staged, none, part, batch);
    }
  }

  /** Returns the resource needs of each pipeline stage. Requires a run with stages. */
  public List<StageLoad> stageLoads() {
    int stages = description.stages();
    List<StageLoad> loads = new ArrayList<>();
    try (Workspace workspace = newNodeWorkspace()) {
      int[] cut = cutOf(workspace.model());
      for (int stage = 0; stage < stages; stage++) {
        try (StageNetwork network = Models.stage(workspace.model(), cut, stage, 1, null)) {
          loads.add(
              StageLoad.of(new StagePlace(stage, stages), network, description.steps().batch()));
        }
      }
    }
    return loads;
  }

  /** Creates learner {@code id} on its partition. Close it before the workspace. */
  public Learner newLearner(int id, int incarnation, Workspace workspace) {
    return learnerWithAccountOf(incarnation, id, incarnation, workspace);
  }

  /**
   * Creates a learner that the caller must restore from a state that counts all its steps. Under
   * DP-SGD that count caps the remaining steps, so the learner needs no ledger. A run with
   * checkpoints must still charge the first ledger, on which a later restart relies.
   */
  public Learner newMovedLearner(int id, int incarnation, Workspace workspace) {
    return learnerWithAccountOf(accountAfterMove(incarnation), id, incarnation, workspace);
  }

  private int accountAfterMove(int incarnation) {
    return description.checkpoints().isOn() ? incarnation : 0;
  }

  /**
   * Returns why a new learner may take no step of DP-SGD; empty if it may, or without privacy.
   *
   * @param isMoved whether the learner is one of {@link #newMovedLearner}
   */
  public Optional<String> privacyRefusalOf(int id, int incarnation, boolean isMoved) {
    int account = isMoved ? accountAfterMove(incarnation) : incarnation;
    return privacyPlans.flatMap(plans -> plans.refusalOf(id, account));
  }

  private Learner learnerWithAccountOf(
      int accountIncarnation, int id, int incarnation, Workspace workspace) {
    LocalTask task =
        privacyPlans.isPresent()
            ? privateTask(
                id,
                privacyPlans.get().accountOf(id, accountIncarnation),
                Optional.of(NoiseSource.secure()),
                workspace)
            : gossipingTask(id, incarnation, workspace);
    return learner(id, incarnation, settingsOf(id), task, workspace);
  }

  /**
   * Creates a learner like {@link #newLearner}, but under DP-SGD its noise follows from the seed.
   *
   * @param accounts the simulation's step accounts by learner, which outlive the incarnations;
   *     filled by this method
   */
  public Learner newSimulatedLearner(
      int id, int incarnation, Workspace workspace, Map<Integer, StepAccount> accounts) {
    Check.argument(shards().isEmpty(), "a simulation holds all rows: set data.sharded = off");
    LocalTask task =
        privacyPlans.isPresent()
            ? privateTask(
                id,
                accounts.computeIfAbsent(id, any -> StepAccount.of(description.stepsPerLearner())),
                Optional.empty(),
                workspace)
            : gossipingTask(id, incarnation, workspace);
    return learner(id, incarnation, settingsOf(id), task, workspace);
  }

  /**
   * Creates learner {@code id} with other settings, for example with gossip disabled. The learner
   * trains without DP-SGD, so its model must not be shared.
   */
  public Learner newBaselineLearner(int id, LearnerSettings settings, Workspace workspace) {
    return learner(id, 0, settings, plainTask(id, 0, workspace), workspace);
  }

  /** Creates the objective on partition {@code id}, for a training loop outside a learner. */
  public LocalTask newTask(int id, Workspace workspace) {
    return task(partitions.rows(id), workspace);
  }

  /** Returns the learners' plans of DP-SGD; empty if the run has no privacy. */
  public Optional<PrivacyPlans> privacyPlans() {
    return privacyPlans;
  }

  private LocalTask gossipingTask(int id, int incarnation, Workspace workspace) {
    LocalTask task =
        description.repartitionsEachEpoch()
            ? task(partitions.rows(id), workspace).repartitionedEachEpoch()
            : plainTask(id, incarnation, workspace);
    return personalTensors(workspace)
        .<LocalTask>map(division -> new PersonalTask((PartitionTask) task, division))
        .orElse(task);
  }

  private LocalTask plainTask(int id, int incarnation, Workspace workspace) {
    if (shards().isPresent()) {
      // A node has loaded the rows by now; a replay waits for them here.
      DataSet own = shards().get().load(id, new LoadProgress()).join();
      return task(own, IntStream.range(0, own.size()).toArray(), workspace);
    }
    return description.isStaged()
        ? stage(id, incarnation, workspace)
        : task(partitions.rows(id), workspace);
  }

  private LocalTask privateTask(
      int id, StepAccount account, Optional<NoiseSource> secureNoise, Workspace workspace) {
    int[] rows = partitions.rows(id);
    return new DpSgdTask(
        task(rows, workspace),
        data.train(),
        rows,
        workspace.clippedSum(),
        privacyPlans.orElseThrow().planOf(id),
        account,
        secureNoise);
  }

  private Learner learner(
      int id, int incarnation, LearnerSettings settings, LocalTask task, Workspace workspace) {
    return workspace.create(() ->
        new Learner(
            id,
            settings,
            tasks.apply(task),
            topology,
            description.seed(),
            incarnation,
            workspace.sharedParts()));
  }

  /** Creates a single learner on the whole training set, for the centralised baseline. */
  public Learner newPooledLearner(LearnerSettings settings, Workspace workspace) {
    int[] all = new int[data.train().size()];
    Arrays.setAll(all, row -> row);
    Topology alone = Topologies.parse("complete", 1, description.seed());
    return new Learner(0, settings, task(all, workspace), alone, description.seed(), 0);
  }

  public LearnerSettings settingsOf(int id) {
    return LearnerPlan.of(description, meanSamples, frequencies.of(id), id)
        .withOptimizer(optimizer)
        .withPlainRateFactor(LearningRates.plainFactor(this, optimizer));
  }

  /** Creates a pipeline stage, whose replica trains on the partitions of all its stages. */
  private StagedTask stage(int id, int incarnation, Workspace workspace) {
    int stages = description.stages();
    StagePlace place = new StagePlace(id, stages);
    int[] samples =
        IntStream.range(place.firstOfCluster(), place.firstOfCluster() + stages)
            .flatMap(member -> Arrays.stream(partitions.rows(member)))
            .toArray();
    int rows = Math.min(description.steps().batch(), samples.length);
    RandomStream order =
        RandomStream.named(
            description.seed(), "data-order", (long) incarnation << Integer.SIZE | id);
    return new StagedTask(
        place,
        Models.stage(
            workspace.model(), cutOf(workspace.model()), place.stage(), rows, classWeights),
        new StagedTask.Samples(data.train(), samples, rows, order),
        rows,
        Version.of(incarnation, 0),
        Math.max(1, samples.length / stages),
        start());
  }

  private PartitionTask task(int[] rows, Workspace workspace) {
    return task(data.train(), rows, workspace);
  }

  private PartitionTask task(DataSet train, int[] rows, Workspace workspace) {
    PartitionTask task =
        new PartitionTask(
            train,
            rows,
            workspace.model(),
            workspace.gradient(),
            workspace.batch(),
            workspace.batchSize(),
            start());
    return embeddings().isEmpty() ? task : task.regularizedByNoise();
  }
}
