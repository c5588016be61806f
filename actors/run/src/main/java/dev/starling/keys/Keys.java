package dev.starling.keys;

import dev.starling.data.frozen.ReadingVersion;
import dev.starling.learning.settings.OptimizerSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Declares every configuration key. The order here is the order of {@code starling config}, of the
 * reference page and of a run's {@code config.conf}; the keys of a section must stay together.
 */
public final class Keys {
  /** Ten times the simulator's design size; a larger number is most likely a typing error. */
  public static final int MAX_LEARNERS = 10_000_000;

  /** About 230 days, the longest delay that the timers support. */
  public static final int MAX_RUN_SECONDS = 20_000_000;

  private static final String RUN_SECONDS = "[0, " + MAX_RUN_SECONDS + "]";

  /** About 146 years, so that the sum of two times in nanoseconds fits a {@code long}. */
  public static final long MAX_SIMULATED_SECONDS = 4_600_000_000L;

  private static final String SIMULATED_SECONDS = "[0, " + MAX_SIMULATED_SECONDS + "]";

  private static final String UNBOUNDED = "(-inf, inf)";

  private static final Map<String, Key<?>> BY_NAME = new LinkedHashMap<>();

  // run

  public static final Key<Integer> LEARNERS =
      integer("run.learners", "auto", "[1, " + MAX_LEARNERS + "]")
          .help(
              "Number of learners.",
              "A single learner trains without gossip. Each learner needs at least one"
                  + " sample.")
          .auto(
              "16",
              "with primal-gossip in real time, one per core, as far as each gets 2,500 training rows and the"
                  + " memory allows; one per site, client or partition of file:PATH; for tabular on node-local data, one per node; else 4 for a table that all nodes read, and 16 for other data; with"
                  + " run.stages, two replicas of the model");

  public static final Key<Long> SEED =
      longInteger("run.seed", "7", UNBOUNDED)
          .help(
              "Seed of the partitioning and of every random draw.",
              "The same seed repeats a simulation exactly; in real time it repeats the"
                  + " partitions, mini-batches and peers. data.seed gives the data a seed of their own.");

  public static final Key<Long> UPDATES =
      longInteger("run.updates", "auto", "[0, inf)")
          .help(
              "Updates per learner; with a number, the run ends when the slowest learner has made them.",
              "Among sites that train tabular with its default algorithm and clock, the number is the mean over the sites."
                  + " 0 for no limit, which requires run.seconds.")
          .auto(
              "2000",
              "under anchored-gossip or primal-gossip with natural clocks and gossip.capacity = law, the run ends when the n learners"
                  + " together have made n × run.mean-updates; else that many each, 1000 to 3000 among sites, or what the budget of DP-SGD bears");

  public static final Key<Double> EPOCHS =
      number("run.epochs", "0", "[0, 1000000]")
          .help(
              "Passes over the training set, by all learners together; 0 for the default length: 20 passes over a large table, else 2000 updates per learner.",
              "A number for run.updates or run.mean-updates takes precedence.");

  public static final Key<Long> MEAN_UPDATES =
      longInteger("run.mean-updates", "auto", "[1, inf)")
          .help(
              "Mean updates per learner of a run with run.updates = auto.",
              "Under steps.schedule = plateau without run.epochs, the run may take up to 20 times as many.")
          .auto(
              "2000",
              "what run.epochs asks for; else 2000, or 20 epochs if that is more and the run has natural clocks and a table or primal-gossip");

  public static final Key<Double> SECONDS =
      number("run.seconds", "0", RUN_SECONDS)
          .help(
              "Time limit of the run in seconds; 0 for none. Given as --seconds without --updates or --epochs, it"
                  + " is the only limit.",
              "The run ends at this limit or at run.updates, whichever comes first.");

  public static final Key<String> UNTIL =
      text("run.until", "")
          .help(
              "Stops early when the worst learner reaches a validation score, such as"
                  + " accuracy:0.85, loss:0.3, or psnr:30 for a metric of your PyTorch model.",
              "An accuracy is in (0, 1]. Empty for no target.");

  public static final Key<String> MONITOR =
      text("run.monitor", "loss")
          .help(
              "The validation score that selects the best model: loss, accuracy, or a metric of your PyTorch model.",
              "It also takes the place of the loss for run.patience, for the schedule plateau, and when an experiment tunes the learning rate. Any score but the loss turns run.keep-best on, except with run.until and in experiments.");

  public static final Key<Integer> PATIENCE =
      integer("run.patience", "0", "[0, inf)")
          .help(
              "Early stopping: ends the run when the worst learner's validation loss has not"
                  + " improved for this many evaluations, and keeps each learner's best model; 0 disables it.",
              "Evaluations are measuring.evaluation apart. With a small value, noise ends the run. With"
                  + " run.stages, a learner ends with its last model.");

  public static final Key<String> KEEP_BEST =
      choice("run.keep-best", "auto", "on", "off")
          .help(
              "Whether the run saves the best model by the validation loss instead of the last one.",
              "Except among sites, the initial model competes too. A stated off also saves a model that is clearly worse than that of run.from. Not available with DP-SGD or pipeline stages.")
          .auto(
              "off",
              "on if run.monitor names a score other than the loss; on for a table without a stated length or run.until, if the run has 10,000 training rows, run.from or steps.schedule = plateau; among sites, also with run.patience or run.from at any length");

  public static final Key<String> MODEL =
      text("run.model", "mlp:64")
          .help(
              "The model: linear, logistic, softmax, mlp:WIDTH[,WIDTH...][:relu|:tanh],"
                  + " tabular[:WIDTH,...] for the best result on a table, lenet or lenet5 for images, dl4j:FILE for a network saved by DL4J, python:FILE.py:NAME for a PyTorch module, or class:NAME for your own.",
              "Wider layers add capacity, and bytes to each push. logistic is for two classes, and softmax"
                  + " is multinomial logistic regression. mlp is a multilayer perceptron with hidden layers of"
                  + " these widths, and ReLU unless tanh is given. lenet is a convolutional network for square"
                  + " images, and lenet5[:CHANNELSxHEIGHTxWIDTH] is the smaller LeNet-5. tabular learns an embedding of each column, followed by hidden layers of 128,128,128 unless stated.");

  public static final Key<String> NORMALIZER =
      choice("run.normalizer", "use", "use", "ignore")
          .help(
              "Whether the normalizer stored in dl4j:FILE scales the data.",
              "ignore: the data are scaled as for any other model. A run directory without this key means"
                  + " ignore. run.from and a resumed run keep their scaling. To evaluate a bare .npy that was"
                  + " trained without the normalizer, give the model as dl4j:FILE?normalizer=ignore.");

  public static final Key<Integer> STAGES =
      integer("run.stages", "1", "[1, " + MAX_LEARNERS / 2 + "]")
          .help(
              "Pipeline parallelism: number of learners that share the layers of one replica"
                  + " of the model.",
              "For a model that is too large for one machine. Learners 0 to stages - 1 hold"
                  + " the first replica, the next ones the second. 1: each learner holds the whole"
                  + " model.");

