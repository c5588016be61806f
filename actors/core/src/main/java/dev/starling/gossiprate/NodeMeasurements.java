package dev.starling.gossiprate;

import java.util.Arrays;

/**
 * A node's measurements over one period of its {@link NodeController}. Each worker thread fills an
 * instance of its own, and the node adds them up. Recording allocates nothing. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // Indexes an array that is neither stored nor sent.
public final class NodeMeasurements {
  /** The lag of received pushes from this machine. */
  private final Lag local = new Lag();

  /** The lag of received pushes from other machines. */
  private final Lag remote = new Lag();

  private final long[] sums = new long[NodeSum.values().length];
  private double excessSum;
  private int updateLength;
  private double linkRate = Double.POSITIVE_INFINITY;

  public void add(NodeSum sum, long amount) {
    sums[sum.ordinal()] += amount;
  }

  public long get(NodeSum sum) {
    return sums[sum.ordinal()];
  }

  /** Records a thread's work; see {@link NodeSum} for the parameters. */
  public void addWork(long updates, long stepNs, long gossipNs, long threadNs) {
    add(NodeSum.UPDATES, updates);
    add(NodeSum.STEP_NS, stepNs);
    add(NodeSum.GOSSIP_NS, gossipNs);
    add(NodeSum.THREAD_NS, threadNs);
  }

  /** Records that quantizing {@code values} parameters for the link took {@code ns}. */
  public void addEncoded(long values, long ns) {
    add(NodeSum.ENCODED_VALUES, values);
    add(NodeSum.ENCODING_NS, ns);
  }

  public void addExchange(long durationNs, long transferNs) {
    add(NodeSum.EXCHANGES, 1);
    add(NodeSum.EXCHANGE_NS, durationNs);
    add(NodeSum.TRANSFER_NS, transferNs);
  }

  /** Records another node's {@link NodeDemand#encode() encoded} demand. */
  public void addDemand(long encoded) {
    add(NodeSum.DEMANDS, 1);
    excessSum += NodeDemand.excessOf(encoded);
    updateLength = Math.max(updateLength, NodeDemand.updateLengthOf(encoded));
    linkRate = Math.min(linkRate, NodeDemand.linkRateOf(encoded));
  }

  /**
   * Records how far sender and receiver of a push lag behind each other, in configured updates.
   * With a staleness S, an update rate r and a push that takes d, the expectations are S − r·d and
   * S + r·d. Their mean thus gives S and their difference d without synchronized clocks, as in NTP.
   *
   * @param receiverLag the sender's own count in the push, minus what the receiver knew of it
   * @param senderLag the receiver's own count, minus what the push knows of it
   */
  public void addLag(boolean isRemote, double receiverLag, double senderLag) {
    Lag lag = isRemote ? remote : local;
    lag.count++;
    lag.receiverSum += receiverLag;
    lag.senderSum += senderLag;
  }

  /** Adds everything to {@code total}, and clears this instance. */
  public void drainTo(NodeMeasurements total) {
    for (int i = 0; i < sums.length; i++) {
      total.sums[i] += sums[i];
    }
    total.excessSum += excessSum;
    total.updateLength = Math.max(total.updateLength, updateLength);
    total.linkRate = Math.min(total.linkRate, linkRate);
    total.local.add(local);
    total.remote.add(remote);
    clear();
  }

  public Lag local() {
    return local;
  }

  public Lag remote() {
    return remote;
  }

  public double excessSum() {
    return excessSum;
  }

  public int updateLength() {
    return updateLength;
  }

  public double linkRate() {
    return linkRate;
  }

  public void clear() {
    Arrays.fill(sums, 0);
    excessSum = 0;
    updateLength = 0;
    linkRate = Double.POSITIVE_INFINITY;
    local.clear();
    remote.clear();
  }

  /** Sums of the samples of {@link #addLag}. */
  public static final class Lag {
    private long count;
    private double receiverSum;
    private double senderSum;

    public long count() {
      return count;
    }

    /** Returns S; 0 without samples. */
    public double staleness() {
      return count == 0 ? 0 : (senderSum + receiverSum) / (2 * count);
    }

    /** Returns r·d; 0 without samples. */
    public double delay() {
      return count == 0 ? 0 : (senderSum - receiverSum) / (2 * count);
    }

    private void add(Lag more) {
      count += more.count;
      receiverSum += more.receiverSum;
      senderSum += more.senderSum;
    }

    private void clear() {
      count = 0;
      receiverSum = 0;
      senderSum = 0;
    }
  }
}
