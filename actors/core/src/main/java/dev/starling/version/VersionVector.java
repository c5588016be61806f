package dev.starling.version;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The version vector of a model: for each tracked origin, the newest {@link Version} mixed into the
 * model, plus the owner's own version, whether tracked or not. Versions never decrease, unless the
 * model is replaced.
 *
 * <p>The columns start packed (see {@link PackedCounts}) and are widened when a count overflows its
 * field, or to match a wider vector. They are unpacked permanently by any method that takes or
 * lends versions as an array, and by an incarnation above 0. They therefore stay packed in virtual
 * time, as long as pushes arrive instantly and no learner has restarted. Confined to one thread,
 * even for reads.
 */
public final class VersionVector {
  /**
   * "Many" means one in this number of the other origins, such as the learners on one of three
   * machines.
   */
  private static final int MANY_OF = 3;

  private final Origins origins;
  private final int owner;
  private final int ownColumn;
  private final int count;

  /** The columns, packed to {@link #width}. */
  private long[] words;

  private int width;
  private long own;

  /** The owner's version from an earlier incarnation that θ contains. */
  private long formerOwn;

  private long ownLost;

  private boolean hasNegative;

  /** Number of origins never heard from. */
  private int unheard;

  /** See {@link #isCatchingUp()}. */
  private boolean isCatchingUp;

  private long advances;
  private int newlyHeard;

  /** Creates a vector that holds only {@code own}, the initial version of {@code owner}. */
  public VersionVector(Origins origins, int owner, long own) {
    this.origins = origins;
    this.owner = owner;
    this.ownColumn = origins.columnOf(owner);
    count = origins.count();
    width = PackedCounts.widthFor(own, count);
    words = PackedCounts.allocate(count, width);
    setOwn(own);
    recount();
  }

  public Origins origins() {
    return origins;
  }

  /** Returns the learner whose model this vector describes. */
  public int owner() {
    return owner;
  }

  /** Returns the number of columns. */
  public int count() {
    return count;
  }

  /**
   * Returns the version in {@code column}; {@link Version#NONE} if its origin was never heard from.
   */
  public long column(int column) {
    return PackedCounts.get(words, width, Objects.checkIndex(column, count));
  }

  /** Returns the owner's own version. */
  public long own() {
    return own;
  }

  /** Returns the version of {@code learner}; {@link Version#NONE} if unknown or not tracked. */
  public long of(int learner) {
    if (learner == owner) {
      return own;
    }
    int column = origins.columnOf(learner);
    return column < 0 ? Version.NONE : column(column);
  }

  /** Unpacks and lends the columns. Callers must not write them; the owner's next input does. */
  public long[] lendColumns() {
    widen(PackedCounts.WHOLE);
    return words;
  }

  /** Prefetches the first columns; the result is meaningless. */
  public long prefetch() {
    return PackedCounts.prefetch(words);
  }

  /** Whether the vector was given a negative, and therefore invalid, version. */
  public boolean hasNegative() {
    return hasNegative;
  }

  /** Copies all columns to the front of {@code target}. */
  public void copyTo(long[] target) {
    copyColumns(0, target, 0, count);
  }

  /**
   * Copies {@code length} columns, starting at {@code first}, to {@code target} at index {@code
   * at}.
   */
  public void copyColumns(int first, long[] target, int at, int length) {
    if (width == PackedCounts.WHOLE) {
      System.arraycopy(words, first, target, at, length);
      return;
    }
    for (int i = 0; i < length; i++) {
      target[at + i] = column(first + i);
    }
  }

  /** Counts the updates that {@code received} has and this vector lacks, over all columns. */
  public long lacks(long[] received) {
    return behind(lendColumns(), received);
  }

  /**
   * Counts the updates that {@code received} has and this vector lacks. The argument has the same
   * requirements as in {@link #raise(VersionVector)}.
   */
  public long lacks(VersionVector received) {
    return packAlike(received)
        ? PackedCounts.lacks(words, received.words, width)
        : lacks(received.words);
  }

  /** Counts the updates that this vector has and {@code received} lacks, over all columns. */
  public long exceeds(long[] received) {
    return behind(received, lendColumns());
  }

  @Override
  public String toString() {
    long[] columns = new long[count];
    copyTo(columns);
    return "learner " + owner + " at " + own + ": " + Arrays.toString(columns);
  }

  /** Increments the owner's version. */
  public void advanceOwn() {
    setOwn(own + 1);
  }

