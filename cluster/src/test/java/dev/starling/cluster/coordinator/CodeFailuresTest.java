package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.summary.RunEnd;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whose own code raises or hangs on one of three nodes, in virtual time. */
class CodeFailuresTest {
  private static final OptionalDouble QUICK = OptionalDouble.of(0.1);

  private final VirtualNodes cluster = new VirtualNodes(134, 3);
  private final VirtualNetwork network = cluster.network;
  private final VirtualNode second = cluster.members.get(1);

  @Test
  void shouldEndWithAllModelsAndThenTrainTheNextRun() {
    train(60);
    second.raise("Traceback (most recent call last):\n  File \"a.py\"\nKeyError: 3");

    RunResult result = cluster.awaitResult();

    assertThat(result.end()).isEqualTo(RunEnd.ERROR);
    assertThat(result.failure()).startsWith("node n2: Traceback").endsWith("KeyError: 3");
    assertThat(result.test()).hasSize(6).allMatch(score -> score.updates() < 20);
    assertThat(cluster.notices()).containsOnlyOnce("the run ends: node n2: KeyError: 3");
    cluster.submit(VirtualNodes.describe(6, 0, 10, List.of()).with().id("next").build());
    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.SECONDS);
    assertThat(cluster.shares()).containsExactly(2, 2, 2);
  }

  @Test
  void shouldKeepTheCauseIfItsNodeAndTheCoordinatorAreLost() {
    train(60);
    second.raise("a bug");
    cluster.await(cluster.members.get(2)::hasStopped);
    cluster.kill(second);
    cluster.restartCoordinator();

    assertThat(cluster.awaitResult().failure()).isEqualTo("node n2: a bug");
  }

  @Test
  void shouldReportAFailureOfTheFinalEvaluation() {
    train(10);
    cluster.await(second::hasStopped);
    second.raise("a bug");

    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.ERROR);
  }

  @Test
  void shouldKeepAJoinerThatCannotLoadTheCodeOutOfTheRunAndInTheCluster() {
    train(60);
    VirtualNode joiner = cluster.join();
    joiner.loadSeconds = 1e6;
    cluster.await(joiner::knowsRun);
    joiner.raise("no module");

    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.SECONDS);
    assertThat(cluster.notices()).containsOnlyOnce("the run goes on without node n4: no module");
    assertThat(cluster.staying()).contains(joiner);
  }

  @Test
  void shouldShowASlowBatchAndWaitForIt() {
    train(600);
    second.hang("train", QUICK);
    network.run(400);

    assertThat(cluster.status().nodes().get(1).slowCall())
        .singleElement()
        .satisfies(call -> assertThat(call.text()).contains("a training batch has not returned"));
    assertThat(cluster.notices()).singleElement().asString().startsWith("node n2: a training");
    second.endHang();
    network.run(5);
    assertThat(cluster.status().nodes().get(1).slowCall()).isEmpty();
    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.SECONDS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAbandonAHungBatchAtTheTimeLimitOrAStop(boolean isStopped) {
    train(isStopped ? 3600 : 10);
    second.hang("train", QUICK);
    if (isStopped) {
      cluster.request(new CoordinatorMessage.EndRun("run", ""));
    }
    network.run(30);

    assertThat(cluster.hasEnded()).isTrue();
    RunResult result = cluster.awaitResult();
    assertThat(result.end()).isEqualTo(isStopped ? RunEnd.STOPPED : RunEnd.ERROR);
    assertThat(result.failure()).isEqualTo("node n2: abandoned");
    assertThat(result.test()).hasSize(6);
  }

  @Test
  void shouldWaitAtTheEndForABatchThatIsNoSlowerThanUsual() {
    train(10);
    second.hang("train", OptionalDouble.of(200));
    network.run(300);
    second.endHang();

    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.SECONDS);
  }

  @Test
  void shouldEndAHungImportHalfAnHourAfterTheTimeLimit() {
    second.loadSeconds = 1e6;
    cluster.submit(VirtualNodes.describe(6, 0, 100, List.of()));
    second.hang("build", OptionalDouble.empty());
    network.run(1895);
    assertThat(cluster.hasEnded()).isFalse();
    network.run(10);

    assertThat(cluster.hasEnded()).isTrue();
    assertThat(cluster.awaitEnd()).isEqualTo(new RunEvent.Refused("node n2: abandoned"));
  }

  private void train(double seconds) {
    cluster.submit(VirtualNodes.describe(6, 0, seconds, List.of()));
    network.run(5);
  }
}
