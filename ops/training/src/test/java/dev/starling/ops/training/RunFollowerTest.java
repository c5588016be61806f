package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.measure.RunProgress;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Failure;
import dev.starling.ops.process.RunFailedException;
import dev.starling.summary.NodeArrival;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RunFollowerTest {

  @Test
  void shouldGiveUpARunThatFallsSilent() {
    assertThatThrownBy(
            () -> new RunFollower(0, 0).follow(progress -> {}, events -> {}, share -> {}))
        .isInstanceOf(RunFailedException.class)
        .isNotInstanceOf(LostContactException.class)
        .hasMessageContaining("no response from the run");
  }

  @Test
  void shouldWaitForASilentRunWhileItsNodesWork() {
    RunFollower follower = new RunFollower(0, 0);
    AtomicInteger timeouts = new AtomicInteger();
    follower.waitWhile(() -> timeouts.incrementAndGet() < 3);

    assertThatThrownBy(() -> follower.follow(progress -> {}, events -> {}, share -> {}))
        .hasMessageContaining("no response from the run");
    assertThat(timeouts).hasValue(3);
  }

  @Test
  void shouldPassProgressOnUntilTheRunBreaksOff() {
    RunFollower follower = RunFollower.withReportInterval(0.25);
    RunProgress progress = LiveLineTest.progress(1, 10, 0);
    follower.onEvent(new RunEvent.Begun(1, 16));
    follower.onEvent(new RunEvent.Progressed(progress));
    RunEvent.Arrived arrived = new RunEvent.Arrived(new NodeArrival("d", 20, 1.5, 0, Double.NaN));
    follower.onEvent(arrived);
    follower.onEvent(new RunEvent.Scoring(0.4));
    follower.onEvent(new RunEvent.Failed("learner 3 failed: no memory"));
    List<RunProgress> heard = new ArrayList<>();
    List<RunEvent.MembershipChange> events = new ArrayList<>();
    List<Double> scored = new ArrayList<>();
    assertThatThrownBy(() -> follower.follow(heard::add, events::add, scored::add))
        .isInstanceOf(RunFailedException.class)
        .hasMessage("the run failed: learner 3 failed: no memory");
    assertThat(heard).containsExactly(progress);
    assertThat(events).containsExactly(arrived);
    assertThat(scored).containsExactly(0.4);
  }

  @Test
  void shouldEndWhenTheNodeBreaksDownAndKeepTheCause() {
    RunFollower follower = RunFollower.withReportInterval(0.25);
    IllegalStateException fault = new IllegalStateException("driver gone");
    follower.onFault(fault);
    assertThatThrownBy(() -> follower.follow(progress -> {}, events -> {}, share -> {}))
        .isInstanceOf(RunFailedException.class)
        .hasMessageContaining("driver gone")
        .hasCause(fault);
  }

  @Test
  void shouldSayWhenItHasLostSightOfARunThatMayGoOn() {
    RunFollower superseded = RunFollower.withReportInterval(0.25);
    superseded.onEvent(new RunEvent.Begun(1, 16));
    superseded.onEvent(new RunEvent.Superseded("x"));
    assertThatThrownBy(() -> superseded.follow(progress -> {}, events -> {}, share -> {}))
        .isInstanceOf(LostContactException.class)
        .hasMessageContaining("another process has attached to the run");

    RunFollower silent = new RunFollower(0, 0);
    silent.onEvent(new RunEvent.Begun(1, 16));
    assertThatThrownBy(() -> silent.follow(progress -> {}, events -> {}, share -> {}))
        .isInstanceOf(LostContactException.class)
        .hasMessageContaining("no response from the run");
  }

  @Test
  void shouldSayWhyARunCannotStart() {
    RunFollower follower = RunFollower.withReportInterval(0.25);
    follower.onEvent(new RunEvent.Refused("run x is under way"));
    assertThatThrownBy(() -> follower.follow(progress -> {}, events -> {}, share -> {}))
        .hasMessage("the run cannot start: run x is under way");

    follower.onEvent(new RunEvent.Refused("node b: x.csv is empty", FaultKind.DATA));
    assertThatThrownBy(() -> follower.follow(progress -> {}, events -> {}, share -> {}))
        .satisfies(refusal -> assertThat(Failure.of(refusal).code()).isEqualTo(ExitCode.DATA));
  }

  @Test
  void shouldTakeTheExitCodeFromTheKindOfAFaultAndNotFromItsText() {
    String advice = "increase the heap with STARLING_JAVA_OPTS=-Xmx1500m";
    assertThat(codeOf(new RunEvent.Refused("reworded", FaultKind.HEAP)))
        .isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(codeOf(new RunEvent.Failed("reworded", FaultKind.HEAP)))
        .isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(codeOf(new RunEvent.Failed(advice))).isEqualTo(ExitCode.FAILED);
  }

  private static ExitCode codeOf(RunEvent end) {
    RunFollower follower = RunFollower.withReportInterval(0.25);
    follower.onEvent(end);
    return Failure.of(
            catchThrowable(() -> follower.follow(progress -> {}, events -> {}, share -> {})))
        .code();
  }
}
