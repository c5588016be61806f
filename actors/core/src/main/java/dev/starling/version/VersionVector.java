package dev.starling.version;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What a model contains: for each tracked origin the newest {@link Version} that was mixed into it,
 * and the owner's own version, tracked or not. Versions only ever rise, unless the model is
 * replaced by another.
 *
 * <p>Its columns begin packed, see {@link PackedCounts}, and are moved to a wider array when one
 * outgrows that, or to meet a wider vector. They are unpacked for good by every method that is
 * given versions as an array or lends them as one, and by an incarnation above 0: so they stay
 * packed in virtual time, for as long as pushes arrive at once and no learner has come back. Used
 * by one thread, also to read.
 */
public final class VersionVector {
  /** One in so many of the others are many: of three machines, the learners of one. */
  private static final int MANY_OF = 3;

  private final Origins origins;
  private final int owner;
  private final int ownColumn;
  private final int count;

  /** The columns, packed to {@link #width}. */
  private long[] words;

  private int width;
  private long own;

  /** The own version of an earlier incarnation that θ contains. */
  private long formerOwn;

  private long ownLost;

  private boolean hasNegative;

  /** Origins never heard of. */
  private int unheard;

  /** See {@link #isCatchingUp()}. */
  private boolean isCatchingUp;

  private long advances;
  private int newlyHeard;

  /** A vector that knows of nothing but {@code own}, the version that {@code owner} starts with. */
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

  /** The learner whose model this describes. */
  public int owner() {
    return owner;
  }

  /** Number of columns. */
  public int count() {
    return count;
  }

  /** Version of the origin in {@code column}; {@link Version#NONE} when never heard of. */
  public long column(int column) {
    return PackedCounts.get(words, width, Objects.checkIndex(column, count));
  }

  /** The owner's own version. */
  public long own() {
    return own;
  }

  /** Version of {@code learner}; {@link Version#NONE} when never heard of or not tracked. */
  public long of(int learner) {
    if (learner == owner) {
      return own;
    }
    int column = origins.columnOf(learner);
    return column < 0 ? Version.NONE : column(column);
  }

  /** The columns, unpacked: not to be written, and changed by the owner's next input. */
  public long[] lendColumns() {
    widen(PackedCounts.WHOLE);
    return words;
  }

  /** Reads the first columns into the cache; what it returns means nothing. */
  public long prefetch() {
    return PackedCounts.prefetch(words);
  }

  /** Whether it was given a column below 0, which no version is. */
  public boolean hasNegative() {
    return hasNegative;
  }

  /** Copies all columns to the front of {@code target}. */
  public void copyTo(long[] target) {
    copyColumns(0, target, 0, count);
  }

  /** Copies {@code length} columns, from {@code first} on, to {@code target} from {@code at} on. */
  public void copyColumns(int first, long[] target, int at, int length) {
    if (width == PackedCounts.WHOLE) {
      System.arraycopy(words, first, target, at, length);
      return;
    }
    for (int i = 0; i < length; i++) {
      target[at + i] = column(first + i);
    }
  }

  /** Sum over the columns of the updates that {@code received} has and this vector lacks. */
  public long lacks(long[] received) {
    return behind(lendColumns(), received);
  }

  /** The same of a vector such as {@link #raise(VersionVector)} takes. */
  public long lacks(VersionVector received) {
    return packAlike(received)
        ? PackedCounts.lacks(words, received.words, width)
        : lacks(received.words);
  }

  /** Sum over the columns of the updates that this vector has and {@code received} lacks. */
  public long exceeds(long[] received) {
    return behind(received, lendColumns());
  }

  @Override
  public String toString() {
    long[] columns = new long[count];
    copyTo(columns);
    return "learner " + owner + " at " + own + ": " + Arrays.toString(columns);
  }

  /** One more update of the owner. */
  public void advanceOwn() {
    setOwn(own + 1);
  }

  /**
   * N ← max(N, {@code received}); the owner's version stays. Says in {@link #advances()} and {@link
   * #newlyHeard()} what that brought.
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
   * As {@link #raise(long[])}, and quicker while both are packed.
   *
   * @param received of the same origins and the same thread; it may be packed less closely after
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

  /** N ← {@code received}, as the model is replaced; the owner's version stays. */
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

  /** By how many updates the last {@link #raise} advanced the origins heard of before. */
  public long advances() {
    return advances;
  }

  /** Of how many origins the last {@link #raise} was the first to tell. */
  public int newlyHeard() {
    return newlyHeard;
  }

  /** How many of the origins in {@code live} were ever heard of, the owner included. */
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
   * The median of the updates of the other origins, as far as they were ever heard of, each in its
   * newest incarnation; 0 when none was.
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
   * Whether a third of the other origins that the owner has heard of, or more, are over {@code
   * lead} updates behind it, as far as it knows.
   *
   * @param counts whether an origin does, by learner; those in a later incarnation never do, since
   *     their counts began anew
   */
  public boolean isAheadOfMany(long lead, IntPredicate counts) {
    long least = Version.count(own) - lead;
    int counted = 0;
    int far = 0;
    for (int column = 0; column < count; column++) {
      long version = column(column);
      if (column != ownColumn
          && version != Version.NONE
          && Version.incarnation(version) == 0
          && counts.test(origins.learnerAt(column))) {
        counted++;
        // The sign: a branch would often be mispredicted.
        far += (int) ((Version.count(version) - least) >>> (Long.SIZE - 1));
      }
    }
    return far > 0 && MANY_OF * far >= counted;
  }

  /** The same where every origin counts; {@code lead} is 0 or more. */
  public boolean isAheadOfMany(long lead) {
    if (width == PackedCounts.WHOLE) {
      return isAheadOfMany(lead, learner -> true);
    }
    int far = PackedCounts.countBelow(words, width, Version.count(own) - lead);
    return far > 0 && MANY_OF * far >= count - unheard - (ownColumn < 0 ? 0 : 1);
  }

  /** The owner comes back with no model. */
  public void beginCatchingUp() {
    isCatchingUp = true;
  }

  /**
   * Whether the owner has come back, and has mixed nothing since: what others did while it was not
   * there says nothing of rates.
   */
  public boolean isCatchingUp() {
    return isCatchingUp;
  }

  /** Updates of an earlier incarnation that others have heard of and that θ has lost. */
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

  /** Restores all but the own version, if that is of a higher incarnation than the saved one. */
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
          "the state is of incarnation "
              + Version.incarnation(saved)
              + ", above this learner's "
              + Version.incarnation(own));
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

  /** Up to the first column whose incarnations differ, which it returns. */
  private int raiseWithinIncarnations(long[] received) {
    long sum = 0;
    int i = 0;
    for (; i < count; i++) {
      long known = words[i];
      if (!Version.areOfOneIncarnation(known, received[i])) {
        break;
      }
      long ahead = received[i] - known;
      // Without a branch, which would be mispredicted for every other origin.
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

  /** Makes anew what is kept beside the columns. The owner is never news, so not unheard. */
  private void recount() {
    unheard = 0;
    hasNegative = false;
    for (int i = 0; i < count; i++) {
      hasNegative |= column(i) < 0;
      unheard += column(i) == Version.NONE && i != ownColumn ? 1 : 0;
    }
  }

  /** Returns whether the two are packed at all. */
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