  public static final Key<String> STAGE_NODES =
      text("run.stage-nodes", "")
          .help(
              "On a cluster, the node of each stage, replica by replica, such as \"a,b,c;"
                  + " d,e,f\".",
              "Empty: placed by the memory, speed and links of the nodes. The nodes of 'starling local' are"
                  + " named jvm-1, jvm-2 and so on.");

  public static final Key<String> STAGE_LAYERS =
      text("run.stage-layers", Key.AUTO)
          .help(
              "Number of layers in each pipeline stage, such as \"1,1,4\", or balanced to"
                  + " minimise the memory of the largest stage.",
              "The output layer counts as a layer.")
          .auto("balanced", "balanced, or fitted to a cluster whose nodes differ in heap or speed");

  public static final Key<String> FROM =
      text("run.from", "")
          .help(
              "Warm start from a saved model: a run directory, its model.npy, one of its"
                  + " models/, or a zip of it.",
              "The data are preprocessed as for that model, and run.model defaults to its"
                  + " kind. A node that lacks the model fetches it. Empty: a new model.");

  public static final Key<String> TOPOLOGY =
      text("run.topology", "complete")
          .help(
              "The communication graph: complete, ring, random-regular:K, edges:FILE, or"
                  + " another that 'starling topology' lists.",
              "Sparse graphs mix slowly. The log n law of the gossip rate holds only on the"
                  + " complete graph.");

  public static final Key<String> INIT =
      choice("run.init", "common", "common", "own")
          .help(
              "Whether all learners start from the same parameters, or each from its own.",
              "Independently initialized models average badly until gossip has brought them"
                  + " together.");

  public static final Key<String> PERSONAL =
      text("run.personal", "")
          .help(
              "Tensors or submodules that stay with their learner, separated by commas; * stands for any text.",
              "They are never sent, under any algorithm. A PyTorch module has the names of its state_dict, and a built-in model layer0, layer1 and so on.");

  // data

  public static final Key<String> SOURCE =
      text("data.source", "fashion-mini")
          .help(
              "The data set: a CSV, Parquet, JSON lines, ARFF or LIBSVM FILE, a folder of part files,"
                  + " a folder or quoted glob with a table"
                  + " per client, LEAF's JSON, or a DIR of IDX files, detected by content (csv:FILE, libsvm:FILE"
                  + " or idx:DIR force the format); or fashion-mini, digits, fashion-mnist, synthetic:linear,"
                  + " synthetic:sine, synthetic:teacher or synthetic:two-means.",
              "fashion-mini and digits are bundled; fashion-mnist needs Debian's package"
                  + " dataset-fashion-mnist. Settings may follow a file name, as in"
                  + " plants.csv?decimal=comma&keep=Nr. decimal=point or comma sets the decimal mark."
                  + " dates=day-first or month-first resolves ambiguous dates. keep=COLUMN keeps a column or Parquet list that"
                  + " would be dropped, and totals=keep keeps rows of totals. classes=K declares a target that is"
                  + " a class index from 0 to K − 1. scale=standard only standardizes, which makes sparse data"
                  + " dense, and scale=none does not scale. mean=M&std=S normalizes the pixels of images from [0, 1], to [-1, 1] if both are 0.5. features=N gives the number of features of a LIBSVM"
                  + " file, whose indices may start at 0 or 1.");

  public static final Key<String> TARGET =
      text("data.target", "")
          .help(
              "Target column of a table, by name or by number from 1; the last column if not"
                  + " set.");

  public static final Key<String> WITHOUT =
      text("data.without", "")
          .help("Columns of a table to drop, by name or number, separated by commas.");

  public static final Key<String> CATEGORICAL =
      text("data.categorical", "")
          .help(
              "Columns of a table that are categorical although they hold numbers or values"
                  + " that hardly repeat, by name or number, separated by commas.",
              "In a column with more than 100 values, those with fewer than three rows are pooled in one"
                  + " feature, as are those beyond the 1,000 most frequent (max-categories=N after the file name).");

  public static final Key<String> SCHEMA =
      text("data.schema", "")
          .help(
              "Schema of a table, as 'starling schema' writes it: its columns, categories and"
                  + " ranges; fitted to the data if not set.");

  public static final Key<String> TASK =
      text("data.task", "")
          .help(
              "Task of a table: classification or regression; inferred from the target if not"
                  + " set.",
              "A categorical target means classification, and so does an integer target with at most 100"
                  + " values and at least two rows per value on average. An ambiguous target is rejected.");

  public static final Key<String> HEADER =
      text("data.header", "auto")
          .help(
              "Whether the first row of a table names the columns: yes, no, or auto to infer"
                  + " it.");

  public static final Key<String> ENCODING =
      text("data.encoding", "")
          .help("Character encoding of a table, such as windows-1252; detected if not set.");

  public static final Key<String> MISSING =
      text("data.missing", "fill")
          .help(
              "Missing values in a table: fill imputes them, drop removes their rows, refuse"
                  + " rejects the file.",
              "Imputation uses the median for numeric columns and a separate category for"
                  + " categorical ones.");

  public static final Key<String> VALIDATION =
      text("data.validation", "")
          .help(
              "Validation set of a table: a file with the same columns; held out from the"
                  + " data if not set. none, for any data, trains on those rows too.");

  public static final Key<String> TEST =
      text("data.test", "")
          .help(
              "Test set of a table: a file with the same columns; held out from the data if"
                  + " not set.");

  public static final Key<String> HOLDOUT_BY =
      text("data.holdout-by", "")
          .help(
              "Column of a table, such as a person, whose rows stay together in the training, validation or test set. For a column of dates, or with time:COLUMN, the latest rows are held out. By default an identifier or a date is detected; none splits at random.",
              "group:COLUMN treats dates as groups. A column of groups is not a feature, and the shares of"
                  + " the sets count groups, as in scikit-learn's GroupShuffleSplit. Without such a column,"
                  + " rows are held out at random, stratified by class and client.");

  public static final Key<String> CLASS_WEIGHTS =
      choice("data.class-weights", "none", "none", "balanced")
          .help(
              "balanced gives each class the same weight in the loss, however rare; none"
                  + " gives each sample the same weight.");

  public static final Key<String> SAMPLE_WEIGHTS =
      text("data.sample-weights", "")
          .help(
              "Column of a table that holds each row's weight in the training loss, by name or"
                  + " number.",
              "The column is not a feature. LIBSVM labels may be written as label:weight instead. The"
                  + " weights are scaled to a mean of 1 over the training set, or over each node's local data, and"
                  + " multiply the class weights. Scaling is not weighted; the summary has weighted scores beside the plain ones.");

  public static final Key<Integer> READING =
      integer(
              "data.reading",
              ReadingVersion.LATEST.toString(),
              "[1, " + ReadingVersion.LATEST + "]")
          .help(
              "The rules by which a stored run has parsed, split and scaled its tables.",
              "Only a run of an earlier release has a lower number, with which it keeps its rows and features.")
          .storedOnly();

  public static final Key<String> EVALUATION_SETS =
      choice("data.evaluation", "auto", "auto", "shared", "own")
          .help(
              "Whether all learners are validated and tested on the whole sets, or each on its own rows of them.",
              "A learner's rows are those of its client or its entry in a file of partitions, and otherwise a share of each class as large as in training. auto is own with run.personal, or if that file lists validation or test rows.");

