package dev.starling.topology;

/**
 * One part V_l of a {@link SimpleBaseGraph}: a_l blocks of (k+1)^p_l consecutive members.
 *
 * @param start its first member
 * @param blocks a_l, from 1 to k
 * @param later members of the parts after it, fewer than a block has
 * @param whole averages the part
 * @param block averages each block; where blocks are single members, the part again
 */
record BasePart(
    int start,
    int blocks,
    int blockSize,
    int later,
    int peers,
    GroupRounds whole,
    GroupRounds block) {

  static BasePart of(int start, int blocks, int blockSize, int members, int peers) {
    int size = blocks * blockSize;
    GroupRounds whole = new HyperHypercube(size, peers);
    GroupRounds block = blockSize == 1 ? whole : new HyperHypercube(blockSize, peers);
    return new BasePart(start, blocks, blockSize, members - start - size, peers, whole, block);
  }

  int size() {
    return blocks * blockSize;
  }

  /** The first member after it. */
  int end() {
    return start + size();
  }

  /** Whom {@code member} reads while {@code group} averages, which begins again when it is done. */
  MixingRow averaged(GroupRounds group, int member, int round) {
    if (group.count() == 0) {
      return MixingRow.alone();
    }
    int within = (member - start) % group.size();
    return group.row(within, round % group.count()).placed(member - within, 1);
  }

  /**
   * When {@code member} takes its partners in an earlier part: the last part first, and within a
   * part the first member first.
   */
  int turn(int member) {
    return later + member - start;
  }

  /** The members of this part that a later member takes at its turn: one of each block. */
  MixingRow linksFrom(int turn) {
    int[] taken = new int[blocks];
    for (int block = 0; block < blocks; block++) {
      taken[block] = start + (block + 1) * blockSize - 1 - turn;
    }
    return MixingRow.equal(linkWeight(), taken);
  }

  /** n_l/(a_l·(n_l + … + n_L)). */
  double linkWeight() {
    return (double) size() / ((double) blocks * (size() + later));
  }

  /** The turn at which {@code member} is taken, from the end of its block. */
  int turnOfTaker(int member) {
    return blockSize - 1 - (member - start) % blockSize;
  }

  boolean isTaken(int member) {
    return turnOfTaker(member) < later;
  }

  /** The clique of {@code member} among those that nobody takes, in their order. */
  MixingRow leftOver(int member) {
    int free = blockSize - later;
    int place = (member - start) / blockSize * free + (member - start) % blockSize;
    int first = place - place % (peers + 1);
    int size = Math.min(peers + 1, blocks * free - first);
    int[] others = new int[size - 1];
    for (int index = 0; index < others.length; index++) {
      int other = first + index < place ? first + index : first + index + 1;
      others[index] = start + other / free * blockSize + other % free;
    }
    return MixingRow.equal(1.0 / size, others);
  }
}
