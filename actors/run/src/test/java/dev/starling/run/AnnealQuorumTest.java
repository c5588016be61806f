package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.settings.Anneal;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class AnnealQuorumTest {
  private static final Anneal EARLY = new Anneal(300, 400);
  private static final Anneal LATE = new Anneal(600, 800);
  private final AnnealQuorum quorum = new AnnealQuorum();
  private final BitSet diverged = new BitSet();
  private final BitSet live = BitSet.valueOf(new long[] {0b1111});

  private boolean vote(int learner, Anneal anneal) {
    return quorum.count(new AnnealVote(learner, anneal, false), live, diverged::get);
  }

  @Test
  void shouldNotWaitForDivergedLearners() {
    assertThat(vote(0, EARLY)).isFalse();
    diverged.set(1, 4);
    assertThat(vote(0, LATE)).isTrue();
  }

  @Test
  void shouldDecideOnceByTheLatestVotesOfHalfOfTheLearners() {
    assertThat(vote(0, EARLY)).isFalse();
    assertThat(vote(0, EARLY)).isFalse();
    assertThat(vote(0, Anneal.NONE)).isFalse();
    assertThat(vote(1, EARLY)).isFalse();
    assertThat(vote(2, LATE)).isTrue();
    assertThat(vote(3, EARLY)).isFalse();
    assertThat(quorum.decided()).isEqualTo(LATE);
  }

  @Test
  void shouldCountOnlyLiveLearners() {
    vote(0, EARLY);
    live.clear(0);
    assertThat(vote(1, EARLY)).isFalse();
    live.clear(2);
    assertThat(vote(1, LATE)).isTrue();
  }

  @Test
  void shouldAdoptTheAnnealThatOneResumedLearnerFollows() {
    quorum.count(new AnnealVote(3, EARLY, true), live, diverged::get);
    assertThat(quorum.decided()).isEqualTo(EARLY);
  }
}