  public static final Key<Boolean> SPLIT_BINS =
      flag("data.split-bins", true)
          .help(
              "Whether the model tabular of a stored run has further knots in the wide bins of a number.",
              "False only for a run of an earlier release, whose checkpoints lack them.")
          .storedOnly();

  public static final Key<Boolean> EXTEND_KNOTS =
      flag("data.extend-knots", true)
          .help(
              "Whether a stored run of tabular has added knots to the model of run.from.",
              "False only for a run of an earlier release, whose checkpoints lack them.")
          .storedOnly();

  public static final Key<Long> DATA_SEED =
      longInteger("data.seed", "auto", UNBOUNDED)
          .help(
              "Seed of the training, validation and test sets, of the partitions, and of synthetic data.",
              "Set it to train on the same partitions with several values of run.seed. A run among sites refuses it.")
          .auto("7", "run.seed");

  public static final Key<String> SPLIT =
      text("data.split", "auto")
          .help(
              "Partitioning of the training set among the learners: iid, dirichlet:ALPHA (label skew),"
                  + " equal-dirichlet:ALPHA (with equal sizes), shards:K, sorted (by label), ranges (of the first feature), quantity:ALPHA or"
                  + " copies:Q:SPLIT; or one learner per client: by:COLUMN, or sites for a source with files per"
                  + " client; or file:PATH for your own partitions.",
              "A small ALPHA leaves each learner few classes, which is harder. shards gives each learner K"
                  + " shards of the data sorted by label. quantity draws random samples of different sizes. copies"
                  + " gives each learner its partition under SPLIT and those of the next Q − 1 learners. The"
                  + " column of by:COLUMN is not a feature. The file of file:PATH is JSON, with a list of row numbers from 0 per learner.")
          .auto(
              "dirichlet:0.1",
              "sites for a source with files per client; iid for a table, for data from Python or with run.stages, else"
                  + " dirichlet:0.1");

  public static final Key<String> PLACEMENT =
      choice("data.placement", "shared", "shared", "local")
          .help(
              "Location of the training data. shared: every node reads the source. local"
                  + " (train --cluster only): each node trains on its own --data and trusts the"
                  + " submitter; the source is then held-out data for evaluation.",
              "With local, a node's data are partitioned among its learners, and the source,"
                  + " which every node reads, defines the classes, features and scaling. The"
                  + " submitter can recover rows from the models.");

  public static final Key<String> SHARDED =
      choice("data.sharded", "auto", "on", "off")
          .help(
              "Whether the nodes share the reading of a table, and each holds only the rows of its learners.",
              "Requires the split iid. A sharded run has no baselines.")
          .auto(
              "off",
              "on for a table of 25 million cells or more under train --cluster and local, if the other options allow it; with data.validation, data.test, data.holdout-by, data.sample-weights or run.from only if the table does not fit the smallest heap");

  // steps

  public static final Key<Integer> TAU =
      integer("steps.tau", "auto", "[1, inf)")
          .help(
              "Local SGD steps per update.",
              "More local steps (τ) need less gossip per step, but let learners with non-IID"
                  + " data drift further apart.")
          .auto(
              "1",
              "1; gossip.control counts several steps as one update if the link is slow, or under primal-gossip to save CPU time, which does not change the number of steps");

  public static final Key<Integer> BATCH =
      integer("steps.batch", "32", "[1, inf)")
          .help(
              "Batch size: samples per mini-batch.",
              "Small batches give noisy gradients; large ones give fewer steps in the same"
                  + " time. If this key is unset, adam on a table takes 64, 128 or 256 from 128,000, 256,000 or 512,000 training rows on."
                  + " The model tabular takes 256 unless this key is set, so 'starling config' prints the key as a comment.");

  public static final Key<String> OPTIMIZER =
      choice("steps.optimizer", "auto", "sgd", "momentum", "adam", "torch")
          .help(
              "The optimizer.",
              "Adam copes with features of any scale. On strongly non-IID data it converges well only with"
                  + " anchored-gossip. adam is AdamW with ε = 1e-8, and keeps two floats per"
                  + " parameter; momentum is the heavy ball, and keeps one. torch is the one that a PyTorch model names.")
          .auto(
              "sgd",
              "adam for a table that is partitioned iid or by quantity, momentum for dmsgd or a linear model on sparse data, else sgd; steps.momentum chooses between sgd and momentum; the model tabular takes adam",
              "With data.placement = local, the partitions of a table do not count as IID. Among sites, logistic, softmax and linear take momentum");

  public static final Key<Double> STEP_SIZE =
      number("steps.size", "auto", "(0, inf)")
          .help(
              "Initial learning rate.",
              "Too small a rate (η) leaves the model undertrained; too large a rate pulls"
                  + " learners with non-IID data apart, or diverges.")
          .auto(
              "0.3",
              "0.01 for adam, or the model tabular's own rate; 0.3 for sgd, a tenth of that for a table, and a tenth again for"
                  + " momentum; anchored-gossip doubles 0.3 for softmax and mlp on images; for a linear model on sparse data, it follows the norm of the rows",
              "In full: 0.03 for sgd and 0.003 for momentum on a table; on other data 0.3 and 0.03, but 0.3"
                  + " for the momentum of dmsgd. anchored-gossip without momentum doubles the rate for a new"
                  + " softmax or mlp on images, to 0.6 for sgd and 0.02 for adam. On sparse rows of mean squared"
                  + " norm q, sgd and momentum take 15/(q + 1) for logistic, 7.5/(q + 1) for softmax and 0.5/(q +"
                  + " 1) for linear; in proportion less for batches below 32, and a third with anchored-gossip. Among sites with c columns, logistic takes 4/(c + 1), softmax 2/(c + 1) and linear 1/(c + 1)");

  public static final Key<String> SCHEDULE =
      choice(
              "steps.schedule",
              "auto",
              "constant",
              "cosine",
              "plateau",
              "warmup-cosine",
              "multistep")
          .help(
              "Learning-rate schedule: cosine decay to 0 over the run; warmup-cosine, which also raises the rate from 0 over the first steps.warmup updates; multistep, which lowers it at steps.milestones; constant; or plateau, which holds the rate until the validation loss levels off, and then ends the run with a linear decay.",
              "The decay follows the time or the learners' mean number of updates, as far as each learner"
                  + " knows it. At a constant rate, learners with non-IID data keep pulling apart. Under plateau, the limits of the run are only a cap.")
          .auto(
              "cosine",
              "plateau for the model tabular without a stated length, constant for the optimizer torch, else cosine");

  public static final Key<Integer> WARMUP =
      integer("steps.warmup", "auto", "[1, inf)")
          .help("Updates over which the schedule warmup-cosine raises the learning rate.")
          .auto("100", "100, but at most a tenth of run.updates");

  public static final Key<List<Double>> MILESTONES =
      numbers("steps.milestones", "[0.5, 0.75]", "(0, 1)")
          .help("Shares of the run after which the schedule multistep lowers the learning rate.");

