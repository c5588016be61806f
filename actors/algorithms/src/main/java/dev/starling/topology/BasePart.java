package dev.starling.topology;

/**
 * One part V_l of a {@link SimpleBaseGraph}: a_l blocks of (k+1)^p_l consecutive members.
 *
 * @param start the part's first member
 * @param blocks a_l, from 1 to k
 * @param later number of members in all later parts; less than the block size
 * @param whole the schedule that averages the part
 * @param block the schedule that averages one block; equal to {@code whole} if the block size is 1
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

  /** Returns the first member after this part. */
  int end() {
    return start + size();
  }

  /** Returns the row of {@code member} under the schedule {@code group}, repeated cyclically. */
  MixingRow averaged(GroupRounds group, int member, int round) {
    if (group.count() == 0) {
      return MixingRow.alone();
    }
    int within = (member - start) % group.size();
    return group.row(within, round % group.count()).placed(member - within, 1);
  }

  /**
   * Returns the turn at which {@code member} picks its partners in an earlier part. Turns go from
   * the last part to the first, and in ascending order within a part.
   */
  int turn(int member) {
    return later + member - start;
  }

  /**
   * Returns the row of the later member with that turn: it links to one member of each block of
   * this part.
   */
  MixingRow linksFrom(int turn) {
    int[] taken = new int[blocks];
    for (int block = 0; block < blocks; block++) {
      taken[block] = start + (block + 1) * blockSize - 1 - turn;
    }
    return MixingRow.equal(linkWeight(), taken);
  }

  /** Returns n_l/(a_l·(n_l + … + n_L)). */
  double linkWeight() {
    return (double) size() / ((double) blocks * (size() + later));
  }

  /**
   * Returns the turn at which {@code member} is picked, which is its distance from the end of its
   * block.
   */
  int turnOfTaker(int member) {
    return blockSize - 1 - (member - start) % blockSize;
  }

  boolean isTaken(int member) {
    return turnOfTaker(member) < later;
  }

  /**
   * Returns the row of an unpicked {@code member}. Unpicked members form cliques in index order.
   */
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
