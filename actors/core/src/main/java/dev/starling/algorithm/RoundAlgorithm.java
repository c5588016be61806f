package dev.starling.algorithm;

import dev.starling.algorithm.robust.RobustRule;
import dev.starling.topology.MixingRounds;
import java.util.List;
import java.util.Optional;

/**
 * An algorithm in rounds: every learner makes an update, then all mix, and nobody begins the next
 * update before it has what it mixes. A subclass says how a gradient moves θ ({@link #move}) and
 * what is mixed after which update ({@link #mixings}); as it stands, this class steps as the
 * learner's optimizer does and mixes models with neighbours. Used by one thread.
 */
public abstract class RoundAlgorithm extends LocalAlgorithm {
  private static final List<RoundMixing> MODELS_WITH_NEIGHBOURS =
      List.of(RoundMixing.ofModels(RoundMixing.Among.NEIGHBOURS));

  private final Optional<RobustRule> rule;

  protected RoundAlgorithm(RoundSetup setup) {
    super(setup.settings(), setup.local(), setup.parameters(), setup.seed());
    rule = setup.settings().robustRule();
  }

  /**
   * What is mixed once the update of {@code round} is made, one after the other; nothing where it
   * is empty. The same for all learners, and not empty for ever.
   *
   * @param round counted from 0, and from 0 again after {@link #restart}; asked for once each, in
   *     order, before the update of that round begins
   */
  public List<RoundMixing> mixings(long round) {
    return MODELS_WITH_NEIGHBOURS;
  }

  /**
   * The graph along which neighbours mix. Most take the one that was chosen; an algorithm that
   * draws its own says so here, with the seed of its run, so that all learners draw alike.
   *
   * @param chosen by the user, for the learners that are there
   * @param place of this learner in it
   */
  public MixingRounds graph(MixingRounds chosen, int place) {
    return chosen;
  }

  /**
   * How many updates a learner makes between offering something and taking what came of it: 0 where
   * it waits for that. A round then has one mixing at most, and the next follows after more updates
   * than these. Who makes its last update waits all the same.
   */
  public int overlap() {
    return 0;
  }

  /**
   * What makes one vector of those of all neighbours, which then are kept until all are there; by
   * default the rule that the user chose. Empty where they are added by their weights.
   */
  public Optional<RobustRule> rule() {
    return rule;
  }

  /**
   * Whether the learner makes no steps in the round that has begun: its update counts all the same.
   */
  public boolean isIdle() {
    return false;
  }

  /**
   * Rounds begin at 0 again, because learners have come or gone, and not all of them may have taken
   * what was mixed last. Whatever assumes that they have is forgotten; θ and the update under way
   * stay. All do alike, those who are new too.
   *
   * @param isFirst whether the run begins, and nobody has made a round
   */
  public void restart(boolean isFirst) {}

  /**
   * All that is mixed in this round has been taken. A learner that has made all its updates mixes
   * on without steps, for as long as others need it.
   */
  public final void endRound() {
    endUpdate();
  }

  @Override
  public void reset() {
    super.reset();
    restart(false);
  }
}