  public static final Key<Double> GAMMA =
      number("steps.gamma", "0.1", "(0, 1]")
          .help("Factor on the learning rate at each of steps.milestones.");

  public static final Key<Double> MOMENTUM =
      number("steps.momentum", "auto", "[0, " + OptimizerSettings.MAX_MOMENTUM + "]")
          .help(
              "Momentum β, or β₁ of Adam.",
              "The momentum optimizer scales its steps by 1/(1 − β), so lower steps.size"
                  + " accordingly. The momentum stays local and is not mixed.")
          .auto(
              "0", "0 for sgd, and for adam with anchored-gossip on non-IID partitions; else 0.9");

  public static final Key<Double> WEIGHT_DECAY =
      number("steps.weight-decay", "auto", "[0, inf)")
          .help(
              "Weight decay: an L2 penalty for sgd and momentum, where 1e-4 is typical;"
                  + " decoupled, as in AdamW, for adam.",
              "Too large a value underfits.")
          .auto(
              "0",
              "0.1 for adam (0.01 with anchored-gossip on non-IID partitions), else 0; for a linear model or an mlp on a table, it follows the number of rows; always 0 for dl4j:FILE, which declares its own; the model tabular has its own constant",
              "For a table of n training rows and d features, adam takes (20 d + 50)/n for mlp and 3 d/n for"
                  + " a linear model, at most 10 and at least m = 0.1 × min(1, (50,000/n)²); sgd and momentum take 6/n for mlp and 1/n for a linear"
                  + " model, at most 0.1. If a linear fit leaves a share u < 0.1 of the variance of a regression"
                  + " target, the decay is 10 u times that, but an mlp with adam keeps m. For a linear model on"
                  + " sparse rows of mean squared norm q, sgd and momentum take q/(10 n). These formulas do not"
                  + " apply with run.from or data.placement = local");

  public static final Key<Double> BETA2 =
      number("steps.beta2", "0.999", "[0, 1)")
          .help("β₂ of Adam, the decay of its mean of the squared gradients.");

  public static final Key<Double> GRADIENT_CLIP =
      number("steps.clip-norm", "0", "[0, inf)")
          .help(
              "Gradient clipping: the Euclidean norm to which a longer gradient is scaled; 0 for none.",
              "Applies to every model and optimizer, as clip_grad_norm_ does before each step. Each pipeline stage clips its own part.");

  public static final Key<Boolean> ATOMIC =
      flag("steps.atomic", false)
          .help(
              "Whether the local steps of an update run without mixing in between.",
              "Incoming frames wait for that long.");

  public static final Key<String> OBJECTIVE =
      choice("steps.objective", "pooled", "pooled", "per-learner")
          .help(
              "pooled scales the steps so that every sample has the same weight. per-learner"
                  + " gives every update the same weight.",
              "per-learner biases the model towards fast learners and small partitions. primal-gossip never scales its steps.");

  public static final Key<String> WEIGHTING =
      choice("steps.weighting", "auto", "rate", "frequency")
          .help(
              "How the pooled objective weights a learner by its rows. rate scales its learning rate. frequency lets a learner with fewer rows than the mean train in fewer of its updates, which saves processor time.",
              "Only for anchored-gossip on shared data, without DP-SGD, sharding or pipeline stages.")
          .auto(
              "rate",
              "frequency if learners with non-IID data share the cores of train without --cluster, and train until a plateau without a stated length");

  // privacy

  public static final Key<Double> DP_EPSILON =
      number("privacy.epsilon", "0", "[0.01, 100]")
          .orZero()
          .help(
              "Trains with differential privacy (DP-SGD): the epsilon that each learner or site may spend on its rows; 0 for none. Requires --schema.",
              "Unless they are set, run.updates then follows from the budget, run.model is linear, logistic or softmax, the optimizer is sgd, and steps.size is 0.5 for logistic and softmax, else 0.2.");

  public static final Key<Double> DP_DELTA =
      number("privacy.delta", "0.00001", "(0, 0.1]")
          .help("The delta of differential privacy; choose it well below 1 / rows.");

  public static final Key<Double> DP_CLIP_NORM =
      number("privacy.clip-norm", "1", "[0.001, 1000]")
          .help(
              "Largest Euclidean norm of one row's gradient under DP-SGD.",
              "The noise grows in proportion.");

  public static final Key<Double> DP_SAMPLING_RATE =
      number("privacy.sampling-rate", "auto", "[0, 1]")
          .help(
              "Probability with which DP-SGD includes a row in a batch (Poisson sampling).",
              "A learner lowers the rate to expect at most 4,096 rows, and raises it to expect at least steps.batch.")
          .auto("0", "the rate at which the noise multiplier is about 4; 0 if steps.batch is set");

  public static final Key<Double> DP_PARAMETER_NOISE =
      number("privacy.parameter-noise", "auto", "[0, inf)")
          .help(
              "Lowers steps.size until the noise that a whole run of DP-SGD adds to a parameter has at most this standard deviation; 0 for no limit.",
              "The limit assumes sgd. Few rows and a small budget give a low learning rate.")
          .auto(
              "0",
              "0.2, or 0.07 for linear, times steps.size over its default; 0 for another optimizer than sgd");

  // clock

  public static final Key<String> CLOCK =
      choice("clock.kind", "natural", "natural", "paced")
          .help(
              "natural (free-running): an update starts when the last one ends. paced"
                  + " (rate-limited): updates come at random times of a given rate.",
              "The staleness law assumes paced clocks.");

  public static final Key<Double> UPDATE_RATE =
      number("clock.update-rate", "20", "(0, inf)")
          .help(
              "Updates per second of a paced learner of speed 1. Given as --update-rate, it also"
                  + " selects the paced clock.",
              "If the machine cannot sustain this rate (r), updates are late, which the report shows.");

  public static final Key<Double> COMPUTE_DELAY =
      duration("clock.compute-delay", "0s", "[0, inf)")
          .help(
              "Fixed part of the time between two updates of a paced learner; must be below"
                  + " 1/r.",
              "0s gives a Poisson process; near 1/r the updates are regular.");

  public static final Key<List<Double>> SPEEDS =
      numbers("clock.speeds", "[1]", "(0, inf)")
          .help(
              "Factors of the update rate, for equal blocks of learners; in real time only"
                  + " for paced clocks.",
              "[0.5, 1.5] runs the first half of the learners at half speed and the second"
                  + " half at one and a half.");

  public static final Key<Integer> LEAD =
      integer("clock.lead", "auto", "[0, inf)")
          .help(
              "Staleness bound, as in SSP: updates by which a learner with a natural clock"
                  + " may be ahead of a third of the others before it waits, 10 to 320 ms at a time.",
              "Above 8, a learner that has reached it also waits, for a while, after a quarter as many updates without a push."
                  + " 0, or divergence.recovery = stay-out, removes the bound, which favours the"
                  + " fastest learners' data.")
          .auto(
              "2",
              "0 for primal-gossip; else 2, or 32/n for gossip among n learners up to 4; between machines, gossip.control widens that with the steps per update");

