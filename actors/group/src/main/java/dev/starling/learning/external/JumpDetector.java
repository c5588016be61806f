package dev.starling.learning.external;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterView;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Notices that a trainer's own weights have jumped, before they are sent. It sees the change Δ of
 * each block between two reads, without the moves of gossip. A peer's distance therefore plays no
 * part, however different the shards are and however long the group was split.
 *
 * <p>Over g steps, Δ is <i>abnormal</i> if ‖Δ‖/g exceeds ten times the recent change, and ‖Δ‖/√g,
 * the step of a random walk, exceeds a quarter of the size s of the weights. The first bound spares
 * models that always move fast, and the second spares warm-up and restarts of the learning rate. s
 * is the block's norm, or the root mean square over all blocks if that is larger, because some
 * layers begin at zero.
 *
 * <p>An edit such as pruning is abnormal too, but happens once and moves the weights by at most 2s.
 * So an abnormal change only raises a <i>doubt</i>, which an ordinary next step removes. It is a
 * <i>jump</i> if the next change is abnormal as well, or at once if ‖Δ‖ exceeds 2s and the first
 * bound. Changes that the trainer declares in {@link HeaderWord#LOADS} are not examined.
 *
 * <p>The recent change is the largest ‖Δ‖/√g of any block, and halves in each window of 32 steps. A
 * window counts once it is over, so that exponential growth cannot raise its own bound. Nothing is
 * detected before the first window is over. Used by the node's thread.
 */
public final class JumpDetector {
  public static final int WINDOW_STEPS = 32;

  private static final double RECENT_FACTOR = 10;
  private static final double ABNORMAL_SHARE = 0.25;
  private static final double EDIT_SHARE = 2;

  /** The largest edit, extrapolated by the largest outer gain. */
  private static final double SWITCH_SHARE = 4 * EDIT_SHARE;

  private static final long NONE = -1;

  private final SharedModel shared;

  /** By block: the trainer's steps when the node's copy last equalled θ, or {@link #NONE}. */
  private final long[] knownSteps;

  /** By block: the steps at which its change was abnormal, or {@link #NONE}. */
  private final long[] doubtSteps;

  /** The blocks that have not been read since {@link #onSwitched}. */
  private final BitSet switched = new BitSet();

  private final double[] squaredSizes;
  private double squaredSizeSum;
  private int doubts;
  private boolean hasJumped;
  private long loads;
  private long loadSteps = NONE;
  private long windowStartSteps;
  private double windowChange;
  private long followsMovesUntilSteps;

  JumpDetector(SharedModel shared) {
    this.shared = shared;
    int blocks = (shared.shape().mixedLength() - 1) / SharedModel.BLOCK_LENGTH + 1;
    knownSteps = new long[blocks];
    doubtSteps = new long[blocks];
    squaredSizes = new double[blocks];
    loads = shared.get(HeaderWord.LOADS);
    onStored(NONE);
  }

  /** Whether the weights have jumped, and have been neither replaced nor accepted since. */
  public boolean hasJumped() {
    return hasJumped;
  }

  /** Whether the weights must not be sent until they have been read again. */
  public boolean isInDoubt() {
    return hasJumped || doubts > 0;
  }

  /** Takes the weights as they are, and learns anew how they change. */
  public void accept() {
    clear();
    windowStartSteps = shared.get(HeaderWord.STEPS);
    shared.setDouble(HeaderWord.RECENT_CHANGE, 0);
  }

  /**
   * Counts the moves of the next window as recent changes. A new partner may be far away, and the
   * trainer then takes long steps back toward its own data.
   */
  public void onNewPartner() {
    followsMovesUntilSteps = shared.get(HeaderWord.STEPS) + WINDOW_STEPS;
  }

  void onMove(ParameterView move) {
    if (shared.get(HeaderWord.STEPS) < followsMovesUntilSteps && recent() > 0) {
      double blocks = Math.max(1, (double) move.length() / SharedModel.BLOCK_LENGTH);
      double size = Math.sqrt(Kernels.squaredNorm(move) / blocks);
      shared.setDouble(HeaderWord.RECENT_CHANGE, Math.max(recent(), size));
    }
  }

  /** Notes that the node's copy of a block no longer equals θ. */
  void onOverwritten(int block) {
    if (block < knownSteps.length) {
      knownSteps[block] = NONE;
    }
  }

  /**
   * Notes that reads switch between the weights and their extrapolation. The next change of each
   * block includes their difference, so it counts only if it is far larger than an edit.
   */
  void onSwitched() {
    switched.set(0, knownSteps.length);
  }

  /** Notes that θ has been replaced by the node's copy, from these steps on. */
  void onStored(long steps) {
    Arrays.fill(knownSteps, steps);
    clear();
  }

  /**
   * Examines the read of a block, or of a part of it.
   *
   * @param squaredSize of the values before the change
   * @param endsBlock whether the block's last value is among the values
   */
  void onRead(int block, long steps, double squaredSize, double squaredChange, boolean endsBlock) {
    if (shared.get(HeaderWord.LOADS) != loads) {
      loads = shared.get(HeaderWord.LOADS);
      loadSteps = shared.get(HeaderWord.STEPS);
    }
    // Values that are not finite are left to the DivergenceGuard.
    boolean isComparable =
        knownSteps[block] != NONE && Double.isFinite(squaredChange + squaredSize);
    if (!isComparable || loads < 0 || knownSteps[block] <= loadSteps) {
      setDoubt(block, NONE);
    } else if (!hasJumped) {
      examine(block, steps, squaredSize, Math.sqrt(squaredChange));
    }
    if (endsBlock) {
      knownSteps[block] = steps;
      switched.clear(block);
    }
  }

  private void examine(int block, long steps, double squaredSize, double change) {
    squaredSizeSum += squaredSize - squaredSizes[block];
    squaredSizes[block] = squaredSize;
    double size = Math.sqrt(Math.max(squaredSize, squaredSizeSum / squaredSizes.length));
    double gap = (double) Math.max(1, steps - knownSteps[block]);
    boolean isBeyondRecent = recent() > 0 && change / gap > RECENT_FACTOR * recent();
    if (switched.get(block)) {
      hasJumped = steps > knownSteps[block] && isBeyondRecent && change > SWITCH_SHARE * size;
    } else if (isBeyondRecent && change > EDIT_SHARE * size) {
      hasJumped = true;
    } else if (isBeyondRecent && change / Math.sqrt(gap) > ABNORMAL_SHARE * size) {
      hasJumped = doubtSteps[block] != NONE && doubtSteps[block] <= knownSteps[block];
      setDoubt(block, steps);
    } else if (steps > doubtSteps[block]) {
      setDoubt(block, NONE);
      learn(change / Math.sqrt(gap), steps);
    }
  }

  private void learn(double change, long steps) {
    if (windowChange == 0 && recent() == 0) {
      windowStartSteps = steps;
    }
    windowChange = Math.max(windowChange, change);
    if (windowChange > 0 && steps - windowStartSteps >= WINDOW_STEPS) {
      shared.setDouble(HeaderWord.RECENT_CHANGE, Math.max(windowChange, recent() / 2));
      windowStartSteps = steps;
      windowChange = 0;
    }
  }

  private void setDoubt(int block, long steps) {
    doubts += (steps == NONE ? 0 : 1) - (doubtSteps[block] == NONE ? 0 : 1);
    doubtSteps[block] = steps;
  }

  private void clear() {
    Arrays.fill(doubtSteps, NONE);
    Arrays.fill(squaredSizes, 0);
    squaredSizeSum = 0;
    doubts = 0;
    windowChange = 0;
    hasJumped = false;
  }

  private double recent() {
    return shared.getDouble(HeaderWord.RECENT_CHANGE);
  }
}