  /**
   * Merges N ← max(N, {@code received}), leaving the owner's version unchanged. {@link #advances()}
   * and {@link #newlyHeard()} then report the changes.
   */
  public void raise(long[] received) {
    widen(PackedCounts.WHOLE);
    newlyHeard = 0;
    isCatchingUp = false;
    advances = 0;
    int raised = unheard > 0 ? 0 : raiseWithinIncarnations(received);
    if (ownColumn >= 0) {
      advances -= words[ownColumn] - own;
      words[ownColumn] = own;
    }
    raiseOneByOne(received, raised);
  }

  /**
   * Merges like {@link #raise(long[])}, but faster while both vectors are packed.
   *
   * @param received must have the same origins and belong to the same thread; may be widened by
   *     this call
   */
  public void raise(VersionVector received) {
    if (!packAlike(received) || (ownColumn >= 0 && received.column(ownColumn) > own)) {
      raise(received.lendColumns());
      return;
    }
    newlyHeard = unheard > 0 ? PackedCounts.fillIn(words, received.words, width) : 0;
    unheard -= newlyHeard;
    advances = PackedCounts.raise(words, received.words, width);
    isCatchingUp = false;
  }

  /**
   * Sets N ← {@code received} when the model is replaced, leaving the owner's version unchanged.
   */
  public void replace(long[] received) {
    widen(PackedCounts.WHOLE);
    isCatchingUp = false;
    for (int i = 0; i < count; i++) {
      if (i == ownColumn) {
        noteLost(received[i]);
      } else {
        words[i] = received[i];
      }
    }
    recount();
  }

  /** Returns the number of updates that the last {@link #raise} added for already known origins. */
  public long advances() {
    return advances;
  }

  /** Returns the number of origins first heard from in the last {@link #raise}. */
  public int newlyHeard() {
    return newlyHeard;
  }

  /** Returns the number of origins that have been heard from, including the owner. */
  public int heard() {
    return count - unheard + (ownColumn < 0 ? 1 : 0);
  }

  /** Counts the origins in {@code live} that have been heard from, including the owner. */
  public int countHeard(IntPredicate live) {
    int heard = 1;
    for (int i = 0; i < count; i++) {
      if (i != ownColumn && column(i) != Version.NONE && live.test(origins.learnerAt(i))) {
        heard++;
      }
    }
    return heard;
  }

  /**
   * Returns the share of the tracked origins, including the owner, that are not known to have made
   * {@code updates} updates in their newest incarnation.
   */
  public double shareBelow(long updates) {
    int below = Version.count(own) < updates ? 1 : 0;
    int all = 1;
    for (int i = 0; i < count; i++) {
      if (i != ownColumn) {
        all++;
        below += column(i) == Version.NONE || Version.count(column(i)) < updates ? 1 : 0;
      }
    }
    return (double) below / all;
  }

  /**
   * Returns the median update count of the other known origins, each in its newest incarnation; 0
   * if none is known.
   */
  public long medianOfOthers() {
    long[] counts =
        IntStream.range(0, count)
            .filter(column -> column != ownColumn && column(column) != Version.NONE)
            .mapToLong(column -> Version.count(column(column)))
            .sorted()
            .toArray();
    return counts.length == 0 ? 0 : counts[counts.length / 2];
  }

  /**
   * Whether at least a third of the other known origins are more than {@code lead} updates behind
   * the owner, according to this vector.
   *
   * @param counts selects the origins to consider, by learner id; restarted origins are always
   *     excluded, because their counts began again at 0
   */
  public boolean isAheadOfMany(long lead, IntPredicate counts) {
    return isAheadOfOneIn(MANY_OF, lead, counts, false);
  }

  /** Like {@link #isAheadOfMany(long, IntPredicate)}, but an unknown origin counts as 0 updates. */
  public boolean isAheadOfManyOrUnheard(long lead, IntPredicate counts) {
    return isAheadOfOneIn(MANY_OF, lead, counts, true);
  }

  /** Like {@link #isAheadOfMany(long, IntPredicate)}, but one origin is enough. */
  public boolean isAheadOfAny(long lead, IntPredicate counts) {
    return isAheadOfOneIn(count, lead, counts, false);
  }

  private boolean isAheadOfOneIn(
      long group, long lead, IntPredicate counts, boolean countsUnheard) {
    long least = Version.count(own) - lead;
    int counted = 0;
    int far = 0;
    for (int column = 0; column < count; column++) {
      long version = column(column);
      if (column != ownColumn
          && (countsUnheard || version != Version.NONE)
          && Version.incarnation(version) == 0
          && counts.test(origins.learnerAt(column))) {
        counted++;
        // Adds the sign bit, because a branch would often be mispredicted.
        far += (int) ((Version.count(version) - least) >>> (Long.SIZE - 1));
      }
    }
    return far > 0 && group * far >= counted;
  }