  public static final Key<Boolean> SPARE_SLOW_NODES =
      flag("clock.spare-slow-nodes", true)
          .help(
              "Excludes stragglers: a node with less than a quarter of the fastest node's"
                  + " speed gets no learners.",
              "Applies if a run with natural clocks and shared data is more than twice as"
                  + " fast without that node; under primal-gossip, only with a number for run.updates.");

  // algorithm

  public static final Key<String> ALGORITHM =
      text("algorithm.name", "auto")
          .help(
              "The algorithm: anchored-gossip, primal-gossip, gossip, exchange, another that 'starling algorithms' lists,"
                  + " such as dsgd or swift, or class:NAME or python:FILE.py:CLASS for your own.",
              "gossip pushes models at random times; anchored-gossip adds a moving average of the received models; primal-gossip adds up the steps of learners with IID data; exchange is short for gossip.protocol ="
                  + " exchange. An algorithm's own settings, such as sync-period, also go into this"
                  + " block; 'starling config' lists them at its end.")
          .auto(
              "anchored-gossip",
              "exchange for a PyTorch model with its own optimizer on the split iid; else primal-gossip for several learners on the split iid of 10,000 training rows or more; else anchored-gossip, or gossip with run.stages, with one learner, for a linear model on sparse data, or with a value that only gossip supports (of gossip.protocol, gossip.mixing, gossip.weight or gossip.capacity)",
              "The default primal-gossip also needs shared data, natural clocks, the complete graph, gossip.capacity = law, no DP-SGD, and no setting of anchored-gossip");

  public static final Key<String> AGGREGATION =
      text("algorithm.mixing", "mean")
          .help(
              "Aggregation rule: mean; the Byzantine-robust clipped, trimmed, median, krum or"
                  + " geometric-median; or same-spread, for run.init = own.",
              "trimmed:2 tolerates two Byzantine neighbours. Too low a number lets attackers"
                  + " win; too high a number discards honest models.");

  public static final Key<String> COMPRESSION =
      text("algorithm.compression", "auto")
          .help(
              "Compression of models: none, half, top-k:FRACTION, random-k:FRACTION,"
                  + " qsgd:BITS, rotated:BITS, sign (with choco) or adaptive (with gossip, anchored-gossip or primal-gossip).",
              "Stronger compression leaves the received models staler or coarser.")
          .auto(
              "auto",
              "none, unless the algorithm declares another; between machines, gossip.control may quantize models to 16 or 8 bits, and the replies of exchanges to 4");

  // gossip

  public static final Key<String> PROTOCOL =
      choice("gossip.protocol", "push", "push", "exchange")
          .help(
              "push sends a model one way, and the receiver mixes it in. exchange averages"
                  + " two models and preserves their sum.",
              "exchange has about three times the traffic and half the staleness.");

  public static final Key<String> CAPACITY =
      choice("gossip.capacity", "law", "law", "fixed", "own-model", "freshest", "last-updater")
          .help(
              "Gossip-rate policy.",
              "law: the rate λ follows gossip.staleness-target and grows like log n. fixed: λ"
                  + " is gossip.rate. The other three are schemes to compare with, and use"
                  + " gossip.rate, or the target if that is 0: own-model and freshest carry the"
                  + " version of the sender only, so λ grows like n; last-updater carries all"
                  + " versions.");

  public static final Key<Double> GOSSIP_RATE =
      number("gossip.rate", "0", "[0, inf)")
          .help(
              "Pushes per second of a learner, instead of a staleness target; 0 for no gossip. May be a formula in the number of learners, such as '5 * ln n' or 'H(n-1)'.",
              "Stating it selects gossip.capacity = fixed, unless another policy is stated. Beside law or a"
                  + " staleness target, it is refused. Too low a rate (λ) leaves models stale; too high a rate"
                  + " saturates the links.");

  public static final Key<Double> STALENESS_TARGET =
      number("gossip.staleness-target", "auto", "(0, inf)")
          .help(
              "Target for the mean staleness, in updates; the gossip rate follows from it.",
              "Halving the target (S*) doubles the gossip. Above about 10, learners with non-IID data hardly"
                  + " mix. On a sparse graph, the target holds only between neighbours; starling topology gives the gossip rate for a mean over all pairs.")
          .auto(
              "1",
              "1, but 0.25 for exchange with a PyTorch model's own optimizer, and 5 for anchored-gossip on non-IID data under steps.schedule = plateau; under primal-gossip, an update then has as many steps as keep gossip at a twentieth of the CPU time");

  public static final Key<String> CONTROL =
      choice("gossip.control", "auto", "auto", "on", "off")
          .help(
              "Whether each node's controller holds the staleness target between machines.",
              "It prefers peers on the same machine, and chooses the bits per parameter, the steps per update and, where gossip.between-machines is push, the pace, unless algorithm.compression, steps.tau or a paced clock fixes them. auto is on for push gossip with a staleness target, natural clocks and the complete graph. A run says so if the controller is off.");

  public static final Key<String> BETWEEN_MACHINES =
      choice("gossip.between-machines", "auto", "auto", "exchange", "push")
          .help(
              "How machines communicate under gossip.control.",
              "exchange: they average in pairs as fast as the link allows and correct their drift, and learners wait only for gossip.max-staleness. push: learners push, and slow down until the link holds the staleness target. auto is exchange for anchored-gossip and primal-gossip with a natural clock, except among sites without tabular, with DP-SGD or divergence.recovery = stay-out, and if steps.atomic, a clock.lead above 0 or, for anchored-gossip, steps.tau is set.");

  public static final Key<Double> MAX_STALENESS =
      number("gossip.max-staleness", "auto", "[1, inf)")
          .orZero()
          .help(
              "Bound on the mean staleness between machines, in SGD steps, for which learners wait on a slow link; 0 for none.",
              "Without a bound, a slow link sets the staleness. Under primal-gossip it also bounds the steps per update on one machine. Applies only where gossip.between-machines is exchange; with push, learners wait for gossip.staleness-target.")
          .auto(
              "0",
              "on non-IID partitions, 1/286 of a run of automatic length, 1/16 of a run.updates below 500 except among sites, and under Adam at most 0.2/steps.size; otherwise 0");

  public static final Key<Boolean> FEEDBACK =
      flag("gossip.feedback", true)
          .help(
              "Whether an integral controller corrects the gossip rate by the observed"
                  + " staleness.",
              "The correction compensates for lost pushes and latency.");

  public static final Key<Double> FEEDBACK_GAIN =
      number("gossip.feedback-gain", "0.01", "(0, 1]")
          .help(
              "Gain of that controller, per push.",
              "A low gain adapts slowly; a high gain oscillates.");

  public static final Key<String> MIXING =
      choice("gossip.mixing", "uniform", "uniform", "age", "staleness")
          .help(
              "Weight of a received model. uniform: gossip.weight. age: by its number of"
                  + " updates. staleness: by the updates in it that are new to the receiver.");

  public static final Key<Double> WEIGHT =
      number("gossip.weight", "0.5", "(0, 1]")
          .help(
              "Mixing weight of a received model, for uniform mixing.",
              "0.5 averages the two models; 1 replaces the receiver's model.");

