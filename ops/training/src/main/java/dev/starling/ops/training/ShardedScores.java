package dev.starling.ops.training;

import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.TorchSpec;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableTask;
import dev.starling.run.shard.TableWorkers;
import dev.starling.run.shard.TestPredictions;

/**
 * Scores a run on all test rows of a sharded table. Only the saved model sees them all. Another
 * learner's score is that model's, plus the difference between the two on the sample of the test
 * set (a difference estimator). A user's metrics remain those of the sample.
 */
record ShardedScores(int savedLearner, TestPredictions predictions) {
  static ShardedScores of(
      RunAssembly assembly, int savedLearner, float[] theta, TableWorkers workers) {
    RunDescription run = assembly.description();
    String model = assembly.model() instanceof TorchSpec module ? module.name() : run.model();
    TableTask.Predict task = new TableTask.Predict(model, assembly.embeddings(), theta);
    return new ShardedScores(
        savedLearner,
        TestPredictions.collect(
            run.data().source(), run.dataSeed(), run.data().plan(), task, workers));
  }

  RunResult in(RunResult result) {
    LearnerScore saved =
        result.test().stream()
            .filter(score -> score.learner() == savedLearner)
            .findFirst()
            .orElseThrow();
    return result.scored(
        result.validation(),
        result.test().stream().map(score -> estimated(score, saved)).toList(),
        result.consensusRms());
  }

  private LearnerScore estimated(LearnerScore own, LearnerScore saved) {
    double loss = predictions.total().loss() + (own.loss() - saved.loss());
    double accuracy = predictions.total().accuracy() + (own.accuracy() - saved.accuracy());
    return new LearnerScore(
        own.learner(),
        own.updates(),
        Math.max(0, loss),
        Math.max(0, Math.min(1, accuracy)),
        own.quarantined(),
        Double.NaN,
        ValidationPoint.NONE,
        own.metrics());
  }
}