  /**
   * Applies {@link #isAheadOfMany(long, IntPredicate)} to all origins; {@code lead} is 0 or more.
   */
  public boolean isAheadOfMany(long lead) {
    if (width == PackedCounts.WHOLE) {
      return isAheadOfMany(lead, learner -> true);
    }
    int far = PackedCounts.countBelow(words, width, Version.count(own) - lead);
    return far > 0 && MANY_OF * far >= count - unheard - (ownColumn < 0 ? 0 : 1);
  }

  /** Records that the owner has restarted without a model. */
  public void beginCatchingUp() {
    isCatchingUp = true;
  }

  /**
   * Whether the owner has restarted and mixed nothing since. The peers' progress during its absence
   * must not enter rate estimates.
   */
  public boolean isCatchingUp() {
    return isCatchingUp;
  }

  /**
   * Returns the number of updates of an earlier incarnation that peers have seen but θ has lost.
   */
  public long ownLost() {
    return ownLost;
  }

  public void save(StateWriter out) {
    out.putInt(count);
    out.putLong(own);
    out.putLong(formerOwn);
    out.putLong(ownLost);
    for (int i = 0; i < count; i++) {
      out.putLong(column(i));
    }
  }

  /** Restores the saved vector, but keeps the owner's version if its incarnation is higher. */
  public void restore(StateReader in) {
    int tracked = in.getInt();
    if (tracked != count) {
      throw new IllegalArgumentException(
          "the state tracks " + tracked + " origins, this run " + count);
    }
    long saved = in.getLong();
    long savedFormer = in.getLong();
    ownLost = in.getLong();
    if (Version.incarnation(saved) > Version.incarnation(own)) {
      throw new IllegalArgumentException(
          "the state is of incarnation %s, above this learner's %s"
              .formatted(Version.incarnation(saved), Version.incarnation(own)));
    }
    boolean isNewest = Version.incarnation(saved) == Version.incarnation(own);
    formerOwn = isNewest ? savedFormer : saved;
    isCatchingUp = !isNewest;
    widen(PackedCounts.WHOLE);
    for (int i = 0; i < count; i++) {
      words[i] = in.getLong();
    }
    setOwn(isNewest ? saved : own);
    recount();
  }

  public int ownColumn() {
    return ownColumn;
  }

  private long behind(long[] known, long[] newer) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += Version.behind(known[i], newer[i]);
    }
    return sum;
  }

  /** Merges up to the first column whose incarnations differ, and returns that column's index. */
  private int raiseWithinIncarnations(long[] received) {
    long sum = 0;
    int i = 0;
    for (; i < count; i++) {
      long known = words[i];
      if (!Version.areOfOneIncarnation(known, received[i])) {
        break;
      }
      long ahead = received[i] - known;
      // Branch-free, because a branch would be mispredicted half the time.
      long advance = ahead & ~(ahead >> (Long.SIZE - 1));
      words[i] = known + advance;
      sum += advance;
    }
    advances = sum;
    return i;
  }

  private void raiseOneByOne(long[] received, int first) {
    for (int i = first; i < count; i++) {
      long known = words[i];
      if (i == ownColumn) {
        noteLost(received[i]);
      } else if (received[i] > known) {
        advances += known == Version.NONE ? 0 : Version.behind(known, received[i]);
        newlyHeard += known == Version.NONE ? 1 : 0;
        words[i] = received[i];
      }
    }
    unheard -= newlyHeard;
  }

  /** Recomputes the fields derived from the columns. The owner never counts as unheard. */
  private void recount() {
    unheard = 0;
    hasNegative = false;
    for (int i = 0; i < count; i++) {
      hasNegative |= column(i) < 0;
      unheard += column(i) == Version.NONE && i != ownColumn ? 1 : 0;
    }
  }

  /** Widens both vectors to a common width, and returns whether they are still packed. */
  private boolean packAlike(VersionVector other) {
    other.widen(width);
    widen(other.width);
    return width < PackedCounts.WHOLE;
  }

  private void widen(int least) {
    if (width < least) {
      long[] wider = PackedCounts.allocate(count, least);
      for (int i = 0; i < count; i++) {
        PackedCounts.put(wider, least, i, column(i));
      }
      words = wider;
      width = least;
    }
  }

  private void noteLost(long heard) {
    if (Version.incarnation(heard) < Version.incarnation(own)) {
      ownLost = Math.max(ownLost, Version.behind(formerOwn, heard));
    }
  }

  private void setOwn(long version) {
    own = version;
    if (ownColumn >= 0) {
      widen(PackedCounts.widthFor(version, count));
      PackedCounts.put(words, width, ownColumn, version);
    }
  }
}