  public static final Key<Double> GOSSIP_TIMEOUT =
      duration("gossip.timeout", "0s", "[0.001, 3600]")
          .orZero()
          .help(
              "Time after which exchange and synchronous algorithms repeat a request; 0 derives it from measured round trips, as TCP does.",
              "Too short a timeout sends models twice; too long a one makes every loss a stall. Synchronous algorithms back off from it. Other algorithms ignore it.");

  // versions

  public static final Key<Integer> FULL_UP_TO =
      integer("versions.full-up-to", "512", "[1, inf)")
          .help(
              "Largest number of learners for which a push carries the full version vector.",
              "The vector takes 8 bytes per learner and push.");

  public static final Key<Integer> TRACKED =
      integer("versions.tracked", "64", "[1, inf)")
          .help(
              "Number of learners whose versions are tracked in larger runs.",
              "A smaller sample gives a noisier estimate of the staleness.");

  // divergence

  public static final Key<Double> PARAMETER_BOUND =
      number("divergence.parameter-bound", "1e6", "(0, inf)")
          .help(
              "Mean absolute parameter above which a model counts as diverged.",
              "Too low a bound stops healthy learners; too high a bound lets diverged models"
                  + " be mixed. Frozen weights and running statistics only have to be finite.");

  public static final Key<String> RECOVERY =
      choice("divergence.recovery", "restart", "restart", "stay-out")
          .help(
              "restart: a diverged learner continues from the next model that it receives."
                  + " stay-out: it stops.");

  // measuring

  public static final Key<Double> EVALUATION =
      duration("measuring.evaluation", Key.AUTO, "[0.01, 3600]")
          .help(
              "Interval between evaluations of every learner on the validation set.",
              "A short interval takes time from training; a long one gives coarse curves.")
          .auto(
              "250ms",
              "250ms, or as much longer as keeps evaluation within a twentieth of a lane's time",
              "Reports then come every 250ms to 1s, with the latest scores. A simulation"
                  + " evaluates once it has trained on one to seven times the samples that an evaluation scores,"
                  + " unless the scores choose its end or its model. Sites evaluate every 250ms");

  public static final Key<Double> GRID =
      duration("measuring.grid", "20ms", "[0.001, 3600]")
          .help(
              "Interval between samples of the exact staleness.",
              "A sample compares every learner with every tracked one. In real time the interval is at least 0.5 µs per such pair, or 131 ms for 4,096 learners.");

  public static final Key<Double> WINDOW =
      duration("measuring.window", "5s", "[0.01, 3600]")
          .help(
              "Window over which staleness is averaged to decide whether it has settled after"
                  + " a churn event.",
              "A short window mistakes noise for change; a long one detects settling late. Settled means"
                  + " within 10 % of the target. The peak that a new learner causes stays in the average for one"
                  + " window.");

  public static final Key<Double> EMA_DECAY =
      number("measuring.ema-decay", "0", "[0, 1)")
          .help(
              "Evaluates and saves an exponential moving average of each learner's own model, with this decay per update; 0 for none.",
              "0.98 averages about 50 updates. Training does not change. The average takes the memory of one model, and starts again after a return from a checkpoint.");

  public static final Key<Boolean> AFTER_MIXING =
      flag("measuring.after-mixing", false)
          .help(
              "Evaluates and saves a synchronous learner's model as its last mixing left it, without later local steps.",
              "Experiments that measure the time to a target accuracy always do so. Other algorithms ignore it.");

  // faults

  public static final Key<Boolean> FAULTS_ENABLED =
      flag("faults.enabled", false)
          .help("Enables the fault injection of this section, for tests and experiments only.");

  public static final Key<Double> FAULTS_LOSS =
      number("faults.loss", "0", "[0, 1]").help("Fraction of the pushes that receivers drop.");

  public static final Key<String> FAULTS_DELAY =
      text("faults.delay", "none")
          .help(
              "Delay that receivers add to a push, in seconds: none, fixed:0.01,"
                  + " uniform:0.01,0.03, exponential:0.02 or lognormal:0.02,0.5.",
              "Each lane buffers up to 64 MiB; further frames are lost, and the summary"
                  + " warns. Real time only; simulations use network.latency.");

  public static final Key<Double> FAULTS_DUPLICATION =
      number("faults.duplication", "0", "[0, 1]")
          .help(
              "Fraction of the pushes that receivers get twice.",
              "Real time only; simulations use network.duplication.");

  public static final Key<String> FAULTS_LINKS =
      text("faults.links", "")
          .help(
              "Links on which pushes are dropped, delayed and duplicated, as SOURCES>TARGETS"
                  + " separated by semicolons, such as \"3>5; 0-7,12>*\".",
              "Empty for every link. Real time only.");

  public static final Key<Double> FAULTS_EGRESS =
      number("faults.egress", "0", "[1, inf)")
          .orZero()
          .help(
              "Outbound bandwidth of each node in bytes per second; 0 for no limit.",
              "If gossip needs more, pushes wait and staleness grows. Real time only;"
                  + " simulations use network.bandwidth.");

  public static final Key<String> FAULTS_ATTACK =
      text("faults.attack", "")
          .help(
              "Byzantine learners and their attacks, such as \"sign-flip 3; alie:1.5 0-1\";"
                  + " empty for none.",
              "The attacks are sign-flip, noise:DEVIATION and alie:Z, the mean of the"
                  + " received models minus Z standard deviations. Requires an algorithm that mixes"
                  + " after updates. Also applies to simulations.");

  // virtual

  public static final Key<Double> STEP_TIME =
      duration("virtual.step-time", "1ms", "(0, inf)")
          .simulationOnly()
          .help(
              "Mean compute time of one mini-batch of a learner with a natural clock.",
              "Under a paced clock, computing takes no time.");

  public static final Key<Double> STEP_JITTER =
      number("virtual.step-jitter", "0.1", "[0, 1]")
          .simulationOnly()
          .help(
              "Fraction of that time that is random.",
              "At 0, learners of equal speed run in lockstep, which real ones do not.");

  public static final Key<List<Double>> BURSTS =
      numbers("virtual.bursts", "[1]", "(0, 1]")
          .simulationOnly()
          .help(
              "Duty cycle of each machine; the learners are assigned to the machines in equal"
                  + " blocks.",
              "[0.1, 1, 1] pauses a third of the learners for nine tenths of each period. Under"
                  + " anchored-gossip the blocks are machines even without machines.count, with a core per"
                  + " learner, unless network.bandwidth is set.");

  public static final Key<Double> BURST_PERIOD =
      duration("virtual.burst-period", "100ms", "(0, inf)")
          .simulationOnly()
          .help(
              "Period of those duty cycles.",
              "A longer period lets learners get further ahead of each other.");

  public static final Key<Integer> EVALUATED_LEARNERS =
      integer("virtual.evaluated-learners", "100", "[1, inf)")
          .simulationOnly()
          .help(
              "Largest number of learners, sampled by the seed, that are evaluated for a row"
                  + " of metrics.",
              "The final scores cover all learners.");

  // network

  public static final Key<String> NETWORK_LATENCY =
      text("network.latency", "none")
          .simulationOnly()
          .help(
              "Latency of a push in seconds: none, fixed:0.01, uniform:0.01,0.03,"
                  + " exponential:0.02 or lognormal:0.02,0.5.",
              "The log-normal distribution takes its median and the standard deviation of its"
                  + " logarithm. A random latency lets pushes overtake each other.");

  public static final Key<Double> NETWORK_BANDWIDTH =
      number("network.bandwidth", "0", "[0, inf)")
          .simulationOnly()
          .help(
              "Outbound bandwidth of each learner in bytes per second; 0 for no limit.",
              "A learner skips a push while it is still sending the previous one.");

  public static final Key<List<Double>> NETWORK_BANDWIDTH_FACTORS =
      numbers("network.bandwidth-factors", "[1]", "(0, inf)")
          .simulationOnly()
          .help(
              "Factors of network.bandwidth, for equal blocks of learners.",
              "[0.1, 1, 1, 1] gives a quarter of the learners a tenth of the bandwidth.");

  public static final Key<Integer> NETWORK_FRAME =
      integer("network.frame", "0", "[2, inf)")
          .orZero()
          .simulationOnly()
          .help("Parameters per frame; 0 sends the whole model in one frame.");

  public static final Key<Double> NETWORK_LOSS =
      number("network.loss", "0", "[0, 1]")
          .simulationOnly()
          .help("Fraction of the pushes that are lost entirely.");

  public static final Key<Double> NETWORK_FRAME_LOSS =
      number("network.frame-loss", "0", "[0, 1]")
          .simulationOnly()
          .help("Fraction of the frames that are lost; the rest of such a push is still mixed.");

  public static final Key<Double> NETWORK_DUPLICATION =
      number("network.duplication", "0", "[0, 1]")
          .simulationOnly()
          .help("Fraction of the pushes that arrive twice.");

  public static final Key<Double> NETWORK_REORDERING =
      number("network.reordering", "0", "[0, 1]")
          .simulationOnly()
          .help("Fraction of the frames that are delayed by up to network.reordering-delay.");

  public static final Key<Double> NETWORK_REORDERING_DELAY =
      duration("network.reordering-delay", "0s", SIMULATED_SECONDS)
          .simulationOnly()
          .help("Largest extra delay of a reordered frame.");

  public static final Key<String> NETWORK_PARTITIONS =
      text("network.partitions", "")
          .simulationOnly()
          .help(
              "Network partitions, separated by semicolons; empty for none.",
              "\"10-20:0-7,12\" cuts learners 0 to 7 and 12 off from all others between 10 s"
                  + " and 20 s.");

  // churn

  public static final Key<Integer> MACHINES =
      integer("machines.count", "0", "[0, inf)")
          .simulationOnly()
          .help(
              "Number of simulated machines; 0 for none.",
              "The learners are assigned to them in equal blocks, and share their machine's cores and outbound link. Each machine runs the controller of gossip.control.");

  public static final Key<Double> MACHINE_CORES =
      number("machines.cores", "1", "(0, 4096]")
          .simulationOnly()
          .help(
              "Cores of each machine, with one worker thread each.",
              "A fraction stands for a core that is shared with other work.");

  public static final Key<List<Double>> MACHINE_BANDWIDTH =
      numbers("machines.bandwidth", "[0]", "[0, inf)")
          .simulationOnly()
          .help(
              "Outbound bandwidth of each machine in bytes per second; 0 for no limit.",
              "[12.5e6] is 100 Mbit/s. Several values follow each other in time, and the last one stays.");

  public static final Key<Double> MACHINE_BANDWIDTH_PERIOD =
      duration("machines.bandwidth-period", "10s", "(0, inf)")
          .simulationOnly()
          .help("Time for which each of several bandwidths lasts.");

  public static final Key<Double> MACHINE_LATENCY =
      duration("machines.latency", "0.2ms", "[0, 3600]")
          .simulationOnly()
          .help("One-way latency between machines of one region.");

  public static final Key<Integer> MACHINE_REGIONS =
      integer("machines.regions", "1", "[1, inf)")
          .simulationOnly()
          .help("Number of regions; the machines are assigned to them in equal blocks.");

  public static final Key<Double> MACHINE_REGION_LATENCY =
      duration("machines.region-latency", "50ms", "[0, 3600]")
          .simulationOnly()
          .help("One-way latency between regions.");

  public static final Key<Integer> MACHINE_PARAMETERS =
      integer("machines.parameters", "0", "[0, inf)")
          .simulationOnly()
          .help(
              "Model size for which pushes cost bytes and CPU time; 0 for the size of run.model.",
              "Use it with a tiny run.model to plan for a large one; accuracy then says nothing.");

  public static final Key<Double> MACHINE_MIX_TIME =
      duration("machines.mix-time", "0.5ms", "[0, 3600]")
          .simulationOnly()
          .help("CPU time to copy or mix a million parameters.");

  public static final Key<String> MACHINE_TRANSPORT =
      choice("machines.transport", "tcp", "tcp", "udp")
          .simulationOnly()
          .help(
              "Transport between machines, which decides the overhead of headers and CPU time, and how much may wait for a link.",
              "tcp: headers add 1 % to frames and 5 % to packets, and 15 ms of the link's rate, at least 32"
                  + " KiB, may wait. udp: 8 %, 3 % and 256 KiB. ");

  public static final Key<Double> MACHINE_PACKET_TIME =
      duration("machines.packet-time", "0.01ms", "[0, 3600]")
          .simulationOnly()
          .help(
              "CPU time to send or receive a UDP packet of 1,408 bytes, including quantization.",
              "The same bytes take 0.3 of that time over TCP.");

  public static final Key<String> CHURN_EVENTS =
      text("churn.events", "")
          .help(
              "Scheduled churn, such as \"40s join 32-63; 60s speed:0.5 0-7,12\"; empty for"
                  + " none.",
              "The events are join, leave, crash and speed:FACTOR, which in real time needs"
                  + " paced clocks. A learner whose first event is join is absent until then."
                  + " Joining requires run.seconds.");

  public static final Key<String> CHURN_TRACE =
      text("churn.trace", "")
          .help(
              "CSV file of further events, with the columns seconds,learner,event; empty for"
                  + " none.",
              "A header may give another order, or another unit as in time_ms.");

  public static final Key<Double> CHURN_MEAN_UP =
      duration("churn.mean-up", "0s", SIMULATED_SECONDS)
          .simulationOnly()
          .help(
              "Mean of a learner's exponentially distributed uptime; 0s disables random"
                  + " churn.",
              "A run in which learners return requires run.seconds.");

  public static final Key<Double> CHURN_MEAN_DOWN =
      duration("churn.mean-down", "0s", SIMULATED_SECONDS)
          .simulationOnly()
          .help(
              "Mean of a learner's exponentially distributed downtime; above 0s if"
                  + " churn.mean-up is.");

  public static final Key<Boolean> CHURN_CRASHES =
      flag("churn.crashes", true)
          .simulationOnly()
          .help(
              "Whether random churn crashes a learner, which loses its model.",
              "false: the learner leaves gracefully, and its peers know at once.");

  public static final Key<Double> CHURN_DETECTION =
      duration("churn.detection", "0s", RUN_SECONDS)
          .help("Delay until peers detect a crashed or a joined learner.");

  public static final Key<Double> CHURN_CHECKPOINT =
      duration("churn.checkpoint", "0s", "[0.001, " + MAX_SIMULATED_SECONDS + "]")
          .orZero()
          .simulationOnly()
          .help(
              "Interval between checkpoints of each learner; a returning learner resumes from"
                  + " its last one, as a new incarnation.",
              "0s for none: a returning learner adopts the mean of the first models that it"
                  + " receives.");

  // checkpoint

  public static final Key<String> CHECKPOINT_DIR =
      text("checkpoint.dir", "auto")
          .help(
              "Directory of the learners' checkpoints, for train --resume and for learners"
                  + " whose node is lost; empty for none.",
              "Relative to the run directory; train --cluster requires an absolute path that"
                  + " each node can write, on a shared or its own disk. With DP-SGD it must be shared: a learner takes no step on a node that lacks its privacy ledger. Real time only.")
          .auto(
              "",
              "the folder checkpoints, or on a cluster each node's own store (none with DP-SGD); used after five intervals, and removed when the run has finished");

  public static final Key<Double> CHECKPOINT_INTERVAL =
      duration("checkpoint.interval", "10s", "[0.1, 86400]")
          .help(
              "Interval between checkpoints of a learner; the learners take turns.",
              "A crash loses the training since the last checkpoint. A slow disk lengthens"
                  + " the interval, and so do automatic checkpoints that would take over 2 % of the time.");

  // record

  public static final Key<String> RECORDED_LEARNER =
      text("record.learner", "none")
          .help(
              "Id of the learner, from 0, whose inputs are recorded for 'starling replay', or"
                  + " none; train only.",
              "At most 128 MiB are buffered. If the disk falls further behind, the recording stops and the"
                  + " run continues. A recording is about as large as the data that the learner receives.");

  // bounds

  public static final Key<Boolean> BASELINES_ENABLED =
      flag("bounds.enabled", true)
          .help(
              "Whether to compute the baselines: local-only training and centralised SGD on"
                  + " the same data.",
              "They cost about twice the run's own compute, and are cached. Unless run.updates is set to a number above 0, they make at most 2000 updates per learner, or 32,000 in all if that is more; that total falls in proportion to a batch size above 32.");

  public static final Key<String> BASELINES_CACHE =
      text("bounds.cache", "")
          .help(
              "Directory of the cached baselines; empty for starling/bounds in the user's"
                  + " cache directory.");

  // cluster

  public static final Key<String> CLUSTER_NAME =
      text("cluster.name", "starling")
          .help(
              "Name that all nodes of a cluster share: letters, digits, - and _, beginning"
                  + " with a letter.");

  /** The default of {@link #CLUSTER_HOST}. */
  public static final String LOOPBACK_HOST = "127.0.0.1";

  public static final Key<String> CLUSTER_HOST =
      text("cluster.host", LOOPBACK_HOST)
          .help(
              "Address at which other nodes reach this node; 127.0.0.1 serves a single"
                  + " machine.",
              "With train --cluster, the address at which the nodes reach the submitter; 127.0.0.1 then selects the interface that leads to them.");

  public static final Key<Integer> CLUSTER_PORT =
      integer("cluster.port", "0", "[0, 65535]")
          .help(
              "Port of the control plane, also of the submitter with train --cluster; 0 picks a free port.");

  public static final Key<Integer> LANES =
      integer("cluster.lanes", "auto", "[1, inf)")
          .help(
              "Worker threads (lanes) that run learners.",
              "A node accepts at most 256. A lane that shares its core leaves its learners stale. A run uses"
                  + " no more lanes than learners.")
          .auto(
              "auto",
              "one per core; fewer if the transport's buffers would not fit in aeron.directory");

  public static final Key<String> TLS_KEY =
      text("cluster.tls.key", "")
          .help(
              "PEM file of this node's private key: RSA, without a password.",
              "The three cluster.tls files take the place of the token. Set all three or none.");

  public static final Key<String> TLS_CERTIFICATE =
      text("cluster.tls.certificate", "")
          .help(
              "PEM file of that key's certificate, followed by any intermediates.",
              "All nodes share a subject name.");

  public static final Key<String> TLS_AUTHORITY =
      text("cluster.tls.authority", "")
          .help("PEM file of one or more trusted certificate authorities.");

  // aeron

  public static final Key<String> AERON_DIRECTORY =
      text("aeron.directory", "auto")
          .help("Directory of the media driver's files, preferably in memory, or auto.");

  // output

  public static final Key<String> OUTPUT_DIRECTORY =
      text("output.directory", "auto")
          .help("The run directory, new or empty.")
          .auto("auto", "a new directory");

  public static final Key<Boolean> OUTPUT_REPORT =
      flag("output.report", true)
          .help(
              "Whether to render the plots and report.html after training, which takes a"
                  + " second or two.");

  private Keys() {}

  /** Returns all keys in the order of their declaration. */
  public static List<Key<?>> all() {
    return List.copyOf(BY_NAME.values());
  }

  /** Returns the names of all keys in the order of their declaration. */
  public static List<String> names() {
    return List.copyOf(BY_NAME.keySet());
  }

  public static Optional<Key<?>> find(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  /** Returns the key of a name that is known to be declared. */
  public static Key<?> named(String name) {
    return find(name).orElseThrow(() -> new IllegalStateException("undeclared key " + name));
  }

  private static Key<String> text(String name, String defaultText) {
    return declare(name, Key.Type.TEXT, defaultText, UNBOUNDED);
  }

  private static Key<String> choice(String name, String defaultText, String... choices) {
    return declare(name, Key.Type.CHOICE, defaultText, UNBOUNDED, choices);
  }

  private static Key<Boolean> flag(String name, boolean defaultValue) {
    return flag(name, Boolean.toString(defaultValue));
  }

  private static Key<Boolean> flag(String name, String defaultText) {
    return declare(name, Key.Type.BOOLEAN, defaultText, UNBOUNDED, "true", "false");
  }

  private static Key<Integer> integer(String name, String defaultText, String range) {
    return declare(name, Key.Type.INT, defaultText, range);
  }

  private static Key<Long> longInteger(String name, String defaultText, String range) {
    return declare(name, Key.Type.LONG, defaultText, range);
  }

  private static Key<Double> number(String name, String defaultText, String range) {
    return declare(name, Key.Type.NUMBER, defaultText, range);
  }

  private static Key<Double> duration(String name, String defaultText, String rangeSeconds) {
    return declare(name, Key.Type.DURATION, defaultText, rangeSeconds);
  }

  private static Key<List<Double>> numbers(String name, String defaultText, String range) {
    return declare(name, Key.Type.NUMBERS, defaultText, range);
  }

  private static <T> Key<T> declare(
      String name, Key.Type type, String defaultText, String range, String... choices) {
    Key<T> key = new Key<>(name, type, defaultText, range, List.of(choices));
    if (BY_NAME.put(name, key) != null) {
      throw new IllegalStateException(name + " is declared twice");
    }
    return key;
  }
}
